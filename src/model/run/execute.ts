import { HOUR } from '../core/kernel/time-units.ts';
import type { Instant } from '../core/kernel/instant.ts';
import { LIMITS, RunLimitError } from '../core/kernel/limits.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { SimulationEvent, World } from '../subsystem.ts';
import type { RefusedAction, TimedAction } from './actions/types.ts';
import { advanceRun, nextScheduledTime, type RunProgress } from './advance-run.ts';
import { copyState, initialState, type Snapshot } from './state.ts';

/** A prepared scenario and its timed actions, which together determine the whole simulation. */
export interface Run {
  readonly plan: Plan;
  readonly actions: readonly TimedAction[];
}

/** The result of executing a run up to an instant. */
export interface Execution {
  readonly run: Run;
  /** The events of the run, in order. */
  readonly occurrences: readonly SimulationEvent[];
  readonly refusals: readonly RefusedAction[];
  /** The time of the last action or task. Nothing changes after it unless `unfinished` is true. */
  readonly steadyAt: Instant;
  /** True if execution stopped at `until` with actions or tasks still pending. */
  readonly unfinished: boolean;
  readonly snapshots: readonly Snapshot[];
}

const STEADY_MARGIN = 60_000;
const MAX_WAIT_MS = 30 * 24 * HOUR;
/** A safety limit on the tasks that run more than an hour after the last action. */
const MAX_LATE_STEPS = 10_000;
const EVENTS_BETWEEN_SNAPSHOTS = 128;

/** Returns the actions in time order. Throws if there are too many or a time is invalid. */
function sortedActionsOf(run: Run): readonly TimedAction[] {
  const { scenario } = run.plan;
  if (run.actions.length > LIMITS.actionsPerRun)
    throw new RunLimitError(
      `the run exceeded the limit of ${LIMITS.actionsPerRun} actions`,
      scenario,
      0,
    );
  const invalidAction = run.actions.find(
    ({ at }) => !Number.isSafeInteger(at) || at < 0 || at > LIMITS.longestRun,
  );
  if (invalidAction)
    throw new RunLimitError(
      'an action must be scheduled at a whole number of milliseconds, within the first 11 years of the run',
      scenario,
      invalidAction.at,
    );
  return run.actions.toSorted((a, b) => a.at - b.at);
}

export function startRun(run: Run): RunProgress {
  const state = initialState(run.plan);
  return { plan: run.plan, actions: sortedActionsOf(run), state, events: [], refusals: [] };
}

/** Restores a run from a snapshot, with the events that precede it. */
function resume({ run, occurrences }: Execution, snapshot: Snapshot): RunProgress {
  const events = occurrences.slice(0, snapshot.eventCount);
  return {
    plan: run.plan,
    actions: sortedActionsOf(run),
    state: copyState(snapshot),
    events,
    refusals: [],
  };
}

/** Executes a run up to `until`. Throws `RunLimitError`. */
function executeUntil(run: Run, until: Instant): Execution {
  const progress = startRun(run);
  const { state, events, refusals } = progress;
  const snapshots: Snapshot[] = [];
  let eventCountAtSnapshot = 0;
  advanceRun(progress, until, () => {
    if (events.length - eventCountAtSnapshot < EVENTS_BETWEEN_SNAPSHOTS) return;
    eventCountAtSnapshot = events.length;
    snapshots.push({ ...copyState(state), eventCount: events.length });
  });
  const unfinished = nextScheduledTime(progress) !== undefined;
  return { run, occurrences: events, refusals, steadyAt: state.at, unfinished, snapshots };
}

/**
 * Executes a run, by default until it reaches a steady state or for 30 days after the last action.
 * A run that is stuck in a loop is cut off one hour after the last action.
 */
export function execute(run: Run, until?: Instant): Execution {
  if (until !== undefined) return executeUntil(run, until);
  const lastActionAt = Math.max(run.plan.scenario.start, ...run.actions.map(({ at }) => at));
  const firstHour = executeUntil(run, lastActionAt + HOUR);
  return !firstHour.unfinished || isStuckInLoop(firstHour)
    ? firstHour
    : executeUntil(run, lastActionAt + MAX_WAIT_MS);
}

/**
 * True if a run still has tasks after the step limit, however far apart they are. Waiting takes no
 * steps, so a run that only waits, for example for a disk to fill, ends well within the limit.
 */
function isStuckInLoop(execution: Execution): boolean {
  const progress = resumableStateAtTime(execution, execution.steadyAt);
  let steps = 0;
  while (steps <= MAX_LATE_STEPS) {
    const next = nextScheduledTime(progress);
    if (next === undefined || next > LIMITS.longestRun) return false;
    advanceRun(progress, next, () => (steps += 1));
  }
  return true;
}

/** Returns the default end time of a simulation's timeline: 60 s after its last change. */
export function endOf({ steadyAt, run }: Execution): Instant {
  return Math.max(steadyAt, run.plan.scenario.start) + STEADY_MARGIN;
}

const snapshotBefore = ({ snapshots }: Execution, instant: Instant): Snapshot | undefined =>
  snapshots.findLast(({ at }) => at <= instant);

/** Returns the simulation state at a given time, by replaying from the nearest snapshot. */
export function worldAt(execution: Execution, instant: Instant): World {
  return resumableStateAtTime(execution, instant).state.world;
}

/** Returns a function like {@link worldAt} that continues from its previous time where it can. */
export function createWorldReader(execution: Execution): (instant: Instant) => World {
  let progress: RunProgress | undefined;
  return (instant) => {
    const snapshotAt = snapshotBefore(execution, instant)?.at ?? 0;
    if (progress && snapshotAt <= progress.state.at && progress.state.at <= instant)
      advanceRun(progress, instant, () => undefined);
    else progress = resumableStateAtTime(execution, instant);
    // The next call modifies this state, and callers keep their results.
    return copyState(progress.state).world;
  };
}

/** Returns the run's state after all events at an instant, in a form that can be advanced further. */
export function resumableStateAtTime(execution: Execution, instant: Instant): RunProgress {
  const nearest = snapshotBefore(execution, instant);
  const progress = nearest ? resume(execution, nearest) : startRun(execution.run);
  advanceRun(progress, instant, () => undefined);
  return progress;
}

/**
 * Replays a run and calls `visit` after each instant at which the world may have changed, including
 * changes that record no event. The world is mutable, so read it during the call.
 */
export function forEachStateChange(
  execution: Execution,
  visit: (instant: Instant, world: World) => void,
): void {
  const progress = startRun(execution.run);
  const { state } = progress;
  advanceRun(progress, execution.steadyAt, () => {
    if (nextScheduledTime(progress) !== state.at) visit(state.at, state.world);
  });
}
