import { memoise } from '#helpers';
import {
  createYearSimulator,
  type CrashRateAndRepairTime,
  type SimulatedYear,
} from '#availability';
import type { Scenario } from '#model';

export { buildDowntimeQuiz } from './quiz.ts';
export type { YearsSettings } from './settings.ts';

/** The inputs for the first 1,000 years, which an article shows by default. */
export const DEFAULT_YEAR_INPUTS = {
  operatingConditions: {
    crashesAYear: 2,
    comesAfterMs: 4 * 3_600_000,
  } satisfies CrashRateAndRepairTime,
  seed: 1,
  from: 0,
};
const YEAR_COUNT = 1_000;

/**
 * Simulates the default years. The result is cached, because it takes a second or two and the page
 * and its Markdown export both need it.
 */
export const simulateDefaultYears = memoise((scenario: Scenario): readonly SimulatedYear[] => {
  const simulator = createYearSimulator(
    scenario,
    DEFAULT_YEAR_INPUTS.operatingConditions,
    DEFAULT_YEAR_INPUTS.seed,
  );
  return Array.from({ length: YEAR_COUNT }, (_, yearIndex) => simulator.year(yearIndex));
});
