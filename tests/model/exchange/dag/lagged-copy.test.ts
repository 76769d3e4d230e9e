// Tests lagged copies, and log disks that fill because logs cannot be truncated.
import { expect, test } from 'vitest';
import { loadBuiltInScenario } from '#authoring';
import { actionsOfScriptedRun, execute, planOf } from '#model';
import { runScenario } from '../../support/run-scenario.ts';

const HOUR = 3_600_000;

/** Returns the hour and the affected component of each event of a kind in the first ten days. */
function hoursOf(
  kind: string,
  actionLines: readonly string[],
): readonly (readonly [number, string])[] {
  const plan = planOf(loadBuiltInScenario('dag-late'));
  const { start } = plan.scenario;
  const run = { plan, actions: actionsOfScriptedRun(plan, { do: actionLines }) };
  return execute(run, start + 240 * HOUR)
    .occurrences.filter((event) => event.kind === kind)
    .map(({ at, subject }) => [(at - start) / HOUR, subject]);
}

const PURGE_REPLAYED = 'purge-replayed-late';

test('a mailbox purge that a lagged copy replayed while catching up is not undone when the replay lag is restored', () => {
  const actionLines = [
    '0s purge-mailbox DB1',
    '24h suspend-copy DB1.MBX2',
    '72h resume-copy DB1.MBX2',
  ];
  expect(hoursOf(PURGE_REPLAYED, actionLines)).toEqual([[52, 'DB1.MBX4']]);
});

test('a suspended lagged copy keeps a purged mailbox until it is resumed', () => {
  const actionLines = ['0s purge-mailbox DB1', '5h suspend-copy DB1.MBX4'];
  expect(hoursOf(PURGE_REPLAYED, actionLines)).toEqual([]);
  expect(hoursOf(PURGE_REPLAYED, [...actionLines, '200h resume-copy DB1.MBX4'])).toEqual([
    [200, 'DB1.MBX4'],
  ]);
});

test('a removed lagged copy does not replay a mailbox purge', () => {
  expect(hoursOf(PURGE_REPLAYED, ['0s remove-copy DB1.MBX4', '1h purge-mailbox DB1'])).toEqual([]);
});

test('a lagged copy that has been activated does not start automatic play-down', () => {
  const failures = ['DB1.MBX1', 'DB1.MBX2', 'DB1.MBX3'].map((copy) => `0s fail ${copy}`);
  expect(hoursOf('late-copy-hurried', failures)).toHaveLength(1);
  expect(hoursOf('late-copy-hurried', [...failures, '1h resume-copy DB1.MBX4'])).toEqual([]);
});

test('a lagged copy that has caught up through automatic play-down replays a mailbox purge immediately', () => {
  const actionLines = ['0s suspend-copy DB1.MBX2', '48h purge-mailbox DB1'];
  expect(hoursOf(PURGE_REPLAYED, actionLines)).toEqual([[48, 'DB1.MBX4']]);
});

test('suspending one copy blocks log truncation, so the log disks of all other copies fill at the same time', () => {
  const full = hoursOf('copy-disk-filled', ['0s purge-mailbox DB1', '5h suspend-copy DB1.MBX4']);
  expect(new Set(full.map(([hour]) => hour)).size).toBe(1);
  expect(full.map(([, copy]) => copy)).toEqual(['DB1.MBX1', 'DB1.MBX2', 'DB1.MBX3']);
});

// 50,000 retained logs replay at two per second (Microsoft, Activate a lagged mailbox database
// copy).
const REPLAY_HOURS = 50_000 / 2 / 3_600;
const MOUNT_HOURS = 10 / 3_600;

test('full log disks are freed without data loss once a suspended copy is resumed and replays its logs', () => {
  const actionLines = ['0s suspend-copy DB1.MBX2', '220h resume-copy DB1.MBX2'];
  const emptied = hoursOf('copy-disk-emptied', actionLines);
  expect(emptied.map(([hour]) => hour)).toEqual([1, 2, 3].map(() => 220 + REPLAY_HOURS));
  expect(hoursOf('copy-mounted', actionLines)).toEqual([
    [220 + REPLAY_HOURS + MOUNT_HOURS, 'DB1.MBX2'],
  ]);
  expect(hoursOf('copy-refused', actionLines)).toEqual([]);
});

test('removing a copy with a failed disk frees space on the other copies immediately', () => {
  const actionLines = ['0s fail DB1.MBX2', '220h remove-copy DB1.MBX2'];
  expect(hoursOf('copy-mounted', actionLines)).toEqual([[220 + MOUNT_HOURS, 'DB1.MBX1']]);
});

test('a lagged copy is activated only as a last resort and if not blocked, after replaying seven days of logs', () => {
  const failures = ['0s fail DB1.MBX1', '1h fail DB1.MBX2', '2h fail DB1.MBX3'];
  expect(hoursOf('copy-refused', failures)).toEqual([[2, 'DB1.MBX4']]);
  const mounted = hoursOf('copy-mounted', [...failures, '3h resume-copy DB1.MBX4']);
  // One log is generated every 15 s.
  expect(mounted.at(-1)).toEqual([3 + (7 * 24) / 15 / 2 + MOUNT_HOURS, 'DB1.MBX4']);
});

test.each(['0s power-off MBX4', '0s fail DB1.MBX4'])(
  'a lagged copy replays nothing after %s',
  (fault) => {
    const actionLines = [fault, '1m suspend-copy DB1.MBX2', '5m purge-mailbox DB1'];
    expect(hoursOf('late-copy-hurried', actionLines)).toEqual([]);
    expect(hoursOf(PURGE_REPLAYED, actionLines)).toEqual([]);
  },
);

test('a lagged copy replays an overdue mailbox purge when its server starts again', () => {
  const actionLines = ['0s purge-mailbox DB1', '1h power-off MBX4', '200h power-on MBX4'];
  expect(hoursOf(PURGE_REPLAYED, actionLines).map(([hour]) => Math.floor(hour))).toEqual([200]);
});

const ACTIVATE_LAGGED_COPY = [
  '0s fail DB1.MBX2',
  '0s fail DB1.MBX3',
  '1s fail DB1.MBX1',
  '1m resume-copy DB1.MBX4',
];

test('a lagged copy that has been active does not replay seven days of logs again after a restart', () => {
  const actionLines = [...ACTIVATE_LAGGED_COPY, '8h power-off MBX4', '481m power-on MBX4'];
  expect(hoursOf('copy-mounted', actionLines).map(([hour]) => Math.floor(hour))).toEqual([5, 8]);
});

test('the logs that automatic play-down has replayed stay replayed when it ends', () => {
  const mounted = hoursOf('copy-mounted', [
    '0s suspend-copy DB1.MBX2',
    '30h resume-copy DB1.MBX2',
    ...['MBX1', 'MBX2', 'MBX3'].map((node) => `31h fail DB1.${node}`),
    '32h resume-copy DB1.MBX4',
  ]);
  expect(mounted).toEqual([[expect.closeTo(32, 1), 'DB1.MBX4']]);
});

test('a lagged copy that is active applies a mailbox purge immediately', () => {
  const actionLines = ['0s purge-mailbox DB1', ...ACTIVATE_LAGGED_COPY, '8h purge-mailbox DB1'];
  expect(hoursOf(PURGE_REPLAYED, actionLines).map(([hour]) => Math.floor(hour))).toEqual([5]);
});

test.each(['1ms', '1h'])(
  'a lagged copy that was disconnected %s before a mailbox purge replays it only after reconnecting',
  (delay) => {
    const actionLines = ['0s cut MBX4.network', `${delay} purge-mailbox DB1`];
    expect(hoursOf(PURGE_REPLAYED, actionLines)).toEqual([]);
    expect(hoursOf(PURGE_REPLAYED, [...actionLines, '200h mend MBX4.network'])).toHaveLength(1);
  },
);

test('a lagged copy that is disconnected after it receives a mailbox purge still replays it', () => {
  const actionLines = ['0s purge-mailbox DB1', '1s cut MBX4.network'];
  expect(hoursOf(PURGE_REPLAYED, actionLines)).toHaveLength(1);
});

const FAIL_OTHER_COPIES = ['MBX1', 'MBX2', 'MBX3'].map((server) => `1h fail DB1.${server}`);

test('a mailbox purge is lost with the logs that contain it', () => {
  const actionLines = ['0s power-off MBX4', '1m purge-mailbox DB1', ...FAIL_OTHER_COPIES];
  const recovery = ['2h power-on MBX4', '3h accept-loss DB1.MBX4'];
  const { all, end, refusals } = runScenario('dag-late', [...actionLines, ...recovery], 24);
  expect(refusals).toEqual([]);
  expect(all(PURGE_REPLAYED)).toEqual([]);
  expect(end.world.purges).toEqual({});
});

test('a mailbox cannot be purged from a database that is not mounted', () => {
  const { refusals } = runScenario('dag', [...FAIL_OTHER_COPIES, '2h purge-mailbox DB1'], 3);
  expect(refusals).toMatchObject([{ code: 'not-online' }]);
});

test('a second mailbox purge is refused until the lagged copy has replayed the first', () => {
  const actionLines = ['0s', '72h', '200h'].map((time) => `${time} purge-mailbox DB1`);
  expect(hoursOf('purged-by-mistake', actionLines).map(([hour]) => hour)).toEqual([0, 200]);
  expect(hoursOf(PURGE_REPLAYED, actionLines)).toEqual([[168, 'DB1.MBX4']]);
});
