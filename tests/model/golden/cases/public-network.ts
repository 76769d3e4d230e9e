import type { Claims, GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensTimes,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  neverWith,
  outage,
  outcome,
  resourceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

const ipAddressFailsClaim: Claims = {
  'The interface of NODE1 fails after contact is lost, and the next LooksAlive poll fails the IP address (KB 914458)':
    all(
      inOrder('contact-lost', 'interface-state-changed NODE1.public', 'resource-failed ip-address'),
      firstHappensAt('resource-failed ip-address', '4s', '11s', { how: 'poll' }),
    ),
};

/**
 * Expected behaviour on Windows Server 2003 and 2008 when the network is down but the IP address
 * resource stays online.
 */
const networkNameClaims: Claims = {
  'The IP address comes online on NODE2 without a network, as on Windows NT 4.0 (KB Q257925)':
    firstHappensAt('resource-online ip-address', '20s'),
  'The network name cannot come online, because registration and the duplicate check need a network (KB Q171277)':
    never('resource-online network-name'),
  'Each attempt to bring the network name online fails after 5 s (assumption: failedNetworkNameAttemptDuration)':
    firstHappensAt('resource-failed network-name', '25s', '25s', { how: 'attempt' }),
};

/** Failures of the client network: cables, switches and the whole public network. */
export const publicNetworkCases: readonly GoldenCase[] = [
  {
    name: 'public-cable-of-active-node-cut',
    cluster: {},
    actions: ['0s cut NODE1.public'],
    claims: {
      ...ipAddressFailsClaim,
      'The IP address is restarted three times before the group fails over (KB 947712)': all(
        happensTimes(4, 'resource-failed ip-address'),
        timeBetween('resource-failed ip-address', 'failover-started EXMBX', '15.5s'),
      ),
      'Dependents of the IP address go offline in reverse order, and the disks stay online until the failover (KB Q171791)':
        inOrder(
          'resource-offline mailbox-database',
          'resource-offline information-store',
          'resource-offline network-name',
          'failover-started EXMBX',
          'resource-offline disk-E',
        ),
      'No node is declared down while the private network still connects the nodes (KB Q176320)':
        never('node-declared-down', 'cluster-service-stopped'),
      'The outage is 35 to 42 s for detection, three failed restarts and the move (rule: answer-clients)':
        outage('35s', '42s'),
      'The mailbox server is on NODE2 (KB Q257925)': outcome('online on NODE2'),
    },
  },
  {
    name: 'public-cable-cut-where-only-the-stack-is-checked',
    cluster: { parameters: { publicNetworkLossFailsAddress: 0 } },
    actions: ['0s cut NODE1.public', '5m mend NODE1.public'],
    claims: {
      'As on Windows NT 4.0, the address stays online without its cable (KB Q257925)': never(
        'resource-failed',
        'failover-started',
      ),
      'The outage lasts until the cable is reconnected (assumption: publicNetworkLossFailsAddress)':
        outage('300s'),
      'The mailbox server never left NODE1 (KB Q257925)': outcome('online on NODE1'),
    },
  },
  {
    name: 'public-network-fails',
    cluster: {},
    actions: ['0s cut public', '10m mend public', '11m bring-online EXMBX'],
    claims: {
      ...ipAddressFailsClaim,
      'The group fails over ten times and is then left failed (Failover Cluster API: FailoverThreshold)':
        all(
          happensTimes(10, 'group-moved EXMBX'),
          happensOnce('group-failed EXMBX', '110s', '125s', { obstacle: 'used-up' }),
        ),
      'The whole group goes offline when it reaches its failover threshold (TechNet cc740098)':
        resourceStates(
          { 'disk-E': 'offline', 'ip-address': 'failed', 'network-name': 'offline' },
          '3m',
        ),
      'The group does not recover automatically when the network is repaired (assumption: retryPeriodOnFailure)':
        outcome('down on NODE1', '659s'),
      'The outage ends 15 s after an administrator brings the group online (rule: bring-online)':
        outage('675s'),
    },
  },
  {
    name: 'switch-of-the-active-node-fails',
    cluster: { switches: { public: ['switch-1', 'switch-2'] } },
    actions: ['0s cut switch-1', '5m mend switch-1'],
    claims: {
      'Only NODE1 loses the public network, because NODE2 is on the other switch (KB Q176320)': all(
        neverWith('interface-state-changed NODE2.public', { state: 'failed' }),
        happensWith('interface-state-changed NODE1.public', { state: 'failed' }),
      ),
      ...ipAddressFailsClaim,
      'The outage is the same as after a cable failure (KB Q257925)': outage('35s', '42s'),
      'No mail is lost (rule: take-offline)': mailCounts({ lost: 0 }),
    },
  },
  {
    name: 'switch-of-teamed-adapters-fails',
    cluster: { switches: { public: ['switch-1', 'switch-2'] }, teamed: true },
    actions: ['0s cut switch-1', '1m cut NODE1.public-2', '5m mend switch-1'],
    claims: {
      'Adapter teaming, which is tolerated on the public network, hides the switch failure from clients (KB Q254101)':
        all(outcome('online on NODE1', '59s'), firstHappensAt('service-lost', '1m')),
      'The group fails over when NODE1 loses its second adapter (KB Q176320)': outage('35s', '42s'),
      'NODE1 reconnects after five minutes (event 1125), and the group stays on NODE2 (KB 892422)':
        all(
          happensOnce('interface-state-changed NODE1.public', '300s', '310s', { state: 'up' }),
          outcome('online on NODE2'),
        ),
    },
  },
  {
    name: 'network-name-fails-without-a-network',
    cluster: { parameters: { publicNetworkLossFailsAddress: 0 } },
    actions: ['0s cut public', '10s move EXMBX NODE2'],
    claims: {
      ...networkNameClaims,
      'The group moves back after three failed restarts of the network name (KB 947712)':
        firstHappensAt('failover-started EXMBX', '41500ms'),
    },
  },
  {
    name: 'network-name-fails-without-a-network-2008',
    cluster: { profile: 'windows-server-2008', parameters: { publicNetworkLossFailsAddress: 0 } },
    actions: ['0s cut public', '10s move EXMBX NODE2'],
    claims: {
      ...networkNameClaims,
      'The group moves back after one failed restart of the network name (KB 947712)':
        firstHappensAt('failover-started EXMBX', '30500ms'),
    },
  },
];
