/** A year of 365 days. */
export const HOURS_PER_YEAR = 8_760;

const SIGNIFICANT_DIGITS = 4;

/** Rounds an unavailability, so that the displayed percentage and number of nines always agree. */
const rounded = (unavailability: number): number =>
  Number(unavailability.toPrecision(SIGNIFICANT_DIGITS));

/** Creating a formatter is slow, and a figure formats many numbers on each frame of a drag. */
const formatters = new Map<string, Intl.NumberFormat>();

function formatWith(value: number, options: Intl.NumberFormatOptions): string {
  const key = JSON.stringify(options);
  const formatter = formatters.get(key) ?? new Intl.NumberFormat('en-GB', options);
  formatters.set(key, formatter);
  return formatter.format(value);
}

/** Formats a number with thousands separators and without an exponent. */
export function formatNumber(value: number, maximumSignificantDigits = 12): string {
  return formatWith(value, { maximumSignificantDigits });
}

/** The number of leading nines in the availability: 3 for both 99.9% and 99.95%. */
export function countNines(unavailability: number): number {
  const [mantissa, exponent] = rounded(unavailability).toExponential().split('e');
  return Math.abs(Number(exponent)) - (mantissa === '1' ? 0 : 1);
}

/** Formats the availability as a percentage that is never rounded to 100% or to 0%. */
export function formatAvailability(
  unavailability: number,
  digitsAfterNines = SIGNIFICANT_DIGITS,
): string {
  const fraction = rounded(unavailability);
  if (fraction < 1e-9) return 'more than 99.9999999%';
  if (fraction === 1) return 'less than 0.01%';
  const maximumFractionDigits = Math.max(2, countNines(fraction) + digitsAfterNines - 2);
  return `${formatWith(100 - 100 * fraction, { maximumFractionDigits })}%`;
}

/** Formats the fraction of the time that something is down as a percentage. */
export function formatUnavailability(unavailability: number): string {
  return `${formatNumber(100 * unavailability, SIGNIFICANT_DIGITS)}%`;
}

/** Formats the downtime per year in the largest unit that fits. */
export function formatDowntime(unavailability: number): string {
  const seconds = unavailability * HOURS_PER_YEAR * 3_600;
  if (seconds < 0.1) return 'less than 0.1 seconds';
  const [unit, size] =
    seconds >= 3_600 ? ['hour', 3_600] : seconds >= 60 ? ['minute', 60] : ['second', 1];
  const amount = formatNumber(seconds / size, 3);
  return `${amount} ${unit}${amount === '1' ? '' : 's'}`;
}

/** Formats hours compactly, for a label in a figure: `8 s`, `12 min`, `4.7 h`, `90 days`. */
export function formatHours(hours: number, roundingMode?: 'floor'): string {
  const round = (value: number, maximumSignificantDigits = value < 10 ? 2 : 3): string =>
    formatWith(value, { maximumSignificantDigits, roundingMode });
  if (hours >= 48) return `${round(hours / 24)} days`;
  if (hours >= 1) return `${round(hours)} h`;
  if (hours * 60 >= 1) return `${round(hours * 60, 2)} min`;
  return hours * 3_600 < 0.1 ? 'under 0.1 s' : `${round(hours * 3_600, 2)} s`;
}
