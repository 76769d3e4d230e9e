import { expect, test } from 'vitest';
import { replicaReportsAt, worldAt } from '#model';
import { runAvailabilityGroup } from '../support/run-availability-group.ts';

const RESUME = ['0s suspend-copy SQL3.sql', '1h resume-copy SQL3.sql'];

function missingCommitsAt(lines: readonly string[], ...minutes: readonly number[]) {
  const { execution } = runAvailabilityGroup(lines);
  const { plan } = execution.run;
  return minutes.map((minute) => {
    const at = plan.scenario.start + minute * 60_000;
    return replicaReportsAt(plan, worldAt(execution, at), at)[2]?.commitsBehind;
  });
}

test('the number of missing commits falls during a catch-up', () => {
  expect(missingCommitsAt(RESUME, 60, 66, 70)).toEqual([180_050, 20_550, 0]);
});

test.each([
  [['66m crash SQL2.sql', '66m crash SQL1.sql'], 20_550],
  [['66m suspend-copy SQL3.sql'], 23_550],
])('a replica keeps the commits that it copied before %j', (lines, missing) => {
  expect(missingCommitsAt([...RESUME, ...lines], 67)).toEqual([missing]);
});

test('suspending data movement cancels the session timeout', () => {
  const { execution } = runAvailabilityGroup(['0s power-off SQL1', '2s suspend-copy SQL2.sql']);
  expect(
    execution.occurrences.filter(
      ({ kind, subject }) => kind === 'session-lost' && subject === 'SQL2.sql',
    ),
  ).toEqual([]);
});

test('a catch-up stops as soon as no replica is the primary (Microsoft KB 2833707)', () => {
  const run = runAvailabilityGroup([...RESUME, '61m take-offline AG1']);
  expect(run.primaryAt('61m')).toBeNull();
  expect(run.missingCommitsOn('SQL3', '70m')).toBe(run.missingCommitsOn('SQL3', '61m'));
});
