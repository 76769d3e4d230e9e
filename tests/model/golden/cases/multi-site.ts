import { twoSubnetScenario } from '../../support/cluster-variants.ts';
import type { ClusterOptions } from '../../support/scenario.ts';
import {
  all,
  happensOnce,
  never,
  neverWith,
  outcome,
  refuses,
  noOutage,
  outage,
  ownerAmong,
  resourceStates,
  clusterServiceStates,
  happensWith,
} from '../checks.ts';
import type { GoldenCase } from '../sourced-claim.ts';

const firstSite = ['NODE1', 'NODE2'];
const secondSite = ['NODE3', 'NODE4'];

const stretched: ClusterOptions = {
  profile: 'windows-server-2008',
  quorum: 'node-and-file-share-majority',
  nodes: 4,
};

/** A stretched cluster with two nodes in each of two sites, where the link between the sites fails. */
export const multiSiteCases: readonly GoldenCase[] = [
  {
    name: 'address-in-each-subnet',
    cluster: twoSubnetScenario(),
    actions: [
      '0s power-off NODE1',
      '5m bring-online ip-address',
      '6m power-on NODE1',
      '15m move EXMBX NODE1',
    ],
    claims: {
      'After a failover, only the address in the new owner’s subnet is online (SQL Server documentation: multi-subnet clustering)':
        all(
          resourceStates({ 'ip-address': 'offline', 'ip-address-2': 'online' }, '4m'),
          outcome('online on NODE2', '4m'),
        ),
      'The other subnet’s address cannot be brought online, and does not fail (SQL Server documentation: multi-subnet clustering)':
        all(refuses('not-a-possible-owner'), never('resource-failed')),
      'A move back uses the first address again (SQL Server documentation: multi-subnet clustering)':
        all(
          resourceStates({ 'ip-address': 'online', 'ip-address-2': 'offline' }),
          outcome('online on NODE1'),
        ),
    },
  },
  {
    name: 'link-is-cut-and-the-witness-is-in-the-first-site',
    cluster: { ...stretched, sites: [[...firstSite, 'witness'], secondSite] },
    actions: ['0s cut link', '10m mend link'],
    claims: {
      'The first site keeps quorum with three of five votes, and the second site stops (TechNet bb676571)':
        clusterServiceStates(
          { NODE1: 'running', NODE2: 'running', NODE3: 'stopped', NODE4: 'stopped' },
          '5m',
        ),
      'The networks are reported as partitioned, and no interface is reported as failed (event 1130 of failover clusters)':
        all(
          happensWith('network-state-changed private', { state: 'partitioned' }),
          neverWith('interface-state-changed', { state: 'failed' }),
        ),
      'Clients at the first site see no outage (rule: answer-clients)': noOutage,
      'The second site rejoins after the link is repaired (assumption: joinDuration)':
        clusterServiceStates({
          NODE1: 'running',
          NODE2: 'running',
          NODE3: 'running',
          NODE4: 'running',
        }),
    },
  },
  {
    name: 'link-is-cut-and-the-witness-is-in-the-second-site',
    cluster: { ...stretched, sites: [firstSite, [...secondSite, 'witness']] },
    actions: ['0s cut link', '10m mend link'],
    claims: {
      'The site with the witness keeps quorum, and the healthy first site stops (TechNet bb676571)':
        clusterServiceStates(
          { NODE1: 'stopped', NODE2: 'stopped', NODE3: 'running', NODE4: 'running' },
          '5m',
        ),
      'The mailbox server fails over to the second site, which clients at the first site cannot reach (rule: answer-clients)':
        all(
          ownerAmong('EXMBX', secondSite, '5m'),
          resourceStates({ 'mailbox-database': 'online' }, '5m'),
          happensOnce('service-restored', '10m'),
        ),
      'NODE1 serves clients until it stops 13 to 14 s after the link fails (TechNet bb676571)':
        outage('586s', '587s'),
    },
  },
  {
    name: 'link-is-cut-and-the-witness-is-in-a-third-site',
    cluster: { ...stretched, sites: [firstSite, secondSite] },
    actions: ['0s cut link'],
    claims: {
      'Each site has two of five votes and needs the file share witness (TechNet bb676571)': all(
        happensWith('votes-counted NODE1', { votes: 2, of: 5, witness: 'needed' }),
        happensWith('votes-counted NODE3', { votes: 2, of: 5, witness: 'needed' }),
      ),
      'The second site stops, because NODE1 already holds the lock on the witness (Failover Cluster API: ArbitrationDelay (2012))':
        all(
          happensWith('quorum-reserve-refused NODE3', { reason: 'held', holder: 'NODE1' }),
          clusterServiceStates({
            NODE1: 'running',
            NODE2: 'running',
            NODE3: 'stopped',
            NODE4: 'stopped',
          }),
        ),
      'Clients see no outage (rule: answer-clients)': noOutage,
    },
  },
];
