// Units of time, in milliseconds.
export const SECOND = 1_000;
export const MINUTE = 60_000;
export const HOUR = 3_600_000;
export const DAY = 86_400_000;
/** A year of 365 days. */
export const YEAR = 31_536_000_000;
