import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensTimes,
  never,
  neverWith,
  outcome,
  ownerAmong,
  groupOwners,
  refuses,
  resourceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

/** Returns a four-node cluster with a one-service group that fails over on its first failure. */
const fourNodesWithJob = (
  owner: string,
  preferredOwners: readonly string[] = [],
): ClusterOptions => ({
  nodes: 4,
  generic: [{ id: 'Jobs', owner, resources: { job: [] } }],
  group: { Jobs: { preferredOwners, properties: { FailoverThreshold: 10 } } },
  resource: { job: { properties: { RestartThreshold: 0 } } },
});

const crashJobAt = (...times: readonly string[]): string[] =>
  times.map((time) => `${time} crash job`);

/** Selection of the next owner of a group (KB 299631). */
export const groupOwnerCases: readonly GoldenCase[] = [
  {
    name: 'next-owner-after-the-current-one-in-the-list',
    cluster: fourNodesWithJob('NODE2', ['NODE3', 'NODE2']),
    actions: crashJobAt('0s', '1m', '2m', '3m'),
    claims: {
      'The group moves from NODE2 to NODE1, because the node list is NODE3, NODE2 (preferred), then NODE1, NODE4 (KB 299631)':
        groupOwners({ Jobs: 'NODE1' }, '59s'),
      'The second failover moves the group from NODE1 to NODE4 (KB 299631)': groupOwners(
        { Jobs: 'NODE4' },
        '119s',
      ),
      'The third failover wraps around to NODE3, the first node in the list (KB 299631)':
        groupOwners({ Jobs: 'NODE3' }, '179s'),
      'The fourth failover returns the group to NODE2 (KB 299631)': groupOwners({ Jobs: 'NODE2' }),
    },
  },
  {
    name: 'next-owner-without-a-list',
    cluster: fourNodesWithJob('NODE3'),
    actions: crashJobAt('0s', '1m', '2m'),
    claims: {
      'The group follows node numbers and moves from NODE3 to NODE4 (KB 299631)': groupOwners(
        { Jobs: 'NODE4' },
        '59s',
      ),
      'The second failover wraps around to NODE1 (KB 299631)': groupOwners(
        { Jobs: 'NODE1' },
        '119s',
      ),
      'The third failover moves the group to NODE2 (KB 299631)': groupOwners({ Jobs: 'NODE2' }),
    },
  },
  {
    name: 'next-owner-skips-nodes-that-are-down',
    cluster: fourNodesWithJob('NODE1'),
    actions: ['0s power-off NODE2', '1m crash job'],
    claims: {
      'The group skips NODE2, which is down, and moves to NODE3 (KB 299631)': groupOwners({
        Jobs: 'NODE3',
      }),
      'The group fails over once (KB 299631)': happensTimes(1, 'failover-started Jobs'),
      'The resource is never started on NODE2 (KB 299631)': neverWith('resource-going-online job', {
        node: 'NODE2',
      }),
    },
  },
  {
    name: 'next-owner-after-a-node-with-a-list-fails',
    cluster: fourNodesWithJob('NODE2', ['NODE3', 'NODE2']),
    actions: ['0s power-off NODE2'],
    claims: {
      'The group moves from the failed NODE2 to NODE1, the next node in the list (KB 299631)':
        happensWith('group-taken Jobs', { from: 'NODE2', to: 'NODE1' }),
      'The group is taken over once (KB 299631)': happensTimes(1, 'group-taken Jobs'),
      'The resource comes online (KB 299631)': resourceStates({ job: 'online' }),
    },
  },
  {
    name: 'next-owner-after-a-node-without-a-list-fails',
    cluster: fourNodesWithJob('NODE2'),
    actions: ['0s power-off NODE2'],
    claims: {
      'Without a preferred owner list, the group moves to a random surviving node (KB 299631)': all(
        ownerAmong('Jobs', ['NODE1', 'NODE3', 'NODE4']),
        groupOwners({ Jobs: 'NODE1' }),
      ),
      'The resource comes online (KB 299631)': resourceStates({ job: 'online' }),
      'The group is taken over once (KB 299631)': happensTimes(1, 'group-taken Jobs'),
    },
  },
  {
    name: 'next-owner-after-a-node-without-a-list-fails-with-another-seed',
    cluster: { ...fourNodesWithJob('NODE2'), seed: 2 },
    actions: ['0s power-off NODE2'],
    claims: {
      'A different seed picks a different node (KB 299631)': groupOwners({ Jobs: 'NODE4' }),
      'The resource comes online (KB 299631)': resourceStates({ job: 'online' }),
      'The group is taken over once (KB 299631)': happensTimes(1, 'group-taken Jobs'),
    },
  },
  {
    name: 'group-is-moved-manually-to-the-best-possible-node',
    cluster: fourNodesWithJob('NODE1', ['NODE3', 'NODE2']),
    actions: ['0s move Jobs', '1m move Jobs', '2m move Jobs NODE2', '3m move Jobs NODE4'],
    claims: {
      'A move without a target picks the first preferred owner (KB 299631)': groupOwners(
        { Jobs: 'NODE3' },
        '59s',
      ),
      'A second move without a target picks the first preferred owner other than the current one (KB 299631)':
        groupOwners({ Jobs: 'NODE2' }, '119s'),
      'A move to the current owner is refused (rule: refuse)': refuses('same-owner'),
      'A move with a target goes to that node (Failover Cluster API: Failover)': groupOwners({
        Jobs: 'NODE4',
      }),
    },
  },
  {
    name: 'cluster-group-ignores-preferred-owners',
    cluster: { nodes: 4, group: { ClusterGroup: { preferredOwners: ['NODE4', 'NODE3'] } } },
    actions: ['0s power-off NODE1'],
    claims: {
      'The Cluster Group ignores its preferred owners and moves to the node that wins arbitration (KB 299631)':
        all(
          groupOwners({ ClusterGroup: 'NODE2' }),
          happensWith('group-taken ClusterGroup', { to: 'NODE2' }),
        ),
      'The quorum disk comes online again (KB 299631)': resourceStates({ 'disk-Q': 'online' }),
      'The mailbox server has no preferred owners and moves to a surviving node (KB 299631)':
        ownerAmong('EXMBX', ['NODE2', 'NODE3', 'NODE4']),
    },
  },
  {
    name: 'two-mailbox-servers-share-a-passive-node',
    cluster: { nodes: 3, mailboxServers: 2 },
    actions: ['0s power-off NODE1', '5m power-off NODE2'],
    claims: {
      'The mailbox server fails over to the passive node, because a node can host only one (Exchange 2007 help: Move-ClusteredMailboxServer)':
        groupOwners({ EXMBX: 'NODE3', 'EXMBX-2': 'NODE2' }, '4m'),
      'The first mailbox server comes online on NODE3 (KB 299631)': outcome(
        'online on NODE3',
        '4m',
      ),
      'The System Attendant of the second mailbox server does not come online on the same node as the first (Exchange 2007 help: Move-ClusteredMailboxServer)':
        all(
          neverWith('resource-online system-attendant-2', { node: 'NODE3' }),
          outcome('online on NODE3', '20m'),
        ),
      'The database of the second mailbox server does not come online on NODE3 (Exchange 2007 help: Move-ClusteredMailboxServer)':
        neverWith('resource-online mailbox-database-2', { node: 'NODE3' }),
    },
  },
  {
    name: 'move-to-a-node-with-another-mailbox-server',
    cluster: { nodes: 3, mailboxServers: 2 },
    actions: ['0s move EXMBX NODE2', '1m move EXMBX NODE3', '2m move EXMBX-2 NODE1'],
    claims: {
      'The target of a move must not host a clustered mailbox server (Exchange 2007 help: Move-ClusteredMailboxServer)':
        refuses('hosts-another'),
      'A move to a passive node succeeds (Exchange 2007 help: Move-ClusteredMailboxServer)':
        outcome('online on NODE3'),
      'The vacated node can host the second mailbox server (Exchange 2007 help: Move-ClusteredMailboxServer)':
        all(
          groupOwners({ 'EXMBX-2': 'NODE1' }),
          resourceStates({ 'mailbox-database-2': 'online' }),
        ),
    },
  },
  {
    name: 'anti-affinity-keeps-groups-apart',
    cluster: {
      nodes: 3,
      generic: [
        { id: 'Red', owner: 'NODE1', resources: { red: [] } },
        { id: 'Blue', owner: 'NODE2', resources: { blue: [] } },
      ],
      group: {
        Red: { antiAffinity: 'web', preferredOwners: ['NODE1', 'NODE2', 'NODE3'] },
        Blue: { antiAffinity: 'web' },
      },
    },
    actions: ['0s power-off NODE1', '5m power-off NODE3'],
    claims: {
      'The group skips NODE2, which hosts a group of the same anti-affinity class, and moves to NODE3 (KB 299631)':
        groupOwners({ Red: 'NODE3', Blue: 'NODE2' }, '4m'),
      'Both groups share a node when no other node is left (KB 299631)': groupOwners({
        Red: 'NODE2',
        Blue: 'NODE2',
      }),
      'Both groups are online (KB 299631)': resourceStates({ red: 'online', blue: 'online' }),
    },
  },
  {
    name: 'cluster-group-moves-to-the-previous-quorum-owner',
    cluster: {
      nodes: 3,
      group: { ClusterGroup: { preferredOwners: ['NODE1'], failback: 'immediate' } },
    },
    actions: [
      '0s move ClusterGroup NODE3',
      '1m move ClusterGroup NODE2',
      '2m power-off NODE2',
      '10m restart NODE1',
    ],
    claims: {
      'NODE3, the previous quorum owner, challenges for the disk and wins (KB 299631)': all(
        happensTimes(1, 'quorum-challenged'),
        happensTimes(1, 'quorum-taken NODE3'),
      ),
      'The Cluster Group moves to NODE3 regardless of its preferred owner (KB 299631)': groupOwners(
        { ClusterGroup: 'NODE3' },
        '5m',
      ),
      'The Cluster Group does not fail back to its preferred owner (KB 299631)': all(
        never('failback-started'),
        groupOwners({ ClusterGroup: 'NODE3' }),
      ),
    },
  },
  {
    name: 'cluster-group-is-left-behind-and-its-node-fails',
    cluster: {},
    actions: ['0s move EXMBX NODE2', '5m power-off NODE1'],
    claims: {
      'Only the mailbox server moves; the Cluster Group and its disk stay on NODE1 (Exchange 2007 help: rollups on a clustered mailbox server)':
        groupOwners({ ClusterGroup: 'NODE1', EXMBX: 'NODE2' }, '299s'),
      'Losing NODE1 makes NODE2 challenge for the quorum disk without a second outage (KB 309186)':
        all(happensTimes(1, 'quorum-challenged NODE2'), happensTimes(1, 'service-lost')),
      'NODE2 renews its own reservations within 3 s of the bus reset and stays online (KB 309186)':
        all(
          timeBetween('quorum-challenged NODE2', 'reservation-renewed E', '1ms', '3s'),
          outcome('online on NODE2'),
        ),
    },
  },
];
