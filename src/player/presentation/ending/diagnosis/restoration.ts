// The account of an outage that is over. A step is the effect of a failure only if it was automatic
// and the failure is among its recorded causes. An administrator's step is a statement of its own.
import {
  MINUTE,
  traitsOf,
  type EventKind,
  type Instant,
  type Milliseconds,
  type SimulationEvent,
  type TimedAction,
} from '#model';
import type { NarratedRun } from '../../run/narrated-run.ts';
import { runCostAt } from '../../outcome/run-cost.ts';
import { hostNodeOf } from '../../state/service-state.ts';
import { faultsIn } from '../../recovery/faults.ts';
import { isNeededStorage, isPassiveStorage } from '../../recovery/storage-roles.ts';
import { situationAt } from '../../recovery/trial.ts';
import { statements, type Statement } from '../statement.ts';
import { aftermathAt } from '../stop-time.ts';
import { actionsBehind, failuresIn, isNeededFor } from './cause.ts';
import { isProcessFault, lastOf } from './events.ts';
import {
  incidentActionsOf,
  isResponseToFault,
  diagnosisContextAt,
  type DiagnosisContext,
} from './context.ts';
import { deadSwitchesOf } from './power.ts';
import { quorumReasonOf } from './survival.ts';

/** Something that happened automatically, and its event. */
type AutomaticStep = readonly [step: Statement, event: SimulationEvent | undefined];

const MOVE_EVENTS: readonly EventKind[] = [
  'move-started',
  'failback-started',
  'failover-started',
  'group-taken',
];

/** Lists what the system may have done during an outage, the most telling step first. */
function automaticStepsOf(
  { situation: { plan, world } }: DiagnosisContext,
  outage: readonly SimulationEvent[],
  isUnaided: boolean,
): readonly AutomaticStep[] {
  const node = hostNodeOf(plan, world);
  const mounts = outage.flatMap(({ kind, values }) => (kind === 'copy-mounted' ? values.node : []));
  const move = outage.findLast(
    ({ kind, subject }) => subject === plan.mainGroup.id && MOVE_EVENTS.includes(kind),
  );
  const hasCopy = lastOf(outage, 'copy-activated') !== undefined;
  const tookOver: Statement = { id: 'took-over', node, hasCopy };
  const wake = lastOf(outage, 'node-woke');
  const formation = lastOf(outage, 'cluster-formed');
  const failure = outage.find(({ kind }) => kind === 'resource-failed');
  const part = (outage.find(isProcessFault) ?? failure)?.subject ?? plan.mainGroup.id;
  const waiting = lastOf(outage, 'database-waits');
  const wait: AutomaticStep = [
    { id: 'database-waits', node },
    waiting?.values.node === node ? waiting : undefined,
  ];
  // Failovers between nodes that need the same repair have not helped.
  if (!isUnaided) return [wait, [tookOver, move?.kind === 'group-taken' ? move : undefined]];
  return [
    wait,
    [{ id: 'cluster-formed', node: formation?.subject ?? node }, formation],
    [
      { id: 'copy-mounted', parts: mounts },
      // A frozen server that mounts its databases again has not taken over.
      mounts.every((id) => id === wake?.subject) ? undefined : lastOf(outage, 'copy-mounted'),
    ],
    [move?.kind === 'move-started' ? { id: move.kind, node } : tookOver, move],
    [{ id: 'node-woke' }, wake ?? lastOf(outage, 'sql-server-answers')],
    [{ id: 'restarted', part, node }, plan.quorum ? failure : undefined],
    [{ id: 'replica-left-behind', node }, lastOf(outage, 'replica-left-behind')],
  ];
}

/** The verbs of an administrator's steps that have a statement of their own. */
const NAMED_STEPS = [
  ...(['restore-backup', 'activate-copy', 'accept-loss', 'force-failover'] as const),
  ...(['force-quorum', 'leave-out', 'resume-node', 'restart', 'free'] as const),
  ...(['power-on', 'mend', 'repair'] as const),
];

const REPAIR_VERBS: readonly string[] = ['power-on', 'mend', 'repair'];

const partsOf = (steps: readonly TimedAction[], verbs: readonly string[]): string[] => [
  ...new Set(steps.flatMap(({ action }) => (verbs.includes(action.verb) && action.part) || [])),
];

/**
 * Returns how long the power was off, if the servers stopped at `from` and started together. A few
 * seconds only reflect where playback had paused, so they are left out.
 */
function powerWaitOf(
  { actions }: DiagnosisContext,
  steps: readonly TimedAction[],
  from: Instant,
): Milliseconds {
  const [wait = 0, ...others] = steps
    .filter(({ action }) => action.verb === 'power-on')
    .map(({ at, action }) => {
      const stop = actions.findLast((other) => other.at < at && other.action.part === action.part);
      return stop?.at === from ? at - from : 0;
    });
  return wait >= MINUTE && others.every((other) => other === wait) ? wait : 0;
}

/** Names the last step that matters of those that an administrator took from the instant `from`. */
function manualStepOf(
  state: DiagnosisContext,
  steps: readonly TimedAction[],
  from: Instant,
  wasDelayed: boolean,
): Statement | undefined {
  const last = steps.at(-1);
  if (!last) return undefined;
  const node = hostNodeOf(state.situation.plan, state.situation.world);
  if (['move', 'fail-over'].includes(last.action.verb))
    return { id: last.at === from && !wasDelayed ? 'planned-move' : 'move', node };
  const verb = steps
    .flatMap(({ action }) => NAMED_STEPS.find((named) => named === action.verb) ?? [])
    .at(-1);
  if (!verb) return { id: 'bring-online' };
  const parts = partsOf(steps, [verb]);
  const repaired = partsOf(steps, REPAIR_VERBS);
  if (last.action.verb === 'bring-online' && (verb === 'repair' || verb === 'mend'))
    return { id: 'repair-and-start', parts };
  // Power failures of different lengths otherwise have the same ending, but not the same cost.
  const ms = verb === 'power-on' ? powerWaitOf(state, steps, from) : 0;
  // If parts came back in different ways, the last way would name only some of them.
  if (REPAIR_VERBS.includes(verb) && repaired.length > parts.length)
    return { id: 'repairs', parts: repaired, ms };
  return verb === 'restore-backup' ? { id: verb } : { id: verb, parts, node, ms };
}

const isWorkaround = ({ action }: TimedAction): boolean => traitsOf(action).role === 'workaround';

/** True if the outage would have gone on without an action. */
function wasNeeded({ execution }: DiagnosisContext, action: TimedAction): boolean {
  const { events } = aftermathAt(execution, action.at - 1);
  return !events.some(({ kind, at }) => kind === 'service-restored' && at >= action.at);
}

/** True if a failure during an outage put off its end. */
function hasProlonged(state: DiagnosisContext, action: TimedAction, end: SimulationEvent): boolean {
  if (traitsOf(action.action).role !== 'fault' || action.at > end.at) return false;
  const { events } = aftermathAt(state.execution, action.at - 1);
  return events.some(
    ({ kind, at }) => kind === 'service-restored' && at >= action.at && at < end.at,
  );
}

/** True for a workaround, and for a repair that the outage waited for. A freeze ends of its own accord. */
const isManualStep = (state: DiagnosisContext, action: TimedAction): boolean =>
  isWorkaround(action) ||
  (action.action.verb !== 'wake' &&
    isResponseToFault(state.execution, action) &&
    wasNeeded(state, action));

/** Credits the end of a freeze, if it was the last thing that the outage waited for. */
function wakeOf(state: DiagnosisContext): Statement | undefined {
  const last = state.actions.at(-1);
  const node = last?.action.verb === 'wake' && wasNeeded(state, last) && last.action.part;
  return node ? { id: 'unfroze', node } : undefined;
}

/** True if an administrator had to act during an outage. A planned move that starts one does not count. */
export function wasRestoredManually(run: NarratedRun): boolean {
  const state = diagnosisContextAt(run.execution, run.end);
  return runCostAt(run).outages.some(({ from, to }) =>
    state.actions.some(
      (action) => action.at > from && action.at <= to && isManualStep(state, action),
    ),
  );
}

const failuresBehind = (state: DiagnosisContext, event: SimulationEvent): readonly TimedAction[] =>
  actionsBehind(state, event).filter(({ action }) => traitsOf(action).cause);

const latestOf = (actions: readonly TimedAction[]): readonly TimedAction[] =>
  actions.filter(({ at }) => at === actions.at(-1)?.at);

/**
 * Returns the failures that led to an automatic step. A regroup records every missing node as a
 * cause, so a failure counts only if it interrupted the service or the step needed it.
 */
function triggersOf(
  state: DiagnosisContext,
  outage: readonly SimulationEvent[],
  step: SimulationEvent,
): readonly TimedAction[] {
  const recorded = failuresBehind(state, step);
  // Quorum is lost through all of them together.
  if (step.kind === 'cluster-formed')
    return recorded.filter(({ at }) => at >= (incidentActionsOf(state)[0]?.at ?? 0));
  // Each database of a DAG fails over separately, and the step stands for all of them.
  const isDag = step.kind === 'copy-mounted';
  const direct = outage
    .filter(({ kind }) => kind === 'service-lost' || kind === 'copy-dismounted')
    .flatMap((event) => latestOf(failuresBehind(state, event)));
  const relevant = latestOf(
    recorded.filter(
      (action) =>
        direct.includes(action) ||
        recorded.length === 1 ||
        (action.at >= (direct[0]?.at ?? 0) && isNeededFor(state, action, step)),
    ),
  );
  const triggers = [
    ...(isDag ? direct : []),
    ...(relevant.length > 0 ? relevant : latestOf(recorded)),
  ];
  return state.actions.filter((action) => triggers.includes(action));
}

/** Lists the failed storage that made an administrator switch to another copy or restore a backup. */
export function storageBehind(
  { execution }: DiagnosisContext,
  step: TimedAction,
): readonly string[] {
  const isRestore = step.action.verb === 'restore-backup';
  if (!isRestore && !traitsOf(step.action).switchesOver) return [];
  const before = situationAt(execution, step.at - 1);
  return faultsIn(before)
    .filter(
      ({ kind, part }) =>
        kind === 'device' &&
        (isRestore ? isPassiveStorage(before, part) : isNeededStorage(before, part)),
    )
    .map(({ part }) => part);
}

/** Says why a side took over, if the cluster was partitioned at the time of a move. */
function partitionBefore(
  { situation }: DiagnosisContext,
  outage: readonly SimulationEvent[],
  event: SimulationEvent,
): Statement | false {
  const host = hostNodeOf(situation.plan, situation.world);
  // If each side has removed the other, both were running.
  const isPartition = outage.some(
    ({ id, kind, subject }) => kind === 'node-removed' && subject === host && id < event.id,
  );
  return isPartition && MOVE_EVENTS.includes(event.kind) && quorumReasonOf(situation, outage);
}

/** States an automatic step. A takeover does not end an outage if the new owner's switches are down. */
function effectsOf(
  { execution }: DiagnosisContext,
  step: Statement,
  { at }: SimulationEvent,
): readonly Statement[] {
  const isCutOff =
    step.id === 'took-over' &&
    execution.run.plan.scenario.switches.length > 0 &&
    deadSwitchesOf(situationAt(execution, at), step.node).length > 0;
  return isCutOff
    ? [step, { id: 'had-no-network', relation: 'contrast' }]
    : [{ ...step, relation: 'effect' }];
}

/** Names what users still waited for after a server had been started or had taken over. */
function delayIn(
  { situation: { plan } }: DiagnosisContext,
  outage: readonly SimulationEvent[],
  end: SimulationEvent,
): Statement | undefined {
  if (lastOf(outage, 'address-learned')?.at === end.at) return { id: 'address-learned' };
  if (lastOf(outage, 'disk-check-ended')) return { id: 'disk-check-ended' };
  const replay = lastOf(outage, 'recovery-started')?.values;
  // With a cluster or a copy, the ending is about what that spare did.
  return replay?.after === 'checkpoint' && !plan.quorum && plan.copies.length === 0
    ? { id: 'recovery-started', count: replay.logs }
    : undefined;
}

interface Restoration {
  readonly causes: readonly Statement[];
  /** The actions that the causes name. */
  readonly named: readonly TimedAction[];
}

/** Says what failed and then what ended the last outage. */
export function restorationOf(state: DiagnosisContext): Restoration {
  const { events } = state.situation;
  const loss = lastOf(events, 'service-lost');
  const end = lastOf(events, 'service-restored');
  if (!loss || !end) return { causes: [], named: [] };
  const trigger =
    state.actions.find(({ at }) => at === loss.at) ?? actionsBehind(state, loss).at(-1);
  const from = trigger?.at ?? loss.at;
  const outage = events.slice(0, end.id).filter(({ at }) => at >= from);
  const failback = lastOf(outage, 'failback-started');
  if (failback?.at === loss.at)
    return { causes: [{ id: 'failback', node: failback.values.to }], named: [] };
  const steps = state.actions.filter((action) => action.at >= from && isManualStep(state, action));
  const isPlanned = steps.length === 1 && steps[0] === trigger;
  const delayingActions = state.actions.filter(
    (action) => isPlanned && action.at > from && hasProlonged(state, action, end),
  );
  if (delayingActions.length > 0)
    return {
      causes: statements(failuresIn(state, delayingActions), {
        id: 'prolonged',
        relation: 'effect',
      }),
      named: [...steps, ...delayingActions],
    };
  const behindEnd = actionsBehind(state, end);
  const storage = steps.flatMap((step) => storageBehind(state, step));
  const failures = incidentActionsOf(state).filter(
    (action) =>
      (behindEnd.includes(action) || storage.includes(action.action.part ?? '')) &&
      !steps.includes(action),
  );
  const [automatic, event] =
    automaticStepsOf(state, outage, steps.length === 0).find(([, stepEvent]) => stepEvent) ?? [];
  const isAutomatic =
    automatic && event && steps.every((step) => !isWorkaround(step) && step.at > event.at);
  const delay = delayIn(state, outage, end);
  const named = isAutomatic ? triggersOf(state, outage, event) : failures;
  const causes = statements(
    failuresIn(state, named),
    isAutomatic && partitionBefore(state, outage, event),
    ...(isAutomatic ? effectsOf(state, automatic, event) : []),
    manualStepOf(state, steps, from, delay !== undefined),
    !(isAutomatic && automatic.id === 'node-woke') && wakeOf(state),
    delay,
  );
  return { causes, named: [...named.filter(({ action }) => traitsOf(action).cause), ...steps] };
}

/** Accounts for the last outage, if it belongs to the latest incident. */
export function earlierOutageOf(state: DiagnosisContext): readonly Statement[] {
  const end = lastOf(state.situation.events, 'service-restored');
  const [start] = incidentActionsOf(state);
  if (!end || !start || start.at > end.at) return [];
  const [first, ...rest] = restorationOf(diagnosisContextAt(state.execution, end.at)).causes;
  return statements(first && { ...first, relation: 'earlier' }, ...rest);
}
