import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensOnce,
  firstHappensAt,
  never,
  noOutage,
  outcome,
  resourceStates,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

const diskMajority2008 = (nodes: number): ClusterOptions => ({
  profile: 'windows-server-2008',
  quorum: 'node-and-disk-majority',
  nodes,
});

/** Disk-only quorum and Node and Disk Majority on Windows Server 2008. */
export const quorum2008Cases: readonly GoldenCase[] = [
  {
    name: 'quorum-disk-fails-2008-disk-only',
    cluster: { profile: 'windows-server-2008' },
    actions: ['0s fail Q'],
    claims: {
      'The disk owner stops within 3 s of losing the disk, as the model assumes (assumption: lostQuorumReservationStopsService)':
        firstHappensAt('cluster-service-stopped NODE1', '0s', '3s', { reason: 'quorum-lost' }),
      'NODE2 loses arbitration for the failed disk and stops after 13 to 17 s (assumption: arbitrationReserveDelay)':
        firstHappensAt('cluster-service-stopped NODE2', '13s', '17s', {
          reason: 'arbitration-lost',
        }),
      'The service is down, because the disk is a single point of failure with disk-only quorum (TechNet bb676571)':
        outcome('down on NODE1', '2m'),
    },
  },
  {
    name: 'two-nodes-and-a-disk-lose-the-disk-then-a-node',
    cluster: diskMajority2008(2),
    actions: ['0s fail Q', '10m power-off NODE2'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'Two nodes keep quorum with two of three votes after the witness disk fails (TechNet cc773510)':
        all(
          outcome('online on NODE1', '9m'),
          clusterServiceStates({ NODE1: 'running', NODE2: 'running' }, '9m'),
        ),
      'The witness disk resource has failed (Failover Cluster API: RestartAction)': resourceStates(
        { 'disk-Q': 'failed' },
        '9m',
      ),
      'The vote of the witness disk is reported as lost and is missing when NODE2 fails (TechNet cc773510)':
        all(
          happensOnce('witness-state-changed', '0s', '3s', { state: 'lost' }),
          happensWith('votes-counted', { votes: 1, witness: 'lost' }),
        ),
      'NODE1, left with one of three votes, tries to take the disk for 6 s and stops (Microsoft clustering blog 2010, quorum model)':
        all(
          firstHappensAt('cluster-service-stopped NODE1', '613s', '614s'),
          outcome('down on NODE1', '12m'),
        ),
    },
  },
  {
    name: 'six-nodes-and-a-disk-lose-three-nodes-then-a-fourth',
    cluster: diskMajority2008(6),
    actions: [
      '0s power-off NODE4',
      '0s power-off NODE5',
      '0s power-off NODE6',
      '5m power-off NODE3',
    ],
    claims: {
      'Three nodes and the witness disk keep quorum with four of seven votes (TechNet cc773510)':
        all(
          happensWith('votes-counted', { votes: 3, of: 7, needed: 4, witness: 'needed' }),
          outcome('online on NODE1', '299s'),
        ),
      'Two nodes and the witness disk lose quorum with three of seven votes (TechNet cc773510)':
        all(
          clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped' }, '6m'),
          outcome('down on NODE1', '6m'),
        ),
      'Both remaining nodes stop 7 to 8 s after the fourth failure (Microsoft clustering blog 2010, quorum model)':
        all(
          firstHappensAt('cluster-service-stopped NODE1', '307s', '308s', {
            reason: 'quorum-lost',
          }),
          firstHappensAt('cluster-service-stopped NODE2', '307s', '308s', {
            reason: 'quorum-lost',
          }),
        ),
    },
  },
  {
    name: 'six-nodes-whose-disk-is-down-lose-two-nodes-then-a-third',
    cluster: diskMajority2008(6),
    actions: ['0s fail Q', '5m power-off NODE6', '10m power-off NODE5', '15m power-off NODE4'],
    claims: {
      'Six nodes keep quorum without the witness disk (TechNet cc773510)': outcome(
        'online on NODE1',
        '4m',
      ),
      'The cluster keeps quorum with four of seven votes (TechNet cc773510)': outcome(
        'online on NODE1',
        '14m',
      ),
      'The cluster loses quorum with three of seven votes (TechNet cc773510)': all(
        clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped', NODE3: 'stopped' }, '16m'),
        outcome('down on NODE1', '16m'),
      ),
    },
  },
  {
    name: 'three-nodes-and-a-disk-lose-a-node-then-the-disk',
    cluster: diskMajority2008(3),
    actions: ['0s power-off NODE3', '5m fail Q'],
    claims: {
      'Two nodes and the disk keep quorum with three of four votes (the published rule of half the nodes, rounded up, applies to even node counts) (rule: count-votes)':
        all(
          happensWith('votes-counted', { votes: 2, of: 4, needed: 3 }),
          outcome('online on NODE1', '299s'),
        ),
      'NODE1 loses quorum when the disk fails, because two of four votes are not a majority (rule: count-votes)':
        firstHappensAt('cluster-service-stopped NODE1', '300s', '305s', { reason: 'quorum-lost' }),
      'The service is down (rule: answer-clients)': outcome('down on NODE1', '6m'),
    },
  },
  {
    name: 'three-nodes-whose-disk-is-down-lose-a-node',
    cluster: diskMajority2008(3),
    actions: ['0s fail Q', '5m power-off NODE3'],
    claims: {
      'The cluster keeps quorum with three of four votes (rule: count-votes)': outcome(
        'online on NODE1',
        '4m',
      ),
      'The cluster loses quorum with two of four votes (rule: count-votes)': outcome(
        'down on NODE1',
        '6m',
      ),
      'NODE1 stops after 4 to 5 s for detection, 3 s to regroup and 6 s of trying the disk (assumption: arbitrationReserveDelay)':
        firstHappensAt('cluster-service-stopped NODE1', '313s', '314s'),
    },
  },
  {
    name: 'five-of-six-nodes-lose-power-disk-only',
    cluster: { profile: 'windows-server-2008', nodes: 6 },
    actions: [2, 3, 4, 5, 6].map((nodeNumber) => `0s power-off NODE${nodeNumber}`),
    claims: {
      'With disk-only quorum, one of six nodes keeps the cluster running (TechNet bb676571)':
        clusterServiceStates({
          NODE1: 'running',
          NODE6: 'stopped',
        }),
      'Clients see no outage (rule: answer-clients)': noOutage,
      'No votes are counted (TechNet bb676571)': never('votes-counted'),
    },
  },
];
