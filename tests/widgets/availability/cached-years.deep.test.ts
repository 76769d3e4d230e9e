import { expect, test } from 'vitest';
import { downtimeDifferencesIn, meanAndErrorOf } from './support/full-run-comparison.ts';

test.each(['one-server', 'scc-two-nodes', 'two-of-each', 'three-nodes', 'lcr'])(
  '%s: over 2,000 simulated years, caching simulation results does not change the mean downtime',
  (scenario) => {
    const { mean, error } = meanAndErrorOf(downtimeDifferencesIn(scenario, 2_000));
    // Allow four standard errors, plus one second because the cache rounds the times of actions.
    expect(Math.abs(mean)).toBeLessThan(1 + 4 * error);
  },
);
