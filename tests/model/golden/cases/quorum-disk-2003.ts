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
  neverWith,
  outage,
  outcome,
  groupOwners,
  diskReservations,
  clusterServiceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

/** Quorum disk arbitration on Windows Server 2003, with reservations that are renewed every 3 s. */
export const quorumDisk2003Cases: readonly GoldenCase[] = [
  {
    name: 'quorum-owner-loses-its-path',
    cluster: {},
    actions: ['0s cut NODE1.path-1', '5m mend NODE1.path-1'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'The cluster service stops within 3 s, when it cannot renew the quorum disk reservation (assumption: lostQuorumReservationStopsService)':
        happensOnce('cluster-service-stopped NODE1', '0s', '3s', { reason: 'quorum-lost' }),
      'The mailbox server fails over when NODE1 loses its only storage path (experts-exchange 19639)':
        outcome('online on NODE2', '1m'),
      'NODE2 declares NODE1 down, challenges for the quorum disk and takes the group (KB 309186)':
        inOrder('node-declared-down NODE1', 'quorum-challenged NODE2', 'group-taken EXMBX'),
      'The outage is up to 3 s until NODE1 stops, plus a normal failover of 44 to 45.2 s (rule: answer-clients)':
        outage('44s', '48.2s'),
      'NODE1 rejoins 65 s after it stopped, even without a storage path (assumption: clusterServiceRestartDelay)':
        happensOnce('node-joined NODE1', '65s', '68s'),
    },
  },
  {
    name: 'active-node-loses-its-path-quorum-disk-on-the-passive-node',
    cluster: { quorumOwner: 'NODE2' },
    actions: ['0s cut NODE1.path-1'],
    claims: {
      'Each disk of NODE1 loses its reservation within 3 s (KB 309186)': all(
        firstHappensAt('reservation-lost L', '0s', '3s'),
        firstHappensAt('reservation-lost E', '0s', '3s'),
      ),
      'Three attempts to bring the disk online fail, then the group moves (KB 947712)': timeBetween(
        'reservation-lost',
        'failover-started EXMBX',
        '10.5s',
      ),
      'The outage is up to 3 s for detection, three restarts of 3.5 s, 5 s to go offline and 25 s to come online (rule: answer-clients)':
        outage('40.5s', '43.5s'),
      'No cluster service stops, because NODE2 owns the quorum disk (KB 309186)': never(
        'cluster-service-stopped',
        'quorum-challenged',
      ),
    },
  },
  {
    name: 'quorum-owner-loses-its-path-and-only-the-disk-fails',
    cluster: { parameters: { lostQuorumReservationStopsService: 0 } },
    actions: ['0s cut NODE1.path-1'],
    claims: {
      'The quorum disk fails like any other disk (assumption: lostQuorumReservationStopsService)':
        all(
          firstHappensAt('resource-failed disk-Q', '0s', '3s', { how: 'reservation' }),
          never('cluster-service-stopped'),
        ),
      'Both groups fail over to the node that reaches the array (KB 947712)': groupOwners({
        ClusterGroup: 'NODE2',
        EXMBX: 'NODE2',
      }),
      'The outage is the same as when another node owns the quorum disk (rule: answer-clients)':
        outage('40.5s', '43.5s'),
    },
  },
  {
    name: 'challenger-does-not-reach-the-quorum-disk',
    cluster: {},
    actions: ['0s cut NODE2.path-1', '10s power-off NODE1'],
    claims: {
      'Cutting the storage path of the passive node causes no outage (KB Q197047)': outcome(
        'online on NODE1',
        '9s',
      ),
      'NODE2 fails to reserve the unreachable disk 7 s after its bus reset (KB 309186)': all(
        timeBetween('quorum-challenged NODE2', 'quorum-reserve-refused NODE2', '7s'),
        happensWith('quorum-reserve-refused NODE2', { reason: 'unreachable' }),
      ),
      'NODE2 stops its cluster service, and the service is down (KB 309186)': all(
        clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped' }, '1m'),
        outcome('down on NODE1', '1m'),
      ),
    },
  },
  {
    name: 'challenger-gets-its-path-back-after-its-reset',
    cluster: {},
    actions: ['0s cut NODE2.path-1', '10s power-off NODE1', '25s mend NODE2.path-1'],
    claims: {
      'NODE2 loses arbitration, because its bus reset never reached the disk and the old reservation remains (KB 309186)':
        all(
          happensOnce('quorum-reserve-refused NODE2', '26s', '27.2s', { reason: 'held' }),
          firstHappensAt('cluster-service-stopped NODE2', '26s', '27.2s'),
        ),
      'NODE2 restarts after 60 s, resets the bus again and reserves the disk 7 s later (assumption: clusterServiceRestartDelay)':
        happensOnce('quorum-reserved NODE2', '93s', '94.2s'),
      'The mailbox server comes up on NODE2 (KB 309186)': outcome('online on NODE2'),
    },
  },
  {
    name: 'arbitration-exceeds-its-time-limit',
    cluster: { parameters: { arbitrationTimeMax: 8_000 } },
    actions: ['0s power-off NODE1'],
    until: '2m',
    claims: {
      'NODE2 stops, because arbitration needs 10 s and the limit is 8 s (Failover Cluster API: QuorumArbitrationTimeMax)':
        all(
          timeBetween('quorum-challenged NODE2', 'cluster-service-stopped NODE2', '7s', '10s'),
          never('quorum-taken'),
        ),
      'The service is down (KB 309186)': outcome('down on NODE1', '30s'),
      'NODE2 reports lost arbitration as the reason for stopping (Failover Cluster API: QuorumArbitrationTimeMax)':
        happensWith('cluster-service-stopped NODE2', { reason: 'arbitration-lost' }),
    },
  },
  {
    name: 'quorum-disk-fails-2003',
    cluster: {},
    actions: ['0s fail Q', '5m repair Q'],
    claims: {
      'The quorum owner stops within 3 s of losing the disk, as the model assumes (assumption: lostQuorumReservationStopsService)':
        firstHappensAt('cluster-service-stopped NODE1', '0s', '3s', { reason: 'quorum-lost' }),
      'NODE2 cannot reserve the failed disk either and stops after 16 to 20.2 s (KB 309186)':
        firstHappensAt('cluster-service-stopped NODE2', '16s', '20.2s', {
          reason: 'arbitration-lost',
        }),
      'The mailbox server is down although its own disks are healthy, because the quorum disk is a single point of failure (TechNet bb676571)':
        outcome('down on NODE1', '4m'),
      'The cluster forms at the next start attempt after the disk is repaired (assumption: clusterServiceRestartDelay)':
        (run) => {
          const world = run.world();
          if (world.service.value !== 'online') throw new Error(world.service.value);
          firstHappensAt('quorum-taken', '310s', '370s')(run);
        },
    },
  },
  {
    name: 'three-of-four-nodes-lose-power-with-a-quorum-disk',
    cluster: { nodes: 4 },
    actions: ['0s power-off NODE1', '0s power-off NODE2', '0s power-off NODE3'],
    claims: {
      'All nodes but one may fail as long as the disk is up (TechNet bb676571)':
        outcome('online on NODE4'),
      'Each of the three failed nodes is removed once (event 1135) (KB 892422)': all(
        happensTimes(1, 'node-removed NODE1'),
        happensTimes(1, 'node-removed NODE2'),
        happensTimes(1, 'node-removed NODE3'),
      ),
      'NODE4 challenges once and wins (KB 309186)': all(
        happensTimes(1, 'quorum-challenged'),
        timeBetween('quorum-challenged NODE4', 'quorum-taken NODE4', '10s'),
      ),
      'The bus reset clears every reservation of the failed owner (KB 309186)': diskReservations(
        { Q: null, E: null, L: null },
        '15s',
      ),
      'The outage is the same as in a two-node cluster (rule: answer-clients)': outage(
        '44s',
        '45.2s',
      ),
    },
  },
  {
    name: 'active-node-of-three-loses-power',
    cluster: { nodes: 3, group: { EXMBX: { preferredOwners: ['NODE1', 'NODE3'] } } },
    actions: ['0s power-off NODE1'],
    claims: {
      'One node challenges on behalf of all survivors, as the model assumes (rule: challenge-quorum)':
        happensTimes(1, 'quorum-challenged'),
      'The Cluster Group moves to the arbitration winner NODE2, and the mailbox server to its preferred owner NODE3 (KB 299631)':
        all(
          groupOwners({ ClusterGroup: 'NODE2', EXMBX: 'NODE3' }),
          happensWith('group-taken ClusterGroup', { to: 'NODE2' }),
        ),
      'NODE3 takes the group as a result of NODE2 winning arbitration (KB 309186)': isCausedBy(
        'group-taken EXMBX',
        'quorum-taken NODE2',
      ),
      'NODE2 and NODE3 regroup together under one leader, as the model assumes (rule: regroup)':
        all(
          happensWith('regroup-ended', { members: 'NODE2 NODE3' }),
          neverWith('node-removed', { node: 'NODE2' }),
        ),
      'The outage is 6 to 7.2 s for detection, 3 s to regroup, 10 s of arbitration and 25 s to come online (rule: answer-clients)':
        outage('44s', '45.2s'),
      'No message is lost (TechNet aa997195)': mailCounts({ lost: 0 }),
    },
  },
];
