import { expect, test } from 'vitest';
import { availabilityStatsOf, type FailureRateName, type SimulatedYear } from '#availability';

const MINUTE = 60_000;
const MINUTES_PER_YEAR = 525_600;

function yearWith(outages: readonly (readonly [FailureRateName, number])[]): SimulatedYear {
  const faults = outages.map(([kind, minutes]) => ({
    atMs: 0,
    kind,
    outageMs: minutes * MINUTE,
    isDuringOtherOutage: false,
    run: [],
    atInRunMs: 0,
  }));
  const downtimeMs = faults.reduce((sum, { outageMs }) => sum + outageMs, 0);
  return { number: 0, downtimeMs, faults };
}

test('the statistics give the mean, the median and the downtime by cause', () => {
  const stats = availabilityStatsOf([
    yearWith([['server', 1]]),
    yearWith([
      ['server', 2],
      ['array', 240],
    ]),
    yearWith([['cable', 0]]),
  ]);
  expect(stats.minutesAYear).toBe(81);
  expect(stats.medianMs).toBe(MINUTE);
  expect(stats.availability).toBeCloseTo(1 - 81 / MINUTES_PER_YEAR, 12);
  expect(stats.byKind).toEqual({ array: 80, server: 1 });
  expect(Object.keys(stats.byKind)).toEqual(['array', 'server']);
});

test('the confidence interval is 1.96 standard errors on each side', () => {
  const years = [10, 20, 30, 40].map((minutes) => yearWith([['server', minutes]]));
  const { interval, availability, medianMs } = availabilityStatsOf(years);
  const margin = (1.96 * Math.sqrt(500 / 3 / 4)) / MINUTES_PER_YEAR;
  expect(interval[0]).toBeCloseTo(availability - margin, 12);
  expect(interval[1]).toBeCloseTo(availability + margin, 12);
  expect(medianMs).toBe(25 * MINUTE);
});

test('the confidence interval for a single year runs from 0 to 1', () => {
  expect(availabilityStatsOf([yearWith([['server', 10]])]).interval).toEqual([0, 1]);
});
