import type { GoldenCase } from '../sourced-claim.ts';
import { happensOnce, firstHappensAt, never, outage, outcome, happensWith } from '../checks.ts';

/** Networks that drop traffic while the link stays up. */
export const packetLossCases: readonly GoldenCase[] = [
  {
    name: 'firewall-drops-heartbeats-on-every-network-2008',
    cluster: { profile: 'windows-server-2008', quorum: 'node-and-file-share-majority' },
    actions: ['0s firewall private', '0s firewall public', '20m mend private'],
    claims: {
      'One node loses quorum and stops when heartbeats are blocked (askcore 2012-07-09, removed nodes)':
        happensWith('cluster-service-stopped', { reason: 'quorum-lost' }),
      'The mailbox server stays online on the node that holds the witness (TechNet dd197562)':
        outcome('online on NODE1'),
      'The stopped node cannot rejoin until heartbeats pass on one network (event 1572 of failover clusters)':
        happensOnce('node-joined', '20m', '22m'),
    },
  },
  {
    name: 'node-is-unreachable-while-its-link-stays-up',
    cluster: {},
    actions: ['0s isolate NODE1.public', '10m mend NODE1.public'],
    claims: {
      'The interface of NODE1 is marked as failed, because NODE2 can still reach the router (TechNet cc738028)':
        firstHappensAt('interface-state-changed NODE1.public', '3s', '8s', { state: 'failed' }),
      'The mailbox server fails over to the node that clients can reach (KB 914458)': outcome(
        'online on NODE2',
        '5m',
      ),
      'The outage lasts 30 to 70 s (rule: answer-clients)': outage('30s', '70s'),
    },
  },
  {
    name: 'router-is-unreachable-from-both-nodes',
    cluster: {},
    actions: ['0s isolate public', '10m mend public'],
    claims: {
      'No resource fails or moves, because neither node can reach the router (KB 814459)': never(
        'resource-failed',
        'group-moved',
      ),
      'The outage lasts until the network is repaired (KB 814459)': outage('10m'),
      'The mailbox server stays on NODE1 and needs no intervention (KB 814459)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'random-packet-loss-on-both-networks',
    cluster: {},
    actions: ['0s lose private 70%', '0s lose public 70%'],
    until: '2h',
    claims: {
      'Six consecutive heartbeats are eventually lost (rule: lose-some)': happensWith(
        'heartbeats-unanswered',
        { inARow: 6 },
      ),
      'A healthy node is removed from the cluster (askcore 2012-07-09, removed nodes)': happensWith(
        'node-removed',
        { node: 'NODE2' },
      ),
      'NODE2 is removed and rejoins automatically at least twice (askcore 2012-07-09, removed nodes)':
        firstHappensAt('node-joined NODE2', '0s', '2h', undefined, 2),
    },
  },
];
