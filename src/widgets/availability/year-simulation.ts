import type { Milliseconds } from '#model';
import {
  randomDurationNearAverage,
  randomTimesInYear,
  roundDownToTimeSlot,
} from './random-times.ts';
import type { SteadyStateCache } from './steady-state-cache.ts';
import type { LabelledAction, FailureMode } from './failure-modes.ts';
import { ClusterStateTracker } from './cluster-state-tracker.ts';
import { RECOVERY_DELAYS } from './failure-rates.ts';
import { findFirstEffectiveRecoveryAction } from './remote-recovery.ts';
import { isSameStateExceptLostLogs } from './state-equivalence.ts';
import type { SteadyState } from './steady-state.ts';
import type { AvailabilityChange } from './transition.ts';

/** The inputs that all simulated years of a cluster share. */
export interface YearSimulationInputs {
  readonly cache: SteadyStateCache;
  readonly failureModes: readonly FailureMode[];
  readonly recoveryActions: readonly LabelledAction[];
}

export interface ComponentFailure {
  readonly at: Milliseconds;
  readonly failureMode: FailureMode;
  /** The index of this failure among the steps of the year. */
  readonly step: number;
  /** The index of the first action since the cluster was last healthy. */
  readonly firstStep: number;
  /** The state of the cluster when it was last healthy. */
  readonly origin: SteadyState;
}

/** One action in a year: a failure, or the repair or recovery action that follows one. */
export interface FailureOrRepairAction {
  readonly at: Milliseconds;
  readonly labelledAction: LabelledAction;
  readonly failure: ComponentFailure;
}

/** Simulates the failures, repairs and outages of one year. */
export class YearSimulation {
  readonly steps: FailureOrRepairAction[] = [];
  readonly failures: ComponentFailure[] = [];
  readonly #tracker: ClusterStateTracker;
  readonly #inputs: YearSimulationInputs;
  readonly #seed: number;
  /** Pending repairs, keyed by component. */
  readonly #pendingRepairs = new Map<string, FailureOrRepairAction>();
  /** The administrator's pending recovery action. */
  #pendingRecovery: FailureOrRepairAction | null = null;
  #healthyState: Pick<ComponentFailure, 'firstStep' | 'origin'>;

  constructor(inputs: YearSimulationInputs, seed: number) {
    this.#inputs = inputs;
    this.#seed = seed;
    this.#tracker = new ClusterStateTracker(inputs.cache);
    this.#healthyState = { firstStep: 0, origin: inputs.cache.initialState };
    for (const { at, failureMode } of this.#generateFailures()) {
      this.#advance(at);
      this.#fail(failureMode, at);
    }
    this.#advance(Infinity);
  }

  get changes(): readonly AvailabilityChange[] {
    return this.#tracker.changes;
  }

  #generateFailures(): { readonly at: Milliseconds; readonly failureMode: FailureMode }[] {
    const failures = [];
    for (const failureMode of this.#inputs.failureModes)
      for (const at of randomTimesInYear(failureMode.perYear, this.#seed, failureMode.stream))
        failures.push({ at, failureMode });
    return failures.sort((a, b) => a.at - b.at);
  }

  /** Performs all repairs and recovery actions that are due before the given time. */
  #advance(until: Milliseconds): void {
    for (let due = this.#nextDue(); due && due.at < until; due = this.#nextDue()) {
      if (due === this.#pendingRecovery) {
        this.#pendingRecovery = null;
        this.#perform(due);
      } else this.#repair(due);
    }
  }

  /** Performs a repair. If it is not possible yet, postpones it until other repairs finish. */
  #repair(due: FailureOrRepairAction): void {
    const { part } = due.failure.failureMode;
    this.#pendingRepairs.delete(part);
    if (this.#perform(due) || this.#pendingRepairs.size === 0) return;
    const otherRepairTimes = Array.from(this.#pendingRepairs.values(), ({ at }) => at);
    this.#pendingRepairs.set(part, { ...due, at: Math.max(...otherRepairTimes) + 1 });
  }

  #nextDue(): FailureOrRepairAction | null {
    let next = this.#pendingRecovery;
    for (const due of this.#pendingRepairs.values()) if (!next || due.at < next.at) next = due;
    return next;
  }

  /** Injects a failure, unless the affected cluster component has already failed. */
  #fail(failureMode: FailureMode, at: Milliseconds): void {
    const { part, failureAction, repairAction, meanRepairMs } = failureMode;
    if (this.#pendingRepairs.has(part)) return;
    const origin = this.#healthyStateAt(at);
    if (origin) this.#healthyState = { firstStep: this.steps.length, origin };
    const failure = { at, failureMode, step: this.steps.length, ...this.#healthyState };
    if (!this.#perform({ at, labelledAction: failureAction, failure })) return;
    this.failures.push(failure);
    if (repairAction)
      this.#pendingRepairs.set(part, {
        at: this.#randomEndTime(at, meanRepairMs),
        labelledAction: repairAction,
        failure,
      });
  }

  /** Returns the healthy state from which a failure at this time can be replayed, if there is one. */
  #healthyStateAt(at: Milliseconds): SteadyState | null {
    const { state, steadyAt } = this.#tracker;
    const { cache } = this.#inputs;
    if (state.isHealthy) return steadyAt <= at ? state : null;
    if (at < steadyAt + cache.failureCountPeriodMs) return null;
    // A database that was restored without its logs is healthy again after its next backup, which
    // the settled run includes.
    const { incrementalRun } = state.settledRun;
    const healthyState = cache.healthyStateWithSameOwners(incrementalRun);
    return isSameStateExceptLostLogs(healthyState.settledRun.incrementalRun, incrementalRun)
      ? healthyState
      : null;
  }

  #perform(step: FailureOrRepairAction): boolean {
    if (!this.#tracker.perform(step.labelledAction, step.at)) return false;
    this.steps.push(step);
    this.#scheduleRecovery(step);
    return true;
  }

  /** Schedules the recovery action that an administrator takes on noticing a lasting outage. */
  #scheduleRecovery({ at, failure }: FailureOrRepairAction): void {
    const { state, steadyAt } = this.#tracker;
    const labelledAction =
      steadyAt < Infinity
        ? findFirstEffectiveRecoveryAction(state, this.#inputs.recoveryActions)
        : undefined;
    if (
      labelledAction &&
      labelledAction === this.#pendingRecovery?.labelledAction &&
      this.#pendingRecovery.at >= steadyAt
    )
      return;
    const from = Math.max(at, steadyAt);
    this.#pendingRecovery = labelledAction
      ? { at: this.#randomEndTime(from, RECOVERY_DELAYS.meanResponseMs), labelledAction, failure }
      : null;
  }

  /** Returns the end time of a task with a random duration around `average`. */
  #randomEndTime(from: Milliseconds, average: Milliseconds): Milliseconds {
    return Math.max(
      from,
      roundDownToTimeSlot(from + randomDurationNearAverage(average, this.#seed, 'later', from)),
    );
  }
}
