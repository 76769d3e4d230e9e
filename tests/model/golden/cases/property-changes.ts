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
  groupOwners,
  refuses,
  resourceStates,
} from '../checks.ts';

const jobsGroup: ClusterOptions = {
  generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
};

/** Properties and resource states that an administrator changes while the cluster runs. */
export const policyCases: readonly GoldenCase[] = [
  {
    name: 'poll-intervals-are-shortened',
    cluster: {},
    actions: [
      '0s set information-store.LooksAlivePollInterval 200ms',
      '0s set information-store.IsAlivePollInterval 1s',
      '2m crash information-store',
      '5m hang-service information-store',
    ],
    claims: {
      'The LooksAlive poll, set to 0.2 s, detects the crash, as the model assumes (Failover Cluster API: LooksAlivePollInterval)':
        firstHappensAt('resource-failed information-store', '120s', '120.2s'),
      'The IsAlive poll, set to 1 s, detects the hang, as the model assumes (Failover Cluster API: IsAlivePollInterval)':
        firstHappensAt('resource-failed information-store', '300s', '301s', undefined, 2),
      'The two outages total 36.5 to 38.2 s, of which at most 1.2 s is detection (rule: answer-clients)':
        outage('36.5s', '38.2s'),
    },
  },
  {
    name: 'restart-policies-are-changed',
    cluster: jobsGroup,
    actions: [
      '0s set job.RestartThreshold 1',
      '0s set job.RestartPeriod 30s',
      '10s crash job',
      '1m crash job',
      '2m crash job',
      '130s crash job',
    ],
    claims: {
      'Failures more than 30 s apart do not count towards the restart threshold (Failover Cluster API: RestartPeriod)':
        all(
          happensTimes(3, 'resource-online job', { node: 'NODE1' }),
          groupOwners({ Jobs: 'NODE1' }, '129s'),
        ),
      'Two failures within 30 s exceed the restart threshold and move the group (KB 947712)':
        happensOnce('failover-started Jobs', '130s', '135s'),
      'The group is on NODE2 (TechNet cc740098)': groupOwners({ Jobs: 'NODE2' }),
    },
  },
  {
    name: 'failover-policies-are-changed',
    cluster: { ...jobsGroup, resource: { job: { properties: { RestartThreshold: 0 } } } },
    actions: [
      '0s set Jobs.FailoverThreshold 1',
      '0s set Jobs.FailoverPeriod 1h',
      '10s crash job',
      '70m crash job',
      '80m crash job',
    ],
    claims: {
      'The first failure moves the group to NODE2 (Failover Cluster API: FailoverThreshold)':
        groupOwners({ Jobs: 'NODE2' }, '1m'),
      'The group can fail over again once the one-hour period has passed (Failover Cluster API: FailoverPeriod)':
        all(happensTimes(2, 'failover-started Jobs'), groupOwners({ Jobs: 'NODE1' })),
      'Another failure ten minutes later exceeds the failover threshold (TechNet cc740098)':
        happensOnce('group-failed Jobs', '4800s', '4805s', { obstacle: 'used-up' }),
    },
  },
  {
    name: 'failover-threshold-2008-is-one-less-than-the-nodes',
    cluster: {
      ...jobsGroup,
      profile: 'windows-server-2008',
      nodes: 3,
      resource: { job: { properties: { RestartThreshold: 0 } } },
    },
    actions: ['0s crash job', '1m crash job', '2m crash job'],
    claims: {
      'A three-node cluster allows two failovers (Failover Cluster API: FailoverThreshold)':
        happensTimes(2, 'failover-started Jobs'),
      'Each failover moves the group to the next node (KB 299631)': all(
        groupOwners({ Jobs: 'NODE2' }, '59s'),
        groupOwners({ Jobs: 'NODE3' }, '119s'),
      ),
      'The third failure leaves the group failed (Failover Cluster API: FailoverThreshold)':
        happensOnce('group-failed Jobs', '120s', '125s', { obstacle: 'used-up' }),
    },
  },
  {
    name: 'possible-owners-are-changed',
    cluster: {},
    actions: [
      '0s set ip-address.PossibleOwners NODE1',
      '10s move EXMBX NODE2',
      '20s set ip-address.PossibleOwners NODE1,NODE2',
      '30s move EXMBX NODE2',
    ],
    claims: {
      'A move is refused if the target is not a possible owner of every resource (KB Q197047)':
        refuses('not-a-possible-owner'),
      'The move takes 24 s once NODE2 is a possible owner again (assumption: informationStoreOnlineDuration)':
        outage('24s'),
      'The mailbox server is on NODE2 (Failover Cluster API: Failover)': outcome('online on NODE2'),
    },
  },
  {
    name: 'cluster-properties-of-2008-on-2003',
    cluster: {},
    actions: ['0s set SameSubnetThreshold 10', '0s set SameSubnetDelay 2s', '1m power-off NODE1'],
    claims: {
      'Windows Server 2003 refuses SameSubnetThreshold and SameSubnetDelay (TechNet dd197562)':
        refuses('not-in-profile', 'not-in-profile'),
      'The heartbeat timing is unchanged (KB 892422)': happensOnce(
        'node-declared-down NODE1',
        '66s',
        '67.2s',
      ),
      'The outage is the usual 44 to 45.2 s (rule: answer-clients)': outage('44s', '45.2s'),
    },
  },
  {
    name: 'resources-and-groups-are-taken-offline-manually',
    cluster: {},
    actions: [
      '0s take-offline information-store',
      '5m bring-online mailbox-database',
      '10m take-offline EXMBX',
      '15m bring-online EXMBX',
    ],
    claims: {
      'Taking the store offline also takes its dependents offline (Failover Cluster API: Failover)':
        resourceStates(
          {
            'information-store': 'offline',
            'mailbox-database': 'offline',
            'network-name': 'online',
          },
          '299s',
        ),
      'Bringing the database online starts the store first, which takes 10 s in total (Failover Cluster API: Failover)':
        firstHappensAt('service-restored', '310s'),
      'An offline group stays offline until it is brought online, by analogy with Stop-ClusteredMailboxServer (Exchange 2007 help: Stop-ClusteredMailboxServer)':
        firstHappensAt('service-restored', '915s', '915s', undefined, 2),
      'Clients see outages of 310 s and 315 s (rule: answer-clients)': outage('625s'),
      'The cluster does not restart resources that were taken offline manually (KB 947712)': never(
        'resource-failed',
        'group-moved',
      ),
    },
  },
  {
    name: 'stopped-mailbox-server-stays-stopped-across-a-reboot',
    cluster: {},
    actions: ['0s take-offline EXMBX', '1m restart NODE1', '10m bring-online EXMBX'],
    claims: {
      'NODE1 restarts and is a member again (assumption: bootDuration)': happensOnce(
        'node-joined NODE1',
        '205s',
        '207s',
      ),
      'NODE2 takes over the group and leaves it offline, by analogy with Stop-ClusteredMailboxServer across reboots (Exchange 2007 help: Stop-ClusteredMailboxServer)':
        all(groupOwners({ EXMBX: 'NODE2' }, '9m'), outcome('down on NODE2', '9m')),
      'The group comes online when an administrator starts it, by analogy with Start-ClusteredMailboxServer (Exchange 2007 help: Stop-ClusteredMailboxServer)':
        happensOnce('service-restored EXMBX', '615s'),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
    },
  },
];
