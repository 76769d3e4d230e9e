import { clamp } from '#helpers';
import { SECOND, type Instant, type Milliseconds } from '#model';

const TICK_INTERVALS: readonly Milliseconds[] = [
  1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 21_600, 43_200, 86_400, 172_800,
  604_800, 1_209_600, 2_592_000, 5_184_000, 7_776_000,
].map((seconds) => seconds * SECOND);

/** Maps an interval of a run onto the width of the timeline. */
export interface TimelineScale {
  readonly from: Instant;
  readonly to: Instant;
  /** Converts an instant to a percentage of the width, rounded to two decimal places. */
  readonly toPercent: (at: Instant) => number;
  /** Converts a percentage of the width to an instant. */
  readonly at: (percent: number) => Instant;
  /** The instants that are labelled on the axis. */
  readonly ticks: readonly Instant[];
}

const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;

/** An instant and its position as a percentage of the width. */
export type Stop = readonly [at: Instant, place: number];
export type Stops = readonly [Stop, ...Stop[]];

/** Returns a time scale that interpolates linearly between `stops`, which must include both ends. */
export function piecewiseScale(stops: Stops, ticks: readonly Instant[] = []): TimelineScale {
  const [[from]] = stops;
  const [to] = stops.at(-1) ?? stops[0];
  /** Interpolates from instant to position (side 0) or from position to instant (side 1). */
  const interpolate = (value: number, side: 0 | 1): number => {
    const next = Math.max(
      1,
      stops.findIndex((stop) => stop[side] >= value),
    );
    const start = stops[next - 1] ?? stops[0];
    const end = stops[next] ?? stops[0];
    const span = end[side] - start[side];
    const fraction = span > 0 ? (value - start[side]) / span : 0;
    const otherSide = side === 0 ? 1 : 0;
    return start[otherSide] + fraction * (end[otherSide] - start[otherSide]);
  };
  return {
    from,
    to,
    ticks,
    toPercent: (at) => roundToHundredths(interpolate(clamp(at, from, to), 0)),
    at: (percent) => Math.round(interpolate(clamp(percent, 0, 100), 1)),
  };
}

/** Returns about five evenly spaced ticks at round times, with none in the last `endMargin` of the span. */
function ticksOf(from: Instant, to: Instant, endMargin = 0.02): readonly Instant[] {
  const span = Math.max(1, to - from);
  const step = TICK_INTERVALS.find((candidate) => span / candidate <= 6) ?? span / 5;
  const ticks: Instant[] = [];
  for (let at = from; at < to - span * endMargin; at += step) ticks.push(at);
  return ticks;
}

/** The fraction of the width that half a tick label needs at the right-hand edge on a phone. */
const EDGE_MARGIN = 0.06;

export function linearScaleOf(from: Instant, to: Instant): TimelineScale {
  return piecewiseScale(
    [
      [from, 0],
      [Math.max(to, from + 1), 100],
    ],
    ticksOf(from, to, EDGE_MARGIN),
  );
}
