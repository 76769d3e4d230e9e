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
  refuses,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';
import { scenarioFromYaml, mailboxResourcesYaml } from '../scenario-yaml.ts';

const oneServer = scenarioFromYaml(
  'one-server',
  `
title: One server and its disks
version: 1
subject: EXMBX
profile: windows-server-2003
seed: 1
start: 60.2s
nodes: [{ id: SERVER1 }]
networks: [{ id: public, role: client }]
storage:
  id: array
  disks:
    - { id: E, letter: 'E:', holds: database }
    - { id: L, letter: 'L:', holds: logs }
groups:
  - id: EXMBX
    owner: SERVER1
    resources:${mailboxResourcesYaml}
`,
);

/** Rare situations and refused actions. */
export const edgeCases: readonly GoldenCase[] = [
  {
    name: 'standalone-server-loses-power',
    cluster: oneServer,
    actions: ['0s power-off SERVER1', '10m power-on SERVER1'],
    claims: {
      'The mailbox server is online on SERVER1 (rule: answer-clients)':
        initialOutcome('online on SERVER1'),
      'The standalone server stays down until it has booted and started its services (rule: start-alone)':
        all(happensOnce('services-started SERVER1', '720s'), outcome('down on SERVER1', '719s')),
      'The outage is 600 s without power, 120 s to boot and 25 s to come online (assumption: bootDuration)':
        outage('745s'),
      'No message is lost (rule: recover-database)': mailCounts({ lost: 0 }),
    },
  },
  {
    name: 'standalone-server-refuses-cluster-actions',
    cluster: oneServer,
    actions: [
      '0s move EXMBX',
      '1s force-quorum SERVER1',
      '2s pause-node SERVER1',
      '3s stop-cluster-service SERVER1',
      '4s bring-online EXMBX',
    ],
    claims: {
      'A standalone server refuses cluster actions (rule: refuse)': refuses(
        'no-other-node',
        'no-cluster',
        'no-cluster',
        'no-cluster',
        'nothing-failed',
      ),
      'The refused actions cause no outage (rule: refuse)': noOutage,
      'The mailbox server stays online on SERVER1 (rule: answer-clients)':
        outcome('online on SERVER1'),
    },
  },
  {
    name: 'two-of-three-nodes-share-no-network',
    cluster: { nodes: 3 },
    actions: ['0s cut NODE1.private', '0s cut NODE2.public', '5m mend NODE2.public'],
    claims: {
      'NODE2 declares NODE1 down because they share no network, while both still reach NODE3 (KB 892422)':
        all(
          firstHappensAt('node-declared-down NODE1', '6s', '7.2s', { by: 'NODE2' }),
          happensTimes(0, 'node-declared-down NODE3'),
        ),
      'The largest fully connected set stays, and the model breaks the tie in favour of the quorum owner (rule: regroup)':
        happensWith('regroup-ended', { members: 'NODE1 NODE3' }),
      'NODE2 learns the result through NODE3 and stops when the regroup ends (rule: regroup)':
        firstHappensAt('cluster-service-stopped NODE2', '9s', '10.2s', { reason: 'evicted' }),
      'Clients see no outage (rule: answer-clients)': noOutage,
      'NODE2 rejoins after the network is repaired (assumption: joinDuration)':
        clusterServiceStates({
          NODE1: 'running',
          NODE2: 'running',
          NODE3: 'running',
        }),
    },
  },
  {
    name: 'two-nodes-lose-contact-during-a-regroup',
    cluster: { nodes: 4 },
    actions: ['0s power-off NODE4', '1.5s cut NODE2.private', '1.5s cut NODE3.public'],
    claims: {
      'Losing NODE4 starts a regroup of the other three nodes, all reachable from NODE1 (KB 892422)':
        firstHappensAt('regroup-started NODE1', '6s', '7.2s', { members: 'NODE1 NODE2 NODE3' }),
      'NODE2 and NODE3 lose contact during the regroup, and the model keeps the pair with the lower node numbers (rule: regroup)':
        happensWith('regroup-ended', { members: 'NODE1 NODE2' }),
      'NODE3 is removed and stops its cluster service, as the model assumes (rule: regroup)':
        firstHappensAt('cluster-service-stopped NODE3', '9s', '10.2s', { reason: 'evicted' }),
      'Clients see no outage (rule: answer-clients)': noOutage,
    },
  },
  {
    name: 'only-member-fails-while-a-node-joins',
    cluster: {},
    actions: ['0s power-off NODE2', '5m power-on NODE2', '422s power-off NODE1'],
    claims: {
      'The join of NODE2 fails when the only member loses power 2 s into it (assumption: joinDuration)':
        happensOnce('cluster-service-stopped NODE2', '420s', '425s', { reason: 'join-failed' }),
      'NODE2 restarts its cluster service after 60 s and forms the cluster alone (assumption: clusterServiceRestartDelay)':
        inOrder('cluster-service-stopped NODE2', 'quorum-challenged NODE2', 'quorum-taken NODE2'),
      'The mailbox server comes up on NODE2 (KB 309186)': outcome('online on NODE2'),
      'The outage is up to 3 s for the failed join, 60 s until the restart, 10 s of arbitration and 25 s to come online (rule: answer-clients)':
        outage('95s', '98s'),
    },
  },
  {
    name: 'database-disk-is-replaced-before-the-failure-is-detected',
    cluster: {},
    actions: ['0s fail E', '100ms repair E', '10m restore-backup mailbox-database'],
    claims: {
      'The mounted database fails on its next write, because the new disk is empty (rule: fail-resource)':
        firstHappensAt('resource-failed mailbox-database', '0.1s', '0.1s', { how: 'access' }),
      'The disk resource stays online, because the model assumes that the new disk has the old signature (otherwise event 1034) (rule: fail-resource)':
        never('resource-failed disk-E'),
      'The outage lasts until the restore ends at 2,400 s, 2,880 logs are replayed and the database mounts (assumption: restoreDuration)':
        outage('3842s'),
    },
  },
  {
    name: 'restore-is-interrupted',
    cluster: { group: { EXMBX: { properties: { FailoverThreshold: 1 } } } },
    actions: [
      '0s fail E',
      '10m repair E',
      '12m restore-backup mailbox-database',
      '20m power-off NODE2',
      '30m restore-backup mailbox-database',
    ],
    claims: {
      'The restore is interrupted after eight minutes when its server loses power (assumption: restoreDuration)':
        happensOnce('restore-interrupted mailbox-database', '1200s'),
      'NODE1 takes over the group, but the database file is still missing (rule: take-group)':
        outcome('down on NODE1', '29m'),
      'The outage lasts until a second restore of 1,800 s ends, 2,880 logs are replayed and the database mounts (assumption: restoreDuration)':
        outage('5042s'),
    },
  },
  {
    name: 'invalid-group-actions-are-refused',
    cluster: {},
    actions: [
      '0s take-offline ClusterGroup',
      '1s take-offline disk-Q',
      '2s bring-online EXMBX',
      '3s move EXMBX NODE2',
      '4s move EXMBX NODE2',
      '5s take-offline EXMBX',
      '1m fail array',
      '5m bring-online EXMBX',
    ],
    claims: {
      'The cluster refuses to take the quorum offline, bring an online group online or change a moving group (rule: refuse)':
        refuses(
          'holds-quorum',
          'holds-quorum',
          'nothing-failed',
          'busy',
          'busy',
          'owner-not-running',
        ),
      'The refused actions do not disturb the move (Failover Cluster API: Failover)': outcome(
        'online on NODE2',
        '30s',
      ),
      'The array failure stops both cluster services (assumption: lostQuorumReservationStopsService)':
        all(
          clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped' }),
          isCausedBy('cluster-service-stopped', 'array-failed'),
        ),
    },
  },
];
