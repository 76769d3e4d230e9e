import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';

const threeNodes = {
  profile: 'windows-server-2016',
  quorum: 'node-majority',
  nodes: 3,
} as const;

/** Hangs a node for one minute at each of the given minutes, as a virtual machine snapshot can. */
const hangsAt = (node: string, ...minutes: readonly number[]): string[] =>
  minutes.flatMap((minute) => [`${minute}m hang ${node}`, `${minute + 1}m wake ${node}`]);

const JOIN_DURATION_MS = 5_000;

test('only unexpected losses of membership within one hour count towards node quarantine (Microsoft: Virtual Machine Compute Resiliency)', () => {
  const spreadOut = cluster(threeNodes).do(...hangsAt('NODE3', 0, 30, 62));
  expect(spreadOut.run('4h').all('node-quarantined')).toEqual([]);
  const cleanRestarts = cluster(threeNodes).do(
    ...[0, 10, 20].map((minute) => `${minute}m restart NODE3`),
  );
  expect(cleanRestarts.run('4h').all('node-quarantined')).toEqual([]);
});

test('at most one node is quarantined in a three-node cluster, and two in an eight-node cluster', () => {
  const hangs = [...hangsAt('NODE2', 0, 10, 20), ...hangsAt('NODE3', 4, 14, 24)];
  expect(
    cluster(threeNodes)
      .do(...hangs)
      .run('1h')
      .all('node-quarantined'),
  ).toHaveLength(1);
  const eightNodes = cluster({ ...threeNodes, nodes: 8 }).do(
    ...hangs,
    ...hangsAt('NODE4', 6, 16, 26),
  );
  expect(eightNodes.run('1h').all('node-quarantined')).toHaveLength(2);
});

test('Start-ClusterNode -ClearQuarantine lets a node rejoin immediately, but starting its service does not', () => {
  const run = cluster(threeNodes)
    .do(
      ...hangsAt('NODE3', 0, 10, 20),
      '25m start-cluster-service NODE3',
      '30m clear-quarantine NODE3',
    )
    .run('1h');
  expect(run.refusals).toEqual(['in-quarantine']);
  expect(run.times('node-joined', 'NODE3').at(-1)).toBe(30 * 60_000 + JOIN_DURATION_MS);
  expect(run.all('quarantine-ended')).toEqual([]);
});

test('no node is quarantined before Windows Server 2016, or by nodes that have lost quorum', () => {
  const on2008 = cluster({ ...threeNodes, profile: 'windows-server-2008' });
  expect(
    on2008
      .do(...hangsAt('NODE3', 0, 10, 20))
      .run('1h')
      .all('node-quarantined'),
  ).toEqual([]);
  const run = cluster(threeNodes)
    .do(...hangsAt('NODE3', 0, 10, 20))
    .run('1h');
  // Each time NODE3 resumed, it also removed the other nodes from its own view of the cluster.
  expect(run.all('node-removed', 'NODE1').length).toBeGreaterThan(2);
  expect(run.order('node-quarantined')).toEqual(['node-quarantined NODE3']);
});

test('forcing quorum on a quarantined node ends its quarantine', () => {
  const lines = [...hangsAt('NODE3', 0, 10, 20), '25m power-off NODE1', '25m power-off NODE2'];
  const run = cluster(threeNodes)
    .do(...lines, '30m force-quorum NODE3')
    .run('4h');
  expect(run.refusals).toEqual([]);
  expect(run.all('node-quarantined')).toHaveLength(1);
  expect(run.all('quarantine-ended')).toEqual([]);
});
