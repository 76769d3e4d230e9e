import type { Instant } from '../core/kernel/instant.ts';
import type { Refusal } from '../core/wording/refusals.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { Action, SimulationEvent, World } from '../subsystem.ts';
import { advanceRun, nextScheduledTime, type RunProgress } from './advance-run.ts';
import { startRun, resumableStateAtTime, type Execution } from './execute.ts';
import { copyState, type RunState } from './state.ts';

/** A simulation that accepts new actions as it advances, and can be copied to try alternatives. */
export class IncrementalRun {
  #progress: RunProgress;

  private constructor(progress: RunProgress) {
    this.#progress = progress;
  }

  /** Starts a run at the beginning of a scenario. */
  static of(plan: Plan): IncrementalRun {
    return new IncrementalRun(startRun({ plan, actions: [] }));
  }

  /** Resumes a finished simulation from a given time, dropping the actions after that time. */
  static from(execution: Execution, at: Instant): IncrementalRun {
    return new IncrementalRun(resumableStateAtTime(execution, at)).copy();
  }

  copy(): IncrementalRun {
    const { plan, state, events, firstId = 0 } = this.#progress;
    const copiedState: RunState = { ...copyState(state), processedActionCount: 0 };
    return new IncrementalRun({
      plan,
      actions: [],
      state: copiedState,
      events: [...events],
      firstId,
      refusals: [],
    });
  }

  /** Discards the recorded events to save memory, without affecting the IDs of later events. */
  dropEvents(): void {
    const { events, firstId = 0 } = this.#progress;
    this.#progress = { ...this.#progress, events: [], firstId: firstId + events.length };
  }

  /** The time of the next scheduled task, or undefined if there is none. */
  get nextTaskAt(): Instant | undefined {
    return nextScheduledTime(this.#progress);
  }

  /** The time of the most recent step. */
  get at(): Instant {
    return this.#progress.state.at;
  }

  /** The current simulation state. The object is modified as the simulation advances. */
  get world(): World {
    return this.#progress.state.world;
  }

  get events(): readonly SimulationEvent[] {
    return this.#progress.events;
  }

  /** Runs the simulation up to and including the time `until`. */
  advanceTo(until: Instant): void {
    advanceRun(this.#progress, until, () => undefined);
  }

  /** Advances to `at` and performs an action. Returns the refusal, or null on success. */
  perform(action: Action, at: Instant): Refusal | null {
    this.advanceTo(at - 1);
    const { plan, state, events, firstId = 0 } = this.#progress;
    state.processedActionCount = 0;
    const refusals: RunProgress['refusals'] = [];
    advanceRun(
      { plan, actions: [{ at, action }], state, events, firstId, refusals },
      at,
      () => undefined,
    );
    return refusals[0]?.reason ?? null;
  }
}
