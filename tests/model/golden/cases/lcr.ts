import assert from 'node:assert/strict';
import { lcrScenario } from '../../support/lcr-scenario.ts';
import {
  all,
  isCausedBy,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  noOutage,
  outcome,
  happensWith,
} from '../checks.ts';
import type { Claims, GoldenCase } from '../sourced-claim.ts';
import type { Scenario } from '#model';

const lcrServer = lcrScenario();
const idleLcrServer = lcrScenario('windows-server-2003', '{ usersWrite: off }');

const noOutageClaim: Claims = {
  'Clients see no outage (rule: answer-clients)': noOutage,
};

/** Builds a case in which the log disk fails while the passive copy is suspended. */
const suspendedCopyCase = (name: string, cluster: Scenario): GoldenCase => ({
  name,
  cluster,
  actions: [
    '0s suspend-copy SG1',
    '1h fail L',
    '1h resume-copy SG1',
    '70m activate-copy SG1',
    '2h repair L',
    '2h seed-copy SG1',
  ],
  claims: {
    'Logs that were not yet copied are lost with the log disk (TechNet aa998823)': happensWith(
      'copy-restored SG1',
      {
        logsLost: 240,
        openLogLost: true,
      },
    ),
    'The 18 MB transport dumpster resends the newest 245 messages (TechNet aa997963)': happensWith(
      'mail-sent-again SG1',
      { messages: 245 },
    ),
    'The restore reports 245 resent messages at the capacity planning size of 75 kB each (Exchange Team Blog, 2010)':
      happensWith('copy-restored SG1', {
        mailSentAgain: 245,
      }),
    'Mail too old for the transport dumpster is lost (TechNet aa997963)': mailCounts(
      { lost: 956 },
      '3h',
    ),
  },
});

/** Local continuous replication (LCR): a passive copy on the same server replays the logs. */
export const lcrCases: readonly GoldenCase[] = [
  {
    name: 'copy-is-suspended-for-ten-minutes',
    cluster: lcrServer,
    actions: ['0s suspend-copy SG1', '10m resume-copy SG1'],
    claims: {
      'The 40 logs written during the suspension are copied after it ends (TechNet aa998182)':
        happensWith('copy-resumed SG1', { logsToCopy: 40 }),
      'The passive copy does not need a reseed (TechNet aa998182)': never('seeding-started'),
      'The passive copy is initialising until its first log has been inspected (TechNet aa997676)':
        inOrder('copying-started SG1', 'copy-healthy SG1', 'copy-in-step SG1'),
      ...noOutageClaim,
    },
  },
  {
    name: 'copy-is-activated-after-the-database-disk-has-failed',
    cluster: lcrServer,
    actions: ['0s fail E', '10m activate-copy SG1', '1h repair E', '1h seed-copy SG1'],
    claims: {
      'No data is lost, because the logs of the active copy are still readable (TechNet aa998823)':
        happensWith('copy-restored SG1', {
          logsLost: 0,
          openLogLost: false,
          mailLost: 0,
          editsLost: 0,
        }),
      'The database stays down until an administrator activates the passive copy (TechNet aa998823)':
        all(outcome('down on SERVER1', '9m'), isCausedBy('copy-restored', 'activation-started')),
      'A new passive copy can be seeded on the replacement disk (TechNet aa998823)': all(
        happensOnce('seeding-ended SG1', '90m'),
        inOrder('seeding-ended SG1', 'copy-healthy SG1'),
      ),
    },
  },
  suspendedCopyCase('copy-is-activated-after-a-suspension-and-a-failed-log-disk', lcrServer),
  suspendedCopyCase(
    'copy-is-activated-after-a-suspension-and-a-failed-log-disk-2008',
    lcrScenario('windows-server-2008'),
  ),
  {
    name: 'idle-database-closes-its-log-after-15-minutes',
    cluster: idleLcrServer,
    actions: ['0s write SG1', '1h purge-mailbox SG1'],
    claims: {
      'The current log is closed 15 minutes after the last write (TechNet bb288910)':
        firstHappensAt('quiet-log-closed SG1', '15m', '15m'),
      'A deletion reaches the passive copy when its log is replayed (TechNet bb288910)': inOrder(
        'mailbox-purged SG1',
        'quiet-log-closed SG1',
        'purge-replayed SG1',
      ),
      ...noOutageClaim,
    },
  },
  {
    name: 'restore-without-logs-brings-back-a-deleted-mailbox',
    cluster: lcrServer,
    actions: [
      '0s fail E-copy',
      '1m purge-mailbox SG1',
      '2m fail L',
      '1h repair L',
      '1h restore-backup mailbox-database',
    ],
    claims: {
      'The logs since the backup are lost with their disk (rule: restore-backup)': happensWith(
        'restore-ended mailbox-database',
        { hasLogs: false },
      ),
      'The mailbox stays deleted until the restore ends (rule: restore-backup)': (run) =>
        assert.equal(run.world('89m').storageGroups[0]?.loggedChanges[0]?.kind, 'purge'),
      'The restore does not replay the deletion (rule: restore-backup)': (run) =>
        assert.deepEqual(run.world().storageGroups[0]?.loggedChanges, []),
    },
  },
  {
    name: 'replication-stops-at-a-damaged-log',
    cluster: lcrServer,
    actions: ['0s damage-log SG1', '10m seed-copy SG1', '15m fail L-copy', '20m repair L-copy'],
    claims: {
      'The damaged log is copied three times and fails inspection each time (D. Kenyon-Smith, Microsoft, log replay)':
        happensWith('log-refused SG1', { tries: 3 }),
      'Seeding is interrupted when a disk of the passive copy fails (rule: seed-copy)': happensOnce(
        'seeding-interrupted SG1',
        '15m',
      ),
      ...noOutageClaim,
    },
  },
  ...[lcrServer, lcrScenario('windows-server-2008')].map((cluster, index): GoldenCase => ({
    name: `seeding-times-out-during-a-long-freeze${index === 0 ? '' : '-2008'}`,
    cluster,
    actions: ['0s suspend-copy SG1', '1m seed-copy SG1', '2m hang SERVER1', '5m wake SERVER1'],
    claims: {
      'Seeding fails only after the server has been frozen for a minute (rule: seed-copy)':
        happensOnce('seeding-interrupted SG1', '3m'),
      'Seeding fails while the server is still frozen (rule: seed-copy)': inOrder(
        'seeding-interrupted SG1',
        'node-woke SERVER1',
      ),
      'A failed seed does not resume automatically (rule: seed-copy)': never('seeding-ended SG1'),
    },
  })),
  {
    name: 'replication-service-stops-and-power-fails-during-activation',
    cluster: lcrServer,
    actions: [
      '0s stop-service replication',
      '5m start-service replication',
      '10m fail E',
      '11m activate-copy SG1',
      '11.5m power-off SERVER1',
      '20m power-on SERVER1',
      '30m activate-copy SG1',
    ],
    claims: {
      'Log copying stops while the replication service is down (TechNet aa997676)': happensWith(
        'copying-stopped SG1',
        {
          status: 'Service Down',
        },
      ),
      'The power loss interrupts the activation (rule: activate-copy)': inOrder(
        'activation-interrupted SG1',
        'copy-restored SG1',
        'copy-activated SG1',
      ),
      'A second activation brings the database online (TechNet aa998823)': outcome(
        'online on SERVER1',
        '1h',
      ),
    },
  },
  {
    name: 'backup-truncates-only-replicated-logs',
    cluster: lcrServer,
    actions: ['0s back-up SG1 full', '1h suspend-copy SG1', '2h back-up SG1 incremental'],
    claims: {
      'A full backup truncates logs that the passive copy already has (TechNet aa998870)':
        happensOnce('logs-deleted SG1', '30m', '30m', { keptForCopy: 0 }),
      'A backup keeps logs that a suspended copy has not replayed (TechNet aa998870)': happensOnce(
        'logs-deleted SG1',
        '2h',
        '121m',
        { keptForCopy: 222 },
      ),
      ...noOutageClaim,
    },
  },
];
