import type { Instant, Milliseconds } from '../kernel/instant.ts';
import { DAY, HOUR, MINUTE, SECOND } from '../kernel/time-units.ts';

function describeDays(duration: Milliseconds): string {
  const rounded = Math.round(duration / HOUR) * HOUR;
  const days = `${Math.floor(rounded / DAY)} days`;
  return rounded % DAY === 0 ? days : `${days} ${(rounded % DAY) / HOUR} h`;
}

/** Formats a rounded duration for display: `0.8 s`, `43 s`, `2 min 5 s`, `1 h 3 min`, `5 days 21 h`. */
export function describeDuration(duration: Milliseconds): string {
  if (duration < 10_000) {
    const roundedSeconds = Math.round(duration / 100) / 10;
    return `${roundedSeconds} s`;
  }
  const seconds = Math.round(duration / 1_000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60)
    return seconds % 60 === 0 ? `${minutes} min` : `${minutes} min ${seconds % 60} s`;
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return describeDays(duration);
  return minutes % 60 === 0 ? `${hours} h` : `${hours} h ${minutes % 60} min`;
}

/** Formats a duration to the nearest `unit`. */
export const describeDurationIn = (unit: Milliseconds, duration: Milliseconds): string =>
  describeDuration(Math.round(duration / unit) * unit);

/** Formats an estimate: in whole seconds, or in whole minutes from five minutes on. */
export const describeRoughly = (duration: Milliseconds): string =>
  describeDurationIn(
    duration < 5 * MINUTE ? SECOND : MINUTE,
    duration > 0 ? Math.max(SECOND, duration) : 0,
  );

/** Formats the age of data: in whole minutes, or in whole hours from one hour on. */
export const describeAge = (age: Milliseconds): string =>
  describeDurationIn(age < HOUR ? MINUTE : HOUR, age);

/** Formats how often something happens: `every second`, `every minute`, `every 5 s`. */
export function describeInterval(period: Milliseconds): string {
  const unit = { 1_000: 'second', 60_000: 'minute', 3_600_000: 'hour' }[period];
  return `every ${unit ?? describeDuration(period)}`;
}

/** Returns a sentence that gives a duration and says that the simulation assumes it. */
export function describeAssumedDuration(activity: string, duration: Milliseconds): string {
  return `The simulation assumes that ${activity} takes ${describeDuration(duration)}.`;
}

/** Formats the time since `from` as `0:07`, `12:30` or `1:02:03`. Seconds are rounded down. */
export function formatElapsedClockTime(instant: Instant, from: Instant): string {
  const seconds = Math.max(0, Math.floor((instant - from) / 1_000));
  const pad = (value: number): string => String(value).padStart(2, '0');
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes}:${pad(seconds % 60)}`;
  return `${Math.floor(minutes / 60)}:${pad(minutes % 60)}:${pad(seconds % 60)}`;
}
