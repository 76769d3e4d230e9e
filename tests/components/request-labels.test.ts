import { expect, test } from 'vitest';
import { placeLabels } from '#components/widgets/failover-steps/request-labels.ts';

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
  const places = placeLabels(positions.map((x) => ({ x, row: 2 })));
  expect(places.map(({ side }) => side)).toEqual(sides);
});

test('an arrow in another row takes no room', () => {
  const [, place] = placeLabels([
    { x: 0.7, row: 1 },
    { x: 0.75, row: 2 },
  ]);
  expect(place).toEqual({ side: 'left', room: 0.75 });
});
