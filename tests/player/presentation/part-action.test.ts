import { expect, test } from 'vitest';
import { loadScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';
import { mainActionOf } from '#presentation';

const runOf = (scenario: string, ...actions: string[]) =>
  runTimedActions(planOf(loadScenario(scenario)), actions);

test.each(['one-server', 'lcr', 'scc-two-nodes', 'two-of-each', 'ccr', 'dag', 'ag-two-replicas'])(
  'every part of %s offers a failure first',
  (scenario) => {
    const { plan, execution, end } = runOf(scenario);
    // A DAG's diagram draws the copies of a database, not the database itself.
    const parts = Object.keys(plan.parts).filter(
      (id) => !plan.dagDatabases.some((database) => database.id === id),
    );
    expect(parts.filter((id) => !mainActionOf(execution, end, id)?.causesFault)).toEqual([]);
  },
);

test.each([
  ['information-store', [], 'crash information-store'],
  ['mailbox-database', [], 'fail E'],
  ['network-name', ['0s move EXMBX NODE2'], 'cut NODE2.public'],
  ['NODE1', ['0s hang NODE1'], 'wake NODE1'],
  ['disk-L', ['0s fail L'], 'repair L'],
  ['private', ['0s firewall private'], 'mend private'],
])('%s after %j offers "%s"', (part, actions, expected) => {
  const { execution, end } = runOf('scc-two-nodes', ...actions);
  expect(mainActionOf(execution, end, part)?.action).toBe(expected);
});
