import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { takeoverDesignOf, takeoverResultsOf, verdictOf } from '#widgets/shared-disk/index.ts';

const results = takeoverResultsOf(loadScenario);

// KB 309186: a running owner renews its reservation, and a dead one loses the disk to the challenger.
test('only the quorum disk passes both failures', () => {
  expect(
    takeoverDesignOf('wait').rules.map(({ id }) =>
      results[id].map((result) => verdictOf(result).tone),
    ),
  ).toEqual([
    ['failed', 'online'],
    ['online', 'failed'],
    ['online', 'online'],
  ]);
  expect(results['quorum-disk'].map(({ quorumHolder }) => quorumHolder)).toEqual([
    'NODE2',
    'NODE1',
  ]);
});

// KB 921181: two nodes need the witness's vote to survive the loss of either.
test('in CCR, two votes stop both nodes, and three leave one running', () => {
  const withoutWitness = { writers: [], votes: { total: 2, witnessHolder: null } };
  expect(results['two-votes']).toMatchObject([withoutWitness, withoutWitness]);
  expect(results['three-votes']).toMatchObject([
    { failure: 'power', writers: ['NODE2'], votes: { total: 3, witnessHolder: 'NODE2' } },
    { failure: 'network', writers: ['NODE1'], votes: { total: 3, witnessHolder: 'NODE1' } },
  ]);
});

test('the figure agrees with the scenario of the arbitration sequence', { tags: 'content' }, () => {
  const inSequence = takeoverResultsOf((name) =>
    loadScenario(name === 'ccr' ? name : 'scc-arbitration'),
  );
  expect(inSequence).toEqual(results);
});
