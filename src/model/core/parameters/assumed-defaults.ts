import type { Milliseconds } from '../kernel/instant.ts';
import type { Parameter } from './types.ts';

export const NO_PUBLISHED_FIGURE_NOTE =
  'The simulation’s default is an estimate for typical Exchange 2007 hardware.';

/** Defines a duration parameter whose default is an assumption because no source gives a value. */
export function defineAssumedDurationParameter(
  label: string,
  milliseconds: Milliseconds,
  note: string = NO_PUBLISHED_FIGURE_NOTE,
): Parameter {
  return {
    label,
    unit: 'ms',
    default: milliseconds,
    range: [1, 3_600_000],
    confidence: 'assumption',
    note,
  };
}
