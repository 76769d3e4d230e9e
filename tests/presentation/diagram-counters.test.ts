import { expect, test } from 'vitest';
import { loadScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';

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
