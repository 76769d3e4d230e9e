import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  firstHappensAt,
  never,
  neverWith,
  noOutage,
  outage,
  outcome,
  refuses,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

const fileShareMajority2008: ClusterOptions = {
  quorum: 'node-and-file-share-majority',
  profile: 'windows-server-2008',
};

/** A file share witness outside the cluster provides the tie-breaking vote. */
export const fileShareWitnessCases: readonly GoldenCase[] = [
  {
    name: 'file-share-active-node-loses-power-2008',
    cluster: fileShareMajority2008,
    actions: ['0s power-off NODE1'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'NODE2 has one of three votes and needs the witness (TechNet bb676571)': happensWith(
        'votes-counted NODE2',
        { votes: 1, of: 3, needed: 2, witness: 'needed' },
      ),
      'The outage is 39 to 40 s, including a 6 s wait for the lock that NODE1 held (documented for 2012) and a 1 s margin (Failover Cluster API: ArbitrationDelay (2012))':
        outage('39s', '40s'),
      'NODE2 keeps quorum with the vote of the witness (TechNet bb676571)':
        outcome('online on NODE2'),
    },
  },
  {
    name: 'file-share-active-node-loses-power-2003',
    cluster: { quorum: 'node-and-file-share-majority' },
    actions: ['0s power-off NODE1'],
    claims: {
      'The update for Windows Server 2003 gives a two-node cluster a third vote (KB 921181)':
        happensWith('votes-counted NODE2', { votes: 1, of: 3, needed: 2 }),
      'The outage is 6 to 7.2 s for detection, 3 s to regroup, 6 s to lock the witness, a 1.2 s margin and 25 s to come online (assumption: witnessLockDelay)':
        outage('41.2s', '42.4s'),
      'No SCSI bus reset is needed (KB 921181)': all(
        never('reservation-renewed'),
        neverWith('quorum-challenged', { by: 'reset' }),
      ),
    },
  },
  {
    name: 'file-share-passive-node-loses-power',
    cluster: fileShareMajority2008,
    actions: ['0s power-off NODE2', '5m power-on NODE2'],
    claims: {
      'NODE1 has one vote and keeps its lock on the witness (TechNet bb676571)': all(
        happensWith('votes-counted NODE1', { votes: 1, of: 3, witness: 'needed' }),
        happensTimes(1, 'quorum-defended NODE1'),
      ),
      'Clients see no outage (rule: answer-clients)': noOutage,
      'NODE2 joins again (assumption: joinDuration)': clusterServiceStates({
        NODE1: 'running',
        NODE2: 'running',
      }),
    },
  },
  {
    name: 'file-share-prevents-split-brain',
    cluster: { ...fileShareMajority2008, publicRole: 'client' },
    actions: ['0s cut private'],
    claims: {
      'Only one node can lock the witness, which prevents split-brain (TechNet bb676571)':
        clusterServiceStates({ NODE1: 'running', NODE2: 'stopped' }),
      'NODE2 stops after a 3 s regroup and a 6 s wait (documented for 2012), because NODE1 owns the witness (Failover Cluster API: ArbitrationDelay (2012))':
        all(
          happensTimes(1, 'cluster-service-stopped'),
          firstHappensAt('cluster-service-stopped NODE2', '9s'),
        ),
      'Clients see no outage (TechNet bb676571)': noOutage,
    },
  },
  {
    name: 'file-share-fails-then-a-node',
    cluster: fileShareMajority2008,
    actions: ['0s fail witness', '30s power-off NODE2'],
    claims: {
      'Two nodes keep quorum without the witness (TechNet bb676571)': outcome(
        'online on NODE1',
        '29s',
      ),
      'NODE1 stops with one of three votes (TechNet bb676571)': all(
        happensWith('cluster-service-stopped NODE1', {}),
        outcome('down on NODE1', '1m'),
      ),
      'NODE1 stops after 4 to 5 s for detection, 3 s to regroup and 6 s of trying the witness (assumption: witnessLockDelay)':
        firstHappensAt('cluster-service-stopped NODE1', '43s', '44s', { reason: 'quorum-lost' }),
    },
  },
  {
    name: 'repaired-file-share-waits-for-the-hourly-retry-2008',
    cluster: fileShareMajority2008,
    actions: ['0s fail witness', '5m repair witness'],
    claims: {
      'The next poll detects the witness failure within 5 s, and its vote is lost (event 1562 of failover clusters)':
        firstHappensAt('witness-state-changed', '0s', '5s', { state: 'lost', votes: 2, needed: 2 }),
      'The witness is left failed after a minute (expta.com, 12 June 2009)': firstHappensAt(
        'witness-state-changed',
        '60s',
        '65s',
        { state: 'failed' },
      ),
      'The repaired witness regains its vote only at the retry an hour later (T. McMichael, 22 January 2009)':
        firstHappensAt('witness-state-changed', '3660s', '3665s', { state: 'there' }),
      'The two nodes keep quorum meanwhile (TechNet bb676571)': noOutage,
    },
  },
  {
    name: 'file-share-is-brought-online-and-a-node-is-lost-2008',
    cluster: fileShareMajority2008,
    actions: [
      '0s fail witness',
      '5m repair witness',
      '10m bring-online witness',
      '11m bring-online witness',
      '15m power-off NODE2',
    ],
    claims: {
      'A witness that is brought online manually regains its vote at the next poll (T. McMichael, 22 January 2009)':
        firstHappensAt('witness-state-changed', '600s', '605s', { state: 'there' }),
      'Bringing the witness online a second time is refused (rule: refuse)':
        refuses('nothing-failed'),
      'NODE1 keeps quorum with the witness, and clients see no outage (TechNet bb676571)': noOutage,
    },
  },
  {
    name: 'file-share-fails-after-a-node',
    cluster: fileShareMajority2008,
    actions: ['0s power-off NODE2', '5m fail witness', '10m repair witness'],
    claims: {
      'One node and the witness keep quorum (TechNet bb676571)': outcome('online on NODE1', '299s'),
      'NODE1 stops within 5 s of losing the witness, at the lock check that the model assumes (rule: keep-witness)':
        firstHappensAt('cluster-service-stopped NODE1', '300s', '305s', { reason: 'quorum-lost' }),
      'NODE1 forms the cluster again after the witness is repaired (Microsoft clustering blog 2010, quorum model)':
        outcome('online on NODE1', '12m'),
    },
  },
  {
    name: 'four-nodes-use-the-file-share-only-when-needed',
    cluster: { ...fileShareMajority2008, nodes: 4 },
    actions: ['0s power-off NODE4', '5m power-off NODE3', '10m power-off NODE2'],
    claims: {
      'Three of five votes are enough without the witness (TechNet bb676571)': happensWith(
        'votes-counted',
        { votes: 3, of: 5, needed: 3, witness: 'not-needed' },
      ),
      'Two nodes and the witness keep quorum with three of five votes (TechNet bb676571)': all(
        happensWith('votes-counted', { votes: 2, of: 5, witness: 'needed' }),
        outcome('online on NODE1', '9m'),
      ),
      'One node and the witness lose quorum with two of five votes (TechNet bb676571)': all(
        outcome('down on NODE1', '11m'),
        neverWith('cluster-service-stopped', { reason: 'evicted' }),
      ),
    },
  },
];
