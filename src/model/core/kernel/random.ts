import type { Milliseconds } from './instant.ts';

/** Hashes a 32-bit integer, with the same result in every JavaScript engine. */
function mix(bits: number): number {
  let value = bits;
  value = Math.imul(value ^ (value >>> 16), 0x7feb352d);
  value = Math.imul(value ^ (value >>> 15), 0x846ca68b);
  return (value ^ (value >>> 16)) >>> 0;
}

/**
 * Returns a pseudorandom integer from 0 to 2^32 - 1 that depends only on the arguments. There is no
 * generator state, so an extra action never changes other random values.
 */
export function seededRandom(seed: number, stream: string, index: number): number {
  let hash = mix(seed ^ 0x9e3779b9);
  for (let position = 0; position < stream.length; position += 1) {
    hash = mix(hash ^ Math.imul(stream.charCodeAt(position) + 1, 0x01000193));
  }
  return mix(hash ^ Math.imul(index + 1, 0x85ebca6b));
}

/** Returns a seeded random integer from 0 to `limit` - 1. */
export function seededRandomIntegerBelow(
  limit: number,
  seed: number,
  stream: string,
  index: number,
): number {
  return seededRandom(seed, stream, index) % limit;
}

const RANDOM_RANGE = 2 ** 32;
const LN_2 = 0.693_147_180_559_945_3;
/** The number of power series terms that `logarithm` needs for an input from 0.5 to 1. */
const LOGARITHM_TERMS = 16;

/** Returns the natural logarithm of a number from 0 to 1. `Math.log` varies between engines. */
function logarithm(number: number): number {
  let mantissa = number;
  let halvings = 0;
  for (; mantissa < 0.5; halvings += 1) mantissa *= 2;
  const ratio = (mantissa - 1) / (mantissa + 1);
  let power = ratio;
  let sum = 0;
  for (let term = 0; term < LOGARITHM_TERMS; term += 1) {
    sum += power / (2 * term + 1);
    power *= ratio * ratio;
  }
  return 2 * sum - halvings * LN_2;
}

/** Returns an exponentially distributed waiting time with the given mean. */
export function seededExponential(
  average: number,
  seed: number,
  stream: string,
  index: number,
): number {
  return -average * logarithm((seededRandom(seed, stream, index) + 0.5) / RANDOM_RANGE);
}

/** Returns a seeded random start offset, less than `period`, for heartbeats or a similar timer. */
export function seededRandomStartOffset(
  seed: number,
  process: string,
  subject: string,
  period: Milliseconds,
): Milliseconds {
  return seededRandomIntegerBelow(period, seed, `${process} ${subject}`, 0);
}
