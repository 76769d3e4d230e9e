import { INVARIANTS, type Action, type Instant, type Plan } from '#model';
import { performAction } from '../../../src/model/run/actions/action-registry.ts';
import { RunContextImpl } from '../../../src/model/run/context.ts';
import {
  advanceRun,
  nextScheduledTime,
  type RunProgress,
} from '../../../src/model/run/advance-run.ts';
import { startRun } from '../../../src/model/run/execute.ts';
import { copyState } from '../../../src/model/run/state.ts';

export type { RunProgress };

/**
 * The simulated time allowed for a run to finish all pending tasks. The longest single wait is the
 * one-hour retry of a failed resource.
 */
const MAX_SETTLING_MS = 12 * 3_600_000;

/** Thrown when a simulation run violates an invariant or never runs out of pending tasks. */
class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** Returns a run with no actions, advanced to just before `at`. */
export function idleRunBefore(plan: Plan, at: Instant): RunProgress {
  const progress = startRun({ plan, actions: [] });
  advanceChecked(progress, at - 1);
  return progress;
}

/** Copies a run so that it can continue independently. */
export function forkRun(progress: RunProgress): RunProgress {
  return {
    ...progress,
    state: copyState(progress.state),
    events: progress.events.slice(),
    refusals: [],
  };
}

/** Advances a run and checks every invariant after each instant. Throws on a violation. */
export function advanceChecked(progress: RunProgress, until: Instant): void {
  const { plan, state } = progress;
  advanceRun(progress, until, () => {
    if (nextScheduledTime(progress) === state.at) return;
    for (const { name, findViolation } of INVARIANTS) {
      const violation = findViolation(plan, state.world);
      if (violation !== null)
        throw new InvariantError(`${name}: ${violation} (instant ${state.at})`);
    }
  });
}

/** Forks a run and performs an action on the fork. */
export function forkWithAction(from: RunProgress, at: Instant, action: Action): RunProgress {
  const next = { ...forkRun(from), actions: [...from.actions, { at, action }] };
  advanceChecked(next, at);
  return next;
}

/** Returns the actions that the run would accept at `at`. */
export function acceptedActions(
  from: RunProgress,
  at: Instant,
  actions: readonly Action[],
): Action[] {
  let cleanFork: RunProgress | null = null;
  return actions.filter((action) => {
    cleanFork ??= forkRun(from);
    const { plan, state, events } = cleanFork;
    const context = Object.assign(new RunContextImpl(plan, state, events), { at });
    try {
      if (performAction(context, action) !== null) return false;
    } catch {
      // Ignore the error: the caller gets it again when it performs the action, and reports it.
    }
    cleanFork = null;
    return true;
  });
}

/** Advances a run until no tasks are pending. Throws if that takes too long. */
export function advanceUntilSteady(progress: RunProgress): void {
  const { actions, plan } = progress;
  advanceChecked(progress, (actions.at(-1)?.at ?? plan.scenario.start) + MAX_SETTLING_MS);
  const next = nextScheduledTime(progress);
  if (next !== undefined) throw new InvariantError(`not settled: a task is due at ${next}`);
}

/** Returns the distinct times of a run's events, skipping the first `skipCount` events. */
export function instantsSince({ events }: RunProgress, skipCount: number): Instant[] {
  return [...new Set(events.slice(skipCount).map(({ at }) => at))];
}
