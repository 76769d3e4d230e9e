import { describe, expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import { planOf } from '#model';
import { sentenceFor } from '#presentation';
import { runAvailabilityGroup } from '../support/run-availability-group.ts';

describe('choosing a failover target (Microsoft: Failover and failover modes)', () => {
  test('with two nodes, a second failure within six hours leaves the group failed', () => {
    const run = runAvailabilityGroup(
      ['0s crash SQL1.sql', '10m start-service SQL1.sql', '2h crash SQL2.sql'],
      {
        scenario: 'ag-two-replicas',
      },
    );
    expect(run.primaryAt('1h')).toBe('SQL2');
    expect(run.primaryAt('150m')).toBeNull();
    expect(run.when('group-failed')).toBeGreaterThan(7_200);
  });

  test('a paused node does not take over, and the message says why', () => {
    const { execution } = runAvailabilityGroup(['0s pause-node SQL2', '10s power-off SQL1']);
    const leftOffline = execution.occurrences.find(({ kind }) => kind === 'group-left-offline');
    expect(
      leftOffline && sentenceFor(planOf(loadScenario('ag-three-replicas')), leftOffline),
    ).toEqual({
      text: 'No node can take over AG1',
      why: 'SQL2 is paused. SQL3 is not a possible owner. The resource group stays offline until SQL1 rejoins the cluster or until you resume SQL2.',
    });
  });

  test('a replica that is missing commits does not take over, even as a possible owner', () => {
    const run = runAvailabilityGroup([
      '0s set availability-group.PossibleOwners SQL1,SQL2,SQL3',
      '1m move AG1 SQL3',
    ]);
    expect(run.primaryAt('65s')).toBeNull();
    expect(run.primaryAt('2m')).toBe('SQL1');
  });

  test('a synchronised replica accepts a manual failover', () => {
    const run = runAvailabilityGroup(['0s fail-over SQL2.sql']);
    expect(run.primaryAt('1m')).toBe('SQL2');
    expect(run.missingCommitsOn('SQL1', '1m')).toBe(0);
  });
});

test('an isolated primary confirms no commits that the failover target does not have', () => {
  const run = runAvailabilityGroup(['0s isolate SQL2.public'], { scenario: 'ag-no-witness' });
  // The session times out after 10 s, but the isolated primary cannot record that SQL2 is behind.
  expect(run.when('session-lost')).toBe(10);
  expect(run.when('replica-left-behind')).toBeUndefined();
  expect(run.missingCommitsOn('SQL2', '20s')).toBe(0);
});

test('a crashed SQL Server starts again when its node restarts', () => {
  const run = runAvailabilityGroup(['0s crash SQL1.sql', '1m restart SQL1', '20m crash SQL2.sql']);
  expect(run.primaryAt('21m')).toBe('SQL1');
});

test('a group that was taken offline manually is not reported as having failed', () => {
  const { execution } = runAvailabilityGroup(['0s take-offline AG1', '1m bring-online AG1']);
  const becamePrimary = execution.occurrences.find(({ kind }) => kind === 'became-primary');
  expect(becamePrimary?.values).toMatchObject({ node: 'SQL1', hadFailed: false });
});
