import { isCausedByAction, type Instant } from '#model';
import {
  logLevelOf,
  mergeStartupSteps,
  timelineStepsAfterFirstAction,
  type DetailLevel,
  type NarratedRun,
  type ServiceStatus,
  type TimelineStep,
  type TimelineStepKind,
} from '#presentation';
import { stepsOf, type SimulationView } from '#stores';

/** The labels of each failover step on the timeline and in the downtime breakdown. */
export const TIMELINE_STEP_LABELS: Readonly<
  Record<TimelineStepKind, readonly [name: string, inSum: string]>
> = {
  rest: ['Normal operation', ''],
  unnoticed: ['Fault undetected', 'until the fault was noticed'],
  silence: ['Detection', 'to detect the fault'],
  regroup: ['Regroup', 'to regroup'],
  quorum: ['Quorum check', 'to check quorum'],
  closing: ['Stopping resources', 'to stop resources'],
  booting: ['Starting Windows', 'to start Windows'],
  restore: ['Restoring the backup', 'to restore the backup'],
  disks: ['Starting resources', 'to start resources'],
  services: ['Starting services', 'to start services'],
  database: ['Mounting the database', 'to mount the database'],
  blocked: ['Resources cannot start', 'waiting for resources to start'],
  people: ['Clients reconnect', ''],
  activation: ['Activating the copy', 'to activate the copy'],
  mailboxes: ['Reassigning mailboxes', 'to reassign mailboxes'],
  apart: ['Replication stopped', ''],
  'catching-up': ['Replication running', ''],
  'replica-behind': ['Replica not synchronised', ''],
  idle: ['Waiting', 'waiting for an administrator'],
  'automatic-wait': ['Waiting', 'waiting for recovery to start'],
};

/** Returns the name of a step. An idle step counts as waiting only while the service is impaired. */
function stepName(kind: TimelineStepKind, service: ServiceStatus | undefined): string {
  const isIdle = kind === 'idle' || kind === 'automatic-wait';
  return isIdle && service === 'online' ? 'Service online' : TIMELINE_STEP_LABELS[kind][0];
}

interface ShownStep extends TimelineStep {
  /** True if the step is still in progress at the end of the run. */
  readonly isUnfinished: boolean;
  /** The time at which an undetected fault is detected. Its step can include a short delay after that. */
  readonly detectedAt: Instant;
}

/** Returns the time of the first automatic reaction to something that happened in a step. */
function firstReactionAt({ plan, execution }: NarratedRun, { from }: TimelineStep): Instant {
  const events = execution.occurrences;
  const reaction = events.find(
    (event) =>
      event.at > from &&
      event.because.some((id) => (events[id]?.at ?? 0) >= from) &&
      !isCausedByAction(event) &&
      logLevelOf(plan, event) === 'decision',
  );
  return reaction?.at ?? Infinity;
}

/** Returns the failover steps to show on the timeline. The simplest view merges some steps. */
export function timelineStepsOf(run: NarratedRun, detail: DetailLevel): readonly ShownStep[] {
  const steps = timelineStepsAfterFirstAction(run);
  const shown = detail === 'first' ? mergeStartupSteps(steps) : steps;
  return shown.map((step) => ({
    ...step,
    isUnfinished: step.to === run.end,
    detectedAt: step.key === 'unnoticed' ? firstReactionAt(run, step) : Infinity,
  }));
}

/** Names the failover step at an instant, such as "Regroup". */
export function stepNameAt(
  steps: readonly ShownStep[],
  at: Instant,
  service?: ServiceStatus,
): string {
  const step = steps.findLast(({ from }) => from <= at);
  if (!step) return TIMELINE_STEP_LABELS.rest[0];
  if (at >= step.to && !step.isUnfinished) return 'Finished';
  return at >= step.detectedAt ? 'Fault detected' : stepName(step.key, service);
}

/**
 * Returns a label such as "Step 2 of 9 · Regroup". The number counts the presses of Next step, so
 * an event that the button skips has none.
 */
export function stepLabelOf(view: SimulationView, detail: DetailLevel): string {
  const { narratedRun, cursor, frame } = view;
  const name = stepNameAt(timelineStepsOf(narratedRun, detail), cursor, frame.service);
  const steps = stepsOf(view);
  const index = steps.findLastIndex(({ at }) => at <= cursor);
  const isStep = index >= 0 && steps[index]?.id === frame.narratedEvent?.id;
  return isStep ? `Step ${index + 1} of ${steps.length} · ${name}` : name;
}
