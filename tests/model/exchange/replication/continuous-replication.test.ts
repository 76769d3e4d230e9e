import { describe, expect, test } from 'vitest';
import type { Parameters } from '#model';
import { outcomeOf } from '#presentation';
import { runReplication as run, START, eventKindsOf } from '../../support/run-replication.ts';

describe('local continuous replication (Exchange 2007 documentation on TechNet: aa998823, aa998182, bb288910, aa997963)', () => {
  test('has a copy queue of at most one log after 10 min under load', () => {
    const { copyStatus, copyQueue, replayQueue, changesAtRisk, service } = run([]).at('10m');
    expect({ copyStatus, service }).toEqual({ copyStatus: 'Healthy', service: 'online' });
    expect(copyQueue).toBeLessThanOrEqual(1);
    expect(replayQueue).toBeLessThanOrEqual(2);
    expect(changesAtRisk).toBeLessThanOrEqual(10);
  });

  test('on an idle server, does not copy a message until its log is closed 15 min later, although the copy queue is empty', () => {
    const { at } = run(['0s write SG1'], { isIdle: true });
    expect(at('1s')).toMatchObject({ copyQueue: 0, changesAtRisk: 1, copyStatus: 'Healthy' });
    expect(at('16m')).toMatchObject({ copyQueue: 0, changesAtRisk: 0 });
  });

  test('loses the current log and the copy queue when the log disk fails', () => {
    const { at, before } = run(['0s fail L', '10m activate-copy SG1']);
    const changesAtRisk = before('0s').changesAtRisk ?? 0;
    const after = at('1h');
    expect(at('1s').service).toBe('down');
    expect(after).toMatchObject({ service: 'online', mailLost: 0, acted: 'administrator' });
    expect(after.logsLost).toBeLessThanOrEqual(1);
    expect(after.openLogLost).toBe(changesAtRisk > 0);
    expect((after.mailSentAgain ?? 0) + (after.editsLost ?? 0)).toBe(changesAtRisk);
    expect(after.mailSentAgain).toBeLessThanOrEqual(8);
    expect(after.editsLost).toBeLessThanOrEqual(2);
  });

  test('does not shorten the outage caused by a power loss', () => {
    const { at } = run(['0s power-off SERVER1', '10m power-on SERVER1']);
    expect(at('9m')).toMatchObject({ service: 'down', copyStatus: 'Service Down' });
    expect(at('1h')).toMatchObject({
      service: 'online',
      copyStatus: 'Healthy',
      logsLost: 0,
      mailLost: 0,
      editsLost: 0,
      reseed: 'none',
    });
  });

  test('does not truncate logs after a copy-only backup', () => {
    const { at } = run(['0s back-up SG1 copy']);
    expect(at('1m').oldLogsDeleted).toBe(false);
    expect(at('1h').oldLogsDeleted).toBe(false);
  });
});

describe('log truncation', () => {
  test('happens after a backup even if the backup action names the database instead of the storage group', () => {
    expect(run(['0s back-up mailbox-database']).at('1h').oldLogsDeleted).toBe(true);
  });
});

test('the copy status is never Service Down before Service Pack 1', () => {
  const { at } = run(['0s stop-service replication'], {
    parameters: { exchangeServicePack: 0 },
  });
  expect(at('1m').copyStatus).toBe('Failed');
});

describe('the transport dumpster', () => {
  const suspendThenActivate = ['0s suspend-copy SG1', '1h fail L', '1h activate-copy SG1'];

  test('does not redeliver mail to a local copy before Service Pack 1', () => {
    const { mailSentAgain, mailLost } = run(suspendThenActivate, {
      parameters: { exchangeServicePack: 0 },
    }).at('2h');
    expect(mailSentAgain).toBe(0);
    expect(mailLost).toBeGreaterThan(900);
  });
});

test('a restore of an idle database loses no mail, because the passive copy has all later logs', () => {
  const lines = ['0s fail L', '10m repair L', '15m restore-backup mailbox-database'];
  const { execution } = run(lines, { isIdle: true });
  const { messagesLost } = outcomeOf(execution);
  expect(messagesLost).toBe(0);
});

describe('closing a partly filled transaction log (log roll)', () => {
  const logRollTime = (
    parameters: Partial<Parameters>,
    lines = ['0s write SG1', '5m write SG1'],
  ) => {
    const { execution } = run(lines, { isIdle: true, parameters });
    const closed = execution.occurrences.find(({ kind }) => kind === 'quiet-log-closed');
    return (closed?.at ?? Infinity) - START;
  };

  test('happens 15 min after the first write with the timing that Tim McMichael describes (quietLogReading = 2)', () => {
    expect(logRollTime({ quietLogReading: 2 })).toBe(15 * 60_000);
  });

  test('happens within 10 s of a write to an old log with the timing of the current ESE database engine (quietLogReading = 3)', () => {
    expect(logRollTime({ quietLogReading: 3 })).toBeLessThanOrEqual(10_000);
  });

  test('never happens if the log is empty', () => {
    expect(eventKindsOf(run(['0s suspend-copy SG1'], { isIdle: true }).execution)).toEqual([
      'copy-suspended',
    ]);
  });
});

describe('the Initializing copy status', () => {
  test('lasts until the next log is copied, which never happens on an idle server (Tim McMichael’s TechNet blog, 2009)', () => {
    const restartReplication = ['0s stop-service replication', '1m start-service replication'];
    expect(run(restartReplication, { isIdle: true }).at('8h').copyStatus).toBe('Initializing');
    expect(run(restartReplication).at('2m').copyStatus).toBe('Healthy');
  });

  test('changes to Healthy 15 min after a message arrives', () => {
    const lines = ['0s stop-service replication', '1m start-service replication', '1h write SG1'];
    const { at } = run(lines, { isIdle: true });
    expect(at('74m').copyStatus).toBe('Initializing');
    expect(at('76m').copyStatus).toBe('Healthy');
  });
});
