// The diagnosis of a run whose service is online.
import { isCausedByAction } from '#model';
import { namesOfComponent } from '../../narration/event-names.ts';
import { layersOfEvent, layersOfPart } from '../../attention/layers.ts';
import { deletedMailboxesOf } from '../../state/data-at-risk.ts';
import { hasSeparateClusters } from '../../state/service-state.ts';
import type { Fault } from '../../recovery/faults.ts';
import { statements, type Diagnosis, type Statement, type Step } from '../statement.ts';
import { adviceOn } from './advice.ts';
import { copyBenefitOf } from './copy-benefit.ts';
import {
  deletionIn,
  hasChangedSite,
  hasRestoredMailbox,
  lossAfterOutage,
  mailboxRecoveryOf,
  redeliveredIn,
  totalLossIn,
} from './data.ts';
import { hasRestoration } from './events.ts';
import { nextRepairOf, rescueStepOf, skipsRestore } from './next-step.ts';
import { countGroups, otherFaultsIn, stateFault, stateOtherFaults } from './other-faults.ts';
import { precautionsFor } from './precautions.ts';
import { risksOf } from './risks.ts';
import type { DiagnosisContext } from './context.ts';
import { verdictOf, type EndingVerdict } from './verdict.ts';

/** States the data that is lost, or that only a copy still has. */
function dataOf(present: DiagnosisContext, { state }: EndingVerdict): readonly Statement[] {
  const { situation, recent, actions } = present;
  if (actions.some(({ action }) => skipsRestore(situation.plan, action)))
    return [{ id: 'restore-skipped' }];
  const deletion = deletionIn(present);
  const kept = deletedMailboxesOf(situation, situation.at).includes(true) && deletion;
  if (!hasRestoration(recent))
    return statements(
      kept || ((state === 'repaired' || deletion) && totalLossIn(situation, 'lost-earlier')),
    );
  // With a passive copy, the reader has learnt that a recovery can lose data, so no loss is news too.
  const isWorthStating = situation.plan.copies.length > 0 && !kept;
  return statements(
    kept,
    lossAfterOutage(present) ??
      (hasChangedSite(present) ? { id: 'no-loss-assumed' } : isWorthStating && { id: 'no-loss' }),
    deletion?.id === 'mailbox-destroyed' && deletion,
    hasRestoredMailbox(present) && { id: 'mailbox-restored' },
  );
}

function dataFindingsOf(
  present: DiagnosisContext,
  verdict: EndingVerdict,
  next: Step | undefined,
): Pick<Diagnosis, 'precautions' | 'data'> {
  const { situation, faults } = present;
  const offers = next?.forecast
    ? [{ actions: [next.button] as const, loss: next.forecast.loss }]
    : [];
  const precautions = precautionsFor(situation, faults, offers);
  if (verdict.topic === 'deletion')
    return { precautions: statements(mailboxRecoveryOf(present), ...precautions) };
  const isMinor = precautions.length > 0;
  return {
    precautions,
    data: dataOf(present, verdict).map((finding) => ({ ...finding, isMinor })),
  };
}

/** Returns the layers for the remaining fault, and for the logs that the last action was about. */
export function layersOf(
  { situation: { plan }, recent }: DiagnosisContext,
  fault?: Fault,
): Diagnosis['layers'] {
  const events = recent.filter(
    (event) => isCausedByAction(event) || event.kind === 'copy-restored',
  );
  return [
    ...(fault ? layersOfPart(plan, fault.part) : []),
    ...events.flatMap((event) => layersOfEvent(plan, event)),
  ];
}

/** If the causes say that replication has stopped, the warning gives only the consequence. */
function withoutRepetition(risk: Statement, causes: readonly Statement[]): Statement {
  if (risk.id !== 'copying-stopped') return risk;
  const isStated = causes
    .flatMap((cause) => (cause.id === 'faults' ? cause.faults : []))
    .some(({ kind, part }) => kind === 'replication' && part === risk.part);
  return isStated ? { id: 'uncopied-data', count: risk.count } : risk;
}

export function diagnoseOnline(present: DiagnosisContext): Diagnosis {
  const { situation, faults } = present;
  const repair = nextRepairOf(situation, faults);
  const pending = repair?.fault ?? faults[0];
  const verdict = verdictOf(present, pending);
  const { state, result, causes = [], topic, named = [], loss } = verdict;
  const gaps = hasSeparateClusters(situation.world) ? [] : risksOf(present);
  // Without a gap in the protection, the risk is the next fault, unless the verdict has stated it.
  const reminder = gaps.length === 0 && topic !== 'fault' ? pending : undefined;
  const risks = reminder
    ? [stateFault(reminder, faults)]
    : gaps.map((gap, index) => ({ ...withoutRepetition(gap, causes), isMinor: index > 0 }));
  const others = otherFaultsIn(situation, faults, [...named, reminder?.part]);
  const listsFaults = state !== 'tolerated' && countGroups(faults) > 1;
  const lostLogs = loss !== undefined && loss.id !== 'data-lost';
  const benefit = copyBenefitOf(present);
  const count = redeliveredIn(present);
  const next = rescueStepOf(situation) ?? repair?.step;
  const findings = dataFindingsOf(present, verdict, next);
  return {
    state,
    waitsFor: null,
    faults,
    result,
    causes,
    // Any other fault may have added to a loss.
    otherFaults: stateOtherFaults(situation, others, lostLogs).map((other) => ({
      ...other,
      isMinor: !loss,
    })),
    ...findings,
    risks,
    ...benefit,
    background: statements(
      count > 0 && { id: 'mail-sent-again', count },
      findings.data?.some(({ id }) => id === 'no-loss-assumed') && { id: 'assumed-instant-link' },
      ...(benefit.comparison ?? []),
      listsFaults && { id: 'each-fault', faults },
      ...adviceOn(situation, repair?.fault),
      deletionIn(present) && { id: 'about-deletion' },
    ),
    partNames:
      topic === 'deletion'
        ? ['mailboxes']
        : pending
          ? namesOfComponent(situation.plan, pending.part)
          : [],
    layers: layersOf(present, pending),
    next,
  };
}
