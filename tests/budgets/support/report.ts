// Formats the measured sizes, for the report and for a failure.

export interface Budget {
  /** The unit and what is counted, such as "bytes of HTML and CSS". */
  readonly name: string;
  readonly limit: number;
  /** Says how to get back under the limit. */
  readonly advice: string;
}

export interface Measurement {
  /** The page or file that was measured. */
  readonly subject: string;
  readonly budget: Budget;
  readonly value: number;
  /** The amounts that add up to the value, by name. */
  readonly parts?: Readonly<Record<string, number>>;
}

const format = (value: number): string => value.toLocaleString('en-GB');

function formatParts({ parts }: Measurement): string {
  if (!parts) return '';
  const amounts = Object.entries(parts).map(([name, value]) => `${name} ${format(value)}`);
  return ` (${amounts.join('; ')})`;
}

function formatRow(measurement: Measurement): string {
  const { subject, budget, value } = measurement;
  const share = `${format(value).padStart(7)} of ${format(budget.limit).padStart(7)}`;
  return `${budget.name.padEnd(33)} ${share}  ${subject}${formatParts(measurement)}`;
}

export const formatReport = (measurements: readonly Measurement[]): string =>
  measurements.map(formatRow).join('\n');

export function explainExcess(measurement: Measurement): string {
  const { subject, budget, value } = measurement;
  return [
    `${subject} has ${format(value)} ${budget.name}${formatParts(measurement)}, which is ${format(value - budget.limit)} over the limit.`,
    budget.advice,
    'docs/code/performance.md has the usual sizes, and says when to raise a limit.',
  ].join('\n');
}
