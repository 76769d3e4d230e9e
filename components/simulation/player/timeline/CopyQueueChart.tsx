import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#helpers';
import type { Instant } from '#model';
import { sampleQueueLengths, type NarratedRun } from '#presentation';
import type { SimulationView } from '#stores';
import type { TimelineScale } from './timeline-scale.ts';

const SAMPLE_COUNT = 160;
const HEIGHT = 24;
/** The shortest copy queue that counts as a backlog. A queue of one log is normal. */
const MIN_BACKLOG_LOGS = 2;

interface CopyQueueChartProps {
  readonly view: SimulationView;
  readonly scale: TimelineScale;
  readonly until: Instant;
}

/** Only such a run needs the chart. Two-server diagrams already show the replication lag. */
export const pausesLocalCopy = ({ plan, execution: { occurrences } }: NarratedRun): boolean =>
  plan.nodes.length === 1 &&
  occurrences.some(
    ({ kind }) => kind === 'copy-suspended' || kind === 'replication-service-stopped',
  );

/** Charts the copy queue length along the timeline, once there has been a backlog. */
export function CopyQueueChart({ view, scale, until }: CopyQueueChartProps): VNode | null {
  const { narratedRun, frame } = view;
  const { from, to } = scale;
  const samples = useMemo(
    () => sampleQueueLengths(narratedRun.execution, from, to, SAMPLE_COUNT),
    [narratedRun, from, to],
  );
  const maxQueueLength = Math.max(0, ...samples.map(({ copyQueueLength }) => copyQueueLength));
  const visibleSamples = samples.filter(({ at }) => at <= until);
  // The playback position can lie between two samples.
  const peak = Math.max(
    frame.copy?.copyQueueLength ?? 0,
    ...visibleSamples.map(({ copyQueueLength }) => copyQueueLength),
  );
  // The chart takes its room from the start of the run.
  if (Math.max(peak, maxQueueLength) < MIN_BACKLOG_LOGS) return null;
  const heightOf = (logs: number): number =>
    logs < MIN_BACKLOG_LOGS ? 0 : (logs * HEIGHT) / maxQueueLength;
  const points = visibleSamples.map(
    ({ at, copyQueueLength }) => `${scale.toPercent(at)},${HEIGHT - heightOf(copyQueueLength)}`,
  );
  const endPercent = scale.toPercent(visibleSamples.at(-1)?.at ?? from);
  return (
    <div class="queue-line" aria-hidden="true">
      {peak >= MIN_BACKLOG_LOGS && <span>Copy queue peak: {formatCount(peak)} logs</span>}
      <svg viewBox={`0 0 100 ${HEIGHT}`} preserveAspectRatio="none">
        <polygon points={`0,${HEIGHT} ${points.join(' ')} ${endPercent},${HEIGHT}`} />
      </svg>
    </div>
  );
}
