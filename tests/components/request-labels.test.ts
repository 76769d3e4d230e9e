import { expect, test } from 'vitest';
import {
  layOutArrows,
  type RequestArrow,
} from '#components/widgets/failover-steps/request-labels.ts';

const labelled = (x: number, rows: readonly number[] = [2]): RequestArrow => ({
  x,
  rows,
  hasLabel: true,
});
const renewal = (x: number): RequestArrow => ({ x, rows: [2], hasLabel: false });

test.each([
  [
    [0.44, 0.75],
    ['left', 'left'],
  ],
  [
    [0.25, 0.44],
    ['left', 'right'],
  ],
  [
    [0.1, 0.7],
    ['right', 'right'],
  ],
])('the labels of arrows at %j go %j, and never into the same gap', (positions, sides) => {
  const layouts = layOutArrows(positions.map((x) => labelled(x)));
  expect(layouts.map(({ label }) => label?.side)).toEqual(sides);
});

test('an arrow takes room only in the rows that it crosses', () => {
  const labelAfter = (rows: readonly number[]) =>
    layOutArrows([labelled(0.625, rows), labelled(0.75)])[1]?.label;
  expect(labelAfter([1])).toEqual({ side: 'left', room: 0.75 });
  expect(labelAfter([3, 2])).toEqual({ side: 'right', room: 0.25 });
});

test('a label goes to the side that has no renewals', () => {
  const layouts = layOutArrows([renewal(0.25), renewal(0.5), labelled(0.625)]);
  expect(layouts.at(-1)?.label).toEqual({ side: 'right', room: 0.375 });
  expect(layouts.some(({ isShortened }) => isShortened)).toBe(false);
});

test('without a free side, only the renewals in the place of a label are shortened', () => {
  const layouts = layOutArrows([renewal(0.3), renewal(0.5), renewal(0.7), labelled(0.4)]);
  expect(layouts.at(-1)?.label?.side).toBe('right');
  expect(layouts.map(({ isShortened }) => isShortened)).toEqual([false, true, true, false]);
});
