import type { VNode } from 'preact';
import { describeDuration, formatElapsedClockTime, type Milliseconds } from '#model';
import { RUN_LABELS, describeSeconds, type RunDifference, type DowntimeStep } from '#presentation';
import { TimelineSegment } from '../timeline/TimelineSegment.tsx';
import { TIMELINE_STEP_LABELS } from '../timeline/timeline-step-labels.ts';
import { linearScaleOf, type TimelineScale } from '../timeline/timeline-scale.ts';
import { RangeInput } from '../../../shared/controls/RangeInput.tsx';

const ARROW_KEY_STEP_MS = 1_000;

interface OutageBarProps {
  readonly letter: string;
  readonly downtimeSteps: readonly DowntimeStep[];
  readonly seconds: number | null;
  readonly scale: TimelineScale;
}

/** Draws one run's outage as a bar, labelled with its duration. */
function OutageBar({ letter, downtimeSteps, seconds, scale }: OutageBarProps): VNode {
  const endPercent = scale.toPercent(downtimeSteps.at(-1)?.to ?? 0);
  return (
    <div class="run-timeline" aria-hidden="true">
      <svg>
        {downtimeSteps.map(({ key, service, from, to }) => (
          <TimelineSegment
            key={from}
            name={TIMELINE_STEP_LABELS[key][0]}
            service={service}
            from={scale.toPercent(from)}
            to={scale.toPercent(to)}
          />
        ))}
      </svg>
      <b style={{ '--at': `${endPercent}%` }}>
        Run {letter}
        <br />
        {seconds === null ? 'ongoing' : describeDuration(seconds * 1_000)}
      </b>
    </div>
  );
}

/**
 * Draws connectors between the failover phases that took equally long in both runs. Only the
 * longest has a label, because a label can be wider than its connector and would overlap the next.
 */
function SharedPhases({
  shared,
  scale,
}: Pick<RunDifference, 'shared'> & { readonly scale: TimelineScale }): VNode {
  const [longest] = shared.toSorted((a, b) => b.length - a.length);
  return (
    <div class="shared-spans" aria-hidden="true">
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        {shared.map(({ length, from: [first, second] }) => (
          <path
            key={first}
            d={`M${scale.toPercent(first)} 0H${scale.toPercent(first + length)}L${scale.toPercent(second + length)} 100H${scale.toPercent(second)}z`}
          />
        ))}
      </svg>
      {longest && (
        <b
          style={{
            '--at': `${scale.toPercent((longest.from[0] + longest.from[1] + longest.length) / 2)}%`,
          }}
        >
          {describeSeconds(Math.round(longest.length / 1_000))} in both runs
        </b>
      )}
    </div>
  );
}

interface ComparisonTimelinesProps {
  readonly difference: RunDifference;
  readonly at: Milliseconds;
  readonly end: Milliseconds;
  readonly seek: (at: Milliseconds) => void;
}

/** Draws both outages on one scale, with a slider that seeks in both runs. */
export function ComparisonTimelines({
  difference,
  at,
  end,
  seek,
}: ComparisonTimelinesProps): VNode {
  const { downtimeSteps, seconds, shared } = difference;
  const scale = linearScaleOf(0, end);
  const [first, second] = RUN_LABELS.map((letter, index) => (
    <OutageBar
      key={letter}
      letter={letter}
      downtimeSteps={downtimeSteps[index] ?? []}
      seconds={seconds[index] ?? null}
      scale={scale}
    />
  ));
  return (
    <div class="run-timelines">
      {first}
      <SharedPhases shared={shared} scale={scale} />
      {second}
      <svg class="ticks" aria-hidden="true">
        {scale.ticks.map((tick) => (
          <text key={tick} x={`${scale.toPercent(tick)}%`} y="13">
            {formatElapsedClockTime(tick, 0)}
          </text>
        ))}
      </svg>
      <svg class="playhead" aria-hidden="true">
        <line x1={`${scale.toPercent(at)}%`} x2={`${scale.toPercent(at)}%`} y2="100%" />
        <circle cx={`${scale.toPercent(at)}%`} r="6" />
      </svg>
      <RangeInput
        class="slider-overlay"
        aria-label="Timeline for both runs"
        min={0}
        max={end}
        step={ARROW_KEY_STEP_MS}
        value={at}
        aria-valuetext={formatElapsedClockTime(at, 0)}
        onInput={seek}
      />
    </div>
  );
}
