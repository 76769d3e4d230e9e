import { expect, test } from 'vitest';
import { sentenceFor } from '#presentation';
import { cluster, type TestRun } from '../support/cluster.ts';
import type { ClusterOptions } from '../support/scenario.ts';

const withoutWitness: ClusterOptions = { profile: 'windows-server-2019', quorum: 'node-majority' };
const withWitness: ClusterOptions = { ...withoutWitness, quorum: 'node-and-file-share-majority' };

const voters = (run: TestRun, when?: string): readonly string[] => run.world(when).voters.value;
const runningNodes = (run: TestRun): readonly string[] =>
  run
    .world()
    .nodes.filter(({ power, service }) => power.value === 'on' && service.value === 'running')
    .map(({ id }) => id);

test('an unreachable witness loses its vote and regains it when it returns', () => {
  const run = cluster(withWitness).at('0s', 'fail witness').at('30s', 'repair witness').run();
  expect(voters(run, '20s')).toEqual(['NODE1']);
  expect(voters(run)).toEqual(['NODE1', 'NODE2', 'witness']);
  expect(run.all('votes-counted-again').map((event) => sentenceFor(run.plan, event))).toEqual([
    {
      text: 'NODE1 is now the only node with a quorum vote',
      why: 'Dynamic quorum has removed the vote from NODE2 to prevent a tie. A real cluster might remove a different node’s vote.',
    },
    {
      text: 'Dynamic quorum assigns votes to NODE1, NODE2 and the file share witness',
      why: 'The number of voting nodes is even, so the witness gets a vote to prevent a tie.',
    },
  ]);
});

test('the cluster survives losing the witness and a node in sequence, but not simultaneously', () => {
  const survivorsAfter = (nodeLossTime: string): readonly string[] =>
    runningNodes(
      cluster(withWitness).do('0s fail witness', `${nodeLossTime} power-off NODE2`).run(),
    );
  expect(survivorsAfter('30s')).toEqual(['NODE1']);
  expect(survivorsAfter('0s')).toEqual([]);
});

test('a five-node cluster survives down to its last node, and all nodes regain their votes on return', () => {
  const failingNodes = ['NODE5', 'NODE4', 'NODE3', 'NODE2'];
  const powerCuts = failingNodes.map((node, index) => `${index * 5}m power-off ${node}`);
  const script = cluster({ ...withoutWitness, nodes: 5 }).do(...powerCuts);
  expect(runningNodes(script.run())).toEqual(['NODE1']);
  expect(
    voters(script.do(...failingNodes.map((node) => `30m power-on ${node}`)).run()),
  ).toHaveLength(5);
  const on2008 = cluster({ ...withoutWitness, profile: 'windows-server-2008', nodes: 5 });
  expect(runningNodes(on2008.do(...powerCuts).run())).toEqual([]);
});

test('a node that forms the cluster with the witness still needs its vote (AskCore, dynamic witness)', () => {
  const script = cluster(withWitness).do(
    '0s power-off NODE1',
    '0s fail witness',
    '10m repair witness',
  );
  expect(runningNodes(script.run())).toEqual(['NODE2']);
  expect(voters(script.run())).toEqual(['NODE1', 'NODE2', 'witness']);
  expect(runningNodes(script.do('30m fail witness').run())).toEqual([]);
});
