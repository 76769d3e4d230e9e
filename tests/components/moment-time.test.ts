import { expect, test } from 'vitest';
import { describeDuration } from '#model';
import {
  describeMomentTime,
  describeMomentTimes,
} from '../../components/simulation/player/timeline/markers.ts';

const from = 60_200;

test.each([
  [6_600, '7 s'],
  [599_400, '9 min 59 s'],
  [659_600, '11 min'],
  [765_000, '12 min'],
  [172_740_000, '47 h 59 min'],
  [172_800_000, '2 days'],
  [259_080_000, '3 days'],
  [506_884_852, '5 days 21 h'],
])('a moment after %i ms is labelled %s', (elapsed, label) => {
  expect(describeMomentTime({ eventAt: from + elapsed }, { from })).toBe(label);
});

test('the moment that ends a long outage has the same time as the downtime', () => {
  for (let downtime = 14_400_000; downtime < 14_520_000; downtime += 700)
    expect(describeMomentTime({ eventAt: from + downtime }, { from })).toBe(
      describeDuration(downtime),
    );
});

test('no two moments in a list have the same time', () => {
  const moments = [0, 721_000, 723_000, 723_001].map((eventAt) => ({ eventAt }));
  expect(describeMomentTimes(moments, { from: 0 })).toEqual([
    '0 s',
    '12 min',
    '12 min 3 s',
    'Then',
  ]);
});
