import { IncrementalRun, MINUTE, type Milliseconds, type Plan } from '#model';
import type { LabelledAction } from './failure-modes.ts';
import { SteadyState, type SteadyStateRun } from './steady-state.ts';

/** The cache size limit (about 50 MB), as cached states × the number of cluster components. */
const MAX_CACHE_SIZE = 200_000;

/** Caches the states in which a simulated cluster settles after failures and repairs. */
export class SteadyStateCache {
  readonly plan: Plan;
  /** The state at the start of the scenario. */
  readonly initialState: SteadyState;
  /** The period for which the cluster counts past failures and failovers towards its thresholds. */
  readonly failureCountPeriodMs: Milliseconds;
  /** Healthy states, keyed by the owner nodes of the groups. */
  readonly #healthyStates = new Map<string, SteadyState>();
  readonly #stateSize: number;
  #size = 0;

  constructor(plan: Plan) {
    const { groupFailoverPeriod, restartPeriod } = plan.scenario.parameters;
    this.plan = plan;
    this.failureCountPeriodMs = Math.max(groupFailoverPeriod, restartPeriod);
    this.#stateSize = Object.keys(plan.parts).length + plan.heartbeatLinks.length;
    this.initialState = this.healthyStateWithSameOwners(IncrementalRun.of(plan));
  }

  /** True if the cache is so large that the next year should start with a new one. */
  get isFull(): boolean {
    return this.#size > MAX_CACHE_SIZE;
  }

  /** Counts a newly cached state towards the cache size. */
  countCachedState(): void {
    this.#size += this.#stateSize;
  }

  /** Returns the fault-free state that has each resource group on the same node as the run. */
  healthyStateWithSameOwners({ world }: IncrementalRun): SteadyState {
    const key = world.groups.map(({ owner }) => owner.value).join(' ');
    let state = this.#healthyStates.get(key);
    if (!state) {
      state = new SteadyState(this, this.#runAfterMoves(this.groupMovesToReach(world)), null);
      this.#healthyStates.set(key, state);
    }
    return state;
  }

  /** Returns the move actions that take each group from its initial owner to its current owner. */
  groupMovesToReach({ groups }: IncrementalRun['world']): LabelledAction[] {
    return this.plan.allGroups.flatMap(({ id, owner }, index) => {
      const to = groups[index]?.owner.value ?? owner;
      const action = { verb: 'move', part: id, to };
      return to === owner ? [] : { text: `move ${id} ${to}`, action };
    });
  }

  #runAfterMoves(moves: readonly LabelledAction[]): SteadyStateRun {
    const { start, parameters } = this.plan.scenario;
    const incrementalRun = IncrementalRun.of(this.plan);
    for (const { action } of moves) incrementalRun.perform(action, start);
    // After a group move, wait for the usual backlog of logs that crash recovery must replay.
    const { checkpointDepthLogs, logGenerationPeriod } = parameters;
    const sinceMount = moves.length === 0 ? 0 : MINUTE + checkpointDepthLogs * logGenerationPeriod;
    const readyAt = Math.ceil((start + sinceMount) / MINUTE) * MINUTE;
    incrementalRun.advanceTo(readyAt - 1);
    return { incrementalRun, readyAt };
  }

  /**
   * Advances a run until the cluster's failure counters have expired. It also backs up the
   * databases, so that the next fault finds a backup of the usual age.
   */
  expireFailureCounts(incrementalRun: IncrementalRun): SteadyStateRun {
    const { backupAge, backupDuration } = this.plan.scenario.parameters;
    const sinceBackup = backupDuration + backupAge;
    const readyAt =
      Math.ceil((incrementalRun.at + this.failureCountPeriodMs + sinceBackup) / MINUTE) * MINUTE;
    for (const { id: part } of this.plan.allDatabases)
      incrementalRun.perform({ verb: 'back-up', part }, readyAt - sinceBackup);
    incrementalRun.advanceTo(readyAt - 1);
    return { incrementalRun, readyAt };
  }
}
