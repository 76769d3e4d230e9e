import type { Execution, Instant, Milliseconds, EventId } from '#model';
import type { Fraction } from './types.ts';

/** Returns progress from 0 to 1. Rounding to `steps` avoids re-rendering for invisible changes. */
export function animationProgress(
  elapsed: Milliseconds,
  duration: Milliseconds,
  steps = 100,
): Fraction {
  if (duration <= 0) return 0;
  return Math.round(Math.min(1, Math.max(0, elapsed / duration)) * steps) / steps;
}

/** Returns the time of an event, or -Infinity for a change from before the simulation began. */
export function eventTimeOf({ occurrences: events }: Execution, eventId: EventId): Instant {
  return events[eventId]?.at ?? Number.NEGATIVE_INFINITY;
}
