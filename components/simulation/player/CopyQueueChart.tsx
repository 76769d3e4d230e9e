import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Instant } from '#model';
import { sampleQueueLengths } from '#presentation';
import type { NarratedRun } from '#presentation';
import type { TimelineScale } from './timeline-scale.ts';

const SAMPLE_COUNT = 160;
const HEIGHT = 24;
/** The shortest copy queue that counts as a backlog. A queue of one log is normal. */
const MIN_BACKLOG_LOGS = 2;

interface CopyQueueChartProps {
  readonly narratedRun: NarratedRun;
  readonly scale: TimelineScale;
  readonly until: Instant;
}

/** Charts the copy queue length along the timeline. */
export function CopyQueueChart({ narratedRun, scale, until }: CopyQueueChartProps): VNode {
  const { from, to } = scale;
  const samples = useMemo(
    () => sampleQueueLengths(narratedRun.execution, from, to, SAMPLE_COUNT, true),
    [narratedRun, from, to],
  );
  const maxQueueLength = Math.max(0, ...samples.map(({ toCopy }) => toCopy));
  const visibleSamples = samples.filter(({ at }) => at <= until);
  const heightOf = (logs: number): number =>
    logs < MIN_BACKLOG_LOGS ? 0 : (logs * HEIGHT) / maxQueueLength;
  const points = visibleSamples.map(
    ({ at, toCopy }) => `${scale.toPercent(at)},${HEIGHT - heightOf(toCopy)}`,
  );
  const endPercent = scale.toPercent(visibleSamples.at(-1)?.at ?? from);
  return (
    <div class="queue-line" aria-hidden="true">
      <svg viewBox={`0 0 100 ${HEIGHT}`} preserveAspectRatio="none">
        <polygon points={`0,${HEIGHT} ${points.join(' ')} ${endPercent},${HEIGHT}`} />
      </svg>
      Copy queue over time (
      {maxQueueLength < MIN_BACKLOG_LOGS
        ? 'no backlog'
        : `peak: ${maxQueueLength.toLocaleString('en-GB')} logs`}
      )
    </div>
  );
}
