import { expect, test } from 'vitest';
import { actionsOfScriptedRun, planOf } from '#model';
import { describeFrame, narrateRun, witnessIntervalsOf } from '#presentation';
import { cluster } from '../../model/support/cluster.ts';
import { START } from '../../model/support/scenario.ts';
import { loadTestScenario } from '../../model/support/test-scenarios.ts';
import { frameOfExecution } from './support/frames.ts';

const quorum = 'node-and-file-share-majority';

test('two surviving nodes with two of four votes keep quorum once they lock the witness', () => {
  const run = cluster({ nodes: 3, quorum }).at('0s', 'power-off NODE1').run();
  const votesAt = (at: number) => frameOfExecution(run.execution, at).votes;
  expect(votesAt(START - 1)).toMatchObject({ counted: 4, total: 4, needed: 3, tone: 'online' });
  const duringArbitration = votesAt(run.single('quorum-challenged').at);
  expect(duringArbitration).toMatchObject({ counted: 2, tone: 'pending' });
  expect(duringArbitration?.voters.map(({ state }) => state)).toEqual([
    'counted',
    'counted',
    'uncounted',
    'missing',
  ]);
  expect(votesAt(run.single('quorum-reserved').at)).toMatchObject({ counted: 3, tone: 'online' });
});

test('without a witness, two of five nodes lose quorum once they declare the others down', () => {
  const run = cluster({ nodes: 5, quorum: 'node-majority' })
    .do('0s power-off NODE1', '0s power-off NODE2', '0s power-off NODE3')
    .run();
  const votesAt = (ms: number) => frameOfExecution(run.execution, START + ms).votes;
  // The default threshold is five missed heartbeats, one second apart.
  expect(votesAt(2_000)).toMatchObject({ counted: 5, total: 5, tone: 'online' });
  expect(votesAt(8_000)).toMatchObject({ counted: 2, total: 5, needed: 3, tone: 'failed' });
});

test('no votes are shown with disk-only quorum', () => {
  expect(frameOfExecution(cluster({ nodes: 3 }).run().execution, START).votes).toBeNull();
});

test('during arbitration, the file share witness is shown as unlocked, then claimed, then locked', () => {
  const { execution } = cluster({ nodes: 3, quorum }).at('0s', 'power-off NODE1').run();
  expect(witnessIntervalsOf(execution).map(({ statusText }) => statusText)).toEqual([
    'not locked',
    'claimed by NODE2',
    'locked by NODE2',
  ]);
});

test('a failed witness shows its next retry time, even after the file share is available again', () => {
  const run = cluster({ profile: 'windows-server-2008', quorum })
    .do('0s fail witness', '5m repair witness')
    .run();
  const frame = frameOfExecution(run.execution, START + 600_000);
  expect(frame.witness).toMatchObject({
    statusText: 'failed, retry at 1:01:01',
    isRetryPending: true,
  });
  expect(frame.votes).toMatchObject({ counted: 2, total: 3, tone: 'online' });
});

test('if a node cannot use the witness to form the cluster, the node’s copy of the cluster configuration is shown as outdated', () => {
  const run = cluster({ profile: 'windows-server-2008', quorum })
    .do('0s power-off NODE2', '3m set EXMBX.FailoverThreshold 3')
    .do('5m power-off NODE1', '6m power-on NODE2')
    .run();
  const { nodes } = frameOfExecution(run.execution, run.execution.steadyAt);
  expect(nodes.map(({ blocked }) => blocked?.shortText)).toEqual([undefined, 'outdated']);
});

test('with the site link cut, heartbeats stay within each site', () => {
  const sites = [['NODE1', 'NODE2'], ['NODE3']];
  const { execution } = cluster({ nodes: 3, quorum: 'node-majority', sites })
    .at('0s', 'cut link')
    .run();
  const { heartbeats, isLinked, votes } = frameOfExecution(execution, execution.steadyAt);
  expect(isLinked).toBe(false);
  expect(heartbeats[0]?.connections.map(({ reachesNetwork }) => reachesNetwork)).toEqual([
    true,
    true,
    false,
  ]);
  expect(votes).toMatchObject({ counted: 2, tone: 'online' });
});

test('with dynamic quorum, the diagram shows the recalculated votes instead of the configured votes', () => {
  const run = cluster({ profile: 'windows-server-2019', quorum, nodes: 3 })
    .at('0s', 'power-off NODE3')
    .run();
  const votersAt = (at: number) => {
    const { votes } = frameOfExecution(run.execution, at);
    return [votes?.voters.map(({ id }) => id).join(), votes?.needed];
  };
  expect(votersAt(START)).toEqual(['NODE1,NODE2,NODE3', 2]);
  expect(votersAt(run.single('votes-counted-again').at)).toEqual(['NODE1,NODE2,witness', 2]);
  const twoNodes = cluster({ profile: 'windows-server-2019', quorum: 'node-majority' }).run();
  expect(frameOfExecution(twoNodes.execution, START).votes).toMatchObject({
    counted: 1,
    total: 1,
    needed: 1,
  });
});

test('the vote of the witness is lost to a node that the other node has dropped from the cluster', () => {
  const run = cluster({ profile: 'windows-server-2019', quorum })
    .do('0s cut NODE2.public', '0s cut NODE2.private', '1s mend NODE2.public')
    .do('8s restart NODE2')
    .run();
  const frameAfter = (seconds: number) => frameOfExecution(run.execution, START + seconds * 1_000);
  expect(frameAfter(3).votes).toMatchObject({ counted: 2, tone: 'online' });
  expect(frameAfter(7.5).votes?.voters.at(-1)).toMatchObject({ id: 'NODE1', state: 'missing' });
  expect(frameAfter(7.5).witness?.statusText).toBe('locked by NODE2');
  expect(frameAfter(15).votes).toMatchObject({ counted: 1, tone: 'failed' });
  expect(frameAfter(15).witness).toMatchObject({
    statusText: 'claimed by NODE2',
    outdatedNodes: ['NODE1'],
  });
});

function frameOf(scenario: string, seconds: number, ...actions: string[]) {
  const plan = planOf(loadTestScenario(scenario));
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: actions }) });
  return run.frameAt(plan.scenario.start + seconds * 1_000);
}

test('the majority stays in view when an owner that it has dropped wakes up', () => {
  const { votes } = frameOf('three-nodes', 7, '0s hang NODE1', '6s wake NODE1');
  expect(votes).toMatchObject({ counted: 2, tone: 'online' });
});

test('a joining node counts only if its vote helped to form the cluster', () => {
  const restarts = ['0s restart SQL1', '0s restart SQL2', '0s restart SQL3'];
  expect(frameOf('three-replicas-and-witness', 40, ...restarts).votes).toMatchObject({
    counted: 3,
    hasRemovedVote: false,
  });
  expect(frameOf('three-nodes', 70, '0s hang NODE1', '6s wake NODE1').votes?.counted).toBe(2);
});

test('a forced partition and the original one each have a tally', () => {
  const actions = ['0s cut link', '0s power-off NODE1', '0s power-off NODE2'];
  actions.push('600s force-quorum NODE3 NODE4', '700s power-on NODE1', '700s power-on NODE2');
  const tonesAt = (seconds: number) =>
    frameOf('two-sites', seconds, ...actions, '1200s power-off NODE2').quorum?.tallies.map(
      ({ tone }) => tone,
    );
  expect([828, 1_199, 1_208].map(tonesAt)).toEqual([
    ['online', 'pending'],
    ['online', 'pending'],
    ['failed', 'pending'],
  ]);
});

test('the witness is unavailable while every booted node is outdated', () => {
  const stops = ['0s shut-down SQL3', '2m shut-down SQL2', '4m shut-down SQL1'];
  const frame = frameOf(
    'three-replicas-and-witness',
    700,
    ...stops,
    '10m power-on SQL2',
    '10m power-on SQL3',
  );
  expect(frame.votes?.voters.map(({ state }) => state)).not.toContain('uncounted');
  expect(describeFrame(frame)).toContain(
    'Witness: not locked; SQL2 and SQL3 cannot lock it without an up-to-date cluster configuration.',
  );
});

test.each([
  [3, 'not voting (dynamic witness)', /the number of votes does not change/],
  [2, 'owned by NODE1', /cannot vote while it is unreachable/],
])('with %i nodes, the witness status and failure caption match its vote', (nodes, word, why) => {
  const { execution } = cluster({ profile: 'windows-server-2019', quorum, nodes })
    .do('0s fail witness')
    .run();
  const { witness } = frameOfExecution(execution, START - 1);
  expect(witness?.statusText).toBe(word);
  expect(narrateRun(execution.run).timeline.captions[0]?.why).toMatch(why);
});

test.each([
  ['dag-two-sites', 'MBX1', 5],
  ['dag-two-sites', 'MBX3', 5],
  ['two-sites', 'NODE1', 5],
])('in %s, every vote counts again once %s has rejoined', (scenario, node, total) => {
  const { quorum } = frameOf(scenario, 900, `0s power-off ${node}`, `1m power-on ${node}`);
  expect(quorum?.tallies).toMatchObject([{ counted: total, total }]);
});
