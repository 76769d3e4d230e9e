import { DAY, type IncrementalRun, type Milliseconds, type EventKind } from '#model';
import type { LabelledAction } from './failure-modes.ts';

/** A simulated cluster that is still changing after this long is treated as never settling. */
const SETTLING_LIMIT = DAY;

/** A loss or restoration of service. */
export interface AvailabilityChange {
  readonly at: Milliseconds;
  readonly isOnline: boolean;
}

/** The effects of an action, up to the time when the cluster stops changing. */
export interface SteadyStateTransition {
  /** The losses and restorations of service, with times relative to the action. */
  readonly changes: readonly AvailabilityChange[];
  /** The time until the cluster stops changing. Infinity if it never does. */
  readonly durationMs: Milliseconds;
  /** True if the result can depend on recent failure counts. */
  readonly dependsOnFailureCounts: boolean;
}

/** The handling of these events depends on counts of earlier failures, failovers and retries. */
const HISTORY_DEPENDENT_EVENTS: readonly EventKind[] = ['resource-failed', 'resource-retried'];

/** Lists losses and restorations of service from `firstEventIndex`, relative to `startTime`. */
export function findAvailabilityChanges(
  incrementalRun: IncrementalRun,
  firstEventIndex: number,
  startTime: Milliseconds,
): AvailabilityChange[] {
  return incrementalRun.events
    .slice(firstEventIndex)
    .filter(({ kind }) => kind === 'service-lost' || kind === 'service-restored')
    .map(({ kind, at }) => ({ at: at - startTime, isOnline: kind === 'service-restored' }));
}

/** Performs an action and simulates until the cluster settles. Null if the action is refused. */
export function performUntilSteadyState(
  incrementalRun: IncrementalRun,
  { action }: LabelledAction,
  at: Milliseconds,
): SteadyStateTransition | null {
  const { length } = incrementalRun.events;
  if (incrementalRun.perform(action, at)) return null;
  incrementalRun.advanceTo(at + SETTLING_LIMIT);
  const durationMs = incrementalRun.nextTaskAt === undefined ? incrementalRun.at - at : Infinity;
  return {
    changes: findAvailabilityChanges(incrementalRun, length, at),
    durationMs,
    dependsOnFailureCounts: incrementalRun.events
      .slice(length)
      .some(({ kind }) => HISTORY_DEPENDENT_EVENTS.includes(kind)),
  };
}
