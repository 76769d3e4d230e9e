import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  happensOnce,
  inOrder,
  never,
  noOutage,
  outcome,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

/** Two nodes without a witness, so only one has a vote. */
const oneVote: ClusterOptions = {
  profile: 'windows-server-2019',
  quorum: 'node-majority',
  withoutVote: 'NODE1',
};
const withFileShareWitness = (nodes: number): ClusterOptions => ({
  profile: 'windows-server-2019',
  quorum: 'node-and-file-share-majority',
  nodes,
});

/** Dynamic quorum and node quarantine on Windows Server 2016 and 2019. */
export const dynamicQuorumCases: readonly GoldenCase[] = [
  {
    name: 'node-with-the-only-vote-dies-2019',
    cluster: oneVote,
    actions: ['0s power-off NODE2', '5m power-on NODE2'],
    claims: {
      'NODE1 is healthy and hosts the mailbox server but has no vote (Microsoft Learn, Understanding quorum)':
        all(
          initialOutcome('online on NODE1'),
          happensWith('votes-counted NODE1', { votes: 0, of: 1 }),
        ),
      'NODE1 stops about 21.6 s after the last heartbeat (test results of a cluster of two (DocteurAtomic))':
        happensOnce('cluster-service-stopped NODE1', '20.6s', '21.6s', { reason: 'quorum-lost' }),
      'NODE2 forms the cluster as soon as it is back, and NODE1 joins (test results of a cluster of two (DocteurAtomic))':
        all(
          inOrder('cluster-formed NODE2', 'node-joined NODE1'),
          clusterServiceStates({ NODE1: 'running', NODE2: 'running' }),
        ),
    },
  },
  {
    name: 'node-with-weight-zero-never-votes-2019',
    cluster: { ...withFileShareWitness(3), node: { NODE3: { weight: 0 } } },
    actions: ['0s power-off NODE2', '10m fail witness'],
    claims: {
      'NODE3 has NodeWeight 0, so the other two nodes and the witness have the votes (Microsoft Learn, Manage quorum)':
        happensWith('votes-counted NODE1', { votes: 1, of: 3, witness: 'needed' }),
      'NODE1 and the witness keep the service online when NODE2 fails (Microsoft Learn, Understanding quorum)':
        inOrder('node-declared-down NODE2', 'witness-failed witness', 'service-lost'),
      'Dynamic quorum never restores a removed vote, so losing the witness stops the cluster (Microsoft Learn, Manage quorum)':
        all(
          never('votes-counted-again'),
          clusterServiceStates({ NODE1: 'stopped', NODE3: 'stopped' }),
        ),
    },
  },
  {
    name: 'node-without-a-vote-dies-2019',
    cluster: oneVote,
    actions: ['0s power-off NODE1'],
    claims: {
      'NODE2 has the only vote (Microsoft Learn, Understanding quorum)': happensWith(
        'votes-counted NODE2',
        { votes: 1, of: 1 },
      ),
      'NODE2 takes over the mailbox server (test results of a cluster of two (DocteurAtomic))':
        outcome('online on NODE2', '2m'),
      'The votes are not recalculated (Microsoft Learn, Understanding quorum)':
        never('votes-counted-again'),
    },
  },
  {
    name: 'node-with-the-only-vote-is-shut-down-2019',
    cluster: oneVote,
    actions: ['0s shut-down NODE2', '5m power-on NODE2'],
    claims: {
      'NODE2 transfers its vote to NODE1 before it leaves (test results of a cluster of two (DocteurAtomic))':
        inOrder('vote-moved NODE1', 'node-left NODE2'),
      'Clients see no outage (test results of a cluster of two (DocteurAtomic))': noOutage,
      'The vote returns to NODE2 when it rejoins, as the scenario specifies (Microsoft Learn, Understanding quorum)':
        happensWith('votes-counted-again', { voters: 'NODE2' }),
    },
  },
  {
    name: 'one-of-two-nodes-fails-with-a-witness-2019',
    cluster: withFileShareWitness(2),
    actions: ['0s power-off NODE2'],
    claims: {
      'NODE1 has one of three votes and needs the witness (Microsoft Learn, Understanding quorum)':
        happensWith('votes-counted NODE1', { votes: 1, of: 3, needed: 2, witness: 'needed' }),
      'NODE1 keeps quorum with the vote of the witness (Microsoft Learn, Understanding quorum)':
        clusterServiceStates({ NODE1: 'running' }, '2m'),
      'The votes are not recalculated for the last node and the witness (test results of a cluster of two (DocteurAtomic))':
        never('votes-counted-again'),
    },
  },
  {
    name: 'two-of-three-nodes-fail-together-with-a-witness-2019',
    cluster: withFileShareWitness(3),
    actions: ['0s power-off NODE2', '0s power-off NODE3'],
    claims: {
      'NODE1 has one of three votes, because there was no time to recalculate them (Microsoft Learn, Understanding quorum)':
        happensWith('votes-counted NODE1', { votes: 1, of: 3 }),
      'The witness has no vote in a three-node cluster (Microsoft Learn, Understanding quorum)':
        never('quorum-challenged'),
      'NODE1 stops (Microsoft Learn, Understanding quorum)': clusterServiceStates(
        { NODE1: 'stopped' },
        '1m',
      ),
    },
  },
  {
    name: 'two-of-three-nodes-fail-in-turn-with-a-witness-2019',
    cluster: withFileShareWitness(3),
    actions: ['0s power-off NODE3', '5m power-off NODE2'],
    claims: {
      'The witness gets a vote when two nodes are left (Microsoft Learn, Understanding quorum)':
        happensWith('votes-counted-again', { voters: 'NODE1 NODE2 witness' }),
      'NODE1 also survives the second failure (Microsoft Learn, Understanding quorum)':
        clusterServiceStates({ NODE1: 'running' }, '10m'),
      'Clients see no outage (rule: answer-clients)': noOutage,
    },
  },
  {
    name: 'passive-node-hangs-three-times-2016',
    cluster: { ...withFileShareWitness(2), profile: 'windows-server-2016' },
    actions: [
      '0s hang NODE2',
      '30s wake NODE2',
      '10m hang NODE2',
      '630s wake NODE2',
      '20m hang NODE2',
      '1230s wake NODE2',
    ],
    claims: {
      'NODE2 rejoins twice and is quarantined after its third removal (Failover Cluster API: QuarantineThreshold)':
        all(
          happensTimes(3, 'node-joined NODE2'),
          happensTimes(1, 'node-quarantined NODE2', { departures: 3 }),
        ),
      'The quarantine lasts two hours (Microsoft, June 2015: Virtual Machine Compute Resiliency in Windows Server 2016)':
        all(
          clusterServiceStates({ NODE2: 'stopped' }, '2h'),
          clusterServiceStates({ NODE2: 'running' }, '150m'),
        ),
      'Clients see no outage (rule: answer-clients)': noOutage,
    },
  },
  {
    name: 'quarantine-is-cleared-2016',
    cluster: {
      ...withFileShareWitness(2),
      profile: 'windows-server-2016',
      parameters: { quarantineThreshold: 1 },
    },
    actions: [
      '0s hang NODE2',
      '30s wake NODE2',
      '3h hang NODE2',
      '10830s wake NODE2',
      '190m clear-quarantine NODE2',
    ],
    claims: {
      'With a threshold of 1, NODE2 is quarantined after each removal (Failover Cluster API: QuarantineThreshold)':
        all(
          happensTimes(2, 'node-quarantined NODE2'),
          clusterServiceStates({ NODE2: 'stopped' }, '4m'),
        ),
      'NODE2 rejoins when the two-hour quarantine ends (Microsoft, June 2015: Virtual Machine Compute Resiliency in Windows Server 2016)':
        inOrder('quarantine-ended NODE2', 'node-joined NODE2', 'quarantine-cleared NODE2'),
      'NODE2 rejoins after an administrator clears the quarantine (Microsoft, June 2015: Virtual Machine Compute Resiliency in Windows Server 2016)':
        inOrder('quarantine-cleared NODE2', 'node-joined NODE2'),
    },
  },
];
