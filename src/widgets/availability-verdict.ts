import { describeCount } from '#helpers';
import { countNines, formatAvailability, formatDowntime } from './availability-format.ts';
import type { FigureVerdict } from './verdict.ts';

export const TARGET_NINES = 5;

/** States an availability. Below five nines it is neither good nor bad, as that depends on the SLA. */
export function availabilityVerdictOf(unavailability: number): FigureVerdict {
  const nines = countNines(unavailability);
  return {
    tone: nines < TARGET_NINES ? 'pending' : 'online',
    text: `${formatAvailability(unavailability)} available`,
    details: [
      `Down for ${formatDowntime(unavailability)} a year (${describeCount(nines, 'nine')})`,
    ],
  };
}
