import { expect, test } from 'vitest';
import { runScenario } from '../../support/run-scenario.ts';

test('a copy that is mounted while another server joins is recorded as the active copy', () => {
  const run = runScenario('dag', [
    '0s power-off MBX3',
    '5m fail DB4.MBX1',
    '6m power-on MBX3',
    '482s accept-loss DB4.MBX2',
    '20m remove-copy DB4.MBX2',
  ]);
  expect(run.all('copy-mounted', 'DB4.MBX2')).toHaveLength(1);
  expect(run.refusals).toMatchObject([{ code: 'is-active' }]);
});

test('accepting data loss does not mount a copy that DAC mode blocks', () => {
  const servers = ['MBX1', 'MBX2', 'MBX3'];
  const run = runScenario('dag-dac', [
    '0s suspend-copy DB1.MBX2',
    '0s power-off MBX4',
    '0s suspend-copy DB1.MBX3',
    '10m fail DB1.MBX1',
    '11m resume-copy DB1.MBX2',
    ...servers.map((server) => `12m power-off ${server}`),
    ...servers.map((server) => `20m power-on ${server}`),
    '30m accept-loss DB1.MBX2',
  ]);
  expect(run.all('copy-mounted', 'DB1.MBX2')).toEqual([]);
  expect(run.refusals).toHaveLength(1);
});

test('DAC mode does not apply to a server outside a DAG', () => {
  const { end } = runScenario('one-server', ['0s restart SERVER1']);
  expect(end.world.nodes[0]?.mayMount.value).toBe(true);
});

test('an interrupted mount is not described as a dismount', () => {
  const run = runScenario('dag', ['0s fail DB1.MBX1', '2s power-off MBX3']);
  expect(run.messages('copy-dismounted', 'DB1.MBX1')[0]?.text).toMatch(/no longer mounted/);
  expect(run.messages('copy-dismounted', 'DB1.MBX3')[0]?.text).toBe(
    'MBX3 abandons its attempt to mount DB1',
  );
});
