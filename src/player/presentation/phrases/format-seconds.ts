import type { Milliseconds } from '#model';

/** Formats a duration in seconds with at most one decimal place: `21 s`, `12.5 s`. */
export const formatDecimalSeconds = (time: Milliseconds): string =>
  `${Math.round(time / 100) / 10} s`;
