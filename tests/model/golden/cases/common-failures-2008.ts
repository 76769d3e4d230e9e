import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  noOutage,
  outage,
  outcome,
  groupOwners,
  resourceStates,
  clusterServiceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

/** The recommended quorum model for single copy clusters on Windows Server 2008. */
const diskMajority2008: ClusterOptions = {
  profile: 'windows-server-2008',
  quorum: 'node-and-disk-majority',
};

/** Common network, storage and power failures on Windows Server 2008. */
export const commonFailure2008Cases: readonly GoldenCase[] = [
  {
    name: 'public-cable-of-active-node-cut-2008',
    cluster: diskMajority2008,
    actions: ['0s cut NODE1.public'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'By default, the IP address is restarted once before the group fails over (KB 947712)': all(
        happensTimes(2, 'resource-failed ip-address'),
        timeBetween('resource-failed ip-address', 'failover-started EXMBX', '10.5s'),
      ),
      'The outage is 30 to 37 s for detection, one failed restart and the move (rule: answer-clients)':
        outage('30s', '37s'),
      'No node is declared down while the private network still connects the nodes (askcore 2012-07-09, removed nodes)':
        never('node-declared-down'),
    },
  },
  {
    name: 'public-network-fails-2008',
    cluster: diskMajority2008,
    actions: ['0s cut public', '10m mend public'],
    until: '2h',
    claims: {
      'A two-node cluster fails the group over once and then leaves it failed (Failover Cluster API: FailoverThreshold)':
        happensOnce('group-failed EXMBX', '19s', '26.5s', { obstacle: 'used-up' }),
      'The cluster retries the IP address an hour after its last failure (Failover Cluster API: RetryPeriodOnFailure)':
        happensOnce('resource-retried ip-address', '3619s', '3626.5s'),
      'The service recovers automatically 15 s after the retry (Failover Cluster API: RetryPeriodOnFailure)':
        outage('3634s', '3641.5s'),
      'The mailbox server comes online on the node that it had moved to (Failover Cluster API: FailoverThreshold)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'active-node-loses-its-path-2008',
    cluster: diskMajority2008,
    actions: ['0s cut NODE1.path-1'],
    claims: {
      'Losing the path to the witness disk stops no cluster service, because two of three votes remain (TechNet cc773510)':
        never('cluster-service-stopped', 'node-declared-down'),
      'The witness disk keeps its vote, because NODE2 can reach it (TechNet cc773510)':
        never('witness-state-changed'),
      'The group fails over after one failed restart of its disks (KB 947712)': timeBetween(
        'reservation-lost',
        'failover-started EXMBX',
        '3.5s',
      ),
      'The outage is up to 3 s for detection, 3.5 s for the restart, 5 s to go offline and 25 s to come online (rule: answer-clients)':
        outage('33.5s', '36.5s'),
      'The Cluster Group and its witness disk also move to NODE2 (rule: fail-over-group)':
        groupOwners({
          ClusterGroup: 'NODE2',
          EXMBX: 'NODE2',
        }),
    },
  },
  {
    name: 'quorum-owner-loses-its-path-2008-disk-only',
    cluster: { profile: 'windows-server-2008' },
    actions: ['0s cut NODE1.path-1'],
    claims: {
      'With disk-only quorum, the disk owner stops within 3 s (assumption: lostQuorumReservationStopsService)':
        firstHappensAt('cluster-service-stopped NODE1', '0s', '3s', { reason: 'quorum-lost' }),
      'The outage is up to 3 s until NODE1 stops, plus a normal failover of 39 to 40 s (rule: answer-clients)':
        outage('39s', '43s'),
      'The mailbox server fails over to NODE2 (rule: take-group)': outcome('online on NODE2'),
    },
  },
  {
    name: 'array-fails-and-is-repaired-2008',
    cluster: diskMajority2008,
    actions: ['0s fail array', '1h repair array'],
    claims: {
      'Both nodes stay members while the service is down (rule: fail-resource)': all(
        clusterServiceStates({ NODE1: 'running', NODE2: 'running' }, '30m'),
        outcome('down on NODE2', '30m'),
      ),
      'The group moves once and is left failed (Failover Cluster API: FailoverThreshold)': all(
        happensTimes(1, 'failover-started EXMBX'),
        happensWith('group-failed EXMBX', { obstacle: 'used-up' }),
      ),
      'The hourly retry succeeds just after the array is repaired (Failover Cluster API: RetryPeriodOnFailure)':
        all(firstHappensAt('resource-retried disk-E', '3615s', '3618s'), outage('3640s', '3643s')),
      'Queued mail is delivered and none is lost, because the model assumes that the array keeps its contents (rule: retry-queue)':
        mailCounts({ waiting: 0, lost: 0 }),
    },
  },
  {
    name: 'database-disk-fails-2008',
    cluster: diskMajority2008,
    actions: ['0s fail E', '10m repair E', '12m restore-backup mailbox-database'],
    claims: {
      'Failover cannot help, so the group is left failed (TechNet aa997195)': happensWith(
        'group-failed EXMBX',
        { obstacle: 'used-up' },
      ),
      'The outage is 720 s of waiting, 1,800 s of restore, 1,440 s of log replay and 15 s to start and mount (assumption: restoreDuration)':
        outage('3975s'),
      'No message is lost, because the logs are on another disk (rule: recover-database)':
        mailCounts({
          lost: 0,
        }),
    },
  },
  {
    name: 'all-power-fails-and-returns-2008',
    cluster: { ...diskMajority2008, feeds: { NODE1: ['feed-1'], NODE2: ['feed-1'] } },
    actions: ['0s fail feed-1', '1m repair feed-1'],
    claims: {
      'Both nodes boot automatically (assumption: powerReturnsOn)': happensTimes(2, 'node-booted'),
      'Both cluster services run again (TechNet cc773510)': clusterServiceStates({
        NODE1: 'running',
        NODE2: 'running',
      }),
      'The outage is 60 s without power, 120 s to boot, up to 10 s to form the cluster and 25 s to come online (assumption: bootDuration)':
        outage('205s', '215s'),
    },
  },
  {
    name: 'node-comes-back-and-its-successor-fails-2008',
    cluster: diskMajority2008,
    actions: ['0s power-off NODE1', '5m power-on NODE1', '10m power-off NODE2'],
    claims: {
      'NODE1 is a member again at 425 s (assumption: joinDuration)': happensOnce(
        'node-joined NODE1',
        '425s',
      ),
      'Clients see two outages of 39 to 40 s each (rule: answer-clients)': outage('78s', '80s'),
      'The mailbox server is online on NODE1 again (TechNet cc773510)': outcome('online on NODE1'),
    },
  },
  {
    name: 'private-network-cut-disk-on-the-passive-node-2008',
    cluster: { ...diskMajority2008, publicRole: 'client', quorumOwner: 'NODE2' },
    actions: ['0s cut private'],
    claims: {
      'NODE2 owns the witness disk and defends it by removing the registration key of NODE1 (patent 10235077, persistent reservations)':
        inOrder('quorum-challenged NODE1', 'registration-removed', 'quorum-reserve-refused NODE1'),
      'NODE1 loses arbitration and stops after a 3 s regroup and a 6 s wait (assumption: arbitrationReserveDelay)':
        happensOnce('cluster-service-stopped NODE1', '9s', '9s', { reason: 'arbitration-lost' }),
      'NODE2 takes the mailbox server only after NODE1 has stopped, with an outage of 25 to 27 s (assumption: defenceMargin)':
        all(inOrder('cluster-service-stopped NODE1', 'group-taken EXMBX'), outage('25s', '27s')),
    },
  },
  {
    name: 'private-network-cut-public-mixed-2008',
    cluster: diskMajority2008,
    actions: ['0s cut private', '1m mend private'],
    claims: {
      'No node is declared down while heartbeats still pass over the public network (askcore 2012-07-09, removed nodes)':
        never('node-declared-down', 'votes-counted'),
      'Clients see no outage (rule: answer-clients)': noOutage,
      'The private network is reported as down (event 1130) and as up after the repair (event 1130 of failover clusters)':
        all(
          happensOnce('network-state-changed private', '1s', '10s', { state: 'down' }),
          happensOnce('network-state-changed private', '60s', '70s', { state: 'up' }),
        ),
    },
  },
  {
    name: 'active-node-shuts-down-2008',
    cluster: diskMajority2008,
    actions: ['0s shut-down NODE1'],
    claims: {
      'The groups move gracefully with an outage of 24 s (assumption: shutdownIsAnnounced)':
        outage('24s'),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
      'NODE2 keeps quorum with its own vote and the witness disk (TechNet cc773510)': all(
        outcome('online on NODE2'),
        resourceStates({ 'disk-Q': 'online' }),
      ),
    },
  },
];
