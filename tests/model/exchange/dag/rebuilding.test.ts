// Tests the administrator's work on database copies: reseeding, removal and mailbox recovery.
import { expect, test } from 'vitest';
import { getById } from '#helpers';
import { runScenario } from '../../support/run-scenario.ts';

// "You must suspend a database copy before you can update it" (Microsoft, Update-MailboxDatabaseCopy).
test('a suspended copy can be reseeded, and then replicates again', () => {
  const run = runScenario('dag', ['0s suspend-copy DB1.MBX2', '1m seed-copy DB1.MBX2'], 6);
  expect(run.all('copy-reseed-ended')).toMatchObject([{ values: { isComplete: true } }]);
  expect(getById(run.end.world.databaseCopies, 'DB1.MBX2')).toMatchObject({
    disk: { value: 'works' },
    movement: { value: 'on' },
    oldestRequiredLog: null,
  });
});

test.each([
  ['DB1.MBX2', 'not-suspended'],
  ['DB1.MBX1', 'is-active'],
])('reseeding the working copy %s is refused as %s', (copy, code) => {
  expect(runScenario('dag', [`0s seed-copy ${copy}`]).refusals).toMatchObject([{ code }]);
});

test.each([
  ['dag-late', 'DB1', 'DB1.MBX4', 'cut MBX4.network'],
  ['dag-late', 'DB1', 'DB1.MBX4', 'isolate MBX4.network'],
  ['scr', 'SG1', 'SG1', 'cut STANDBY.public'],
])(
  'in %s, recovering a mailbox of %s from %s needs the network: %s',
  (id, database, copy, fault) => {
    const runWith = (...lines: string[]) =>
      runScenario(id, [`0s purge-mailbox ${database}`, `5m suspend-copy ${copy}`, ...lines], 12);
    const recover = `20m recover-mailbox ${copy}`;
    expect(runWith(`10m ${fault}`, recover).refusals).toMatchObject([{ code: 'not-online' }]);
    expect(runWith(recover, `30m ${fault}`).all('mailbox-recovery-ended')).toMatchObject([
      { values: { isComplete: false } },
    ]);
  },
);

// The cluster database, which every member shares, records the active copy (Microsoft, Active Manager).
test('after the cluster forms again, every member agrees on the active copy', () => {
  const { refusals, end } = runScenario('dag', [
    '2s restart MBX1',
    '32s cut network',
    '52s fail DB1.MBX3',
    '332s mend network',
    '50m remove-copy DB1.MBX3',
  ]);
  expect(refusals).toEqual([]);
  expect(getById(end.world.databaseCopies, 'DB1.MBX2').state.value).toBe('mounted');
  expect(end.world.nodes.map(({ activeServers }) => activeServers[0]?.value)).toEqual([1, 1, 1]);
});
