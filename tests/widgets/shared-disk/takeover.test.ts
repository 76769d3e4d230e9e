import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import {
  TAKEOVER_RULES,
  TAKEOVER_SCENARIO,
  takeoverResultsOf,
  verdictOf,
} from '#widgets/shared-disk/index.ts';

const results = takeoverResultsOf(loadScenario(TAKEOVER_SCENARIO));

// KB 309186: a running owner renews its reservation, and a dead one loses the disk to the challenger.
test('only the quorum disk passes both failures', () => {
  expect(
    TAKEOVER_RULES.map(({ id }) => results[id].map((result) => verdictOf(result).tone)),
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

test('the figure agrees with the arbitration sequence that follows it', { tags: 'content' }, () => {
  expect(takeoverResultsOf(loadScenario('scc-arbitration'))).toEqual(results);
});
