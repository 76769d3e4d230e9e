import { describe, expect, test } from 'vitest';
import { systemLogEventsOf } from '#presentation';
import { runAvailabilityGroup } from '../support/run-availability-group.ts';

/** The tolerance in seconds, based on the variation between test results. */
const TOLERANCE_SECONDS = 1.5;

function expectAbout(
  measured: number | undefined,
  expected: number,
  tolerance = TOLERANCE_SECONDS,
): void {
  expect(measured, `about ${expected} s`).toBeGreaterThanOrEqual(expected - tolerance);
  expect(measured, `about ${expected} s`).toBeLessThanOrEqual(expected + tolerance);
}

describe('the node of the primary replica stops responding', () => {
  test('after a 15 s freeze, the lease has expired and the group restarts on the same node', () => {
    const run = runAvailabilityGroup(['0s hang SQL1', '15s wake SQL1']);
    expectAbout(run.writeDowntimeSeconds, 16, 1);
    expect([run.primaryAt('14s'), run.primaryAt('15.2s'), run.primaryAt('17s')]).toEqual([
      'SQL1',
      null,
      'SQL1',
    ]);
  });

  test('after a power loss, the group fails over in about 26 s, as in a recorded run on a real cluster', () => {
    const run = runAvailabilityGroup(['0s power-off SQL1']);
    expectAbout(run.writeDowntimeSeconds, 26.3);
    expect(run.primaryAt('1m')).toBe('SQL2');
  });
});

describe('a synchronous secondary stops responding (Microsoft: Availability modes)', () => {
  test('writes are blocked until the secondary returns if commits require one synchronised secondary (Microsoft T-SQL reference: create availability group)', () => {
    const parameters = { requiredSynchronizedSecondaries: 1 };
    const run = runAvailabilityGroup(['0s hang-service SQL2.sql', '30s wake SQL2.sql'], {
      parameters,
    });
    expect(run.writeDowntimeSeconds).toBeGreaterThan(30);
    expect(run.missingCommitsOn('SQL2', '30s')).toBe(0);
  });
});

describe('lease errors in the SQL Server error log (errors 19407, 19419 and 19421)', () => {
  const errorsOf = (lines: readonly string[]): (readonly [number, string])[] =>
    systemLogEventsOf(runAvailabilityGroup(lines).execution).flatMap(({ id, label }) =>
      [19407, 19419, 19421].includes(id) ? [[id, label] as const] : [],
    );

  test('a frozen SQL Server logs the errors only when it resumes', () => {
    expect(errorsOf(['0s hang-service SQL1.sql', '12s wake SQL1.sql'])).toEqual([
      [19407, 'sql server answers'],
      [19419, 'sql server answers'],
    ]);
  });

  test('SQL Server logs the errors immediately if the cluster service is late in renewing the lease', () => {
    expect(errorsOf(['0s hang-service SQL1'])).toEqual([
      [19407, 'lease expired'],
      [19421, 'lease expired'],
    ]);
  });
});
