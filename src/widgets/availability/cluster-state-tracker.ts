import { MINUTE, type Milliseconds } from '#model';
import { timeSlotOf } from './random-times.ts';
import type { SteadyStateCache } from './steady-state-cache.ts';
import type { LabelledAction } from './failure-modes.ts';
import type { SteadyState } from './steady-state.ts';
import {
  performUntilSteadyState,
  findAvailabilityChanges,
  type AvailabilityChange,
} from './transition.ts';

interface PerformedAction {
  readonly labelledAction: LabelledAction;
  readonly at: Milliseconds;
}

/**
 * Tracks the state of a cluster through a year, using cached transitions between steady states.
 *
 * The cache cannot be used if an action happens before the cluster is steady, or if its result
 * depends on recent failure counts. The action is then simulated in full, starting from the last
 * state that had no recent failures.
 */
export class ClusterStateTracker {
  /** The times at which service is lost and restored, including future effects of past actions. */
  readonly changes: AvailabilityChange[] = [];
  /** The current or upcoming steady state, and the time at which it is reached. */
  state: SteadyState;
  steadyAt: Milliseconds = 0;
  readonly #failureCountPeriodMs: Milliseconds;
  /** The last state in which the cluster's failure counters were zero. Cache misses start here. */
  #origin: SteadyState;
  #actionsSinceOrigin: PerformedAction[] = [];
  #changeCountAtOrigin = 0;

  constructor({ initialState, failureCountPeriodMs }: SteadyStateCache) {
    this.#failureCountPeriodMs = failureCountPeriodMs;
    this.state = this.#origin = initialState;
  }

  /** Performs an action. Returns false if it is refused. */
  perform(labelledAction: LabelledAction, at: Milliseconds): boolean {
    if (at >= this.steadyAt + this.#failureCountPeriodMs) this.#resetOrigin();
    const isAccepted =
      this.#performFromCache(labelledAction, at) ?? this.#performUncached(labelledAction, at);
    if (isAccepted) this.#actionsSinceOrigin.push({ labelledAction, at });
    return isAccepted;
  }

  #resetOrigin(): void {
    this.#origin = this.state;
    this.#actionsSinceOrigin = [];
    this.#changeCountAtOrigin = this.changes.length;
  }

  /** Performs an action using cached transitions. Returns null on a cache miss. */
  #performFromCache(labelledAction: LabelledAction, at: Milliseconds): boolean | null {
    if (at < this.steadyAt) return null;
    const transition = this.state.transitionFor(labelledAction, timeSlotOf(at));
    if (!transition) return false;
    if (transition.dependsOnFailureCounts && this.#actionsSinceOrigin.length > 0) return null;
    for (const change of transition.changes)
      this.changes.push({ at: at + change.at, isOnline: change.isOnline });
    this.state = transition.next;
    this.steadyAt = at + transition.durationMs;
    return true;
  }

  #performUncached(labelledAction: LabelledAction, at: Milliseconds): boolean {
    const { incrementalRun: originRun, readyAt } = this.#origin.settledRun;
    const incrementalRun = originRun.copy();
    const firstActionAt = this.#actionsSinceOrigin[0]?.at ?? at;
    const timeOffset = readyAt - (firstActionAt - (firstActionAt % MINUTE));
    const { length: eventCount } = incrementalRun.events;
    for (const performed of this.#actionsSinceOrigin)
      incrementalRun.perform(performed.labelledAction.action, performed.at + timeOffset);
    const transition = performUntilSteadyState(incrementalRun, labelledAction, at + timeOffset);
    if (!transition) return false;
    this.changes.splice(
      this.#changeCountAtOrigin,
      Infinity,
      ...findAvailabilityChanges(incrementalRun, eventCount, timeOffset),
    );
    this.steadyAt = at + transition.durationMs;
    if (transition.durationMs < Infinity) this.state = this.#origin.stateReachedBy(incrementalRun);
    return true;
  }
}
