import { expect, test } from 'vitest';
import {
  blockDiagramOf,
  calculateResult,
  calculatorInputOf,
  formatCalculatorInput,
  parseCalculatorInput,
  toggleFailure,
  toggleSpare,
  CALCULATOR_SETTINGS,
} from '#widgets/availability-calculator/index.ts';
import { parseSettings } from '#widgets/figure-settings.ts';

const cluster = calculatorInputOf(
  parseSettings(CALCULATOR_SETTINGS, { components: 'Switch, Node + spare, Disk array' }),
);

// The formulas are those of https://www.pixelbeat.org/docs/reliability_calculator/.
test('a spare is in parallel with its component, and the pair is in series with the rest', () => {
  expect(1 - blockDiagramOf(cluster).unavailability).toBeCloseTo(0.999 * 0.999999 * 0.999, 12);
  const steps = calculateResult(toggleSpare(cluster, 0))?.steps.map(({ text }) => text);
  expect(steps).toContain('99.9999% × 99.9999% × 99.9% = 99.8998%');
});

test.each(['series', 'parallel'] as const)(
  'in %s, unavailability is the probability that no path remains',
  (arrangement) => {
    const ids = ['1', '2', '2-spare', '3'];
    let probability = 0;
    for (let combination = 0; combination < 16; combination += 1) {
      const failed = ids.filter((_, bit) => (combination >> bit) & 1);
      if (!blockDiagramOf({ ...cluster, arrangement, failed }).isOnline)
        probability += 0.001 ** failed.length * 0.999 ** (4 - failed.length);
    }
    expect(blockDiagramOf({ ...cluster, arrangement }).unavailability / probability).toBeCloseTo(
      1,
      9,
    );
  },
);

test('a spare that replaces a failed one works', () => {
  const down = toggleFailure(toggleFailure(cluster, '2'), '2-spare');
  expect(blockDiagramOf(down).isOnline).toBe(false);
  expect(blockDiagramOf(toggleSpare(toggleSpare(down, 1), 1)).isOnline).toBe(true);
});

test('a share link keeps names, spares and failures', () => {
  const input = toggleFailure(cluster, '2-spare');
  const linked = parseCalculatorInput(formatCalculatorInput(input));
  expect(linked && blockDiagramOf(linked)).toEqual(blockDiagramOf(input));
});
