import { expect, test } from 'vitest';
import { loadScenario, runTimedActions } from '#authoring';
import { planOf } from '#model';

const scenario = loadScenario('one-server', { parameters: { backupAge: 3_600_000 } });
const BACKUP = '0s back-up mailbox-database';

function truncatedLogs(lines: readonly string[], disks = scenario.disks): number {
  const { execution } = runTimedActions(planOf({ ...scenario, disks }), lines);
  return execution.occurrences.find((event) => event.kind === 'logs-deleted')?.values.logs ?? 0;
}

test('a backup truncates the same logs whenever the free space on the log disk is set', () => {
  const expected = truncatedLogs(['0s fill L 10GB', BACKUP]);
  const disks = scenario.disks.map((disk) =>
    disk.holds === 'logs' ? { ...disk, free: 10 * 2 ** 30 } : disk,
  );
  expect(expected).toBeGreaterThan(100);
  expect(truncatedLogs([BACKUP, '1m fill L 10GB'])).toBe(expected);
  expect(truncatedLogs([BACKUP], disks)).toBe(expected);
});
