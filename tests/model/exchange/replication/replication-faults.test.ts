import { describe, expect, test } from 'vitest';
import { runReplication as run, START, eventKindsOf } from '../../support/run-replication.ts';

describe('corruption', () => {
  test('of a database page does not reach the passive copy, because only logs are shipped', () => {
    const { at, execution } = run(['0s damage-page SG1', '10m activate-copy SG1']);
    expect(at('9m').service).toBe('down');
    expect(at('1h')).toMatchObject({ service: 'online', logsLost: 0, editsLost: 0 });
    expect(eventKindsOf(execution)).toContain('copy-activated');
  });

  test('of a log leaves the passive copy usable up to that log, with a growing copy queue', () => {
    const { at } = run(['0s damage-log SG1', '10m fail E', '12m activate-copy SG1']);
    expect(at('9m')).toMatchObject({ copyStatus: 'Failed', copyQueue: 9 * 4 });
    expect(at('9m').changesAtRisk).toBeGreaterThan(9 * 4);
    expect(at('1h')).toMatchObject({ service: 'online', logsLost: 10 * 4, openLogLost: true });
  });

  test('of a log that recovery needs still allows the passive copy to be activated (an assumption)', () => {
    const lines = ['0s damage-log SG1', '1s power-off SERVER1', '1m power-on SERVER1'];
    expect(run(lines).at('1h').service).toBe('down');
    const { service, openLogLost } = run([...lines, '30m activate-copy SG1']).at('1h');
    expect({ service, openLogLost }).toEqual({ service: 'online', openLogLost: true });
  });
});

describe('a passive copy that has stopped replicating', () => {
  test('does not replay a mailbox purge', () => {
    const { execution, at } = run(['0s purge-mailbox SG1', '1s suspend-copy SG1']);
    expect(eventKindsOf(execution)).not.toContain('purge-replayed');
    expect(at('1h').purgeInCopyDatabase).toBe(false);
  });

  test('needs a full reseed after a backup is restored without the later logs', () => {
    const lines = ['0s fail E', '0s fail L', '1m repair E', '1m repair L'];
    const { at } = run([...lines, '2m restore-backup mailbox-database']);
    expect(at('3h')).toMatchObject({ service: 'online', copyStatus: 'Failed', reseed: 'full' });
  });
});

test('delivering queued mail fills many logs at once and lengthens the copy queue', () => {
  const { at } = run(['0s power-off SERVER1', '1h power-on SERVER1']);
  const copyQueueLengths = Array.from(
    { length: 60 },
    (_, index) => at(`${60 + index}m`).copyQueue ?? 0,
  );
  expect(Math.max(...copyQueueLengths)).toBeGreaterThan(100);
  expect(at('4h').copyQueue).toBeLessThanOrEqual(1);
});

describe('mail that was written to many logs in one burst', () => {
  const outageActions = ['0s power-off SERVER1', '20m power-on SERVER1'];

  test('is redelivered up to the capacity of the transport dumpster if some of the logs are lost', () => {
    const afterActivation = run([...outageActions, '23m fail L', '24m activate-copy SG1']).at('1h');
    expect(afterActivation).toMatchObject({ service: 'online', mailSentAgain: 245 });
    expect(afterActivation.logsLost).toBeGreaterThan(50);
    expect(afterActivation.mailLost).toBeLessThan(150);
  });

  test('is at risk only until the passive copy receives it', () => {
    const { at, execution } = run(outageActions);
    const delivery = execution.occurrences.find(({ kind }) => kind === 'queue-delivered');
    const deliveredAt = (delivery?.at ?? 0) - START;
    const changesAtRisk = [0, 20, 40, 60].map(
      (seconds) => at(`${deliveredAt + seconds * 1_000}ms`).changesAtRisk ?? 0,
    );
    expect(changesAtRisk.toSorted((a, b) => b - a)).toEqual(changesAtRisk);
    expect(new Set(changesAtRisk).size).toBe(changesAtRisk.length);
  });
});

test('a partly filled log is still closed after clients are disconnected', () => {
  const { at } = run(['0s cut SERVER1.public']);
  expect(at('1m').changesAtRisk).toBeGreaterThan(0);
  expect(at('16m').changesAtRisk).toBe(0);
});

test.each([
  ['lcr', 'E-copy'],
  ['ccr', 'E-2'],
])(
  'in %s, the copy queue grows after disk %s fails, even once the disk is replaced',
  (name, disk) => {
    const lines = [`0s fail ${disk}`, `1m repair ${disk}`, '30m seed-copy SG1'];
    const { at } = run(lines, { scenario: name });
    // CopyQueueLength counts from the last inspected log (aa997246), and a log fills every 15 s.
    expect(at('10m')).toMatchObject({ copyStatus: 'Failed', copyQueue: 40 });
    expect(at('30m')).toMatchObject({ copyStatus: 'Seeding', copyQueue: 0 });
    expect(at('40m')).toMatchObject({ copyStatus: 'Seeding', copyQueue: 40 });
  },
);

describe('a restored backup', () => {
  const runRestore = (...lines: readonly string[]) => {
    const { execution, at } = run([...lines, '21m restore-backup mailbox-database']);
    const find = (kind: string) => execution.occurrences.find((event) => event.kind === kind);
    return { ended: find('restore-ended'), recovered: find('recovery-ended'), end: at('3h') };
  };

  test('replays the logs of the passive copy if those of the active copy are lost', () => {
    const { ended, end } = runRestore('8s fail L', '20m repair L');
    expect(ended?.why).toContain('from the passive copy instead');
    expect(ended?.values).toMatchObject({ logs: 2_879, hasLogs: false });
    expect(end).toMatchObject({ service: 'online', copyStatus: 'Failed', reseed: 'full' });
  });

  test('loses all later data if the passive copy has lost its logs too', () => {
    const { ended } = runRestore(
      '0s fail L',
      '0s fail L-copy',
      '20m repair L',
      '20m repair L-copy',
    );
    expect(ended?.values).toMatchObject({ logs: 0, hasLogs: false });
  });

  test('is not reported as complete if a later log is corrupt (ESE error -501)', () => {
    const { recovered } = runRestore('0s damage-log SG1', '10m fail E', '20m repair E');
    expect(recovered?.values).toMatchObject({ hasNewest: false });
    expect(runRestore('10m fail E', '20m repair E').recovered?.values).toMatchObject({
      hasNewest: true,
    });
  });
});
