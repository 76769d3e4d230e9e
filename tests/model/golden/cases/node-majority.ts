import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  isCausedBy,
  happensTimes,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  noOutage,
  outage,
  outcome,
  ownerAmong,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';

const nodeMajority = (nodes: number, options: ClusterOptions = {}): ClusterOptions => ({
  quorum: 'node-majority',
  nodes,
  ...options,
});

/** Majority Node Set on Windows Server 2003 and Node Majority on 2008. */
export const nodeMajorityCases: readonly GoldenCase[] = [
  {
    name: 'majority-of-three-loses-the-active-node-then-another',
    cluster: nodeMajority(3, {
      group: { EXMBX: { preferredOwners: ['NODE1', 'NODE2', 'NODE3'] } },
    }),
    actions: ['0s power-off NODE1', '5m power-off NODE3'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'The cluster keeps quorum with two of three votes and needs no arbitration (KB 921181)': all(
        happensWith('votes-counted', { votes: 2, of: 3, needed: 2, witness: 'none' }),
        never('quorum-challenged'),
      ),
      'Outage: 6 to 7.2 s detection, 3 s regroup, 1.2 s safety margin, 25 s to come online (assumption: defenceMargin)':
        (run) => {
          const [first] = run.all('service-restored');
          const took = first?.values.outageMs ?? 0;
          if (took < 35_200 || took > 36_400)
            throw new Error(`expected an outage of 35.2 to 36.4 s; got ${took} ms`);
          outcome('online on NODE2', '4m')(run);
        },
      'NODE2 stops after the second failure with one of three votes (KB 921181)': all(
        firstHappensAt('cluster-service-stopped NODE2', '309s', '310.2s', {
          reason: 'quorum-lost',
        }),
        outcome('down on NODE2', '6m'),
      ),
    },
  },
  {
    name: 'two-node-majority-survives-no-failure',
    cluster: nodeMajority(2),
    actions: ['0s power-off NODE2', '5m power-on NODE2'],
    claims: {
      'The surviving node stops, because one of two votes is not a majority (KB 921181)':
        firstHappensAt('cluster-service-stopped NODE1', '9s', '10.2s', { reason: 'quorum-lost' }),
      'The mailbox server goes down even though NODE1 is healthy (KB 921181)': all(
        isCausedBy('service-lost', 'cluster-service-stopped NODE1'),
        outcome('down on NODE1', '5m'),
      ),
      'The cluster forms again when NODE2 returns, and NODE2 takes the groups, as the model assumes (KB 921181)':
        all(
          outcome('online on NODE2', '10m'),
          clusterServiceStates({ NODE1: 'running', NODE2: 'running' }, '10m'),
        ),
    },
  },
  {
    name: 'majority-of-five-loses-two-nodes-then-a-third-2008',
    cluster: nodeMajority(5, { profile: 'windows-server-2008' }),
    actions: ['0s power-off NODE4', '0s power-off NODE5', '5m power-off NODE3'],
    claims: {
      'The cluster keeps quorum with three of five votes (TechNet bb676571)': all(
        happensWith('votes-counted', { votes: 3, of: 5, needed: 3 }),
        outcome('online on NODE1', '299s'),
      ),
      'The last two nodes stop 7 to 8 s after the third failure (TechNet bb676571)': all(
        firstHappensAt('cluster-service-stopped NODE1', '307s', '308s', { reason: 'quorum-lost' }),
        firstHappensAt('cluster-service-stopped NODE2', '307s', '308s', { reason: 'quorum-lost' }),
      ),
      'The service is down (TechNet bb676571)': outcome('down on NODE1', '6m'),
    },
  },
  {
    name: 'majority-of-four-loses-one-node-then-another',
    cluster: nodeMajority(4),
    actions: ['0s power-off NODE4', '5m power-off NODE3'],
    claims: {
      'The cluster keeps quorum with three of four votes (TechNet bb676571)': outcome(
        'online on NODE1',
        '299s',
      ),
      'The cluster loses quorum, because two of four votes are not a majority (TechNet bb676571)':
        all(
          happensWith('votes-counted', { votes: 2, of: 4, needed: 3 }),
          outcome('down on NODE1', '6m'),
        ),
      'Both remaining nodes stop 9 to 10.2 s after the second failure (KB 921181)': all(
        firstHappensAt('cluster-service-stopped NODE1', '309s', '310.2s', {
          reason: 'quorum-lost',
        }),
        firstHappensAt('cluster-service-stopped NODE2', '309s', '310.2s', {
          reason: 'quorum-lost',
        }),
      ),
    },
  },
  {
    name: 'majority-of-three-cuts-off-the-active-node-2008',
    cluster: nodeMajority(3, { profile: 'windows-server-2008', publicRole: 'client' }),
    actions: ['0s cut NODE1.private', '5m mend NODE1.private'],
    claims: {
      'NODE1 stops after 3 s with one of three votes (TechNet bb676571)': firstHappensAt(
        'cluster-service-stopped NODE1',
        '3s',
        '3s',
        { reason: 'quorum-lost' },
      ),
      'The other two are a majority and take the mailbox server (TechNet bb676571)': all(
        ownerAmong('EXMBX', ['NODE2', 'NODE3'], '1m'),
        clusterServiceStates({ NODE2: 'running', NODE3: 'running' }),
      ),
      'The outage is 4 to 5 s for detection, a 1 s margin and 25 s to come online (assumption: defenceMargin)':
        outage('30s', '31s'),
      'NODE1 rejoins after the repair, and the mailbox server does not fail back (Failover Cluster API: AutoFailbackType)':
        all(clusterServiceStates({ NODE1: 'running' }), ownerAmong('EXMBX', ['NODE2', 'NODE3'])),
    },
  },
  {
    name: 'majority-of-three-cuts-off-a-passive-node',
    cluster: nodeMajority(3, { publicRole: 'client' }),
    actions: ['0s cut NODE3.private', '3m mend NODE3.private'],
    claims: {
      'Clients see no outage (KB 921181)': noOutage,
      'Only NODE3 stops, and the majority removes it (event 1135) (KB 892422)': all(
        happensTimes(1, 'cluster-service-stopped'),
        happensTimes(1, 'node-removed NODE3'),
        inOrder('node-removed NODE3', 'node-joined NODE3'),
      ),
      'All mail is delivered in time (KB 921181)': mailCounts({ late: 0, lost: 0 }),
    },
  },
  {
    name: 'majority-of-three-loses-all-power',
    cluster: nodeMajority(3, {
      feeds: { NODE1: ['feed-1'], NODE2: ['feed-1'], NODE3: ['feed-1'] },
    }),
    actions: ['0s fail feed-1', '1m repair feed-1'],
    claims: {
      'All three nodes boot and form the cluster without a quorum disk (KB 921181)': all(
        happensTimes(3, 'node-booted'),
        never('quorum-challenged'),
      ),
      'NODE1 counts its own vote and those of waiting nodes before it forms the cluster (KB 921181)':
        all(
          happensWith('votes-counted NODE1', { votes: 2, of: 3, needed: 2 }),
          inOrder('cluster-service-started NODE1', 'votes-counted NODE1', 'cluster-formed NODE1'),
        ),
      'The mailbox server comes up again (KB 921181)': outcome('online on NODE1'),
      'The outage is 60 s without power, 120 s to boot, up to 10 s to form the cluster and 25 s to come online (assumption: bootDuration)':
        outage('205s', '215s'),
    },
  },
];
