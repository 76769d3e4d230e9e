import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  isCausedBy,
  happensTimes,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  noOutage,
  outage,
  outcome,
  resourceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

/** The effect of moves, backups and damaged pages on mailbox databases. */
export const exchangeCases: readonly GoldenCase[] = [
  {
    name: 'planned-move',
    cluster: {},
    actions: ['0s move EXMBX NODE2'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'Resources go offline dependents first and come online providers first (Failover Cluster API: Failover)':
        inOrder(
          'resource-offline mailbox-database',
          'resource-offline information-store',
          'resource-offline network-name',
          'group-moved EXMBX',
          'resource-online ip-address',
          'resource-online network-name',
          'resource-online information-store',
          'resource-online mailbox-database',
        ),
      'The outage, documented only as brief, is 9 s to go offline and 15 s to come online (assumption: informationStoreOnlineDuration)':
        all(happensOnce('group-moved EXMBX', '9s'), outage('24s')),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
      'The mailbox server ends up on NODE2 (Failover Cluster API: Failover)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'move-ends-a-backup',
    cluster: {},
    actions: ['0s back-up mailbox-database', '5m move EXMBX NODE2'],
    claims: {
      'A move aborts a running backup (Exchange 2007 help: How to Move a Clustered Mailbox Server)':
        all(happensOnce('backup-aborted mailbox-database', '300s', '304s'), never('backup-ended')),
      'The mailbox server stays online during the backup (assumption: backupDuration)': outcome(
        'online on NODE1',
        '299s',
      ),
      'The move takes 24 s (rule: answer-clients)': outage('24s'),
    },
  },
  {
    name: 'backup-shortens-a-restore',
    cluster: {},
    actions: [
      '0s back-up mailbox-database',
      '40m fail E',
      '50m repair E',
      '52m restore-backup mailbox-database',
    ],
    claims: {
      'The backup takes half an hour (assumption: backupDuration)': happensOnce(
        'backup-ended mailbox-database',
        '1800s',
      ),
      'The restore has only the 40 logs written since the backup to replay (assumption: logGenerationPeriod)':
        happensWith('restore-ended mailbox-database', { logs: 40 }),
      'Log replay takes 20 s (assumption: recoveryDurationPerLog)': timeBetween(
        'recovery-started',
        'recovery-ended',
        '20s',
      ),
      'The outage is 720 s of waiting, 1,800 s of restore and 35 s to start the store, replay and mount (assumption: restoreDuration)':
        outage('2555s'),
    },
  },
  {
    name: 'page-of-a-database-is-damaged',
    cluster: { secondDatabase: true },
    actions: ['0s damage-page mailbox-database', '10m restore-backup mailbox-database'],
    claims: {
      'The service stays online until the damaged page is read (assumption: damagedPageReadDelay)':
        outcome('online on NODE1', '29s'),
      'The database fails after 30 s and cannot be mounted again (assumption: damagedDatabaseMounts)':
        all(
          firstHappensAt('resource-failed mailbox-database', '30s', '30s', { how: 'damage' }),
          resourceStates({ 'mailbox-database': 'failed', 'database-2': 'online' }, '9m'),
        ),
      'The service is degraded, and one failed database does not move the group (assumption: databaseAffectsGroup)':
        all(never('failover-started'), outcome('degraded on NODE1', '9m')),
      'Restoring the backup and replaying half a day of logs brings the database online (assumption: restoreDuration)':
        all(happensOnce('restore-ended mailbox-database', '2400s'), outcome('online on NODE1')),
      'No message is lost (assumption: restoreDuration)': mailCounts({ lost: 0 }),
    },
  },
  {
    name: 'damaged-database-affects-its-group',
    cluster: { parameters: { databaseAffectsGroup: 1 } },
    actions: ['0s damage-page mailbox-database'],
    claims: {
      'The group fails over ten times, because the file is damaged on every node (assumption: damagedDatabaseMounts)':
        all(
          happensTimes(10, 'failover-started EXMBX'),
          happensWith('group-failed EXMBX', { resource: 'mailbox-database' }),
        ),
      'The service is down on either node, because the cluster does not protect the data (TechNet aa997195)':
        all(outcome('down on NODE2', '100s'), outcome('down on NODE1')),
      'The database resource triggers the failover (assumption: databaseAffectsGroup)': happensWith(
        'failover-started EXMBX',
        { resource: 'mailbox-database' },
      ),
    },
  },
  {
    name: 'damaged-database-can-be-mounted-again',
    cluster: { parameters: { damagedDatabaseMounts: 1 } },
    actions: ['0s damage-page mailbox-database'],
    claims: {
      'The database remounts and fails again 30 s after each mount (assumption: damagedDatabaseMounts)':
        all(
          firstHappensAt('resource-failed mailbox-database', '30s', '30s', { how: 'damage' }),
          happensTimes(3, 'resource-online mailbox-database'),
          happensTimes(4, 'resource-failed mailbox-database', { how: 'damage' }),
        ),
      'The database stays failed after three restarts (KB 947712)': resourceStates({
        'mailbox-database': 'failed',
      }),
      'The group stays on NODE1 (assumption: databaseAffectsGroup)': outcome('down on NODE1'),
    },
  },
  {
    name: 'backup-runs-on-the-active-node',
    cluster: {},
    actions: ['0s back-up mailbox-database', '1m power-off NODE2', '10m power-off NODE1'],
    claims: {
      'Losing the passive node does not abort the backup (assumption: backupDuration)': happensOnce(
        'backup-aborted mailbox-database',
        '600s',
      ),
      'Losing the active node aborts the backup (rule: back-up)': all(
        isCausedBy('backup-aborted', 'node-powered-off NODE1'),
        never('backup-ended'),
      ),
      'The service is down with both nodes off (TechNet bb676571)': outcome('down on NODE1'),
    },
  },
  {
    name: 'unnecessary-restore-is-refused',
    cluster: {},
    actions: ['0s restore-backup mailbox-database', '1m restore-backup information-store'],
    claims: {
      'A restore is refused for a mounted database and for a service (rule: restore-backup)': (
        run,
      ) => {
        if (run.refusals.join() !== 'cannot-restore,no-database')
          throw new Error(`unexpected refusals: [${run.refusals.join()}]`);
      },
      'Clients see no outage (rule: restore-backup)': noOutage,
      'No restore begins (rule: restore-backup)': never('restore-started'),
    },
  },
];
