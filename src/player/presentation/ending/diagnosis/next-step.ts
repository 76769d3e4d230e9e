// The buttons of an ending. Every cost comes from simulating the action.
import {
  availableActions,
  stillHasPurgedMailbox,
  FAULT_KINDS,
  MINUTE,
  verbOf,
  type Action,
  type Instant,
  type Plan,
  type Milliseconds,
} from '#model';
import { deletedMailboxesOf, unsavedCommitsIn } from '../../state/data-at-risk.ts';
import { simulatesData, dataBalanceIn } from '../../outcome/data-balance.ts';
import { endedOutagesIn, totalDowntimeOf } from '../../state/downtime.ts';
import { SETTLING_TIME } from '../../recovery/aftermath.ts';
import type { Fault } from '../../recovery/faults.ts';
import type { Recovery } from '../../recovery/recovery-actions.ts';
import { isOnline, lossBetween, tryAction, type Situation } from '../../recovery/trial.ts';
import { actionsIn, readyTimeOf } from '../../recovery/waits.ts';
import type { Statement, Step } from '../statement.ts';
import type { StepForecast } from '../types.ts';
import { lastOf } from './events.ts';

/** True if an action replaces a disk whose contents the model does not simulate. */
export const skipsRestore = (plan: Plan, { verb, part }: Action): boolean =>
  !simulatesData(plan) &&
  verb === 'repair' &&
  part !== plan.quorum?.disk &&
  plan.diskOf[part ?? ''] !== undefined;

/** Returns the first step of a recovery, with the cost of the whole. `isChoice` is true if there are two. */
export function recoveryStepOf(situation: Situation, recovery: Recovery, isChoice: boolean): Step {
  const { plan, events, at } = situation;
  const { actions, waitsMs, takesMs, loss } = recovery;
  const [button] = actions;
  const timeMs = waitsMs + takesMs;
  const ms = timeMs + at - (lastOf(events, 'service-lost')?.at ?? at);
  const isTimeUnknown = actions
    .flatMap(({ action }) => actionsIn(plan, action))
    .some((action) => skipsRestore(plan, action));
  return {
    button,
    cost: isTimeUnknown
      ? { id: 'needs-restore' }
      : { id: 'total-outage', recovery, ms, comparesLoss: isChoice && simulatesData(plan) },
    forecast: { timeMs, downtimeMs: timeMs, loss },
    readyAt: readyTimeOf(situation, button.action),
  };
}

const forecastOf = (before: Situation, after: Situation): StepForecast => ({
  timeMs: after.at - before.at - SETTLING_TIME,
  downtimeMs: totalDowntimeOf(endedOutagesIn(after.events.slice(before.events.length))),
  loss: lossBetween(before, after),
});

/** A repair that takes this long states its time. A server's start does not. */
const LONG_REPAIR: Milliseconds = 10 * MINUTE;

/** States the harm that a repair does, or else the time to the result of a long one. */
function repairCostOf(
  before: Situation,
  after: Situation,
  { kind }: Fault,
  { timeMs, downtimeMs, loss }: StepForecast,
): Statement | undefined {
  if (!isOnline(after)) return { id: 'stops' };
  const count = unsavedCommitsIn(before) - unsavedCommitsIn(after);
  if (count > 0) return { id: 'discards-commits', count };
  // Each server that rejoins gives up its diverged copies, although the loss counts only after the last.
  const rejoins = before.world.nodes.some(
    ({ partition }, index) => partition !== after.world.nodes[index]?.partition,
  );
  if (dataBalanceIn(before).atRisk.hasDivergedMail && rejoins) return { id: 'discards-mail' };
  if (downtimeMs > 0) return { id: 'downtime', ms: downtimeMs, loss };
  if (kind === 'replication' && deletedMailboxesOf(before, before.at).includes(true))
    return { id: 'replays-deletion' };
  return timeMs >= LONG_REPAIR ? { id: 'duration', ms: timeMs } : undefined;
}

/** The repair that comes next while the service is online. */
interface NextRepair {
  readonly fault: Fault;
  readonly step: Step;
}

/** Sorts the repairs of hardware and services by their wait for parts. Work on the data needs them all. */
function quickestFirst(situation: Situation, faults: readonly Fault[]): readonly Fault[] {
  const readyAt = ({ repair }: Fault): Instant =>
    repair ? readyTimeOf(situation, repair.action) : situation.at;
  const basic = faults.filter(
    ({ kind }) => FAULT_KINDS.indexOf(kind) < FAULT_KINDS.indexOf('files'),
  );
  return [...basic.toSorted((a, b) => readyAt(a) - readyAt(b)), ...faults.slice(basic.length)];
}

/** Returns the first repair that the model accepts, preferring one that leaves the service online. */
export function nextRepairOf(
  situation: Situation,
  faults: readonly Fault[],
): NextRepair | undefined {
  let disruptive: NextRepair | undefined;
  for (const fault of quickestFirst(situation, faults)) {
    const { repair } = fault;
    const after = repair && tryAction(situation, repair.action);
    if (!after) continue;
    const forecast = forecastOf(situation, after);
    const step = {
      button: repair,
      cost: repairCostOf(situation, after, fault, forecast),
      forecast,
      readyAt: readyTimeOf(situation, repair.action),
    };
    if (isOnline(after)) return { fault, step };
    disruptive ??= { fault, step };
  }
  return disruptive;
}

/** Offers to stop a lagged copy that has not replayed a deletion yet. */
export function rescueStepOf(situation: Situation): Step | undefined {
  const { plan, world, at } = situation;
  if (!deletedMailboxesOf(situation, at).includes(true)) return undefined;
  const button = [
    ...plan.copies,
    ...world.databaseCopies.filter((copy) => stillHasPurgedMailbox(situation, copy, at)),
  ]
    .flatMap(({ id }) => availableActions(situation, id))
    .find((candidate) => verbOf(candidate) === 'suspend-copy');
  return button && { button, cost: { id: 'keeps-mailbox' } };
}
