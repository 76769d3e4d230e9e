import type { IncrementalRun, Milliseconds } from '#model';
import { timeSlotOffsetInMinute } from './random-times.ts';
import type { LabelledAction } from './failure-modes.ts';
import { isSameState } from './state-equivalence.ts';
import { performUntilSteadyState, type SteadyStateTransition } from './transition.ts';

const SERVICE_LEVELS = { down: 0, degraded: 1, online: 2 } as const;

/** A simulation in which the cluster has settled. It is shared, so copy it before advancing it. */
export interface SteadyStateRun {
  readonly incrementalRun: IncrementalRun;
  /** The first whole minute at which an action can be performed. */
  readonly readyAt: Milliseconds;
}

/** The cached result of performing an action on a cluster that has settled. */
interface CachedTransition extends SteadyStateTransition {
  readonly next: SteadyState;
}

/** The subset of `SteadyStateCache` that the `SteadyState` class uses. */
interface StateCache {
  readonly healthyStateWithSameOwners: (incrementalRun: IncrementalRun) => SteadyState;
  readonly expireFailureCounts: (incrementalRun: IncrementalRun) => SteadyStateRun;
  readonly countCachedState: () => void;
}

/**
 * A cluster state that does not change without an action. The result of each action is simulated
 * once for each time slot of a minute and then cached.
 *
 * A state depends only on the actions since the cluster was last healthy, so a year's result does
 * not depend on which years were simulated before it.
 */
export class SteadyState {
  /** The service level: 0 is down, 1 is some databases online and 2 is fully online. */
  readonly serviceLevel: 0 | 1 | 2;
  readonly settledRun: SteadyStateRun;
  readonly #cache: StateCache;
  /** The previous state. Null means that this state is healthy. */
  readonly #previous: SteadyState | null;
  readonly #transitions = new Map<string, (CachedTransition | null | undefined)[]>();

  constructor(cache: StateCache, settledRun: SteadyStateRun, previous: SteadyState | null) {
    const { world } = settledRun.incrementalRun;
    this.serviceLevel = SERVICE_LEVELS[world.service.value];
    this.settledRun = settledRun;
    this.#cache = cache;
    this.#previous = previous;
    settledRun.incrementalRun.dropEvents();
    cache.countCachedState();
  }

  get isHealthy(): boolean {
    return this.#previous === null;
  }

  /** Returns the cached result of an action in one time slot, or null if the action is refused. */
  transitionFor(labelledAction: LabelledAction, slot: number): CachedTransition | null {
    let transitionsBySlot = this.#transitions.get(labelledAction.text);
    if (!transitionsBySlot) this.#transitions.set(labelledAction.text, (transitionsBySlot = []));
    const cached = transitionsBySlot[slot];
    return cached === undefined
      ? (transitionsBySlot[slot] = this.#simulateTransition(labelledAction, slot))
      : cached;
  }

  #simulateTransition(labelledAction: LabelledAction, slot: number): CachedTransition | null {
    const incrementalRun = this.settledRun.incrementalRun.copy();
    const transition = performUntilSteadyState(
      incrementalRun,
      labelledAction,
      this.settledRun.readyAt + timeSlotOffsetInMinute(slot),
    );
    if (!transition) return null;
    // If the cluster never settles, `next` is the state before the action, so a recovery action
    // counts as no improvement.
    const { changes, durationMs, dependsOnFailureCounts } = transition;
    if (durationMs === Infinity) return { changes, durationMs, dependsOnFailureCounts, next: this };
    // An action's timing rarely changes the resulting state, so try time slot 0's result first.
    const likelyState = slot > 0 ? this.transitionFor(labelledAction, 0)?.next : undefined;
    return {
      changes,
      durationMs,
      dependsOnFailureCounts,
      next: this.stateReachedBy(incrementalRun, likelyState),
    };
  }

  /** Returns the state in which a simulation has settled, reusing a cached state if possible. */
  stateReachedBy(incrementalRun: IncrementalRun, likelyState: SteadyState = this): SteadyState {
    if (isSameState(likelyState.settledRun.incrementalRun, incrementalRun)) return likelyState;
    const ancestor = this.#findEqualAncestor(incrementalRun);
    if (ancestor) return ancestor;
    const healthyState = this.#cache.healthyStateWithSameOwners(incrementalRun);
    if (isSameState(healthyState.settledRun.incrementalRun, incrementalRun)) return healthyState;
    return new SteadyState(this.#cache, this.#cache.expireFailureCounts(incrementalRun), this);
  }

  /** Returns this state or one of its predecessors if it equals the simulation's current state. */
  #findEqualAncestor(incrementalRun: IncrementalRun): SteadyState | undefined {
    if (isSameState(this.settledRun.incrementalRun, incrementalRun)) return this;
    return this.#previous ? this.#previous.#findEqualAncestor(incrementalRun) : undefined;
  }
}
