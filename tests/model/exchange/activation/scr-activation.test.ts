import { describe, expect, test } from 'vitest';
import { execute, parseTimedAction } from '#model';
import { runReplication } from '../../support/run-replication.ts';
import { runScenario } from '../../support/run-scenario.ts';

const run = (lines: readonly string[], parameters = {}) =>
  runReplication(lines, { scenario: 'scr', parameters });

describe('standby continuous replication (TechNet bb691321)', () => {
  test('does not replay a mailbox purge if the copy is suspended in time', () => {
    const { at } = run(['0s purge-mailbox SG1', '5h suspend-copy SG1']);
    expect(at('30h')).toMatchObject({ copyStatus: 'Suspended', purgeInCopyDatabase: false });
  });

  test('refuses to bring the old network name online on the standby (that needs Setup /m:RecoverServer)', () => {
    const lines = ['0s power-off SERVER1', '10m activate-copy SG1 force'];
    const { plan, actions } = run(lines).execution.run;
    const { after, action } = parseTimedAction(plan, '3h bring-online network-name');
    const { refusals } = execute({ plan, actions: [...actions, { at: after, action }] });
    expect(refusals.map(({ reason }) => reason.code)).toEqual(['belongs-elsewhere']);
  });

  test('keeps serving from the standby server after it restarts', () => {
    const lines = ['0s power-off SERVER1', '10m activate-copy SG1 force'];
    const { at } = run([...lines, '3h power-off STANDBY', '5h power-on STANDBY']);
    expect(at('4h').service).toBe('down');
    expect(at('6h')).toMatchObject({ service: 'online', owner: 'STANDBY' });
  });

  test('can move the database back to the original server after a repair and reseed', () => {
    const lines = ['0s fail E', '10m activate-copy SG1', '3h repair E', '3h seed-copy SG1'];
    const { at } = run([...lines, '40h activate-copy SG1']);
    expect(at('39h')).toMatchObject({ service: 'online', owner: 'STANDBY' });
    expect(at('60h')).toMatchObject({ service: 'online', owner: 'SERVER1' });
  });

  test('copies the remaining logs from the source before an activation, but loses them if it is forced', () => {
    const lines = (option: string) => ['0s fail E', `10m activate-copy SG1${option}`];
    expect(run(lines(' force')).at('1d')).toMatchObject({ service: 'online', openLogLost: true });
    const noLoss = { logsLost: 0, openLogLost: false, editsLost: 0 };
    expect(run(lines('')).at('1d')).toMatchObject({ service: 'online', ...noLoss });
  });
});

describe('log truncation with SCR (Goodacre, Standby Continuous Replication)', () => {
  const truncationIn = (lines: readonly string[]) =>
    run(lines).execution.occurrences.flatMap(({ kind, values }) =>
      kind === 'logs-deleted' ? [values] : [],
    )[0];

  test('the source deletes logs that the target has inspected, and the target keeps them for replay', () => {
    // The last backup was 12 hours before the scenario began, and a log fills every 15 s.
    const truncation = truncationIn(['1h back-up SG1']);
    expect(truncation?.logs).toBeGreaterThan(12 * 60 * 4);
    expect(truncation?.keptForCopy).toBe(0);
    // The target deletes only the logs that it has replayed since the scenario began.
    expect(truncation?.logsOnCopy).toBeGreaterThanOrEqual(60 * 4);
    expect(truncation?.logsOnCopy).toBeLessThan(3 * 60 * 4);
  });

  test('the source keeps logs that a suspended target has not received', () => {
    expect(truncationIn(['0s suspend-copy SG1', '1h back-up SG1'])?.keptForCopy).toBe(60 * 4);
  });
});

test('no button offers to bring the original server online after the standby is activated', () => {
  const { buttons } = runScenario('scr', ['308s power-off SERVER1', '320s activate-copy SG1'], 3);
  expect(buttons('EXCH')).not.toContain('Bring SERVER1 online');
});

test('an interrupted SCR activation refers to the standby copy', () => {
  const lines = ['0s power-off SERVER1', '1m activate-copy SG1', '70s power-off STANDBY'];
  const [message] = runScenario('scr', lines).messages('activation-interrupted');
  expect(message?.text).toBe('Activation of the standby copy of SG1 is interrupted');
  expect(message?.why).not.toContain('passive');
});
