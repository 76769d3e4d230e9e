// An ending follows a failure from a feed to its equipment, and says whether the cluster will retry.
import { expect, test } from 'vitest';
import { loadBuiltInScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';
import { afterPresses, diagnosisOf, idsOf } from './support/diagnosis.ts';

test('a feed whose switch was the last one is traced to the nodes without a network', () => {
  const { result, causes } = diagnosisOf(afterPresses('two-of-each', 'cut switch-2; fail feed-a'));
  expect(idsOf(result)).toEqual(['feeds-failed feed-a', 'no-power switch-1']);
  expect(causes[0]).toMatchObject({ id: 'no-network', nodes: ['NODE1', 'NODE2'] });
});

// Dynamic quorum leaves the last two nodes with one vote (Microsoft Learn, Understanding quorum).
test('an outage names the survivor that has no vote, whether a feed or its server failed', () => {
  const scenario = loadBuiltInScenario('ag-two-replicas');
  const nodes = scenario.nodes.map((node) => ({
    ...node,
    feeds: node.id === 'SQL1' ? ['ups'] : [],
  }));
  const plan = planOf({ ...scenario, nodes, feeds: [{ id: 'ups', name: 'UPS' }] });
  for (const action of ['0s fail ups', '0s power-off SQL1']) {
    const run = runTimedActions(plan, [action]);
    const { result, causes } = diagnosisOf({ run, at: run.end });
    expect(idsOf([...result, ...causes])).toContain('no-vote SQL2');
  }
});

test('a node with a second feed keeps running', () => {
  const { causes } = diagnosisOf(afterPresses('two-of-each', 'fail feed-a'));
  expect(idsOf(causes)).toEqual(['faults feed-a', 'other-feed feed-b']);
});

// Since Windows Server 2008, the cluster retries a failed resource after an hour (RetryPeriodOnFailure).
test.each([
  ['five-heartbeats', 'retry'],
  ['scc-two-nodes', 'administrator'],
])('in %s, a failed group waits for: %s', (scenario, waitsFor) => {
  expect(diagnosisOf(afterPresses(scenario, 'cut public; next')).waitsFor).toBe(waitsFor);
});
