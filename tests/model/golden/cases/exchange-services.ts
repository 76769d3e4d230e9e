import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  initialOutcome,
  happensTimes,
  happensOnce,
  firstHappensAt,
  inOrder,
  mailCounts,
  never,
  noOutage,
  outage,
  outcome,
  refuses,
  resourceStates,
  happensWith,
} from '../checks.ts';

/** Exchange services that crash, hang or are stopped outside the cluster. */
export const exchangeServiceCases: readonly GoldenCase[] = [
  {
    name: 'information-store-crashes',
    cluster: {},
    actions: ['0s crash information-store'],
    claims: {
      'The mailbox server is initially online on NODE1 (rule: answer-clients)':
        initialOutcome('online on NODE1'),
      'The next LooksAlive poll detects the crash within 5 s, as the model assumes (rule: fail-resource)':
        happensOnce('resource-failed information-store', '0s', '5s', { how: 'poll' }),
      'The store restarts on the same node, and the group does not move (assumption: exchangeServicesAffectGroup)':
        all(
          never('failover-started', 'group-moved'),
          happensWith('resource-going-online information-store', { attempt: 2, node: 'NODE1' }),
        ),
      'Outage: detection up to 5 s, restart delay 0.5 s, store 8 s, replay 10 s, mount 2 s (rule: answer-clients)':
        outage('20.5s', '25.5s'),
      'No message is lost (rule: recover-database)': mailCounts({ lost: 0 }),
    },
  },
  {
    name: 'information-store-hangs',
    cluster: {},
    actions: ['10s hang-service information-store'],
    claims: {
      'The outage starts immediately, although the model assumes that the LooksAlive poll still passes (rule: answer-clients)':
        happensOnce('service-lost EXMBX', '10s'),
      'The next IsAlive poll detects the hang within 60 s, as the model assumes (rule: fail-resource)':
        happensOnce('resource-failed information-store', '15s', '70s', { how: 'poll' }),
      'Outage: detection up to 60 s, restart delay 0.5 s, store 8 s, replay 10 s, mount 2 s (rule: answer-clients)':
        outage('25.5s', '80.5s'),
      'The group stays on NODE1 (assumption: exchangeServicesAffectGroup)':
        outcome('online on NODE1'),
    },
  },
  {
    name: 'information-store-is-stopped-outside-the-cluster',
    cluster: {},
    actions: ['0s stop-service information-store'],
    claims: {
      'The cluster treats the manual stop as a failure (Exchange 5.5 documentation, services stopped outside the cluster)':
        happensOnce('resource-failed information-store', '0s', '5s', { how: 'poll' }),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
      'Outage: detection up to 5 s, restart delay 0.5 s, store 8 s, mount 2 s (rule: answer-clients)':
        outage('10.5s', '15.5s'),
    },
  },
  {
    name: 'system-attendant-is-stopped-and-started-outside-the-cluster',
    cluster: {},
    actions: ['0s stop-service system-attendant', '10ms start-service system-attendant'],
    claims: {
      'The cluster does not notice a service that restarts before the next poll (Failover Cluster API: LooksAlivePollInterval)':
        never('resource-failed'),
      'The databases stay online without the System Attendant (assumption: informationStoreNeedsSystemAttendant)':
        noOutage,
      'The System Attendant resource stays online (rule: bring-online)': resourceStates({
        'system-attendant': 'online',
      }),
    },
  },
  {
    name: 'system-attendant-crashes',
    cluster: {},
    actions: ['0s crash system-attendant'],
    claims: {
      'The store depends on the network name, not on the System Attendant: no outage (assumption: informationStoreNeedsSystemAttendant)':
        noOutage,
      'The System Attendant is online again on the same node after 4.5 to 9.5 s (assumption: systemAttendantOnlineDuration)':
        happensOnce('resource-online system-attendant', '4.5s', '9.5s'),
      'No other resource goes offline (KB Q171791)': never('resource-offline'),
    },
  },
  {
    name: 'system-attendant-crashes-with-exchange-2003-dependencies',
    cluster: { parameters: { informationStoreNeedsSystemAttendant: 1 } },
    actions: ['0s crash system-attendant'],
    claims: {
      'The store depends on the System Attendant and goes offline with it (Exchange 2003 resource tree)':
        inOrder(
          'resource-failed system-attendant',
          'resource-offline mailbox-database',
          'resource-offline information-store',
          'resource-online system-attendant',
          'resource-online information-store',
        ),
      'The outage is 8 s to go offline, 4 s to start the System Attendant, 8 s to start the store and 2 s to mount (rule: answer-clients)':
        outage('22s'),
      'No logs are replayed after a clean stop, as documented for Exchange 2003 (TechNet bb124063)':
        never('recovery-started'),
    },
  },
  {
    name: 'information-store-crashes-again-and-again',
    cluster: {},
    actions: ['0s', '40s', '80s', '120s'].map((when) => `${when} crash information-store`),
    claims: {
      'The store is restarted three times, and the fourth failure exceeds the restart threshold (KB 947712)':
        all(
          happensTimes(4, 'resource-failed information-store'),
          happensTimes(3, 'resource-online information-store'),
        ),
      'The store stays failed, and the group does not move (assumption: exchangeServicesAffectGroup)':
        all(
          never('failover-started'),
          resourceStates({ 'information-store': 'failed', 'network-name': 'online' }),
        ),
      'The service stays down without manual intervention (assumption: retryPeriodOnFailure)':
        outcome('down on NODE1'),
    },
  },
  {
    name: 'information-store-crashes-again-and-again-and-affects-its-group',
    cluster: { parameters: { exchangeServicesAffectGroup: 1 } },
    actions: ['0s', '40s', '80s', '120s'].map((when) => `${when} crash information-store`),
    claims: {
      'The fourth failure moves the group (TechNet cc740098)': all(
        happensTimes(4, 'resource-failed information-store'),
        happensOnce('failover-started EXMBX', '120s', '125s'),
      ),
      'The mailbox server comes online on NODE2 (TechNet cc740098)': outcome('online on NODE2'),
      'Each of the four crashes causes an outage (rule: answer-clients)': happensTimes(
        4,
        'service-lost',
      ),
    },
  },
  {
    name: 'invalid-resource-actions-are-refused',
    cluster: {},
    actions: [
      '0s crash disk-E',
      '1s hang-service ip-address',
      '2s stop-service network-name',
      '3s start-service information-store',
      '4s take-offline system-attendant',
      '5m crash system-attendant',
      '6m damage-page disk-E',
      '7m back-up information-store',
    ],
    claims: {
      'Process actions are refused for disks, IP addresses and names, and database actions for anything but a database (rule: refuse)':
        refuses(
          'no-process',
          'no-process',
          'no-process',
          'already-so',
          'not-online',
          'no-database',
          'no-database',
        ),
      'Clients see no outage (assumption: informationStoreNeedsSystemAttendant)': noOutage,
      'The System Attendant stays offline after it is taken offline (rule: take-offline)':
        resourceStates({
          'system-attendant': 'offline',
        }),
      'No resource fails (KB Q171791)': never('resource-failed'),
      'The System Attendant goes offline cleanly in 2 s (assumption: systemAttendantOfflineDuration)':
        firstHappensAt('resource-offline system-attendant', '6s'),
    },
  },
];
