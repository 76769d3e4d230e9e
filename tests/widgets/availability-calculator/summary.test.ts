import { expect, test } from 'vitest';
import {
  blockDiagramOf,
  calculatorInputOf,
  formatCalculatorInput,
  lessonOf,
  parseCalculatorInput,
  setAvailability,
  verdictOf,
  CALCULATOR_SETTINGS,
  type CalculatorInput,
} from '#widgets/availability-calculator/index.ts';
import { parseSettings } from '#widgets/figure-settings.ts';

const inputOf = (components: string): CalculatorInput =>
  calculatorInputOf(parseSettings(CALCULATOR_SETTINGS, { components }));

test.each([
  ['A, B', [], 'online', 'path'],
  ['A', [], 'online', 'singlePoint'],
  ['A, B + spare', ['1'], 'failed', 'singlePoint'],
  ['A, B + spare', ['2'], 'online', 'partlyProtected'],
  ['A, B + spare', ['2', '2-spare'], 'failed', 'spareFailed'],
  ['A + spare, B + spare', ['1', '2-spare'], 'online', 'parallel'],
])('%s with the failures %j is %s', (components, failed, tone, lesson) => {
  const diagram = blockDiagramOf({ ...inputOf(components), failed });
  expect([verdictOf(diagram, false).tone, lessonOf(diagram, false)]).toEqual([tone, lesson]);
});

test('a component whose spare has failed counts as a single point of failure', () => {
  const diagram = blockDiagramOf({ ...inputOf('A, B + spare, C + spare'), failed: ['2-spare'] });
  expect(verdictOf(diagram, false).details?.[0]).toMatch(/^2 /);
});

// The formulas: https://www.pixelbeat.org/docs/reliability_calculator/
test.each([
  ['A, B, C, D, E', 0.999 ** 5, 'pending', 'series'],
  ['A + spare', 1 - 0.001 ** 2, 'online', 'parallel'],
  ['A, B + spare', 0.999 * (1 - 0.001 ** 2), 'pending', 'unprotected'],
  ['A, B + spare (9/1)', 0.999 * (1 - 0.1 ** 2), 'pending', 'partlyProtected'],
])('%s has an availability of %d', (components, availability, tone, lesson) => {
  const diagram = blockDiagramOf(inputOf(components));
  const verdict = verdictOf(diagram, true);
  expect(parseFloat(verdict.text)).toBeCloseTo(100 * availability, 3);
  expect([verdict.tone, lessonOf(diagram, true)]).toEqual([tone, lesson]);
});

test.each(['99', '99.9', '99.99'])(
  'a share link keeps an availability of %s for each component',
  (percent) => {
    const input = inputOf('A, B + spare (9/1)');
    expect(blockDiagramOf(input).commonAvailability).toBeUndefined();
    const linked = parseCalculatorInput(formatCalculatorInput(setAvailability(input, percent)));
    expect(linked && blockDiagramOf(linked).commonAvailability).toBe(`${percent}%`);
  },
);
