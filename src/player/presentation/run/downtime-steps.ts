import type { Milliseconds } from '#model';
import { intervalValueAtTime, findOutages } from '../timeline/timeline.ts';
import type { ServiceStatus } from '../state/service-state.ts';
import type { TimelineStepKind } from '../timeline/timeline-steps.ts';
import type { NarratedRun } from './narrated-run.ts';

/** The part of a recovery step that falls within an outage, timed from the first action. */
export interface DowntimeStep {
  readonly key: TimelineStepKind;
  readonly service: ServiceStatus;
  readonly from: Milliseconds;
  readonly to: Milliseconds;
}

export function downtimeStepsOf({ timeline, firstActionAt }: NarratedRun): readonly DowntimeStep[] {
  const origin = firstActionAt ?? 0;
  return findOutages(timeline.service).flatMap((outage) =>
    timeline.steps
      .filter(({ from, to }) => from < outage.to && to > outage.from)
      .map(({ key, from, to }) => ({
        key,
        service: intervalValueAtTime(timeline.service, Math.max(from, outage.from)) ?? 'down',
        from: Math.max(from, outage.from) - origin,
        to: Math.min(to, outage.to) - origin,
      })),
  );
}

export function totalDowntimeOf(steps: readonly DowntimeStep[]): Milliseconds {
  return steps.reduce((sum, { from, to }) => sum + to - from, 0);
}
