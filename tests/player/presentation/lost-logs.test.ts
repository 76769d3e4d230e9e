// Tests the number of logs that a DAG loses when a failover is interrupted.
import { expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { actionsOfScriptedRun, planOf } from '#model';
import {
  describeOutcome,
  endingAt,
  findLeastCostlyRecovery,
  narrateRun,
  type NarratedRun,
} from '#presentation';

/** Blocks the up-to-date copy of DB1, so that the copy on MBX2, 5 logs behind, is selected. */
function runOf(...actions: string[]): NarratedRun {
  const plan = planOf(loadScenario('dag'));
  const lines = ['0s block-copy DB1.MBX3', ...actions];
  return narrateRun({ plan, actions: actionsOfScriptedRun(plan, { do: lines }) });
}

const INTERRUPTED = ['1s fail DB1.MBX1', '5s fail DB1.MBX2'];

test.each([
  ['no copy has been mounted', INTERRUPTED],
  ['an up-to-date copy mounts instead', [...INTERRUPTED, '1m resume-copy DB1.MBX3']],
  ['the old active copy returns', ['1s power-off MBX1', '25s fail DB1.MBX2', '1m power-on MBX1']],
])('no logs are lost if %s', (_, actions) => {
  const run = runOf(...actions);
  expect(describeOutcome(run)).not.toMatch(/lost(?!: none)/i);
  expect(endingAt(run, run.end).detail).not.toMatch(/lost/i);
});

test('logs stay lost if the old active copy returns after the mount', () => {
  const run = runOf('1s power-off MBX1', '5m power-on MBX1');
  expect(describeOutcome(run)).toContain('Data lost: 5 logs.');
});

test('a recovery that completes an interrupted mount states the loss', () => {
  const run = runOf('1s fail DB1.MBX1', '2s fail DB1.MBX3', '5s power-off MBX2');
  expect(endingAt(run, run.end).detail).not.toContain('Lost');
  expect(findLeastCostlyRecovery(run.execution)?.loss.logs).toBe(5);
});
