import { describeRoughly, type Milliseconds } from '#model';
import { withNonBreakingUnits } from '../../shared/diagram/non-breaking-units.ts';

export const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

export function formatAvailabilityPercent(fraction: number): string {
  return `${(fraction * 100).toFixed(3)}%`;
}

export function formatFailureRate(perYear: number): string {
  return perYear < 1 ? `once every ${Math.round(1 / perYear)} years` : `${perYear} times a year`;
}

/** Formats a downtime. From 10 minutes up, it is rounded to whole minutes. */
export function formatPlotDowntime(downtimeMs: Milliseconds): string {
  return withNonBreakingUnits(describeRoughly(downtimeMs));
}
