import { expect, test } from 'vitest';
import { countMail } from '#model';
import { cluster } from '../support/cluster.ts';
import { START } from '../support/scenario.ts';

const powerCut = cluster().at('0s', 'power-off NODE1');

test('crash recovery replays one log, plus one for every 15 s that the database was mounted, up to 20', () => {
  const mountedAt = powerCut.run().when('resource-online', 'mailbox-database');
  const logsReplayed = (after: number): number | undefined =>
    powerCut
      .at('5s', 'power-on NODE1')
      .at(`${mountedAt + after}ms`, 'power-off NODE2')
      .run()
      .all('recovery-started')
      .at(-1)?.values.logs;
  expect(logsReplayed(1)).toBe(1);
  expect(logsReplayed(14_999)).toBe(1);
  expect(logsReplayed(15_000)).toBe(2);
  expect(logsReplayed(3_000_000)).toBe(20);
});

test('losing a disk during a dismount causes a dirty shutdown', () => {
  const run = cluster({ quorumOwner: 'NODE2' })
    .at('0s', 'move EXMBX NODE2')
    .at('3.9s', 'cut NODE1.path-1')
    .run();
  expect(run.single('resource-offline', 'mailbox-database')).toMatchObject({
    at: START + 4_000,
    rule: 'terminate',
  });
  expect(run.single('recovery-started').values.logs).toBe(20);
});

test('a database still runs recovery if its disk was unavailable when the mount started', () => {
  const mountStartedAt = powerCut.run().when('resource-going-online', 'mailbox-database');
  const run = powerCut
    .at(`${mountStartedAt - 1}ms`, 'cut NODE2.path-1')
    .at(`${mountStartedAt + 1}ms`, 'mend NODE2.path-1')
    .run();
  expect(run.single('resource-failed', 'mailbox-database').values.how).toBe('attempt');
  expect(run.all('recovery-ended')).toHaveLength(1);
  expect(run.outcome()).toBe('online on NODE2');
});

test('countMail detects lost and duplicated batches of messages by comparing them with the accepted mail', () => {
  const run = powerCut.run();
  const world = run.world('40s');
  const count = run.mail('40s');
  expect(count).toMatchObject({ delivered: 20, waiting: 13, lost: 0, duplicated: 0 });
  const withMissingBatch = { ...world, mail: world.mail.slice(0, 1) };
  const at = START + 40_000;
  expect(countMail(run.plan, withMissingBatch, at)).toMatchObject({
    delivered: 20,
    waiting: 0,
    lost: 13,
  });
  const withDuplicates = { ...world, mail: [...world.mail, ...world.mail] };
  expect(countMail(run.plan, withDuplicates, at)).toMatchObject({ lost: 0, duplicated: 33 });
  expect(world.mail.map(({ deliveryStatus }) => deliveryStatus)).toEqual(['on-time', 'waiting']);
});

test('PendingTimeout does not limit log replay, but does limit the mount that follows (TechNet bb124063)', () => {
  const runWithMountTime = (databaseMountDuration: number) =>
    cluster({
      parameters: { databaseMountDuration },
      resource: { 'mailbox-database': { properties: { PendingTimeout: 4_000 } } },
    })
      .at('0s', 'power-off NODE1')
      .run();
  expect(runWithMountTime(4_000).single('recovery-ended').values.tookMs).toBeGreaterThan(4_000);
  expect(runWithMountTime(4_000).outcome()).toBe('online on NODE2');
  const timedOut = runWithMountTime(10_000);
  const [failed] = timedOut.all('resource-failed', 'mailbox-database');
  expect(failed?.values.how).toBe('time-out');
  expect(failed?.at).toBe(timedOut.single('recovery-ended').at + 4_000);
});
