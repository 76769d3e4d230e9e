import { expect, test } from 'vitest';
import { describeOrdinal } from '#helpers';

test.each([
  [1, 'first'],
  [9, 'ninth'],
  [10, '10th'],
  [11, '11th'],
  [13, '13th'],
  [21, '21st'],
  [22, '22nd'],
  [23, '23rd'],
  [112, '112th'],
])('describeOrdinal formats %i as %s', (position, expected) => {
  expect(describeOrdinal(position)).toBe(expected);
});
