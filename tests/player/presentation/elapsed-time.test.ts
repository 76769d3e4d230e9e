import { expect, test } from 'vitest';
import { describeElapsedTime } from '#presentation';

const MINUTE = 60_000;
const DAY = 1_440 * MINUTE;

test('elapsed times beyond one day keep their hours and minutes', () => {
  expect(describeElapsedTime(DAY - MINUTE, 0)).toBe('23:59:00');
  expect(describeElapsedTime(DAY, 0)).toBe('Day 2, 0:00:00');
  expect(describeElapsedTime(DAY + 22 * 60 * MINUTE + 5 * MINUTE, 0)).toBe('Day 2, 22:05:00');
  expect(describeElapsedTime(9 * DAY + 60 * MINUTE, 0)).toBe('Day 10, 1:00:00');
});
