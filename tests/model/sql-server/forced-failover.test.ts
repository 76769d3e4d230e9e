import { describe, expect, test } from 'vitest';
import { availableActions, worldAt } from '#model';
import { sentenceFor } from '#presentation';
import { runAvailabilityGroup } from '../support/run-availability-group.ts';

const SITE_LOSS_ACTIONS = ['0s power-off SQL1', '0s power-off SQL2', '5m force-quorum SQL3'];
const MINUTE = 60_000;

describe('a forced quorum also requires a forced failover (Microsoft: Perform a forced manual failover)', () => {
  test('the group stays offline until a forced failover, whose button shows the expected data loss', () => {
    const { execution, primaryAt } = runAvailabilityGroup(SITE_LOSS_ACTIONS);
    const { plan } = execution.run;
    const at = plan.scenario.start + 8 * MINUTE;
    const buttons = availableActions({ plan, world: worldAt(execution, at), at }, 'SQL3.sql');
    expect(primaryAt('2h')).toBeNull();
    // SQL3 is asynchronous and assumed to be 1 s behind.
    expect(buttons.filter(({ isRepair }) => isRepair).map(({ label }) => label)).toEqual([
      'Force failover to SQL3 (lose 50 transactions)',
    ]);
  });

  test('no event message claims that a node has taken over the group while it stays offline', () => {
    const { execution } = runAvailabilityGroup(SITE_LOSS_ACTIONS);
    const messages = execution.occurrences.map(
      (event) => sentenceFor(execution.run.plan, event).text,
    );
    expect(messages).toContain('SQL3 takes ownership of AG1 but leaves it offline');
    expect(messages.filter((text) => /take.* over/u.test(text))).toEqual([]);
  });

  test('forcing a failover to the old primary loses no data', () => {
    const run = runAvailabilityGroup([
      ...SITE_LOSS_ACTIONS,
      '6m power-on SQL1',
      '20m force-failover SQL1.sql',
    ]);
    expect(run.primaryAt('19m')).toBeNull();
    expect(run.primaryAt('21m')).toBe('SQL1');
    expect(run.execution.occurrences.find(({ kind }) => kind === 'failover-forced')).toMatchObject({
      values: { gone: 0 },
    });
  });
});

test('with quorum, forcing a failover to a synchronised replica performs a planned failover', () => {
  const twoCrashes = ['0s crash SQL1.sql', '10m start-service SQL1.sql', '2h crash SQL2.sql'];
  const run = runAvailabilityGroup([...twoCrashes, '150m force-failover SQL1.sql'], {
    scenario: 'ag-two-replicas',
  });
  expect(run.when('failover-forced')).toBeUndefined();
  expect(run.primaryAt('151m')).toBe('SQL1');
});

test('with quorum, a failover can be forced to a replica that is missing commits if no other can take over', () => {
  const run = runAvailabilityGroup([
    '0s suspend-copy SQL2.sql',
    '1m power-off SQL1',
    '5m force-failover SQL2.sql',
  ]);
  expect(run.primaryAt('4m')).toBeNull();
  expect(run.primaryAt('6m')).toBe('SQL2');
});

test('the message for a forced failover says that missing transactions remain until replication is resumed', () => {
  const { execution } = runAvailabilityGroup([...SITE_LOSS_ACTIONS, '6m force-failover SQL3.sql']);
  const forced = execution.occurrences.find(({ kind }) => kind === 'failover-forced');
  expect(forced && sentenceFor(execution.run.plan, forced).why).toMatch(
    /last 50 committed transactions\. .* Recover that data before you resume replication, or it will be discarded/,
  );
});
