import { formatElapsedClockTime, type Instant } from '#model';

/** Formats the time since `from` as a clock time, or as `Day 2, 2:05:00` after the first day. */
export function describeElapsedTime(at: Instant, from: Instant): string {
  const seconds = Math.round((at - from) / 1_000);
  const days = Math.floor(seconds / 86_400);
  if (days < 1) return formatElapsedClockTime(seconds * 1_000, 0);
  const time = formatElapsedClockTime((seconds % 86_400) * 1_000, 0);
  return `Day ${days + 1}, ${time.padStart('0:00:00'.length, '0:00')}`;
}
