import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, availableActions, execute, planOf, worldAt } from '#model';
import { runScenario } from '../../support/run-scenario.ts';

const CASES: readonly (readonly [string, ...string[]])[] = [
  ['lcr', '0s hang SERVER1'],
  ['lcr', '0s cut public'],
  ['lcr', '0s back-up SG1'],
  ['lcr', '0s damage-page SG1'],
  ['scr', '0s hang SERVER1'],
  ['scr', '0s power-off STANDBY'],
  ['scr', '0s fail E', '1m shut-down SERVER1', '2m repair E'],
  ['ccr-return', '0s hang NODE2'],
  ['ccr-return', '0s stop-service NODE2.replication', '1s power-off NODE2'],
  ['ccr', '0s suspend-copy SG1', '30m power-off NODE1'],
  ['one-server', '0s fail E'],
  ['one-server', '0s fail E', '1m power-off SERVER1', '2m repair E'],
  ['one-server', '0s fail E', '1m repair E', '2m hang SERVER1'],
];

test.each(CASES.map(([id, ...lines]) => ({ id, lines })))(
  'no offered button is refused in $id after $lines',
  ({ id, lines }) => {
    const plan = planOf(loadBuiltInScenario(id));
    const { parameters } = plan.scenario;
    const actions = actionsOfScriptedRun(plan, { do: lines });
    const at = (actions.at(-1)?.at ?? 0) + 120_000;
    const end = { plan, world: worldAt(execute({ plan, actions }, at), at), at, parameters };
    const refusals = Object.keys(plan.parts)
      .flatMap((part) => availableActions(end, part))
      .flatMap(({ action }) => actionsOfScriptedRun(plan, { do: [`0s ${action}`] }))
      .flatMap(
        ({ action }) => execute({ plan, actions: [...actions, { at, action }] }, at).refusals,
      );
    expect(refusals).toEqual([]);
  },
);

test('replication cannot be resumed from a button while the copy is being activated', () => {
  const lines = ['0s shut-down NODE1', '1s suspend-copy SG1'];
  expect(runScenario('ccr', lines, 9.5 / 3_600).buttons('SG1')).not.toContain('Resume replication');
});
