import {
  IncrementalRun,
  MINUTE,
  parseAction,
  type Instant,
  type Milliseconds,
  type Plan,
  type TimedAction,
  type World,
} from '#model';
import { endedOutagesIn, totalDowntimeOf } from '#presentation';

/** The time between two steps, in which a cluster settles even with the highest thresholds. */
const STEP_INTERVAL: Milliseconds = 30 * MINUTE;

/** A run that advances in steps. Each step is a set of simultaneous actions, followed by a wait. */
export class Trial {
  readonly plan: Plan;
  readonly run: IncrementalRun;
  readonly actions: readonly TimedAction[];
  /** The time of the next step. */
  readonly nextStepAt: Instant;
  /** The total length of the outages that have ended so far. */
  downtime: Milliseconds = 0;

  private constructor(
    plan: Plan,
    run: IncrementalRun,
    actions: readonly TimedAction[],
    nextStepAt: Instant,
  ) {
    this.plan = plan;
    this.run = run;
    this.actions = actions;
    this.nextStepAt = nextStepAt;
  }

  static start(plan: Plan): Trial {
    return new Trial(plan, IncrementalRun.of(plan), [], plan.scenario.start + 1);
  }

  get world(): World {
    return this.run.world;
  }

  get isOnline(): boolean {
    return this.world.service.value === 'online';
  }

  /** The nodes that have power and a running operating system. */
  get runningNodes(): readonly string[] {
    return this.world.nodes.filter(({ system }) => system.value === 'up').map(({ id }) => id);
  }

  /** The nodes whose cluster service is running, which means that they have quorum. */
  get members(): readonly string[] {
    return this.world.nodes
      .filter(({ service }) => service.value === 'running')
      .map(({ id }) => id);
  }

  /** Returns a copy of the trial after one more step. Actions that the model refuses are left out. */
  after(actionTexts: readonly string[]): Trial {
    const { plan, nextStepAt: at } = this;
    const run = this.run.copy();
    run.dropEvents();
    const performed = actionTexts
      .map((text) => ({ at, action: parseAction(plan, text) }))
      .filter(({ action }) => run.perform(action, at) === null);
    run.advanceTo(at + STEP_INTERVAL - 1);
    const next = new Trial(plan, run, [...this.actions, ...performed], at + STEP_INTERVAL);
    next.downtime = this.downtime + totalDowntimeOf(endedOutagesIn(run.events));
    return next;
  }
}
