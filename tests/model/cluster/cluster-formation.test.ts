import { expect, test } from 'vitest';
import { cluster } from '../support/cluster.ts';
import { runScenario } from '../support/run-scenario.ts';

test('when a cluster forms, the nodes whose votes gave it quorum join before any other node', () => {
  // NODE3, NODE4 and NODE5 can reach each other, and NODE4 can reach the witness, so they have 4 of
  // 6 votes. NODE2 can reach only NODE4.
  const run = cluster({
    profile: 'windows-server-2008',
    quorum: 'node-and-file-share-majority',
    nodes: 5,
    parameters: { lostConnectionIsSilence: 0 },
    generic: [{ id: 'APP', owner: 'NODE4', resources: { app: [] } }],
  })
    .do('0s power-off NODE1', '1m cut NODE2.private')
    .do('2m cut NODE3.public', '3m cut NODE5.public')
    .run();
  expect(run.single('cluster-formed').subject).toBe('NODE4');
  expect(run.all('node-joined').map(({ subject }) => subject)).toEqual(['NODE3', 'NODE5']);
  expect(run.resource('app').state.value).toBe('online');
  expect(run.execution.unfinished).toBe(false);
});

test('when all nodes start together after a power cut, those whose votes gave the cluster quorum join first', () => {
  // NODE1, NODE3 and NODE4 have 3 of 5 votes. NODE2 can reach only NODE1.
  const run = cluster({ nodes: 5, quorum: 'node-majority' })
    .do('0s power-off NODE1', '0s power-off NODE2', '0s power-off NODE3')
    .do('0s power-off NODE4', '0s power-off NODE5')
    .do('10s cut NODE2.private', '10s cut NODE3.public', '10s cut NODE4.public')
    .do('1m power-on NODE1', '1m power-on NODE2', '1m power-on NODE3', '1m power-on NODE4')
    .run();
  expect(run.single('cluster-formed').subject).toBe('NODE1');
  expect(run.all('node-joined').map(({ subject }) => subject)).toEqual(['NODE3', 'NODE4']);
});

/** NODE2 is left with only the public network; NODE3, and later NODE5, with only the private. */
const partlyConnected = cluster({
  profile: 'windows-server-2008',
  quorum: 'node-and-file-share-majority',
  nodes: 5,
  owner: 'NODE4',
})
  .at('0s', 'power-off NODE1')
  .at('1m', 'cut NODE2.private')
  .at('2m', 'cut NODE3.public')
  .at('200s', 'cut NODE5.public');

test('a node that is still waiting to join does not count towards the quorum of a running cluster (TechNet bb676571)', () => {
  const run = partlyConnected.run();
  const stopped = run.all('cluster-service-stopped', 'NODE4').map(({ values }) => values.reason);
  expect(stopped).toEqual(['quorum-lost']);
  // The waiting node's vote does count when the nodes form a new cluster.
  const running = run.world().nodes.filter(({ service }) => service.value === 'running');
  expect(running.map(({ id }) => id)).toEqual(['NODE3', 'NODE4', 'NODE5']);
  expect(run.all('cluster-formed')).toHaveLength(1);
});

test('a node without a vote is not described as the only voter', () => {
  const { messages } = runScenario('ag-no-witness', [
    '0s power-off SQL1',
    '0s power-off SQL2',
    '1m power-on SQL2',
    '1m power-on SQL1',
  ]);
  expect(messages('votes-counted').map(({ text }) => text)).toContain(
    'SQL1’s partition has the cluster’s only quorum vote',
  );
});
