import { describe, expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';

/** The Cluster Group prefers NODE1. `moves` takes it from NODE3 to NODE4 and then to NODE2. */
const withDisk: ClusterOptions = {
  nodes: 5,
  quorumOwner: 'NODE3',
  group: { ClusterGroup: { preferredOwners: ['NODE1'], failback: 'immediate' } },
};
const withoutDisk: ClusterOptions = { ...withDisk, quorum: 'node-majority' };
const moves = ['0s move ClusterGroup NODE4', '1m move ClusterGroup NODE2'] as const;

function ownerAfter(options: ClusterOptions, ...faults: readonly string[]): string {
  const run = cluster(options)
    .do(...moves, ...faults)
    .run();
  expect(run.all('failback-started')).toEqual([]);
  return run.group('ClusterGroup').owner.value;
}

describe('the Cluster Group moves to the previous quorum owner (Microsoft KB 299631)', () => {
  test.each<[string, ClusterOptions, string]>([
    ['loses power', withDisk, 'power-off NODE2'],
    ['loses power in a node majority cluster', withoutDisk, 'power-off NODE2'],
    ['loses its path to the disk', withDisk, 'cut NODE2.path-1'],
    ['leaves the cluster cleanly', withDisk, 'stop-cluster-service NODE2'],
    ['shuts down cleanly in a node majority cluster', withoutDisk, 'shut-down NODE2'],
  ])('when its current owner %s', (_title, options, fault) => {
    expect(ownerAfter(options, `2m ${fault}`)).toBe('NODE4');
  });

  test('an earlier owner is chosen if the previous owner is down or cannot reach the disk', () => {
    expect(ownerAfter(withDisk, '2m power-off NODE4', '4m power-off NODE2')).toBe('NODE3');
    expect(ownerAfter(withoutDisk, '2m power-off NODE4', '4m power-off NODE2')).toBe('NODE3');
    expect(ownerAfter(withDisk, '2m cut NODE4.path-1', '4m power-off NODE2')).toBe('NODE3');
  });
});
