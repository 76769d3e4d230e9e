import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensTimes,
  happensOnce,
  firstHappensAt,
  neverWith,
  noOutage,
  outage,
  outcome,
  groupOwners,
  refuses,
  diskReservations,
  resourceStates,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

const majorityOfThree: ClusterOptions = { quorum: 'node-majority', nodes: 3 };

/** An administrator starts a node without quorum (/forcequorum, /fixquorum). */
export const forcedQuorumCases: readonly GoldenCase[] = [
  {
    name: 'quorum-is-forced-after-the-majority-is-lost',
    cluster: majorityOfThree,
    actions: [
      '0s power-off NODE2',
      '0s power-off NODE3',
      '1m force-quorum NODE1',
      '5m power-on NODE2',
      '8m start-cluster-service NODE2',
    ],
    claims: {
      'NODE1 stops after 9 to 10.2 s with one of three votes (KB 921181)': firstHappensAt(
        'cluster-service-stopped NODE1',
        '9s',
        '10.2s',
        { reason: 'quorum-lost' },
      ),
      'NODE1 runs alone as soon as quorum is forced (KB 258078)': all(
        happensOnce('quorum-forced NODE1', '60s'),
        outcome('online on NODE1', '2m'),
      ),
      'The outage lasts from the loss of quorum until 25 s after quorum is forced (rule: answer-clients)':
        outage('74.8s', '76s'),
      'NODE2 cannot start its cluster service, because it is not in the /forcequorum node list (KB 258078)':
        all(
          happensOnce('node-booted NODE2', '420s'),
          neverWith('cluster-service-started', { node: 'NODE2' }),
          refuses('kept-out'),
          clusterServiceStates({ NODE1: 'running', NODE2: 'stopped' }),
        ),
    },
  },
  {
    name: 'quorum-is-forced-while-the-majority-is-running',
    cluster: {
      ...majorityOfThree,
      publicRole: 'client',
      group: { EXMBX: { preferredOwners: ['NODE1', 'NODE2'] } },
      generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
    },
    actions: ['0s cut NODE1.private', '2m force-quorum NODE1'],
    claims: {
      'The isolated NODE1 stops, and the majority takes over its mailbox server (KB 921181)': all(
        clusterServiceStates({ NODE1: 'stopped' }, '119s'),
        outcome('online on NODE2', '119s'),
      ),
      'After quorum is forced, NODE1 runs alongside the majority partition (KB 258078)':
        clusterServiceStates({
          NODE1: 'running',
          NODE2: 'running',
          NODE3: 'running',
        }),
      'The disks do not come online on NODE1, because NODE2 has reserved them (KB 309186)': all(
        diskReservations({ E: 'NODE2', L: 'NODE2' }),
        neverWith('resource-online disk-E', { node: 'NODE1' }),
        neverWith('resource-online mailbox-database', { node: 'NODE1' }),
      ),
      'A resource that needs no disk or IP address runs in both partitions (KB 258078)': all(
        happensWith('resource-online job', { node: 'NODE1' }),
        neverWith('resource-offline job', { node: 'NODE2' }),
        neverWith('resource-offline job', { node: 'NODE3' }),
      ),
      'Clients stay connected to NODE2 (rule: answer-clients)': all(
        happensTimes(1, 'service-lost'),
        outcome('online on NODE2'),
      ),
    },
  },
  {
    name: 'forced-node-reconnects-to-the-majority-2008',
    cluster: { ...majorityOfThree, profile: 'windows-server-2008', publicRole: 'client' },
    actions: ['0s cut NODE1.private', '2m force-quorum NODE1', '5m mend NODE1.private'],
    claims: {
      'Both majority nodes stop when they reach the forced node (event 5396 of failover clusters)':
        all(
          firstHappensAt('cluster-service-stopped NODE2', '300s', '301s', {
            reason: 'forced-elsewhere',
          }),
          happensWith('cluster-service-stopped NODE3', { reason: 'forced-elsewhere' }),
        ),
      'Both majority nodes restart and join the forced node, whose configuration wins (KB 947713)':
        clusterServiceStates({
          NODE1: 'running',
          NODE2: 'running',
          NODE3: 'running',
        }),
      'The mailbox server comes online on the forced node (rule: forced-elsewhere)': all(
        outcome('online on NODE3', '299s'),
        outcome('online on NODE1'),
      ),
    },
  },
  {
    name: 'nodes-that-reach-two-clusters-join-the-forced-one-2008',
    cluster: { quorum: 'node-majority', nodes: 5, profile: 'windows-server-2008' },
    actions: ['0s firewall NODE1.private', '1m firewall NODE5.public', '3m force-quorum NODE5'],
    claims: {
      'The mailbox server comes online on the forced node (rule: forced-elsewhere)':
        outcome('online on NODE5'),
      'The four majority nodes stop only once (event 5396 of failover clusters)': happensTimes(
        5,
        'cluster-service-stopped',
      ),
      'The nodes that can reach NODE5 join it, and NODE1 cannot form a second cluster (KB 947713)':
        all(
          happensTimes(0, 'cluster-formed'),
          clusterServiceStates({
            NODE1: 'stopped',
            NODE2: 'running',
            NODE3: 'running',
            NODE4: 'running',
            NODE5: 'running',
          }),
        ),
    },
  },
  {
    name: 'quorum-is-forced-after-the-quorum-disk-is-lost',
    cluster: {},
    actions: [
      '0s fail Q',
      '2m force-quorum NODE1',
      '3m bring-online EXMBX',
      '5m repair Q',
      '6m stop-cluster-service NODE1',
      '7m start-cluster-service NODE1',
    ],
    claims: {
      'Both cluster services stop without the quorum disk (TechNet bb676571)': clusterServiceStates(
        { NODE1: 'stopped', NODE2: 'stopped' },
        '119s',
      ),
      'With /fixquorum, NODE1 runs but would bring only the cluster IP address and name online, which are not modelled (KB 258078)':
        all(clusterServiceStates({ NODE1: 'running' }, '170s'), outcome('down on NODE1', '170s')),
      'The mailbox server can be brought online manually in 25 s without disk Q (KB 258078)': all(
        outcome('online on NODE1', '205s'),
        resourceStates({ 'disk-Q': 'offline' }, '205s'),
      ),
      'NODE2 cannot join a node that was started with /fixquorum (KB 258078)': all(
        clusterServiceStates({ NODE2: 'stopped' }, '359s'),
        neverWith('node-joined', { node: 'NODE2' }),
      ),
      'After NODE1 stops, NODE2 forms the cluster normally with the new disk Q, and NODE1 joins (TechNet cc787665)':
        all(
          happensOnce('cluster-formed NODE2', '370s', '430s'),
          outcome('online on NODE2'),
          resourceStates({ 'disk-Q': 'online' }),
          clusterServiceStates({ NODE1: 'running', NODE2: 'running' }),
        ),
    },
  },
  {
    name: 'cluster-forms-while-another-node-runs-with-fixquorum',
    cluster: { publicRole: 'client' },
    actions: [
      '0s cut private',
      '30s stop-cluster-service NODE1',
      '1m force-quorum NODE1',
      '3m restart NODE1',
    ],
    claims: {
      'NODE2 forms the cluster, because /fixquorum leaves the quorum disk free (KB 258078)':
        happensOnce('cluster-formed NODE2', '1m', '2m'),
      'NODE2 keeps the quorum disk reserved (KB 309186)': diskReservations({ Q: 'NODE2' }, '170s'),
      'After a normal start, NODE1 cannot form a second cluster (KB 309186)': all(
        neverWith('cluster-formed', { node: 'NODE1' }),
        clusterServiceStates({ NODE1: 'stopped', NODE2: 'running' }),
      ),
    },
  },
  {
    name: 'forcing-quorum-is-refused',
    cluster: { profile: 'windows-server-2008', quorum: 'node-majority', nodes: 3 },
    actions: ['0s force-quorum NODE1', '1s power-off NODE2', '2s force-quorum NODE2'],
    claims: {
      'Forcing quorum is refused on a node that has quorum and on a node without power (rule: refuse)':
        refuses('has-quorum', 'system-not-up'),
      'The mailbox server stays on NODE1 without an outage (rule: answer-clients)': all(
        noOutage,
        groupOwners({ EXMBX: 'NODE1' }),
      ),
      'NODE1 and NODE3 keep quorum with two of three votes (TechNet bb676571)': happensWith(
        'votes-counted',
        { votes: 2, of: 3, needed: 2 },
      ),
    },
  },
  {
    name: 'quorum-is-forced-2008-file-share-lost',
    cluster: { profile: 'windows-server-2008', quorum: 'node-and-file-share-majority' },
    actions: [
      '0s fail witness',
      '0s power-off NODE2',
      '1m force-quorum NODE1',
      '5m power-on NODE2',
    ],
    claims: {
      'NODE1 stops 13 to 14 s after losing NODE2 and the file share witness together (assumption: witnessLockDelay)':
        firstHappensAt('cluster-service-stopped NODE1', '13s', '14s', { reason: 'quorum-lost' }),
      'NODE1 serves clients 25 s after quorum is forced (KB 947713)': outcome(
        'online on NODE1',
        '86s',
      ),
      'NODE2 joins the forced node and takes its configuration (KB 947713)': happensOnce(
        'node-joined NODE2',
        '425s',
      ),
    },
  },
  {
    name: 'returning-file-share-ends-forced-quorum-2008',
    cluster: { profile: 'windows-server-2008', quorum: 'node-and-file-share-majority' },
    actions: [
      '0s fail witness',
      '0s power-off NODE2',
      '1m force-quorum NODE1',
      '5m repair witness',
      '10m fail witness',
    ],
    claims: {
      'NODE1 locks the returning witness and regains a majority (rule: lock-witness)': happensOnce(
        'quorum-reserved NODE1',
        '300s',
        '305s',
      ),
      'NODE1 leaves forced quorum mode without a restart (Microsoft Learn, Manage quorum)': all(
        happensTimes(1, 'cluster-service-started'),
        outcome('online on NODE1', '10m'),
      ),
      'Quorum is no longer forced, so NODE1 stops when it loses the witness again (TechNet dd197500)':
        clusterServiceStates({ NODE1: 'stopped' }, '605s'),
    },
  },
];
