import { expect, test } from 'vitest';
import { clusterScenario } from '#cluster-builder';
import { planOf } from '#model';
import { narrateRun, storyboardOf } from '#presentation';
import { clusterOf, DEFAULTS } from '../../extras/playground/support.ts';
import { diagnosisOf, idsOf } from './support/diagnosis.ts';
import { play, press, type Stop } from './support/playthrough.ts';

function afterFailures(code: string, ...actions: readonly string[]): Stop {
  const plan = planOf(clusterScenario(clusterOf(code), DEFAULTS, {}));
  const run = narrateRun({ plan, actions: [] });
  return press({ run, at: plan.scenario.start }, actions.join('\n'));
}

test.each([
  ['dag-5-none', 'power-off MBX1', 'power-off MBX2', 'MBX1 MBX2'],
  ['dag-5-none', 'power-off MBX5', 'power-off MBX1', 'MBX5 MBX1'],
  ['dag-5-none', 'hang MBX1', 'power-off MBX4', 'MBX1 MBX4'],
  ['dag-5-none', 'fail DB1.MBX1', 'power-off MBX3', 'DB1.MBX1 MBX3'],
  // MBX4 has no active copy.
  ['dag-2-2-third', 'power-off MBX1', 'power-off MBX4', 'MBX1'],
  ['fci-5-none', 'power-off SQL1', 'power-off SQL3', 'SQL1'],
  ['fci-5-none', 'power-off SQL3', 'power-off SQL1', 'SQL1'],
])('in %s, the ending after %s and %s blames %s', (code, first, second, parts) => {
  const { causes } = diagnosisOf(afterFailures(code, first, second));
  expect(idsOf(causes)[0]).toBe(`failures ${parts}`);
});

test('the ending blames both members that fail one after the other in one outage', () => {
  const { causes } = diagnosisOf(play('dag-two-sites', '0s power-off MBX1; 25s fail DB2.MBX2'));
  expect(idsOf(causes)[0]).toBe('failures MBX1 DB2.MBX2');
});

test.each([
  [['power-off MBX1'], []],
  [['power-off MBX1', 'power-off MBX2'], ['no-loss-assumed']],
])('after %j, only a failover between sites qualifies its lack of loss', (actions, data) => {
  expect(idsOf(diagnosisOf(afterFailures('dag-2-2-third', ...actions)).data)).toEqual(data);
});

test('the failure of a site is explained by its servers, and not by its link', () => {
  const whyOf = (script: string) => storyboardOf(play('dag-two-sites', script).run)[0]?.why;
  expect(whyOf('power-before-line')).toBe(whyOf('0s power-off MBX1'));
});
