import { expect, test } from 'vitest';
import { withUnitsSpelledOut } from '#presentation';

test.each([
  ['500 ms', '500 milliseconds'],
  ['0 s', '0 seconds'],
  ['0.1 s', '0.1 seconds'],
  ['1 s', '1 second'],
  ['11 min 1 s', '11 minutes 1 second'],
  ['1 h 52 min', '1 hour 52 minutes'],
])('the duration %s is written as "%s" in a sentence', (value, expected) => {
  expect(withUnitsSpelledOut(value)).toBe(expected);
});

test.each(['18 MB', '6', 'NODE2', '3 hours', '1:02:03'])('the value %s is unchanged', (value) => {
  expect(withUnitsSpelledOut(value)).toBe(value);
});
