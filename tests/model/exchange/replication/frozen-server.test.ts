import { expect, test } from 'vitest';
import { runScenario } from '../../support/run-scenario.ts';

test.each([
  ['lcr', ['0s hang SERVER1']],
  ['scr', ['0s hang SERVER1']],
  ['ccr', ['0s hang NODE1', '0s hang NODE2']],
])('a frozen server closes no log in %s', (scenario, actions) => {
  expect(runScenario(scenario, actions).all('quiet-log-closed')).toEqual([]);
});

test('a log roll that falls due during a freeze happens when the server resumes', () => {
  const { all } = runScenario('lcr-night', ['0s write SG1', '1s hang SERVER1', '30m wake SERVER1']);
  expect(all('quiet-log-closed').map(({ at }) => at)).toEqual([all('service-restored')[0]?.at]);
});
