/** A time in whole milliseconds since the start of the scenario. It can be negative. */
export type Instant = number;

/** A duration in whole milliseconds. */
export type Milliseconds = number;

/**
 * The execution order of tasks that are due at the same time. Physical changes come before the
 * tasks that they would prevent. Arrivals come before the timeouts that they would cancel.
 * Decisions come last, so that they see every change.
 */
export const TASK_PRIORITY = {
  action: 0,
  arrival: 1,
  periodic: 2,
  timeOut: 3,
  decision: 4,
  client: 5,
} as const;

export type TaskPriority = (typeof TASK_PRIORITY)[keyof typeof TASK_PRIORITY];

/** A repeating process whose k-th tick is at `base + k × period`. */
export interface PeriodicSchedule {
  readonly base: Instant;
  readonly period: Milliseconds;
}

/** Returns the time of the first tick at or after `at`. */
export function firstTickAtOrAfter({ base, period }: PeriodicSchedule, at: Instant): Instant {
  return base + Math.ceil((at - base) / period) * period;
}

/** Returns the time of the last tick strictly before `at`. */
export function lastTickBeforeTime({ base, period }: PeriodicSchedule, at: Instant): Instant {
  return base + (Math.ceil((at - base) / period) - 1) * period;
}

/** Counts the ticks in `[from, to)`. The result is never negative. */
export function countTicksInInterval(
  { base, period }: PeriodicSchedule,
  from: Instant,
  to: Instant,
): number {
  const firstTickIndex = (at: Instant): number => Math.ceil((at - base) / period);
  return Math.max(0, firstTickIndex(to) - firstTickIndex(from));
}
