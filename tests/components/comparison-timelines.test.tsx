import { render } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { ComparisonTimelines } from '#components/simulation/player/comparison/ComparisonTimelines.tsx';
import type { RunDifference } from '#presentation';

test('the comparison chart connects every shared phase and labels only the longest', () => {
  const difference: RunDifference = {
    headline: '',
    names: ['', ''],
    downtimeSteps: [[], []],
    seconds: [45, 40],
    shared: [
      { length: 3_000, from: [0, 0] },
      { length: 25_000, from: [10_000, 5_000] },
    ],
    rows: [],
    sum: null,
  };
  const { container } = render(
    <ComparisonTimelines difference={difference} at={0} end={60_000} seek={() => undefined} />,
  );
  expect(container.querySelectorAll('.shared-spans path')).toHaveLength(2);
  expect(container.querySelector('.shared-spans')?.textContent).toBe('25 s in both runs');
});
