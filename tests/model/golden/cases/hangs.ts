import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensOnce,
  firstHappensAt,
  never,
  neverWith,
  outage,
  outcome,
  diskReservations,
  clusterServiceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

const diskMajority2008: ClusterOptions = {
  profile: 'windows-server-2008',
  quorum: 'node-and-disk-majority',
};

/** Nodes and cluster services that hang and may resume later. */
export const hangCases: readonly GoldenCase[] = [
  {
    name: 'health-check-of-a-disk-does-not-return-2008',
    cluster: diskMajority2008,
    actions: ['0s hang-check disk-E'],
    claims: {
      'The service stays online for the five minutes that the health check may take (Failover Cluster API: DeadlockTimeout)':
        all(outcome('online on NODE1', '5m'), firstHappensAt('resource-host-ended', '5m', '6m')),
      'The resource host process is then terminated, which also takes healthy resources offline (TechNet dd354047)':
        happensWith('resource-offline network-name', { node: 'NODE1' }),
      'All resources restart on the same node after 36 s, including log replay (rule: answer-clients)':
        all(outage('36s'), outcome('online on NODE1')),
      'The quorum disk stays on NODE1 (rule: end-resource-host)': all(
        never('quorum-challenged'),
        diskReservations({ Q: 'NODE1' }),
      ),
    },
  },
  {
    name: 'health-check-of-a-disk-does-not-return-2003-with-a-timeout',
    cluster: { parameters: { deadlockTimeout: 60_000 } },
    actions: ['0s hang-check disk-E'],
    claims: {
      'The resources start again 11 s after their host process is terminated (assumption: resourceHostRestart)':
        timeBetween('resource-host-ended', 'resource-going-online', '11s', '11s'),
      'The host process is terminated after the one-minute timeout that the scenario sets (assumption: deadlockTimeout)':
        firstHappensAt('resource-host-ended', '1m', '2m'),
      'The mailbox server comes back online on the same node (rule: answer-clients)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'active-node-hangs-and-wakes-too-late',
    cluster: {},
    actions: ['0s hang NODE1', '3m wake NODE1'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'A hung node causes the same outage as a power loss (KB 892422)': outage('44s', '45.2s'),
      'The bus reset breaks the reservations of the hung node, and NODE2 takes them (KB 309186)':
        diskReservations({ Q: 'NODE2', E: 'NODE2', L: 'NODE2' }, '1m'),
      'NODE1 stops within 3 s of resuming, because NODE2 has reserved its disks (KB 309186)':
        firstHappensAt('cluster-service-stopped NODE1', '180s', '183s'),
      'NODE1 restarts its cluster service after 60 s and rejoins (assumption: clusterServiceRestartDelay)':
        all(
          happensOnce('node-joined NODE1', '245s', '248s'),
          clusterServiceStates({ NODE1: 'running', NODE2: 'running' }),
          outcome('online on NODE2'),
        ),
    },
  },
  {
    name: 'active-node-hangs-for-a-moment',
    cluster: {},
    actions: ['0s hang NODE1', '5s wake NODE1'],
    claims: {
      'A 5 s hang causes a loss of contact, but stays under the threshold of six heartbeats of 1.2 s (KB 892422)':
        all(
          happensOnce('contact-lost NODE1.private', '1.2s', '2.4s'),
          never('node-declared-down', 'regroup-started'),
        ),
      'The outage lasts exactly as long as the hang (rule: answer-clients)': outage('5s'),
      'The mailbox server stays on NODE1 (rule: answer-clients)': outcome('online on NODE1'),
    },
  },
  {
    name: 'active-node-wakes-before-its-disks-are-reserved',
    cluster: {},
    actions: ['0s hang NODE1', '12s wake NODE1'],
    claims: {
      'NODE2 declares NODE1 down and resets the bus after 9 to 10.2 s (KB 309186)': happensOnce(
        'quorum-challenged NODE2',
        '9s',
        '10.2s',
      ),
      'NODE1 renews its reservation within 3 s of resuming, inside the 7 s that the challenger waits (KB 309186)':
        firstHappensAt('reservation-renewed Q', '12s', '15s'),
      'NODE2 loses arbitration and stops (KB 309186)': all(
        timeBetween('quorum-challenged NODE2', 'quorum-reserve-refused NODE2', '7s'),
        firstHappensAt('cluster-service-stopped', '16s', '17.2s', { node: 'NODE2' }),
      ),
      'The outage is only the 12 s of the hang (rule: answer-clients)': outage('12s'),
    },
  },
  {
    name: 'passive-node-hangs-and-wakes',
    cluster: {},
    actions: ['0s hang NODE2', '2m wake NODE2'],
    claims: {
      'NODE1 declares NODE2 down after 6 to 7.2 s (KB 892422)': happensOnce(
        'node-declared-down NODE2',
        '6s',
        '7.2s',
      ),
      'NODE2 is told to stop when it resumes, because it has been removed from the cluster (Il Poison Packet, Microsoft Italy, 26 July 2009)':
        firstHappensAt('cluster-service-stopped NODE2', '120s', '121.2s', {
          reason: 'counted-out',
        }),
      'NODE2 eventually rejoins (assumption: joinDuration)': clusterServiceStates({
        NODE2: 'running',
      }),
      'Clients see no outage (rule: answer-clients)': never('service-lost'),
    },
  },
  {
    name: 'cluster-service-of-active-node-hangs',
    cluster: {},
    actions: ['0s hang-service NODE1'],
    claims: {
      'The network driver keeps sending heartbeats for 60 s (Failover Cluster API: ClusSvcHangTimeout)':
        all(outcome('online on NODE1', '59s'), firstHappensAt('heartbeat-missed', '60s', '61.2s')),
      'The watchdog terminates the cluster service after 60 s and, as the model assumes for 2003, leaves the node running (Failover Cluster API: ClusSvcHangTimeout)':
        happensOnce('cluster-service-stopped NODE1', '60s', '60s', { reason: 'hung' }),
      'The outage is the same as after a power loss (rule: answer-clients)': outage('44s', '45.2s'),
      'The mailbox server ends up on NODE2 (assumption: clusterServiceRestartDelay)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'cluster-service-of-active-node-hangs-2008',
    cluster: { profile: 'windows-server-2008' },
    actions: ['0s hang-service NODE1'],
    claims: {
      'The service stays online and no heartbeat is missed for 60 s (Failover Cluster API: ClusSvcHangTimeout)':
        all(outcome('online on NODE1', '59s'), firstHappensAt('heartbeat-missed', '60s', '61s')),
      'The driver then crashes the whole node (bugcheck 0x9E) instead of stopping the service (Failover Cluster API: HangRecoveryAction (2008 R2))':
        all(happensOnce('node-crashed NODE1', '60s'), never('cluster-service-stopped')),
      'The outage is 4 to 5 s for detection, 3 s to regroup, 7 s of arbitration and 25 s to come online (TechNet dd197562)':
        outage('39s', '40s'),
      'NODE1 reboots in 120 s and rejoins in 5 s, and the mailbox server stays on NODE2 (assumption: bootDuration)':
        all(happensOnce('node-joined NODE1', '185s'), outcome('online on NODE2')),
    },
  },
  {
    name: 'active-node-hangs-and-wakes-2008',
    cluster: diskMajority2008,
    actions: ['0s hang NODE1', '3m wake NODE1'],
    claims: {
      'NODE2 takes the disk after 6 s, because the hung NODE1 does not remove the registration key of NODE2 (assumption: arbitrationReserveDelay)':
        all(
          timeBetween('quorum-challenged NODE2', 'quorum-reserved NODE2', '6s'),
          neverWith('registration-removed', { node: 'NODE1' }),
        ),
      'The outage is 4 to 5 s for detection, 3 s to regroup, 7 s of arbitration and 25 s to come online (rule: answer-clients)':
        outage('39s', '40s'),
      'After resuming, NODE1 learns of its removal, regroups alone, loses arbitration and stops (rule: heed-exclusion)':
        firstHappensAt('cluster-service-stopped NODE1', '189s', '190s', {
          reason: 'arbitration-lost',
        }),
      'Both nodes end up as members (rule: join-cluster)': clusterServiceStates({
        NODE1: 'running',
        NODE2: 'running',
      }),
    },
  },
  {
    name: 'active-node-hangs-during-a-move',
    cluster: {},
    actions: ['0s move EXMBX NODE2', '2s hang NODE1', '4s wake NODE1'],
    claims: {
      'The hang delays the pending offline operation by its own duration (rule: take-offline)':
        happensOnce('resource-offline mailbox-database', '6s'),
      'The move takes 24 s and the 2 s of the hang (rule: answer-clients)': outage('26s'),
      'The move still completes (Failover Cluster API: Failover)': outcome('online on NODE2'),
    },
  },
];
