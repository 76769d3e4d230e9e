import type { ClusterOptions } from '../../support/scenario.ts';
import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensTimes,
  happensOnce,
  firstHappensAt,
  never,
  outage,
  outcome,
  clusterServiceStates,
} from '../checks.ts';

const diskMajority2008: ClusterOptions = {
  profile: 'windows-server-2008',
  quorum: 'node-and-disk-majority',
};

/** Nodes without any network on Windows Server 2008. */
export const networkLoss2008Cases: readonly GoldenCase[] = [
  {
    name: 'all-networks-cut-2008',
    cluster: diskMajority2008,
    actions: ['0s cut private', '0s cut public', '5m mend private', '5m mend public'],
    until: '2h',
    claims: {
      'Both nodes stop their cluster service after losing every network (events 1553, 1554) (event 1553 of failover clusters)':
        all(
          happensTimes(2, 'cluster-service-stopped', { reason: 'no-connectivity' }),
          clusterServiceStates({ NODE1: 'stopped', NODE2: 'stopped' }, '1m'),
          outcome('down on NODE1', '1m'),
        ),
      'The cluster service stops after 5 s: 2 missed heartbeats and 3 s to identify the failed interfaces (assumption: regroupDuration)':
        happensOnce('cluster-service-stopped NODE1', '5s'),
      'Neither cluster service starts without a network, even though the witness disk is reachable (event 1553 of failover clusters)':
        firstHappensAt('cluster-service-started', '300s', '365s'),
      'NODE1 serves clients 27 s after the repair: 5 s to start, 7 s to arbitrate and 15 s to come online without log replay (assumption: clusterServiceRestartDelay)':
        all(outage('327s'), never('recovery-started'), outcome('online on NODE1')),
      'The mailbox server does not move (KB Q197047)': never('group-moved EXMBX'),
    },
  },
  {
    name: 'active-node-loses-every-network-2008',
    cluster: diskMajority2008,
    actions: ['0s cut NODE1.private', '0s cut NODE1.public', '5m mend NODE1.private'],
    claims: {
      'NODE1 stops its cluster service after losing every network (events 1553, 1554) (event 1553 of failover clusters)':
        happensOnce('cluster-service-stopped NODE1', '5s', '5s', { reason: 'no-connectivity' }),
      'NODE2 keeps quorum with the witness disk and serves clients after 29 to 30 s, without log replay (TechNet cc773510)':
        all(outage('29s', '30s'), never('recovery-started'), outcome('online on NODE2')),
      'NODE1 rejoins only when it has a network again (event 1553 of failover clusters)': all(
        clusterServiceStates({ NODE1: 'stopped' }, '299s'),
        happensOnce('cluster-service-started NODE1', '305s', '305s', { to: 'join' }),
      ),
    },
  },
  {
    name: 'lone-node-loses-every-network-2008',
    cluster: diskMajority2008,
    actions: ['0s power-off NODE2', '2m cut private', '3m cut public', '5m mend private'],
    claims: {
      'NODE1 keeps running while it has one network (event 1553 of failover clusters)':
        clusterServiceStates({ NODE1: 'running' }, '3m'),
      'NODE1 stops its cluster service when it loses its last network, even as the only node (event 1553 of failover clusters)':
        happensOnce('cluster-service-stopped NODE1', '185s', '185s', { reason: 'no-connectivity' }),
      'NODE1 forms the cluster again when a network returns (rule: form-cluster)': happensOnce(
        'cluster-service-started NODE1',
        '305s',
        '305s',
        { to: 'form' },
      ),
    },
  },
];
