import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  happensOnce,
  firstHappensAt,
  never,
  outage,
  outcome,
  resourceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

/** The recommended quorum model for single copy clusters on Windows Server 2008. */
const diskMajority2008: ClusterOptions = {
  profile: 'windows-server-2008',
  quorum: 'node-and-disk-majority',
};

/** Exchange services, databases and clients on Windows Server 2008. */
export const exchange2008Cases: readonly GoldenCase[] = [
  {
    name: 'planned-move-2008',
    cluster: diskMajority2008,
    actions: ['0s move EXMBX NODE2', '5m crash information-store'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'The move takes 9 s to go offline and 15 s to come online (assumption: informationStoreOnlineDuration)':
        firstHappensAt('service-restored', '24s'),
      'A crash 276 to 281 s after the mount leaves 19 logs to replay, at one log every 15 s (assumption: logGenerationPeriod)':
        happensWith('recovery-started mailbox-database', { logs: 19 }),
      'The crash adds an outage of 20 to 25 s for detection, restart, log replay and mount (rule: answer-clients)':
        outage('44s', '49s'),
    },
  },
  {
    name: 'information-store-hangs-2008',
    cluster: diskMajority2008,
    actions: ['10s hang-service information-store'],
    claims: {
      'The IsAlive poll detects the hang within 60 s, as the model assumes (rule: fail-resource)':
        happensOnce('resource-failed information-store', '15s', '70s', { how: 'poll' }),
      'The store restarts on the same node (assumption: exchangeServicesAffectGroup)':
        never('failover-started'),
      'The outage is up to 60 s for detection and 20.5 s for restart, log replay and mount (rule: answer-clients)':
        outage('25.5s', '80.5s'),
    },
  },
  {
    name: 'information-store-crashes-twice-2008',
    cluster: diskMajority2008,
    actions: ['0s crash information-store', '1m crash information-store'],
    until: '2h',
    claims: {
      'The store stays failed after its second failure, and the group does not move (KB 947712)':
        all(
          resourceStates({ 'information-store': 'failed', 'network-name': 'online' }, '30m'),
          never('failover-started'),
        ),
      'The cluster retries the store an hour later (Failover Cluster API: RetryPeriodOnFailure)':
        happensOnce('resource-retried information-store', '3660s', '3665s'),
      'The retry brings the mailbox server online on NODE1 (Failover Cluster API: RetryPeriodOnFailure)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'information-store-crashes-twice-and-affects-its-group-2008',
    cluster: { ...diskMajority2008, parameters: { exchangeServicesAffectGroup: 1 } },
    actions: ['0s crash information-store', '1m crash information-store'],
    claims: {
      'The second failure moves the group (KB 947712)': happensOnce(
        'failover-started EXMBX',
        '60s',
        '65s',
      ),
      'The mailbox server comes online on NODE2 (rule: fail-over-group)':
        outcome('online on NODE2'),
      'Each crash causes an outage (rule: answer-clients)': happensTimes(2, 'service-lost'),
    },
  },
  {
    name: 'page-of-a-database-is-damaged-2008',
    cluster: diskMajority2008,
    actions: ['0s damage-page mailbox-database', '10m restore-backup mailbox-database'],
    claims: {
      'The database fails when the damaged page is read after 30 s, and fails again on remount (assumption: damagedPageReadDelay)':
        all(
          firstHappensAt('resource-failed mailbox-database', '30s', '30s', { how: 'damage' }),
          happensTimes(2, 'resource-failed mailbox-database'),
        ),
      'The group does not move (assumption: databaseAffectsGroup)': never('failover-started'),
      'The outage lasts until the restore ends at 2,400 s, 2,882 logs are replayed and the database mounts (assumption: restoreDuration)':
        all(happensOnce('restore-ended mailbox-database', '2400s'), outage('3813s', '3814s')),
    },
  },
  {
    name: 'damaged-database-affects-its-group-2008',
    cluster: { ...diskMajority2008, parameters: { databaseAffectsGroup: 1 } },
    actions: ['0s damage-page mailbox-database'],
    claims: {
      'The group fails over once and then stays failed (assumption: damagedDatabaseMounts)': all(
        happensTimes(1, 'failover-started EXMBX'),
        happensWith('group-failed EXMBX', { obstacle: 'used-up' }),
      ),
      'The service is also down on NODE2 (rule: answer-clients)': outcome('down on NODE2'),
      'The database is restarted once on NODE1 before the group moves (KB 947712)': happensTimes(
        2,
        'resource-failed mailbox-database',
        {
          node: 'NODE1',
        },
      ),
    },
  },
  {
    name: 'backup-shortens-a-restore-2008',
    cluster: diskMajority2008,
    actions: [
      '0s back-up mailbox-database',
      '40m fail E',
      '50m repair E',
      '52m restore-backup mailbox-database',
    ],
    claims: {
      'The backup ends after half an hour (assumption: backupDuration)': happensOnce(
        'backup-ended mailbox-database',
        '1800s',
      ),
      'The restore has only the 40 logs written since the backup to replay (assumption: logGenerationPeriod)':
        happensWith('restore-ended mailbox-database', { logs: 40 }),
      'The outage is 720 s of waiting, 1,800 s of restore and 35 s to start the store, replay and mount (assumption: restoreDuration)':
        outage('2555s'),
    },
  },
  {
    name: 'routers-ignore-gratuitous-arp-2008',
    cluster: { ...diskMajority2008, parameters: { gratuitousArpAccepted: 0 } },
    actions: ['0s power-off NODE1'],
    claims: {
      'Clients wait 240 s for the ARP cache after the IP address comes online on NODE2 (assumption: arpCacheDuration)':
        timeBetween('resource-online ip-address', 'address-learned EXMBX', '240s'),
      'The outage is 15 to 16 s until the IP address is online and 240 s for the ARP cache (assumption: arpCacheDuration)':
        outage('255s', '256s'),
      'The database mounts long before clients can reach it (rule: bring-online)': happensOnce(
        'resource-online mailbox-database',
        '39s',
        '40s',
      ),
    },
  },
  {
    name: 'failback-at-night-2008',
    cluster: {
      ...diskMajority2008,
      group: { EXMBX: { preferredOwners: ['NODE1'], failback: { from: 1, to: 4 } } },
    },
    actions: ['0s power-off NODE1', '5m power-on NODE1'],
    until: '14h',
    claims: {
      'Failback starts when the window opens at 01:00, 13 h after the scenario starts at noon (assumption: hourAtStart)':
        happensOnce('failback-started EXMBX', '46739.8s'),
      'The group stays on NODE2 until the window opens (assumption: hourAtStart)': outcome(
        'online on NODE2',
        '12h',
      ),
      'Failback adds 24 s to the failover outage of 39 to 40 s (assumption: informationStoreOnlineDuration)':
        outage('63s', '64s'),
    },
  },
];
