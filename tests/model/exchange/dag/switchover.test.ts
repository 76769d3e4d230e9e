import { describe, expect, test } from 'vitest';
import { runTimedActions } from '#authoring';
import { ALTERNATE_WITNESS, planOf, votersOf } from '#model';
import { runCostAt } from '#presentation';
import { firstInvariantViolation } from '../../support/invariants.ts';
import { loadTestScenario } from '../../support/test-scenarios.ts';

const FIRST_SITE_FAILS = ['0s cut link', '0s power-off MBX1', '0s power-off MBX2', '0s fail share'];

function endOf(scenario: string, ...lines: readonly string[]) {
  const run = runTimedActions(planOf(loadTestScenario(scenario)), lines);
  expect(run.execution.refusals).toEqual([]);
  expect(firstInvariantViolation(run.execution)).toBeNull();
  const world = run.worldAt(run.end);
  const members = world.nodes.filter(({ service }) => service.value === 'running');
  return {
    run,
    service: world.service.value,
    members: members.map(({ id }) => id),
    voters: votersOf(world, members),
  };
}

describe.each(['dag-dac', 'dag-with-fixed-votes'])(
  'after a switchover in %s (Datacenter switchovers)',
  (scenario) => {
    const after = (...lines: readonly string[]) =>
      endOf(scenario, ...FIRST_SITE_FAILS, '10m force-quorum MBX3 MBX4', ...lines);

    test.each([
      [['1h restart MBX3'], ['MBX3', 'MBX4']],
      [['1h power-off MBX3'], ['MBX4']],
      [
        ['1h restart MBX3', '1h restart MBX4'],
        ['MBX3', 'MBX4'],
      ],
    ])('the survivors and the alternate witness keep the votes: %s', (lines, members) => {
      expect(after(...lines)).toMatchObject({
        service: 'online',
        members,
        voters: ['MBX3', 'MBX4', ALTERNATE_WITNESS],
      });
    });

    test('a member that cannot reach the alternate witness loses quorum to one that can', () => {
      const { members } = after('1h power-off MBX4', '2h cut MBX3.network', '3h power-on MBX4');
      expect(members).not.toContain('MBX3');
    });

    test('survivors that restart do not join a cluster of the members that they evicted', () => {
      const stop = ['1h power-off MBX3', '1h power-off MBX4', '70m repair share', '70m mend link'];
      const start = [
        '70m power-on MBX1',
        '70m power-on MBX2',
        '90m power-on MBX3',
        '90m power-on MBX4',
      ];
      expect(after(...stop, ...start)).toMatchObject({
        service: 'online',
        members: ['MBX3', 'MBX4'],
      });
    });

    test('a switchback gives every member and the first witness their votes again', () => {
      const repairs = ['1h repair share', '1h mend link', '1h power-on MBX1', '1h power-on MBX2'];
      const { members, voters } = after(...repairs, '2h take-back MBX1', '2h take-back MBX2');
      expect(voters).toEqual([...members, 'share']);
      expect(members).toHaveLength(4);
    });
  },
);

test('a single survivor has quorum with the alternate witness after a restart (Restore-DatabaseAvailabilityGroup)', () => {
  const lines = ['0s power-off MBX4', '10m force-quorum MBX3', '1h restart MBX3'];
  expect(endOf('dag-with-fixed-votes', ...FIRST_SITE_FAILS, ...lines)).toMatchObject({
    service: 'online',
    voters: ['MBX3', ALTERNATE_WITNESS],
  });
});

test('a failover just after the cut does not reach the other site (Active Manager)', () => {
  const { run } = endOf('dag-two-sites', '0s power-off MBX2', '5m cut link', '5m fail DB4.MBX1');
  const kinds = run.execution.occurrences
    .filter(({ at }) => at >= run.plan.scenario.start + 300_000)
    .map(({ kind }) => kind);
  expect(kinds.indexOf('copy-selected')).toBeGreaterThan(kinds.indexOf('node-removed'));
});

test('a site mounts without the logs that were written after the cut, and the reader is told of the loss (Active Manager)', () => {
  const lines = [
    '0s cut link',
    '9m power-off MBX1',
    '9m power-off MBX2',
    '10m force-quorum MBX3 MBX4',
  ];
  const { run, service } = endOf('dag-two-sites', ...lines);
  const { logGenerationPeriod } = run.plan.scenario.parameters;
  expect(service).toBe('online');
  expect(runCostAt(run).lost.logs).toBe((4 * 9 * 60_000) / logGenerationPeriod);
});
