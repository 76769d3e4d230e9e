import { MINUTE, YEAR } from '#model';
import type { FailureRateName } from './failure-rates.ts';
import type { AvailabilityStats, SimulatedYear } from './types.ts';

/** The number of standard errors on each side of a 95% confidence interval. */
const Z_SCORE_95 = 1.96;

function medianOf(sorted: readonly number[]): number {
  const middle = sorted.length >> 1;
  const [before = 0, after = 0] = sorted.slice(middle - 1, middle + 1);
  return sorted.length % 2 === 1 ? (sorted[middle] ?? 0) : (before + after) / 2;
}

/** Computes availability statistics. `years` must not be empty. */
export function availabilityStatsOf(years: readonly SimulatedYear[]): AvailabilityStats {
  const count = years.length;
  const downtimes = years.map(({ downtimeMs }) => downtimeMs).sort((a, b) => a - b);
  const mean = downtimes.reduce((sum, downtime) => sum + downtime, 0) / count;
  const sumOfSquares = downtimes.reduce(
    (sum, downtime) => sum + (downtime - mean) * (downtime - mean),
    0,
  );
  // The variance cannot be estimated from a single year.
  const marginOfError =
    count > 1 ? Math.sqrt(sumOfSquares / (count - 1) / count) * Z_SCORE_95 : Infinity;
  const availabilityOf = (downtime: number): number =>
    Math.min(1, Math.max(0, 1 - downtime / YEAR));
  const totals = new Map<FailureRateName, number>();
  for (const { kind, outageMs } of years.flatMap(({ faults }) => faults))
    if (outageMs > 0) totals.set(kind, (totals.get(kind) ?? 0) + outageMs);
  return {
    availability: availabilityOf(mean),
    interval: [availabilityOf(mean + marginOfError), availabilityOf(mean - marginOfError)],
    minutesAYear: mean / MINUTE,
    medianMs: medianOf(downtimes),
    byKind: Object.fromEntries(
      [...totals]
        .sort(([, a], [, b]) => b - a)
        .map(([kind, total]) => [kind, total / count / MINUTE]),
    ),
  };
}
