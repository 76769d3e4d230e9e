// What a passive copy in the same server was worth in an outage that has just ended.
import { execute, planOf, targetKindsForVerb, verbOf, type FaultKind, type Instant } from '#model';
import { faultsIn } from '../../recovery/faults.ts';
import { findRecoveries } from '../../recovery/recovery-actions.ts';
import { hasCopyIn, isActiveStorage } from '../../recovery/storage-roles.ts';
import { isOnline, situationAt, type Situation } from '../../recovery/trial.ts';
import type { Diagnosis, Statement } from '../statement.ts';
import { countKindsOfData } from './data.ts';
import { hasRestoration, lastOf } from './events.ts';
import { storageBehind } from './restoration.ts';
import { isResponseToFault, type DiagnosisContext } from './context.ts';

const SERVER_FAULTS: ReadonlySet<FaultKind> = new Set(['server', 'connection', 'process']);
const COPY_MAINTENANCE: ReadonlySet<string> = new Set(['suspend-copy', 'resume-copy', 'seed-copy']);
/** The verbs that accept either a database or its storage group. */
const DATABASE_VERBS: ReadonlySet<string> = new Set(['damage-page', 'back-up']);

/** True if there is a second copy, but the fault is in the server that both copies depend on. */
function affectsBothCopies(outage: Situation): boolean {
  const faults = faultsIn(outage);
  return (
    hasCopyIn(outage) &&
    faults.some(({ kind }) => SERVER_FAULTS.has(kind)) &&
    !faults.some(({ kind, part }) => kind === 'files' || isActiveStorage(outage, part))
  );
}

/** Repeats the run up to an instant on a server without the copy, unless an action needs the copy. */
function replayWithoutCopy(
  { situation, actions }: DiagnosisContext,
  until: Instant,
): Situation | null {
  const { scenario } = situation.plan;
  const plan = planOf({ ...scenario, copies: [] });
  const repeated = actions
    .filter(({ at, action }) => at <= until && !COPY_MAINTENANCE.has(action.verb))
    .map(({ at, action }) => {
      const copy =
        DATABASE_VERBS.has(action.verb) && scenario.copies.find(({ id }) => id === action.part);
      return { at, action: copy ? { ...action, part: copy.database } : action };
    });
  const canRepeat = repeated.every(({ action: { verb, part } }) =>
    targetKindsForVerb(verb).some((kind) => kind === plan.parts[part ?? '']?.kind),
  );
  return canRepeat ? situationAt(execute({ plan, actions: repeated }), until) : null;
}

function costWithoutCopy(
  state: DiagnosisContext,
  from: Instant,
  activatedAt: Instant,
): Statement[] {
  const outage = replayWithoutCopy(state, activatedAt - 1);
  const recovery = outage && !isOnline(outage) && findRecoveries(outage).best;
  if (!recovery) return [];
  const { loss, waitsMs, takesMs, actions } = recovery;
  const ms = activatedAt - from + waitsMs;
  const verbs = actions.map(verbOf);
  // The downtime would depend only on how soon the cable is assumed to be reconnected.
  return countKindsOfData(loss) === 0 && verbs.includes('mend') && !verbs.includes('restore-backup')
    ? [{ id: 'cost-of-waiting', ms }]
    : [{ id: 'cost-without-copy', ms: ms + takesMs, loss }];
}

/** For a standalone server, says why its copy could not help, or compares a server without one. */
export function copyBenefitOf(
  state: DiagnosisContext,
): Pick<Diagnosis, 'copyBenefit' | 'comparison'> {
  const { plan, events } = state.situation;
  const loss = lastOf(events, 'service-lost');
  if (plan.nodes.length > 1 || !loss || !hasRestoration(state.recent)) return {};
  const activation = lastOf(
    events.filter(({ at }) => at >= loss.at),
    'activation-started',
  );
  const restore = state.actions.findLast(
    ({ at, action }) => at > loss.at && action.verb === 'restore-backup',
  );
  if (restore && storageBehind(state, restore).length > 0 && !lastOf(events, 'copy-activated'))
    return { copyBenefit: [{ id: 'copy-failed' }] };
  // The server is the only reason if it already was one after the outage's last failure.
  const failedAt =
    state.actions.findLast((action) => !isResponseToFault(state.execution, action))?.at ?? 0;
  const response = activation ?? state.actions.find(({ at }) => at > Math.max(loss.at, failedAt));
  if (response && affectsBothCopies(situationAt(state.execution, response.at - 1)))
    return { copyBenefit: [{ id: 'same-server' }] };
  // The comparison leaves out later actions, so it is fair only if the activation ended the outage.
  return activation && state.actions.every(({ at }) => at <= activation.at)
    ? { comparison: costWithoutCopy(state, loss.at, activation.at) }
    : {};
}
