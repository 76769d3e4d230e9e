import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';

const withFixQuorum = cluster().at('0s', 'fail Q').at('2m', 'force-quorum NODE1');

test('after /fixquorum, an administrator can bring the repaired quorum disk online (Microsoft KB 258078)', () => {
  const run = withFixQuorum.at('3m', 'repair Q').at('4m', 'bring-online disk-Q').run('10m');
  expect(run.resource('disk-Q', '10m').state.value).toBe('online');
  expect(run.outcome('10m')).toBe('down on NODE1');
});

test('a starting node joins the normal cluster rather than a node started with forced quorum (Microsoft KB 258078)', () => {
  const run = cluster({ nodes: 5, quorum: 'node-majority', publicRole: 'client' })
    .at('0s', 'cut NODE1.private')
    .at('3m', 'force-quorum NODE1')
    .at('4m', 'mend NODE1.private')
    .at('5m', 'stop-cluster-service NODE5')
    .at('6m', 'start-cluster-service NODE5')
    .run('10m');
  expect(run.when('node-joined', 'NODE5')).toBeGreaterThan(6 * 60_000);
  const { partition, peers } = run.node('NODE5', '10m');
  expect(partition).toBe(run.node('NODE2', '10m').partition);
  expect(peers.map(({ value }) => value)).toEqual(['down', 'up', 'up', 'up', 'up']);
});

test('a group that was offline before /fixquorum stays offline after the next normal start', () => {
  const run = cluster()
    .at('0s', 'take-offline EXMBX')
    .at('30s', 'fail Q')
    .at('3m', 'force-quorum NODE1')
    .at('5m', 'repair Q')
    .at('310s', 'stop-cluster-service NODE1')
    .run('20m');
  expect(run.all('cluster-formed')).not.toEqual([]);
  expect(run.resource('disk-Q', '20m').state.value).toBe('online');
  expect(run.group('EXMBX', '20m').desiredState.value).toBe('offline');
});
