// The ending of a run whose service is online.
import { availableActions, describeList, stillHasPurgedMailbox, verbOf, sentence } from '#model';
import type { SimulationEvent } from '#model';
import { namesOfComponent } from '../attention/event-names.ts';
import { layersOfEvent, layersOfPart } from '../attention/layers.ts';
import { deletedMailboxesOf } from '../outcome/data-at-risk.ts';
import { isSplitBrain } from '../outcome/service-state.ts';
import type { Fault } from '../recovery/faults.ts';
import { anotherFailureOf } from '../recovery/offered-actions.ts';
import type { Situation } from '../recovery/trial.ts';
import { adviceOn, precautionFor } from './advice.ts';
import {
  describeDataLoss,
  describeDeletedMailbox,
  describeMailboxRecovery,
  describeLostLogs,
  describeTotalLoss,
} from './data-summary.ts';
import { clauseFor, clausesFor } from './fault-summary.ts';
import { nextRepairOf } from './next-step.ts';
import { describeEarlierOutage, describeRestoration, asOneClause } from './restoration.ts';
import type { RunState } from './run-state.ts';
import {
  describeAbsorption,
  describeChange,
  describeCompletion,
  lastOf,
  describeLatentFault,
} from './survival.ts';
import type { Ending, NextStep } from './types.ts';
import { warningOf } from './warning.ts';
import { fitBeside, paragraph, serviceName, fits } from './wording.ts';
import type { Sentences } from './wording.ts';

export const hasRestoration = (events: readonly SimulationEvent[]): boolean =>
  events.some(({ kind }) => kind === 'service-restored');

/** The clauses that open an ending. */
interface Verdict {
  readonly state: Ending['state'];
  readonly headline: string;
  readonly cause?: string | undefined;
  /** Set if the clauses state a deleted mailbox, or the faults that remain. */
  readonly topic?: 'deletion' | 'fault';
}

function restorationVerdict(present: RunState, pending: Fault | undefined): Verdict {
  const state = present.isRepair && !pending ? 'repaired' : 'restored';
  const restoration = describeRestoration(present);
  const loss = describeLostLogs(present);
  return loss
    ? {
        state,
        headline: `${serviceName(present.situation.plan)} is back, but ${loss}`,
        cause: asOneClause(restoration),
      }
    : { state, headline: restoration.remedy, cause: restoration.cause };
}

function absorptionVerdict({ situation, faults, actions }: RunState, fault: Fault): Verdict {
  const latent = describeLatentFault(situation, fault);
  const caused = faults.filter(
    (one) => !(latent && one === fault) && actions.some(({ action }) => action.part === one.part),
  );
  return {
    state: 'absorbed',
    headline: latent ?? describeAbsorption(situation, fault),
    cause: describeList(clausesFor(situation.plan, caused)),
    topic: 'fault',
  };
}

function repairVerdict(present: RunState, pending: Fault | undefined): Verdict {
  const { situation, recent, faults } = present;
  if (!pending) {
    // A reseed is a story of its own.
    const outage = !lastOf(recent, 'seeding-ended') && describeEarlierOutage(present);
    return {
      state: 'repaired',
      headline: describeCompletion(situation, recent),
      cause: outage ? `earlier, ${outage}` : '',
    };
  }
  return {
    state: hasRestoration(situation.events) ? 'restored' : 'absorbed',
    headline: lastOf(recent, 'mailbox-recovery-ended')?.values.isComplete
      ? 'the deleted mailbox is back'
      : `${serviceName(situation.plan)} is online, but the repair is not finished`,
    cause: clauseFor(situation.plan, pending, faults),
    topic: 'fault',
  };
}

/** `pending` is the fault to repair next. */
function verdictOf(present: RunState, pending: Fault | undefined): Verdict {
  const { situation, faults, actions, recent, isRepair } = present;
  const action = actions.at(-1)?.action;
  const verb = action && verbOf(action);
  if (isSplitBrain(situation.world))
    return {
      state: 'damaged',
      headline: 'split-brain: the nodes are running as two separate clusters',
    };
  if (hasRestoration(recent)) return restorationVerdict(present, pending);
  const deletion = describeDeletedMailbox(situation);
  const isReplayed = lastOf(recent, 'purge-replayed') ?? lastOf(recent, 'purge-replayed-late');
  if (deletion && (isReplayed || verb === 'purge-mailbox' || verb === 'suspend-copy'))
    return { state: 'damaged', headline: deletion, topic: 'deletion' };
  if (lastOf(recent, 'log-refused'))
    return {
      state: 'damaged',
      headline: 'the corrupt log failed inspection, so replication stopped',
    };
  if (isRepair) return repairVerdict(present, pending);
  const fault = faults.find((one) => one.part === action?.part);
  return fault && verb !== 'write' && verb !== 'back-up'
    ? absorptionVerdict(present, fault)
    : { state: 'changed', headline: describeChange(situation, recent) };
}

/** Offers to stop a lagged copy that has not replayed a deletion yet. */
function rescueStepOf(situation: Situation): NextStep | undefined {
  const { plan, world, at } = situation;
  if (!deletedMailboxesOf(situation, at).includes(true)) return undefined;
  const button = [
    ...plan.copies,
    ...world.databaseCopies.filter((copy) => stillHasPurgedMailbox(situation, copy, at)),
  ]
    .flatMap(({ id }) => availableActions(situation, id))
    .find((one) => verbOf(one) === 'suspend-copy');
  return (
    button && { action: button.action, label: button.label, cost: 'Keeps the mailbox in the copy' }
  );
}

/** Returns the sentences about data, the most important first. */
function dataNotesOf(present: RunState, { state, topic }: Verdict): Sentences {
  const { situation, faults, recent } = present;
  const precaution = precautionFor(situation, faults);
  if (topic === 'deletion') return [paragraph(describeMailboxRecovery(present), precaution)];
  const deletion = describeDeletedMailbox(situation);
  const isRecoverable = deletedMailboxesOf(situation, situation.at).includes(true);
  const urgent = paragraph(
    precaution,
    isRecoverable && deletion && sentence(situation.plan, deletion),
  );
  if (urgent) return [urgent];
  if (hasRestoration(recent)) return describeDataLoss(present);
  const lost = (state === 'repaired' || deletion) && describeTotalLoss(situation);
  return [lost && `Lost earlier: ${lost}.`];
}

/** Suggests another failure, unless a fault remains that cannot be repaired. */
function failureStepOf({ situation: { plan, world }, faults, actions }: RunState): NextStep | null {
  const failure = faults.length === 0 && anotherFailureOf(plan, world, actions);
  return failure ? { ...failure, cost: 'Try another failure', isFailure: true } : null;
}

/** Returns the layers for the remaining fault, and for the logs that the last action was about. */
export function layersOf(
  { situation: { plan }, recent }: RunState,
  fault?: Fault,
): Ending['layers'] {
  const events = recent.filter(({ rule, kind }) => rule === null || kind === 'copy-restored');
  return [
    ...(fault ? layersOfPart(plan, fault.part) : []),
    ...events.flatMap((event) => layersOfEvent(plan, event)),
  ];
}

export function onlineEndingOf(present: RunState): Omit<Ending, 'canContinue'> {
  const { situation, faults } = present;
  const { plan, world } = situation;
  const repair = nextRepairOf(situation, faults);
  const pending = repair?.fault ?? faults[0];
  const verdict = verdictOf(present, pending);
  const { state, headline, topic } = verdict;
  const [gap, consequence] = isSplitBrain(world) ? [] : warningOf(present);
  const warning =
    gap || (pending && topic !== 'fault' && sentence(plan, clauseFor(plan, pending, faults)));
  const isProtected = state === 'repaired' && !warning && plan.quorum !== null;
  const detail = fitBeside(paragraph(warning), [
    ...dataNotesOf(present, verdict),
    isProtected && 'Protection is back.',
  ]);
  // A warning that only restates the failure makes the cause redundant.
  const isRestated =
    !gap && warning && pending?.part === present.actions.at(-1)?.action.part && !present.isRepair;
  const fullCause = verdict.cause && !isRestated ? sentence(plan, verdict.cause) : '';
  const cause = fits(fullCause, detail, warning) ? fullCause : '';
  return {
    state,
    waitsFor: null,
    isProtected,
    headline: sentence(plan, headline),
    cause,
    detail,
    warning: fitBeside(paragraph(cause, detail), [warning, consequence]),
    why: paragraph(
      !cause && fullCause,
      ...(faults.length > 1 && state !== 'absorbed'
        ? clausesFor(plan, faults).map((clause) => sentence(plan, clause))
        : []),
      repair && adviceOn(situation, pending),
      repair?.fault.kind === 'device' &&
        'While the service is online, the simulation skips the wait for spare parts.',
      describeDeletedMailbox(situation) &&
        'Replication copies a deletion like any other change. An administrator can recover the mailbox from an earlier backup, or from a copy that has not replayed the deletion.',
    ),
    names:
      topic === 'deletion' ? ['mailboxes'] : pending ? namesOfComponent(plan, pending.part) : [],
    layers: layersOf(present, pending),
    next: rescueStepOf(situation) ?? repair?.step ?? failureStepOf(present),
    alternative: null,
  };
}
