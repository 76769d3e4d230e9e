import {
  HOURS_PER_YEAR,
  countNines,
  formatAvailability,
  formatDowntime,
  formatHours,
  formatNumber,
} from '../availability-format.ts';
import { TARGET_NINES } from '../availability-verdict.ts';
import type { FigureText } from '../figure-text.ts';
import type { UptimeSettings } from './settings.ts';

/** The values of the two sliders, in hours. */
export const MTBF_STOPS: readonly number[] = [
  7, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240, 365,
].map((days) => days * 24);
export const MTTR_STOPS: readonly number[] = [
  0.5, 1, 2, 5, 10, 15, 30, 60, 120, 240, 480, 720, 1_440, 2_880, 4_320,
].map((minutes) => minutes / 60);

/** Formats an MTBF or MTTR. A value such as 999 hours is not rounded to days. */
export const formatMeanTime = (hours: number): string =>
  hours > 1 && hours % 24 !== 0 ? `${formatNumber(hours, 4)} h` : formatHours(hours);

export interface UptimeYear {
  readonly mtbf: number;
  readonly mttr: number;
  readonly unavailability: number;
  /** The position on a logarithmic scale: 2 for 99%, and about 2.3 for 99.5%. */
  readonly nines: number;
  /** The outages, as fractions of the year. */
  readonly outages: readonly { readonly from: number; readonly to: number }[];
  readonly formula: string;
  readonly lesson: string;
  readonly description: string;
}

export const UPTIME_TEXT: FigureText = {
  title: 'Uptime over a year',
  note: 'Real failures are not evenly spaced. Short outages are drawn wider than they are.',
};

/** Keeps two digits after the nines, or more if rounding would add a nine. */
function formatRoundedAvailability(unavailability: number): string {
  const digits = 2;
  const gainsNine =
    countNines(Number(unavailability.toPrecision(digits))) > countNines(unavailability);
  return formatAvailability(unavailability, gainsNine ? undefined : digits);
}

/** Says how fast a repair must be to gain the next nine. */
function describeNextNine(mtbf: number, unavailability: number): string {
  const next = countNines(unavailability) + 1;
  if (next > TARGET_NINES) return 'Five nines need rare failures and very fast recovery.';
  const mttr = mtbf / (10 ** next - 1);
  const alternative = mttr < Math.min(...MTTR_STOPS) ? ' or fail less often' : '';
  return `For ${next === 1 ? 'one' : 'another'} nine, repair in about ${formatHours(mttr, 'floor')}${alternative}.`;
}

/** Lays out a year in which every failure and repair takes exactly the mean time. */
export function uptimeYearOf({ mtbf = 90 * 24, mttr = 8 }: UptimeSettings): UptimeYear {
  const cycle = mtbf + mttr;
  const unavailability = mttr / cycle;
  const outages = Array.from({ length: Math.round(HOURS_PER_YEAR / cycle) }, (_, index) => {
    const start = mtbf / 2 + index * cycle;
    return { from: start / HOURS_PER_YEAR, to: Math.min(1, (start + mttr) / HOURS_PER_YEAR) };
  });
  const up = formatMeanTime(mtbf);
  const down = formatMeanTime(mttr);
  const availability = formatRoundedAvailability(unavailability);
  return {
    mtbf,
    mttr,
    unavailability,
    nines: -Math.log10(unavailability),
    outages,
    formula: `${up} ÷ (${up} + ${down}) = ${availability}`,
    lesson: describeNextNine(mtbf, unavailability),
    description: `A service that runs for ${up} between failures and takes ${down} to repair is ${availability} available. On average, it is down for ${formatDowntime(unavailability)} a year.`,
  };
}
