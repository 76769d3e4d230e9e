// Formats the measured sizes: every row for the report, and a summary for the test runner.

export interface Measurement {
  /** The page or file that was measured. */
  readonly subject: string;
  readonly budget: string;
  readonly value: number;
  readonly limit: number;
}

const formatNumber = (value: number): string => value.toLocaleString('en-GB').padStart(7);

const formatRow = ({ subject, budget, value, limit }: Measurement): string =>
  `${budget.padEnd(36)} ${formatNumber(value)} of ${formatNumber(limit)}  ${subject}`;

export const formatReport = (measurements: readonly Measurement[]): string =>
  measurements.map(formatRow).join('\n');

/** Returns the measurement that uses the largest share of its limit, for each budget. */
export function closestToLimits(measurements: readonly Measurement[]): Measurement[] {
  const closest = new Map<string, Measurement>();
  for (const next of measurements) {
    const known = closest.get(next.budget);
    if (!known || next.value / next.limit > known.value / known.limit)
      closest.set(next.budget, next);
  }
  return [...closest.values()];
}

export const formatSummary = (measurements: readonly Measurement[]): string =>
  `Closest to each limit (reports/budgets.txt has all ${measurements.length} rows):\n${formatReport(closestToLimits(measurements))}`;
