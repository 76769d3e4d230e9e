import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { diskFreeBytes, planOf, worldAt } from '#model';
import { runTimedActions, loadScenario } from '#authoring';

function run(id: string, ...lines: readonly string[]) {
  const plan = planOf(loadScenario(id));
  const { execution } = runTimedActions(plan, lines);
  const freeBytesAt = (disk: string, minutes: number): number => {
    const at = plan.scenario.start + minutes * 60_000;
    const world = worldAt(execution, at);
    return diskFreeBytes({ plan, world }, getById(world.disks, disk), at);
  };
  const kinds = execution.occurrences.map(({ kind }) => kind);
  return { kinds, freeBytesAt, end: worldAt(execution, execution.steadyAt) };
}

test('the logs that a reseed skips use no space on the log disk of the copy', () => {
  const { freeBytesAt } = run(
    'lcr',
    '0s fill L-copy 160kB',
    '2h suspend-copy SG1',
    '2h free L-copy 100MB',
    '121m seed-copy SG1',
  );
  expect(freeBytesAt('L-copy', 122)).toBe(freeBytesAt('L-copy', 120.5));
});

test('a restored database mounts after its full log disk is replaced', () => {
  const { end } = run(
    'one-server',
    '0s fill L 160kB',
    '10m fail L',
    '11m repair L',
    '12m restore-backup mailbox-database',
  );
  expect(end.service.value).toBe('online');
});

test('a reseeded copy replicates after its full log disk is replaced', () => {
  const { kinds } = run(
    'lcr',
    '0s fill L-copy 160kB',
    '10m fail L-copy',
    '11m repair L-copy',
    '12m seed-copy SG1',
  );
  expect(kinds.slice(kinds.indexOf('seeding-ended'))).toContain('copy-in-step');
});

test('removing a log that has already been copied does not hold up replication', () => {
  const { kinds } = run('lcr', '10s remove-log SG1 closed', '2m return-log SG1');
  expect(kinds).not.toContain('copy-in-step');
});

test('removing a log that has not been copied yet holds up replication', () => {
  const { kinds } = run(
    'lcr',
    '0s suspend-copy SG1',
    '1m remove-log SG1 closed',
    '2m resume-copy SG1',
    '10m return-log SG1',
  );
  expect(kinds.lastIndexOf('copy-in-step')).toBeGreaterThan(kinds.indexOf('log-returned'));
});
