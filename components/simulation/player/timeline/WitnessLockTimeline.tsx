import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import type { Instant } from '#model';
import { witnessIntervalsOf, type NarratedRun } from '#presentation';
import type { TimelineScale } from './timeline-scale.ts';
import { LabelledInterval } from './TimelineSegment.tsx';

interface WitnessLockTimelineProps {
  readonly narratedRun: NarratedRun;
  readonly scale: TimelineScale;
  readonly until: Instant;
  readonly widthPx: number;
}

/** Shows, along the timeline, which node requested or held the lock on the file share witness. */
export function WitnessLockTimeline({
  narratedRun,
  scale,
  until,
  widthPx,
}: WitnessLockTimelineProps): VNode {
  const intervals = useMemo(() => witnessIntervalsOf(narratedRun.execution), [narratedRun]);
  return (
    <svg class="witness-line" aria-hidden="true">
      {intervals.map(({ statusText, tone, from }, index) => {
        const to = Math.min(intervals[index + 1]?.from ?? until, until);
        const left = scale.toPercent(from);
        const right = scale.toPercent(to);
        if (to <= scale.from || right <= left) return null;
        const labels = [`Witness ${statusText}`, statusText];
        return (
          <LabelledInterval
            key={from}
            data-tone={tone}
            from={left}
            to={right}
            labels={labels}
            widthPx={widthPx}
          />
        );
      })}
    </svg>
  );
}
