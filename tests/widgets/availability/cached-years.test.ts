// Checks that a year assembled from cached state transitions has the same downtime as that year
// simulated in one continuous run.
import { expect, test } from 'vitest';
import { downtimeDifferencesIn } from './support/full-run-comparison.ts';

test('for one server, caching changes the yearly downtime by less than 12 s', () => {
  for (const difference of downtimeDifferencesIn('one-server', 25))
    expect(Math.abs(difference)).toBeLessThan(12);
});

// The tolerance is larger here because a cluster service without its quorum disk retries once a
// minute. Cached and full runs repair the disk at different points in that minute.
test('for two nodes, caching changes the yearly downtime by less than 150 s', () => {
  for (const difference of downtimeDifferencesIn('scc-two-nodes', 25))
    expect(Math.abs(difference)).toBeLessThan(150);
});
