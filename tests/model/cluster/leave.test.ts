import { describe, expect, test } from 'vitest';
import { sentenceFor } from '#presentation';
import { cluster } from '../support/cluster.ts';

describe('a node that leaves the cluster cleanly', () => {
  const preferredOwners = ['NODE1', 'NODE3', 'NODE2'];
  const fiveNodes = cluster({
    nodes: 5,
    quorum: 'node-majority',
    group: { EXMBX: { preferredOwners } },
  });

  test('moves a group to another node if the first target is removed during the move', () => {
    const run = fiveNodes.at('0s', 'hang NODE3').at('4s', 'stop-cluster-service NODE1').run();
    const moves = run.all('group-moved', 'EXMBX').map(({ values, rule }) => [rule, values.to]);
    expect(moves).toEqual([
      ['take-back', 'NODE1'],
      ['hand-over', 'NODE2'],
    ]);
    expect(run.single('node-left').at).toBeGreaterThanOrEqual(
      run.all('group-moved', 'EXMBX').at(-1)?.at ?? Infinity,
    );
    // The group was moved, so no takeover is needed.
    expect(run.all('group-taken', 'EXMBX')).toEqual([]);
    expect(run.outcome()).toBe('online on NODE2');
  });

  test('moves its remaining groups to a node that is resumed in time', () => {
    const run = cluster()
      .at('0s', 'pause-node NODE2')
      .at('1s', 'stop-cluster-service NODE1')
      .at('3s', 'resume-node NODE2')
      .run();
    expect(run.all('group-moved').map(({ values }) => [values.group, values.to])).toEqual([
      ['ClusterGroup', 'NODE2'],
      ['EXMBX', 'NODE2'],
    ]);
    expect(run.all('group-taken')).toEqual([]);
  });

  test('defends the quorum disk until it leaves, even if no node can receive its groups', () => {
    const run = cluster({ publicRole: 'client' })
      .at('0s', 'cut private')
      .at('9.6s', 'shut-down NODE1')
      .run();
    expect(run.single('quorum-reserve-refused', 'NODE2').values.holder).toBe('NODE1');
    expect(run.all('resource-going-offline', 'disk-Q')).toEqual([]);
    expect(run.single('quorum-defended', 'NODE1').at).toBeLessThan(run.single('node-left').at);
  });

  test('moves no groups until quorum arbitration has finished', () => {
    const run = cluster({
      nodes: 3,
      profile: 'windows-server-2008',
      quorum: 'node-and-disk-majority',
      publicRole: 'client',
    })
      .at('0s', 'shut-down NODE3')
      .at('2s', 'shut-down NODE1')
      .run();
    const defended = run.single('quorum-defended', 'NODE1');
    for (const move of run.all('move-started')) expect(move.at).toBeGreaterThanOrEqual(defended.at);
    expect(run.all('group-moved').map(({ values }) => values.to)).toEqual(['NODE2', 'NODE2']);
  });

  test('still shuts down if a fault stops its cluster service first', () => {
    const run = cluster()
      .at('0s', 'power-off NODE2')
      .at('30s', 'shut-down NODE1')
      .at('30.1s', 'fail Q')
      .run();
    expect(run.single('cluster-service-stopped', 'NODE1').values.reason).toBe('quorum-lost');
    expect(run.single('node-shut-down', 'NODE1').at).toBeGreaterThan(
      run.single('cluster-service-stopped', 'NODE1').at,
    );
  });

  test('does not restart its cluster service if a fault stops it during a requested stop', () => {
    const run = cluster()
      .at('0s', 'power-off NODE2')
      .at('30s', 'stop-cluster-service NODE1')
      .at('30.1s', 'fail Q')
      .at('2m', 'repair Q')
      .run();
    expect(run.single('cluster-service-stopped', 'NODE1').values.reason).toBe('quorum-lost');
    expect(run.all('cluster-service-started')).toEqual([]);
  });
});

test('a node leaves immediately if the only target for its group is also stopping', () => {
  const run = cluster({ quorumOwner: 'NODE2' })
    .at('0s', 'restart NODE2')
    .at('0s', 'stop-cluster-service NODE1')
    .run();
  expect(run.when('node-left', 'NODE2')).toBe(0);
});

test('a paused node that is the only possible target takes over a group when it is resumed', () => {
  const run = cluster()
    .at('0s', 'pause-node NODE2')
    .at('10s', 'power-off NODE1')
    .at('4m', 'resume-node NODE2')
    .run();
  expect(run.single('group-taken', 'EXMBX').values.to).toBe('NODE2');
  expect(run.single('group-taken', 'EXMBX').at).toBe(run.single('node-resumed').at);
  expect(run.outcome()).toBe('online on NODE2');
});

test('a group cannot be moved to a node that is about to leave', () => {
  const run = cluster({ nodes: 3, mailboxServers: 2 })
    .at('0s', 'shut-down NODE2')
    .at('1s', 'move EXMBX NODE2')
    .run();
  expect(run.refusals).toEqual(['not-a-member']);
});

describe('a node that leaves while quorum is still being decided', () => {
  const threeNodes = cluster({
    profile: 'windows-server-2008',
    nodes: 3,
    quorum: 'node-majority',
  }).at('0s', 'power-off NODE1');

  test('causes the other nodes to restart a regroup that it was leading (Microsoft KB 892422)', () => {
    const run = threeNodes.at('6.3s', 'shut-down NODE2').run();
    expect(run.order('regroup-started', 'node-left')).toEqual([
      'regroup-started NODE2',
      'node-left NODE2',
      'regroup-started NODE3',
    ]);
    expect(run.single('cluster-service-stopped', 'NODE3').values.reason).toBe('quorum-lost');
    const restarted = threeNodes
      .do('6.3s shut-down NODE2', '10m power-on NODE1', '10m power-on NODE2')
      .run();
    expect(restarted.outcome()).toMatch(/^online/);
  });

  test('no longer counts towards quorum, even if its vote was already counted (TechNet bb676571)', () => {
    const run = threeNodes.at('8s', 'stop-cluster-service NODE3').run();
    expect(run.all('votes-counted', 'NODE2').map(({ values }) => values.votes)).toEqual([2, 1]);
    expect(run.when('cluster-service-stopped', 'NODE2')).toBe(8_000);
    expect(run.all('group-taken')).toEqual([]);
  });

  test('causes the other nodes to arbitrate for the witness to replace its vote (TechNet cc773510)', () => {
    const run = cluster({ nodes: 4, quorum: 'node-and-disk-majority' })
      .do('0s power-off NODE4', '11s stop-cluster-service NODE3')
      .run();
    expect(run.order('votes-counted', 'node-left', 'quorum-defended')).toEqual([
      'votes-counted NODE1',
      'node-left NODE3',
      'votes-counted NODE1',
      'quorum-defended NODE1',
    ]);
    expect(run.outcome()).toBe('online on NODE1');
  });
});

describe('the explanation of a restart', () => {
  const explanationsAfter = (...actions: readonly string[]): string[] => {
    const run = cluster({ profile: 'windows-server-2008', publicRole: 'client' })
      .do(...actions, '2s restart NODE2')
      .run('10s');
    return [run.single('node-shutting-down'), run.single('node-left')].map(
      (event) => sentenceFor(run.plan, event).why,
    );
  };

  test('says that the node notifies its peers if it can', () => {
    expect(explanationsAfter()[0]).toContain('notifies the other nodes');
  });

  test.each([
    ['has already declared NODE1 down', ['0s cut NODE2.private', '1s mend NODE2.private']],
    ['cannot reach NODE1', ['1s isolate NODE2.private']],
  ])('says that NODE1 is not notified if the node %s', (obstacle, actions) => {
    const expected = expect.stringMatching(`^NODE2 ${obstacle}.* only from missed heartbeats`);
    expect(explanationsAfter(...actions)).toEqual([expected, expected]);
  });
});
