import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  firstHappensAt,
  noOutage,
  outcome,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

/** Cases where only some nodes can reach each other, or a voting node fails while joining. */
export const partialConnectivityCases: readonly GoldenCase[] = [
  {
    name: 'network-returns-after-only-one-node-declares-the-other-down',
    cluster: { publicRole: 'client' },
    actions: ['0s cut private', '6.6s mend private'],
    claims: {
      'Only one of the two nodes misses six heartbeats and declares the other down (KB 892422)':
        happensTimes(1, 'node-declared-down'),
      'On Windows Server 2003, NODE2 learns from NODE1 that it has been removed and starts a regroup (assumption: countedOutIsAvoided)':
        firstHappensAt('regroup-started NODE2', '6.6s', '7.8s'),
      'Clients see no outage (KB 309186)': noOutage,
    },
  },
  {
    name: 'only-three-of-four-nodes-are-fully-connected',
    cluster: { nodes: 4, quorum: 'node-majority' },
    actions: ['0s cut NODE2.public', '0s cut NODE3.private', '0s cut NODE4.private'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'All four nodes regroup once when NODE2 shares no network with NODE3 and NODE4 (KB 892422)':
        all(
          happensTimes(1, 'regroup-started'),
          happensWith('regroup-started', { members: 'NODE1 NODE2 NODE3 NODE4' }),
        ),
      'The largest fully connected set stays with three of four votes, as the model assumes (rule: regroup)':
        all(
          happensWith('regroup-ended', { members: 'NODE1 NODE3 NODE4' }),
          happensWith('votes-counted', { votes: 3, of: 4, needed: 3 }),
        ),
      'Only NODE2 is removed, and it cannot rejoin until it reaches every member (rule: regroup)':
        all(
          firstHappensAt('cluster-service-stopped NODE2', '9s', '10.2s', { reason: 'evicted' }),
          clusterServiceStates({
            NODE1: 'running',
            NODE2: 'stopped',
            NODE3: 'running',
            NODE4: 'running',
          }),
        ),
      'Clients see no outage (rule: answer-clients)': noOutage,
    },
  },
  {
    name: 'voting-node-fails-before-it-joins',
    cluster: { nodes: 3, quorum: 'node-majority' },
    actions: [
      '0s power-off NODE1',
      '0s power-off NODE2',
      '0s power-off NODE3',
      '1m power-on NODE1',
      '1m power-on NODE2',
      '182s power-off NODE2',
    ],
    claims: {
      'NODE1 forms the cluster by counting the vote of NODE2, which is waiting to join (KB 921181)':
        firstHappensAt('cluster-formed NODE1', '180s'),
      'NODE1 loses quorum when NODE2 loses power before joining (KB 921181)': firstHappensAt(
        'cluster-service-stopped NODE1',
        '185s',
        '185s',
        { reason: 'quorum-lost' },
      ),
      'All cluster services stay stopped without a majority (KB 309186)': all(
        clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped', NODE3: 'stopped' }),
        outcome('down on NODE1'),
      ),
    },
  },
];
