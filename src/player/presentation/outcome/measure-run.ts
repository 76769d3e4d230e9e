// Measures the value that a sentence about a run shows, in the build and again in the browser.
import { traitsOf, type Instant } from '#model';
import type { NarratedRun } from '../run/narrated-run.ts';
import { startOfRun, timeInRun } from '../run/named-times.ts';
import { findOutages } from '../timeline/timeline.ts';
import { formatRunMetric, isPointInTimeMetric, type RunMetricName } from './run-metrics.ts';

/** A value, and the part of its run that it describes. Each time is such as `25s` or `arbitration`. */
export interface MetricQuery {
  readonly metric: RunMetricName;
  /** The time of a value that describes one moment. Defaults to `stop`, or else to the end of the run. */
  readonly at?: string | undefined;
  /** The time from which the names in the other fields count. */
  readonly since?: string | undefined;
  /** Limits a total to the outage of the last action up to this time. */
  readonly about?: string | undefined;
  /** The last moment that belongs to that action. */
  readonly stop?: string | undefined;
}

/**
 * Returns the instants between which a total counts: from an action, or from the outage that it ends,
 * until the first action after its outage. A failure can take several actions, up to `stop` or a repair.
 */
function spanOfAction(
  run: NarratedRun,
  about: Instant,
  stop: Instant,
): [since: Instant, until: Instant] {
  const times = run.execution.run.actions.map(({ at }) => at);
  const action = Math.max(startOfRun(run), ...times.filter((at) => at <= about));
  const repairs = run.execution.run.actions.filter(
    (timed) => timed.at >= action && traitsOf(timed.action).role === 'repair',
  );
  const afterRepair = times.filter((at) => repairs.some((repair) => repair.at < at));
  const end = Math.min(stop, Math.min(...afterRepair) - 1);
  const outage = findOutages(run.timeline.service).find(
    ({ from, to }) => to >= action && from <= end,
  );
  const next = Math.min(...times.filter((at) => at > (outage?.to ?? end)));
  return [Math.min(action, outage?.from ?? action) - 1, next - 1];
}

/**
 * Returns a value, and the instant that it describes. That instant is limited to the timeline, so
 * that a diagram can show it. Returns undefined if the run lacks one of the named times.
 */
export function measureRun(
  narratedRun: NarratedRun,
  { metric, since: origin = '0s', ...query }: MetricQuery,
): { readonly instant: Instant; readonly text: string } | undefined {
  const instantOf = (time: string | undefined): Instant | undefined =>
    time === undefined
      ? undefined
      : startOfRun(narratedRun) +
        (timeInRun(narratedRun, time, timeInRun(narratedRun, origin)) ?? NaN);
  const [at, about, stop] = [query.at ?? query.stop, query.about, query.stop].map(instantOf);
  if ([at, about, stop].includes(NaN)) return undefined;
  const requestedAt = at ?? narratedRun.end;
  const run = narratedRun.staysDown ? narratedRun.extendedTo(requestedAt) : narratedRun;
  const { unfinished, steadyAt } = run.execution;
  const instant = Math.min(requestedAt, run.end);
  if (isPointInTimeMetric(metric)) {
    // The state of a finished run is also known after the end of its timeline.
    const measuredAt = unfinished ? instant : requestedAt;
    return {
      instant,
      text: formatRunMetric(metric, run, at === undefined ? steadyAt : measuredAt),
    };
  }
  const [since, until = steadyAt] =
    about === undefined ? [] : spanOfAction(run, about, stop ?? Infinity);
  return { instant, text: formatRunMetric(metric, run, Math.min(until, steadyAt), since) };
}
