import { expect, test } from 'vitest';
import { withNonBreakingUnits } from '#components/shared/diagram/non-breaking-units.ts';

test('a duration in hours and minutes stays on one line', () => {
  expect(withNonBreakingUnits('for 1 h 4 min').split(' ')).toHaveLength(2);
});
