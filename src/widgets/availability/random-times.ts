import { MINUTE, seededRandom, seededRandomIntegerBelow, YEAR, type Milliseconds } from '#model';

/**
 * The number of time slots into which each minute is divided. Actions happen only at the start of a
 * slot, so that their results can be cached.
 *
 * Heartbeats, reservation renewals and health checks all repeat within a minute. The slot length is
 * not a multiple of any of their intervals, so the slots sample the whole of each cycle.
 */
const SLOTS_PER_MINUTE = 13;
const SLOT_LENGTH_MS: Milliseconds = 4_600;

/** Returns the index of the slot that a time falls in. Each minute is divided into 13 slots. */
export function timeSlotOf(at: Milliseconds): number {
  return Math.min(SLOTS_PER_MINUTE - 1, Math.floor((at % MINUTE) / SLOT_LENGTH_MS));
}

/** Returns the offset of a time slot from the start of its minute. */
export function timeSlotOffsetInMinute(slot: number): Milliseconds {
  return slot * SLOT_LENGTH_MS;
}

/** Rounds a time down to the start of its 4.6 s slot, so that action results can be cached. */
export function roundDownToTimeSlot(at: Milliseconds): Milliseconds {
  return at - (at % MINUTE) + timeSlotOffsetInMinute(timeSlotOf(at));
}

const RANDOM_RANGE = 2 ** 32;

/** Draws the number of events in one year from a Poisson distribution with mean `perYear`. */
function poissonCount(perYear: number, seed: number, stream: string): number {
  // Sum the series for e^perYear, because JavaScript engines differ in the last digit of Math.exp.
  let term = 1;
  let series = 1;
  for (let k = 1; term > series * 1e-17; k += 1) series += term *= perYear / k;
  let remaining = ((seededRandom(seed, stream, 0) + 0.5) / RANDOM_RANGE) * series;
  let count = 0;
  for (term = 1; remaining > term; term *= perYear / count) {
    remaining -= term;
    count += 1;
  }
  return count;
}

/** Returns the unsorted random times of an event that averages `perYear` times a year. */
export function randomTimesInYear(perYear: number, seed: number, stream: string): Milliseconds[] {
  const count = poissonCount(perYear, seed, stream);
  const times: Milliseconds[] = [];
  for (let index = 1; index <= count; index += 1) {
    const slotInYear = seededRandomIntegerBelow(
      (YEAR / MINUTE) * SLOTS_PER_MINUTE,
      seed,
      stream,
      index,
    );
    times.push(
      Math.floor(slotInYear / SLOTS_PER_MINUTE) * MINUTE +
        timeSlotOffsetInMinute(slotInYear % SLOTS_PER_MINUTE),
    );
  }
  return times;
}

/** Returns a seeded random duration between 0.5 and 1.5 times the average. */
export function randomDurationNearAverage(
  average: Milliseconds,
  seed: number,
  stream: string,
  at: Milliseconds,
): Milliseconds {
  return Math.floor(average / 2) + seededRandomIntegerBelow(Math.max(1, average), seed, stream, at);
}
