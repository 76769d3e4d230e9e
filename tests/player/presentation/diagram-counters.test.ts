import { expect, test } from 'vitest';
import { loadScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';
import { sampleQueueLengths } from '#presentation';

test('the missed heartbeat counter uses the cross-subnet threshold between subnets', () => {
  const original = planOf(loadScenario('two-sites-today'));
  const nodes = original.scenario.nodes.map((node, index) => ({
    ...node,
    subnet: index < 2 ? '10.0.0.0/24' : '10.0.1.0/24',
  }));
  const run = runTimedActions(planOf({ ...original.scenario, nodes }), [
    '0s set CrossSubnetThreshold 40',
    '0s cut link',
  ]);
  const [view] = run.frameAt(original.scenario.start + 35_000).heartbeats;
  expect(view?.limit).toBe(40);
  expect(view?.missed).toBeGreaterThan(30);
});

test('the queue samples include a peak that lies between the evenly spaced times', () => {
  const { execution, end } = runTimedActions(planOf(loadScenario('lcr')), [
    '0s suspend-copy SG1',
    '1h resume-copy SG1',
  ]);
  const samples = sampleQueueLengths(execution, 0, end, 2);
  expect(Math.max(...samples.map(({ copyQueueLength }) => copyQueueLength))).toBe(240);
});

test('the progress of a quorum challenge counts the challenger’s 7 s, even if the owner defends', () => {
  const run = runTimedActions(planOf(loadScenario('scc-base')), [
    '0s cut private',
    '0s cut public',
  ]);
  const challenge = run.execution.occurrences.find(({ kind }) => kind === 'quorum-challenged');
  expect(run.frameAt((challenge?.at ?? 0) + 4_000).pendingOperation).toMatchObject({
    completed: 4,
    total: 7,
  });
});
