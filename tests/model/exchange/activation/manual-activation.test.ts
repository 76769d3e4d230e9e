import { describe, expect, test } from 'vitest';
import { runReplication as run, eventKindsOf } from '../../support/run-replication.ts';

describe('manually activating a passive copy', () => {
  test('loses data if the active copy is only unreachable because of a cut storage cable', () => {
    const cutCable = '0s cut SERVER1.path-1';
    const activated = run([cutCable, '10m activate-copy SG1']).at('1h');
    expect(activated.openLogLost).toBe(true);
    const repaired = run([
      cutCable,
      '10m mend SERVER1.path-1',
      '10m bring-online mailbox-database',
    ]);
    expect(repaired.at('1h')).toMatchObject({ service: 'online', logsLost: 0, openLogLost: false });
  });

  test('cleanly dismounts a mounted database first, so no data is lost', () => {
    const { at, execution } = run(['0s activate-copy SG1']);
    expect(at('30s').service).toBe('down');
    expect(at('1h')).toMatchObject({ service: 'online', logsLost: 0, openLogLost: false });
    expect(eventKindsOf(execution)).not.toContain('activation-interrupted');
    const recovery = execution.occurrences.find(({ kind }) => kind === 'recovery-started');
    // Recovery replays the passive copy's queued logs and the active copy's current log.
    expect(recovery?.values).toMatchObject({ logs: 1, after: 'copy' });
  });

  test('leaves only one copy, so a second failure takes the service down', () => {
    const { at } = run(['0s fail E', '5m activate-copy SG1', '1h fail array-2']);
    expect(at('50m').service).toBe('online');
    expect(at('3h').service).toBe('down');
  });

  test('leaves the active copy clean and ready to mount if the activation is interrupted', () => {
    const lines = ['0s activate-copy SG1', '10s fail E-copy'];
    expect(run(lines).at('1h')).toMatchObject({ service: 'down', logsLost: 0 });
    const mounted = run([...lines, '10m bring-online mailbox-database']);
    expect(mounted.at('1h')).toMatchObject({ service: 'online', mailLost: 0, editsLost: 0 });
    expect(eventKindsOf(mounted.execution)).not.toContain('recovery-started');
  });

  test('stops replication after copying the remaining logs', () => {
    const lines = ['0s activate-copy SG1', '90s power-off SERVER1', '5m power-on SERVER1'];
    const mounted = run(lines).at('1h');
    expect(mounted).toMatchObject({ service: 'online', copyStatus: 'Disabled', reseed: 'full' });
    const activatedAgain = run([...lines, '5m fail L', '20m activate-copy SG1']).at('1h');
    expect(activatedAgain).toMatchObject({ service: 'online', mailSentAgain: 0, editsLost: 0 });
  });

  test('keeps the logs that a restore needs, unless the copy was seeded after the backup', () => {
    const runWithRestore = (lines: readonly string[]) =>
      run([...lines, '2h fail E-copy', '2h repair E-copy', '2h restore-backup mailbox-database']);
    const seededBeforeBackup = runWithRestore(['0s fail E', '1m activate-copy SG1']).execution;
    const seededAfterBackup = runWithRestore([
      '0s fail L-copy',
      '0s repair L-copy',
      '1s seed-copy SG1',
      '1h fail E',
      '1h activate-copy SG1',
    ]).execution;
    const hasLogs = [seededBeforeBackup, seededAfterBackup].map(
      ({ occurrences }) =>
        occurrences.find((event) => event.kind === 'restore-ended')?.values.hasLogs,
    );
    expect(hasLogs).toEqual([true, false]);
  });
});

test.each([
  ['fail E', 'activate-copy SG1', 960],
  ['fail E', 'activate-copy SG1 force', 0],
  ['fail L', 'activate-copy SG1', 0],
])(
  'after "%s", "%s" takes the time to copy %i queued logs (TechNet aa996024)',
  (fault, activation, logs) => {
    const { execution } = run(['0s suspend-copy SG1', `4h ${fault}`, `245m ${activation}`]);
    const { copyRestoreDuration, copyDurationPerLog } = execution.run.plan.scenario.parameters;
    const timeOf = (kind: string) =>
      execution.occurrences.find((event) => event.kind === kind)?.at ?? 0;
    expect(timeOf('copy-restored') - timeOf('activation-started')).toBe(
      copyRestoreDuration + logs * copyDurationPerLog,
    );
  },
);

test.each([
  ['lcr', ['1m restart SERVER1'], 'online'],
  ['scr', ['1m restart SERVER1'], 'online'],
  ['scr', ['1m restart STANDBY'], 'down'],
  ['ccr', ['1m restart NODE1'], 'down'],
])(
  'only a standalone server mounts its dismounted database when it boots (Exchange 2007 help, dismounting in CCR): %s, %s',
  (scenario, restart, service) => {
    const { at } = run(['0s take-offline mailbox-database', ...restart], { scenario });
    expect(at('30m').service).toBe(service);
  },
);

test('a mailbox purge in the final copied logs is replayed when the copy is activated', () => {
  const lines = ['0s suspend-copy SG1', '1m purge-mailbox SG1', '4m fail E'];
  const { at } = run([...lines, '9m activate-copy SG1']);
  expect(at('8m')).toMatchObject({ purgeInCopyLogs: false, purgeInCopyDatabase: false });
  // The copy is active from 11 min 16 s, and has 17 logs to replay before it is mounted.
  expect(at('680s')).toMatchObject({ purgeInCopyLogs: true, purgeInCopyDatabase: false });
  expect(at('12m')).toMatchObject({ purgeInCopyLogs: true, purgeInCopyDatabase: true });
});

test('an activated copy uses its own log disk, so it is unaffected by a full disk on the old active copy', () => {
  const { at } = run(['0s fill L 1MB', '20s activate-copy SG1 force']);
  expect(at('1h')).toMatchObject({ service: 'online' });
});
