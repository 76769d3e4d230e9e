import type { Instant, Milliseconds } from '#model';
import { intervalValueAtTime } from '../timeline/timeline.ts';
import type { ServiceStatus } from '../state/service-state.ts';
import type { TimelineStep } from '../timeline/timeline-steps.ts';
import type { NarratedRun } from './narrated-run.ts';

/** Returns the steps from the first action onwards, without the idle time after a recovery. */
export function timelineStepsAfterFirstAction({
  timeline,
  end,
  staysDown: needsIntervention,
}: NarratedRun): readonly TimelineStep[] {
  const isTrailingIdleStep = ({ key, to }: TimelineStep): boolean =>
    key === 'idle' && to === end && !needsIntervention;
  return timeline.steps.filter((step) => step.key !== 'rest' && !isTrailingIdleStep(step));
}

/** A bar of the waterfall chart. Times are measured from the first action. */
export interface WaterfallBar {
  readonly from: Milliseconds;
  readonly to: Milliseconds;
  readonly service: ServiceStatus;
  /** The midpoint of the step in scenario time, where the diagram best illustrates it. */
  readonly middle: Instant;
}

export function buildWaterfallChartBars(run: NarratedRun): readonly WaterfallBar[] {
  const origin = run.firstActionAt ?? 0;
  const reconnection = run.timeline.phases.findLast(({ value }) => value === 'clients');
  return timelineStepsAfterFirstAction(run).map(({ key, from, to: stepEnd }) => {
    // Replication stays interrupted after a failover, but the failover ends when the clients are back.
    const isOpenEnded = key === 'apart' && stepEnd === run.end && from === reconnection?.from;
    const to = isOpenEnded ? reconnection.to : stepEnd;
    const middle = Math.round((from + to) / 2);
    const service = intervalValueAtTime(run.timeline.service, middle) ?? 'online';
    return { from: from - origin, to: to - origin, service, middle };
  });
}
