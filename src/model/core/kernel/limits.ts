import type { Instant } from './instant.ts';

/** Safety limits. A run that exceeds one indicates a bug in the model or the scenario. */
export const LIMITS = {
  eventsPerRun: 100_000,
  eventsPerInstant: 1_000,
  /** The maximum number of tasks and actions at one instant, including those that record no event. */
  stepsPerInstant: 10_000,
  actionsPerRun: 500,
  longestRun: 11 * 366 * 24 * 3_600_000,
} as const;

/** Thrown when a run exceeds a limit. The message includes the scenario, seed and time. */
export class RunLimitError extends Error {
  override readonly name = 'RunLimitError';
  constructor(problem: string, { id, seed }: { id: string; seed: number }, at: Instant) {
    super(`${problem} (scenario ${id}, seed ${seed}, simulated time ${at} ms)`);
  }
}
