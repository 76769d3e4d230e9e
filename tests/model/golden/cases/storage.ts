import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensTimes,
  happensOnce,
  firstHappensAt,
  mailCounts,
  never,
  outage,
  outcome,
  resourceStates,
  clusterServiceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';
import { forgottenDisk, mountPoints } from './storage-scenarios.ts';

/** Disk and storage array failures. */
export const storageCases: readonly GoldenCase[] = [
  {
    name: 'array-fails-and-is-repaired',
    cluster: {},
    actions: ['0s fail array', '1h repair array'],
    claims: {
      'Both cluster services stop when the shared array fails, as the model assumes (assumption: lostQuorumReservationStopsService)':
        clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped' }, '1m'),
      'NODE1 stops within 3 s, as the model assumes, and NODE2 loses arbitration after 16 to 20.2 s (assumption: lostQuorumReservationStopsService)':
        all(
          firstHappensAt('cluster-service-stopped NODE1', '0s', '3s'),
          firstHappensAt('cluster-service-stopped NODE2', '16s', '20.2s', {
            reason: 'arbitration-lost',
          }),
        ),
      'The outage ends 35 to 95 s after the repair, depending on the next start attempt of a cluster service (assumption: clusterServiceRestartDelay)':
        outage('3635s', '3695s'),
      'Queued mail is delivered and none is lost, because the model assumes that the array keeps its contents (rule: retry-queue)':
        mailCounts({ waiting: 0, lost: 0 }),
    },
  },
  {
    name: 'database-disk-fails',
    cluster: {},
    actions: ['0s fail E', '10m repair E', '12m restore-backup mailbox-database'],
    claims: {
      'Restarts and failovers do not help, because every node uses the same failed disk (TechNet aa997195)':
        all(
          happensTimes(10, 'failover-started EXMBX'),
          happensWith('group-failed EXMBX', { obstacle: 'used-up' }),
        ),
      'The group goes offline as a whole (TechNet cc740098)': resourceStates(
        { 'disk-L': 'offline', 'information-store': 'offline', 'disk-E': 'failed' },
        '9m',
      ),
      'Replaying the 2,880 logs written in the half day since the backup takes 1,440 s (assumption: backupAge)':
        all(
          happensWith('recovery-started mailbox-database', { logs: 2_880, after: 'backup' }),
          timeBetween('recovery-started', 'recovery-ended', '1440s'),
        ),
      'The outage is 720 s until the restore starts, 1,800 s to restore, 13 s to bring the store online, 1,440 s to replay logs and 2 s to mount (assumption: restoreDuration)':
        outage('3975s'),
      'No message is lost, because the logs are on another disk (rule: recover-database)':
        mailCounts({
          lost: 0,
        }),
    },
  },
  {
    name: 'both-disks-fail',
    cluster: {},
    actions: [
      '0s fail E',
      '0s fail L',
      '10m repair E',
      '10m repair L',
      '12m restore-backup mailbox-database',
    ],
    claims: {
      'The restore has no logs to roll forward, so all changes since the backup are lost (TechNet aa997195)':
        happensWith('restore-ended mailbox-database', { logs: 0 }),
      'No logs are replayed (TechNet aa997195)': never('recovery-started'),
      'Half a day of mail is lost, at one message every 3 s (assumption: messagePeriod)': (run) => {
        const { lost } = run.mail();
        if (lost < 14_400 || lost > 14_450)
          throw new Error(`expected 14,400 to 14,450 lost messages; got ${lost}`);
      },
      'The mailbox server comes online again (rule: bring-online)': outcome('online on NODE1'),
    },
  },
  {
    name: 'log-disk-fails',
    cluster: {},
    actions: ['0s fail L'],
    claims: {
      'The database goes down without its log disk (timmcmic 2009-09-21, mount points)': all(
        happensOnce('service-lost EXMBX', '0s'),
        outcome('down on NODE1'),
      ),
      'The group reaches its failover threshold and is left failed (Failover Cluster API: FailoverThreshold)':
        happensWith('group-failed EXMBX', { resource: 'disk-L', obstacle: 'used-up' }),
      'Both cluster services keep running (rule: fail-resource)': clusterServiceStates({
        NODE1: 'running',
        NODE2: 'running',
      }),
    },
  },
  {
    name: 'root-disk-of-mount-points-fails',
    cluster: mountPoints,
    actions: ['0s fail R'],
    claims: {
      'Both databases on mount points go offline with the root disk (timmcmic 2009-09-21, mount points)':
        resourceStates({ 'db-1': 'offline', 'db-2': 'offline', 'disk-R': 'failed' }),
      'The database with its own drive letter stays online, because no failed disk affects the group in this scenario (timmcmic 2009-09-21, mount points)':
        resourceStates({ 'db-3': 'online', 'disk-S': 'online' }),
      'The service is degraded (timmcmic 2009-09-21, mount points)': outcome('degraded on NODE1'),
      'The mounted disks keep their reservations when the root disk loses its own (KB 309186)': all(
        firstHappensAt('reservation-lost R', '0s', '3s'),
        never('reservation-lost SG1', 'reservation-lost SG2'),
      ),
    },
  },
  {
    name: 'disk-of-one-mount-point-fails',
    cluster: mountPoints,
    actions: ['0s fail SG1'],
    claims: {
      'Only the database on the failed mount point goes offline (timmcmic 2009-09-21, mount points)':
        resourceStates({ 'db-1': 'offline', 'db-2': 'online', 'db-3': 'online' }),
      'The root disk stays online (timmcmic 2009-09-21, mount points)': resourceStates({
        'disk-R': 'online',
      }),
      'The group does not fail over, because the disk does not affect the group in this scenario (TechNet cc740098)':
        never('failover-started'),
    },
  },
  {
    name: 'disk-left-in-another-group',
    cluster: forgottenDisk,
    actions: ['0s move EXMBX NODE2', '10m move Disks NODE2'],
    claims: {
      'The database fails after the move, because its disk is still on the old node (benw, Exchange 2007 single copy cluster changes)':
        all(
          happensWith('resource-failed db-1', { node: 'NODE2', how: 'attempt' }),
          outcome('down on NODE2', '5m'),
        ),
      'The network name and the store come online on NODE2, because dependencies do not cross groups (KB Q171791)':
        resourceStates({ store: 'online', 'network-name': 'online', 'disk-E': 'online' }, '5m'),
      'Moving the disk afterwards does not bring the database online automatically (assumption: retryPeriodOnFailure)':
        outcome('down on NODE2'),
    },
  },
  {
    name: 'second-database-loses-its-disk',
    cluster: { secondDatabase: true, resource: { 'disk-F': { restartAction: 'restart' } } },
    actions: ['0s fail F'],
    claims: {
      'The service is degraded rather than down, because the other database stays online (rule: answer-clients)':
        outcome('degraded on NODE1'),
      'The group does not fail over, because disk F: does not affect the group in this scenario (TechNet cc740098)':
        never('failover-started'),
      'Only the database on the failed disk goes offline (KB Q171791)': resourceStates({
        'disk-F': 'failed',
        'database-2': 'offline',
        'mailbox-database': 'online',
      }),
    },
  },
  {
    name: 'second-database-loses-its-disk-and-the-disk-affects-the-group',
    cluster: { secondDatabase: true },
    actions: ['0s fail F'],
    claims: {
      'One failed disk that affects the group makes the whole group fail over ten times (TechNet cc740098)':
        all(
          happensTimes(10, 'failover-started EXMBX'),
          happensWith('group-failed EXMBX', { resource: 'disk-F' }),
        ),
      'The service ends up down for both databases (TechNet cc740098)': outcome('down on NODE1'),
      'The healthy database replays no logs after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started mailbox-database'),
    },
  },
];
