import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  isCausedBy,
  happensTimes,
  firstHappensAt,
  never,
  neverWith,
  noOutage,
  outcome,
  groupOwners,
  refuses,
  resourceStates,
} from '../checks.ts';

/** A paused node keeps its groups but accepts no new ones. */
export const pausedNodeCases: readonly GoldenCase[] = [
  {
    name: 'node-is-paused',
    cluster: { nodes: 3, generic: [{ id: 'Jobs', owner: 'NODE3', resources: { job: [] } }] },
    actions: [
      '0s pause-node NODE2',
      '1s move EXMBX NODE2',
      '1m power-off NODE3',
      '5m resume-node NODE2',
      '6m move EXMBX NODE2',
    ],
    claims: {
      'A move to a paused node is refused (Failover Cluster API: PauseClusterNode)':
        refuses('paused'),
      'A failover skips the paused node (Failover Cluster API: PauseClusterNode)': all(
        groupOwners({ Jobs: 'NODE1' }),
        neverWith('group-taken Jobs', { to: 'NODE2' }),
      ),
      'The node accepts groups again after it is resumed (Failover Cluster API: Failover)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'paused-node-keeps-its-groups',
    cluster: {},
    actions: ['0s pause-node NODE1'],
    claims: {
      'Pausing the active node causes no outage (Failover Cluster API: PauseClusterNode)': noOutage,
      'The paused node keeps serving clients (rule: answer-clients)': outcome('online on NODE1'),
      'Pausing moves no group (Failover Cluster API: PauseClusterNode)': never(
        'move-started',
        'failover-started',
      ),
    },
  },
  {
    name: 'active-node-restarts-while-the-other-is-paused',
    cluster: {},
    actions: [
      '0s pause-node NODE2',
      '1m restart NODE1',
      '10m restart NODE2',
      '20m move EXMBX NODE2',
    ],
    claims: {
      'The paused NODE2 does not take over the mailbox server, which is logged once (MS-CMRP: ApiPauseNode)':
        all(
          happensTimes(1, 'group-left-offline EXMBX', { paused: 'NODE2' }),
          isCausedBy('group-left-offline EXMBX', 'node-paused NODE2'),
          never('group-taken EXMBX'),
        ),
      'The paused NODE2 still brings the quorum disk online (MS-CMRP: ApiPauseNode)': all(
        groupOwners({ ClusterGroup: 'NODE2' }, '2m'),
        resourceStates({ 'disk-Q': 'online' }, '2m'),
      ),
      'The service returns at 229 s, after NODE1 has shut down, booted and rejoined (assumption: bootDuration)':
        firstHappensAt('service-restored', '229s'),
      'NODE2 is still paused after a restart, so a move to it is refused (Failover Cluster API: PauseClusterNode)':
        all(refuses('paused'), outcome('online on NODE1')),
    },
  },
];
