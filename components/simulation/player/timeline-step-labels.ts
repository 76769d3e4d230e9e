import type { Instant } from '#model';
import { mergeStartupSteps, timelineStepsAfterFirstAction } from '#presentation';
import type { TimelineStep, TimelineStepKind, NarratedRun, ServiceStatus } from '#presentation';
import type { DetailLevel } from '../diagram/diagram-props.ts';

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
  people: ['Clients reconnect', ''],
  activation: ['Activating the copy', 'to activate the copy'],
  apart: ['Replication stopped', ''],
  'catching-up': ['Copy catching up', ''],
  'replica-behind': ['Replica not synchronised', ''],
  idle: ['Waiting', 'waiting for an administrator'],
  'automatic-wait': ['Waiting', 'of waiting'],
};

/** Returns the name of a step. An idle step counts as waiting only while the service is impaired. */
export function stepName(kind: TimelineStepKind, service: ServiceStatus | undefined): string {
  return kind === 'idle' && service === 'online' ? 'Service online' : TIMELINE_STEP_LABELS[kind][0];
}

/** `isUnfinished` is true if the step is still in progress at the end of the run. */
type ShownStep = TimelineStep & { readonly isUnfinished: boolean };

/** Steps that are named after a state of replication, which no longer holds once they end. */
const REPLICATION_STATES: readonly TimelineStepKind[] = ['apart', 'catching-up', 'replica-behind'];

/** Returns the failover steps to show on the timeline. The simplest view merges some steps. */
export function timelineStepsOf(run: NarratedRun, detail: DetailLevel): readonly ShownStep[] {
  const steps = timelineStepsAfterFirstAction(run);
  const shown = detail === 'first' ? mergeStartupSteps(steps) : steps;
  return shown.map((step) => ({ ...step, isUnfinished: step.to === run.end }));
}

/** Returns the number and name of the step at an instant, such as "Step 2 of 5 · Regroup". */
export function formatStepLabel(
  steps: readonly ShownStep[],
  at: Instant,
  service?: ServiceStatus,
): string {
  const index = steps.findLastIndex(({ from }) => from <= at);
  const step = steps[index];
  if (!step) return TIMELINE_STEP_LABELS.rest[0];
  const isOver = at >= step.to && !step.isUnfinished && REPLICATION_STATES.includes(step.key);
  return `Step ${index + 1} of ${steps.length} · ${isOver ? 'Finished' : stepName(step.key, service)}`;
}
