import { expect, test } from 'vitest';
import { loadScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';

const scenario = loadScenario('ag-three-replicas');

test('the group does not come online on a possible owner that has no replica', () => {
  const plan = planOf({ ...scenario, replicas: scenario.replicas.slice(0, 2) });
  const { execution } = runTimedActions(plan, [
    '0s set availability-group.PossibleOwners SQL1,SQL3',
    '1s power-off SQL1',
  ]);
  expect(JSON.stringify(execution.occurrences)).toContain('SQL3 does not host a replica.');
});
