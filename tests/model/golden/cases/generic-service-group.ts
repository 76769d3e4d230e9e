import type { ClusterOptions } from '../../support/scenario.ts';

/** Adds a Jobs group in which the service `job` depends on the service `base`. */
export const withJobsGroup = (options: ClusterOptions = {}): ClusterOptions => ({
  generic: [{ id: 'Jobs', owner: 'NODE1', resources: { base: [], job: ['base'] } }],
  ...options,
});

/** Returns actions that crash `job` at each of the given times. */
export const crashJobAt = (...times: readonly string[]): string[] =>
  times.map((time) => `${time} crash job`);
