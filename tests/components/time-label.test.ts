import { timeLabelOf } from '#components/shared/static-diagram/time-label.ts';
import { expect, test } from 'vitest';

test.each([
  ['0:08', 'After 8 s'],
  ['5:00', 'After 5 min'],
  ['2:00:00', 'After 2 h'],
  ['2:00, before recovery', 'After 2 min, before recovery'],
  ['Day 2, 2:00:00', 'Day 2, 2:00:00'],
])('the clock time %s is formatted as "%s"', (clock, text) => {
  expect(timeLabelOf(clock)).toBe(text);
});
