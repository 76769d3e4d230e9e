import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import { replayOfCauses, reproduces } from '../support/replay.ts';

test('a starting node joins the current cluster, not a node that resumed from a hang with outdated membership', () => {
  const run = cluster({ nodes: 4, quorum: 'node-and-file-share-majority' })
    .at('0s', 'hang NODE1')
    .at('20s', 'stop-cluster-service NODE2')
    .at('30s', 'start-cluster-service NODE2')
    .at('34.9s', 'wake NODE1')
    .run();
  expect(run.when('node-joined', 'NODE2')).toBe(35_000);
  const { peers } = run.node('NODE2', '35s');
  expect(peers.map(({ value }) => value)).toEqual(['down', 'up', 'up', 'up']);
  // Only the resumed node regroups again, and it then stops.
  expect(run.all('regroup-started').map(({ values }) => values.members)).toEqual([
    'NODE2 NODE3 NODE4',
    'NODE1',
  ]);
  for (const event of run.occurrences)
    expect(reproduces(replayOfCauses(run.execution, event), event)).toBe(true);
});

test('an isolated node challenges for the quorum disk while the disk is briefly unreserved during a group move', () => {
  // The isolated node's second start attempt comes 1.1 s after the move releases the quorum disk,
  // and 0.9 s before the disk is online again.
  const run = cluster({ nodes: 3, publicRole: 'client' })
    .at('0s', 'cut NODE3.private')
    .at('75s', 'move ClusterGroup NODE2')
    .run();
  const started = run.single('cluster-service-started', 'NODE3');
  expect(started.values.to).toBe('form');
  expect(started.at).toBeGreaterThan(run.single('resource-offline', 'disk-Q').at);
  expect(started.at).toBeLessThan(run.single('resource-online', 'disk-Q').at);
  expect(run.all('quorum-reserve-refused', 'NODE3').at(-1)?.values.holder).toBe('NODE2');
  expect(run.outcome()).toBe('online on NODE1');
});

test('a restarted node does not report interface changes for heartbeats missed before the restart', () => {
  const run = cluster({ nodes: 4, quorum: 'node-and-file-share-majority', publicRole: 'client' })
    .at('0.8s', 'cut NODE2.private')
    .at('10.4s', 'restart NODE1')
    .run();
  const joined = run.single('node-joined', 'NODE1');
  const changesAfterJoin = run.all('interface-state-changed').filter(({ at }) => at > joined.at);
  expect(changesAfterJoin.map(({ subject, values }) => [subject, values.state])).toEqual([]);
});
