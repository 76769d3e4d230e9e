import { expect, test } from 'vitest';
import { sentenceFor } from '#presentation';
import { cluster } from '../support/cluster.ts';

const withAgent = {
  generic: [{ id: 'Agents', owner: 'NODE1', resources: { agent: [] } }],
} as const;

test('neither health check detects a hung generic service (Microsoft KB 914458)', () => {
  const run = cluster(withAgent).at('0s', 'hang-service agent').run('1h');
  expect(run.all('resource-failed')).toEqual([]);
  expect(run.resource('agent', '1h').state.value).toBe('online');
  expect(sentenceFor(run.plan, run.single('resource-hung')).why).toContain(
    'it does not detect the hang',
  );
});

test('a health check detects a generic service that crashes after hanging (Microsoft KB 914458)', () => {
  const run = cluster(withAgent).at('0s', 'hang-service agent').at('10m', 'crash agent').run();
  expect(run.single('resource-failed', 'agent').values.how).toBe('poll');
});
