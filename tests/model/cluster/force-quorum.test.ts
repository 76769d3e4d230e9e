import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';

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

const withShare = (profile: NonNullable<ClusterOptions['profile']>, nodes = 2) =>
  cluster({ profile, nodes, quorum: 'node-and-file-share-majority' });

const withReturningShare = (profile: NonNullable<ClusterOptions['profile']>) =>
  withShare(profile)
    .at('0s', 'power-off NODE1')
    .at('0s', 'fail witness')
    .at('5m', 'force-quorum NODE2')
    .at('10m', 'repair witness');

test.each([
  ['windows-server-2003', 'running'],
  ['windows-server-2008', 'stopped'],
  ['windows-server-2016', 'stopped'],
  ['windows-server-2019', 'stopped'],
] as const)(
  'on %s, a forced node that regains and then loses the file share witness is %s (Microsoft, Configure and manage quorum; dd197500; assumed for 2003)',
  (profile, state) => {
    const run = withReturningShare(profile).at('3h', 'fail witness').run('4h');
    expect(run.outcome('179m')).toBe('online on NODE2');
    expect(run.node('NODE2', '4h').service.value).toBe(state);
  },
);

test('after the witness ends forced quorum, the absent node is too outdated to form a cluster (Microsoft KB 947713)', () => {
  const run = withReturningShare('windows-server-2008')
    .at('20m', 'power-off NODE2')
    .at('21m', 'power-on NODE1')
    .run('1h');
  expect(run.all('cluster-formed')).toEqual([]);
});

test('quorum stays forced if the witness’s vote does not make a majority', () => {
  const run = withShare('windows-server-2008', 4)
    .at('0s', 'power-off NODE2')
    .at('0s', 'power-off NODE3')
    .at('0s', 'power-off NODE4')
    .at('5m', 'force-quorum NODE1')
    .run('1h');
  expect(run.node('NODE1', '1h').forced).toBe(true);
});

test('a forced node does not lock the witness while another cluster is running', () => {
  const run = withShare('windows-server-2008')
    .at('0s', 'stop-cluster-service NODE2')
    .at('1m', 'firewall NODE2.private')
    .at('1m', 'firewall NODE2.public')
    .at('5m', 'force-quorum NODE2')
    .run('1h');
  expect(run.node('NODE1', '1h').service.value).toBe('running');
  expect(run.node('NODE2', '1h').forced).toBe(true);
});
