import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  lastLogProcessedByTime,
  logStartTime,
  logCloseTime,
  currentLogAtTime,
  withLogFillPeriod,
  withLogRoll,
  withBurstOfLogWrites,
  type LogProgress,
  type LogProcessingTimes,
  type LogStream,
} from '../../../../src/model/exchange/replication/log-stream.ts';
import { logNumbersAroundRateChanges } from '../../../../src/model/exchange/replication/copy-progress.ts';

const FIRST_LOG = 100;

/** A reference implementation: processes each log once it has arrived and the last one is done. */
function simulateLogByLog(
  { from, next }: LogProgress,
  { durationPerLog, arrival }: LogProcessingTimes,
  newest: number,
): readonly number[] {
  const finishTimes: number[] = [];
  let idleAt = from ?? Number.POSITIVE_INFINITY;
  for (let log = next; log <= newest; log += 1) {
    idleAt = Math.max(idleAt, arrival(log)) + durationPerLog;
    finishTimes.push(idleAt);
  }
  return finishTimes;
}

/** Generates log streams with rate changes, bursts and log rolls. */
const streams = fc
  .record({
    period: fc.integer({ min: 500, max: 20_000 }),
    changes: fc.array(
      fc.record({
        after: fc.integer({ min: 1, max: 90_000 }),
        period: fc.option(fc.integer({ min: 500, max: 20_000 })),
        how: fc.constantFrom('closed early', 'at another speed', 'many at once'),
      }),
      { maxLength: 5 },
    ),
  })
  .map(({ period, changes }): LogStream => {
    let stream: LogStream = [{ from: 0, until: FIRST_LOG, log: FIRST_LOG, filled: 0, period }];
    let at = 0;
    for (const change of changes) {
      at += change.after;
      if (change.how === 'closed early') stream = withLogRoll(stream, at);
      else if (change.how === 'many at once')
        stream = withBurstOfLogWrites(stream, at, { load: 10 * change.after, fillPeriod: period });
      else stream = withLogFillPeriod(stream, at, change.period);
    }
    return stream;
  });

test('a transaction log becomes the current log when the previous one closes, and stays current until it closes', async () => {
  await fc.assert(
    fc.property(streams, fc.integer({ min: 0, max: 600_000 }), (stream, at) => {
      const currentLog = currentLogAtTime(stream, at);
      expect(logStartTime(stream, currentLog)).toBeLessThanOrEqual(at);
      expect(logCloseTime(stream, currentLog)).toBeGreaterThan(at);
    }),
    { seed: 7, numRuns: 500 },
  );
});

test('copy and replay progress calculated by formula matches a log-by-log simulation', async () => {
  await fc.assert(
    fc.property(
      streams,
      fc.record({
        copy: fc.integer({ min: 1, max: 25_000 }),
        replay: fc.integer({ min: 1, max: 25_000 }),
        from: fc.integer({ min: 0, max: 120_000 }),
        behind: fc.integer({ min: 0, max: 6 }),
        lagLogs: fc.constantFrom(0, 0, 5),
        lagTime: fc.constantFrom(0, 0, 45_000),
      }),
      fc.array(fc.integer({ min: 0, max: 900_000 }), { minLength: 5, maxLength: 20 }),
      (stream, { copy, replay, from, behind, lagLogs, lagTime }, instants) => {
        const rateChangeLogs = logNumbersAroundRateChanges(stream);
        const copying = { from, next: FIRST_LOG - behind };
        const copyWork = {
          durationPerLog: copy,
          arrival: (log: number) => logCloseTime(stream, log),
          rateChangeLogs,
        };
        const newest = currentLogAtTime(stream, 900_000) - 1;
        const inspectionTimes = simulateLogByLog(copying, copyWork, newest + lagLogs);
        const inspectedAt = (log: number): number =>
          log < copying.next
            ? Number.NEGATIVE_INFINITY
            : (inspectionTimes[log - copying.next] ?? Number.POSITIVE_INFINITY);
        const replaying = { from, next: copying.next - behind };
        const replayWork = {
          durationPerLog: replay,
          arrival: (log: number) =>
            Math.max(
              inspectedAt(log + lagLogs),
              lagTime > 0 ? logCloseTime(stream, log) + lagTime : 0,
            ),
          rateChangeLogs: [
            ...rateChangeLogs,
            ...rateChangeLogs.map((log) => log - lagLogs),
            copying.next - lagLogs,
          ],
        };
        const replayTimes = simulateLogByLog(replaying, replayWork, newest);
        const countFinishedBy = (finishTimes: readonly number[], at: number): number =>
          finishTimes.filter((when) => when <= at).length;
        for (const at of instants) {
          const lastClosedLog = currentLogAtTime(stream, at) - 1;
          expect(lastLogProcessedByTime(copying, copyWork, lastClosedLog, at)).toBe(
            copying.next - 1 + countFinishedBy(inspectionTimes, at),
          );
          expect(lastLogProcessedByTime(replaying, replayWork, lastClosedLog, at)).toBe(
            replaying.next - 1 + countFinishedBy(replayTimes, at),
          );
        }
      },
    ),
    { seed: 7, numRuns: 800 },
  );
});
