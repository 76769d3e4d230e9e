// Tests that cluster services reach a steady state instead of restarting every minute.
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { execute, parseTimedAction, planOf, worldAt } from '#model';

/** Returns the nodes whose cluster service is running once the run has reached a steady state. */
function finalMembers(scenario: string, ...lines: readonly string[]): readonly string[] {
  const plan = planOf(loadScenario(scenario));
  const actions = lines
    .map((line) => parseTimedAction(plan, line))
    .map(({ after, action }) => ({ at: after, action }));
  const execution = execute({ plan, actions });
  expect(execution.refusals).toEqual([]);
  expect(execution.unfinished).toBe(false);
  return worldAt(execution, execution.steadyAt)
    .nodes.filter(({ service, system }) => service.value === 'running' && system.value === 'up')
    .map(({ id }) => id);
}

test('after quorum is forced on both sides, the other nodes end up in the cluster that is still forced', () => {
  expect(
    finalMembers(
      'two-sites',
      '661.2s firewall NODE3.private',
      '1322.2s isolate NODE1.public',
      '1922.2s force-quorum NODE3',
      '1923.2s force-quorum NODE1',
    ),
  ).toEqual(['NODE2', 'NODE3', 'NODE4']);
});

test('of two DAG members that have evicted each other, the later switchover’s keeps running', () => {
  expect(
    finalMembers(
      'dag',
      '60s cut network',
      '61s isolate MBX3.network',
      '270s force-quorum MBX1',
      '340s force-quorum MBX2',
      '400s mend network',
    ),
  ).toEqual(['MBX2']);
});

test('the vote of a node whose cluster service cannot log on does not count', () => {
  expect(
    finalMembers('ccr', '0s fail share', '0s refuse NODE2 account', '20s restart NODE2'),
  ).toEqual([]);
});

test('frozen members do not stop a new cluster from retrying a failed file share witness', () => {
  expect(
    finalMembers(
      'two-sites',
      '60s hang NODE1',
      '63s isolate public',
      '214s hang NODE4',
      '226s mend public',
    ),
  ).toEqual(['NODE2', 'NODE3']);
});
