import { expect, test } from 'vitest';
import { defaultExplanationOf, loadBuiltInScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';

const run = runTimedActions(planOf(loadBuiltInScenario('three-nodes')), [
  '0s power-off NODE1',
  '5m power-off NODE3',
]);

test('a generated explanation describes the time that the quiz asks about', () => {
  expect(defaultExplanationOf(run, 'at: 3s, service: down')).not.toMatch(/took over|has quorum/);
  expect(defaultExplanationOf(run, 'at: 4m, owner: NODE3')).toMatch(/NODE3 took over/);
  const afterSecondFailure = defaultExplanationOf(run, 'at: 10m, service: down');
  expect(afterSecondFailure).toMatch(/quorum|majority/);
  expect(afterSecondFailure).not.toMatch(/has quorum/);
});
