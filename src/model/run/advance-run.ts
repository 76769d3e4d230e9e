import { peek } from '../core/kernel/event-queue.ts';
import type { EventId } from '../core/kernel/value-with-cause.ts';
import { TASK_PRIORITY, type Instant } from '../core/kernel/instant.ts';
import { LIMITS, RunLimitError } from '../core/kernel/limits.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { SimulationEvent, TaskKind } from '../subsystem.ts';
import { performAction } from './actions/action-registry.ts';
import type { RefusedAction, TimedAction } from './actions/types.ts';
import { RunContextImpl } from './context.ts';
import type { RunState } from './state.ts';
import { allTasks, eventHandlersFor } from './subsystem-tables.ts';
import { withServerNames } from '../core/wording/server-names.ts';

/** The mutable state of a run that is being executed. */
export interface RunProgress {
  readonly plan: Plan;
  /** The run's actions, sorted by time. */
  readonly actions: readonly TimedAction[];
  readonly state: RunState;
  readonly events: SimulationEvent[];
  /** The ID of the first event in `events`, if earlier events have been dropped. */
  readonly firstId?: EventId;
  readonly refusals: RefusedAction[];
}

/** Returns the time of the next action or scheduled task, or undefined if none is pending. */
export function nextScheduledTime({ actions, state }: RunProgress): Instant | undefined {
  const action = actions[state.processedActionCount]?.at;
  const task = peek(state.taskQueue)?.at;
  return action === undefined || task === undefined ? (action ?? task) : Math.min(action, task);
}

/** Executes the next user action or scheduled task. At equal times, the action runs first. */
function step(context: RunContextImpl, { actions, state, refusals }: RunProgress): void {
  const task = peek(state.taskQueue);
  const nextAction = actions[state.processedActionCount];
  if (nextAction && (!task || nextAction.at <= task.at)) {
    state.processedActionCount += 1;
    context.priority = TASK_PRIORITY.action;
    const reason = performAction(context, nextAction.action);
    if (reason) refusals.push({ ...nextAction, reason: withServerNames(context.plan, reason) });
  } else if (task) {
    state.taskQueue.pop();
    const { priority, run } = allTasks[task.kind] as TaskKind;
    context.priority = priority;
    run(context, task.targetIndex, task.index);
  }
}

/** Counts steps and events, and throws if an instant or the run exceeds its limit. */
class LimitGuard {
  readonly #progress: RunProgress;
  #steps = 0;
  #eventCountAtInstantStart: number;

  constructor(progress: RunProgress) {
    this.#progress = progress;
    this.#eventCountAtInstantStart = progress.events.length;
  }

  beginInstant(): void {
    this.#steps = 0;
    this.#eventCountAtInstantStart = this.#progress.events.length;
  }

  countStep(): void {
    this.#steps += 1;
    this.#checkLimit(this.#steps, LIMITS.stepsPerInstant, 'steps at the same simulated time');
  }

  checkEventLimits(): void {
    const { length } = this.#progress.events;
    this.#checkLimit(
      length - this.#eventCountAtInstantStart,
      LIMITS.eventsPerInstant,
      'events at the same simulated time',
    );
    this.#checkLimit(length, LIMITS.eventsPerRun, 'events');
  }

  #checkLimit(count: number, limit: number, description: string): void {
    const { plan, state } = this.#progress;
    if (count > limit)
      throw new RunLimitError(
        `the run exceeded the limit of ${limit} ${description}`,
        plan.scenario,
        state.at,
      );
  }
}

/** Runs all actions and tasks up to and including `until`, calling `afterStep` after each. */
export function advanceRun(progress: RunProgress, until: Instant, afterStep: () => void): void {
  const { plan, state, events } = progress;
  const context = new RunContextImpl(plan, state, events, progress.firstId);
  const guard = new LimitGuard(progress);
  let handledCount = events.length;
  for (
    let at = nextScheduledTime(progress);
    at !== undefined && at <= until;
    at = nextScheduledTime(progress)
  ) {
    if (at !== state.at) guard.beginInstant();
    state.at = at;
    context.at = at;
    guard.countStep();
    step(context, progress);
    const hasNewEvents = handledCount < events.length;
    // Handlers can record further events, which this loop then also handles.
    for (; handledCount < events.length; handledCount += 1) {
      const event = events[handledCount] as SimulationEvent;
      guard.checkEventLimits();
      for (const handler of eventHandlersFor(event.kind)) handler(context, event);
    }
    if (hasNewEvents) context.recheck();
    afterStep();
  }
}
