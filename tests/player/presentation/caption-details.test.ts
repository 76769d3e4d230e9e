import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import { narrateRun } from '#presentation';

function explanationsOf(scenario: string, ...actions: string[]): readonly string[] {
  const plan = planOf(loadScenario(scenario));
  const run = narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: actions }) });
  return run.timeline.captions.map(({ why }) => why);
}

test.each([
  ['scc-two-nodes', '0s restart NODE2', '1m power-off NODE1'],
  ['ccr', '0s hang NODE1', '10m power-off NODE2'],
])('in %s, “%s” leaves no member to detect “%s”', (scenario, ...actions) => {
  expect(explanationsOf(scenario, ...actions)).toContainEqual(
    expect.stringContaining(
      'No cluster member is left running, so the service stays offline until',
    ),
  );
});

const FORCED_FAILOVER = [
  '0s power-off SQL1',
  '0s power-off SQL2',
  '10m force-quorum SQL3',
  '11m force-failover SQL3.sql',
];

test('commits that are lost and regained in one outage are not reported as missing', () => {
  const failback = [
    '661s power-off SQL3',
    '700s power-on SQL1',
    '1000s force-quorum SQL1',
    '1100s force-failover SQL1.sql',
  ];
  expect(explanationsOf('ag-silent-secondary', ...FORCED_FAILOVER, ...failback).at(-1)).toMatch(
    /^Writes were/,
  );
});

test('commits that an earlier outage lost do not offset the loss in a later outage', () => {
  const failback = [
    '15m power-on SQL1',
    '15m power-on SQL2',
    '25m power-off SQL3',
    '30m force-failover SQL1.sql',
  ];
  expect(
    explanationsOf('ag-silent-secondary', ...FORCED_FAILOVER, ...failback, '1h power-on SQL3'),
  ).toContainEqual(expect.stringContaining('is missing 41,815 committed'));
});
