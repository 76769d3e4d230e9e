import type { GoldenCase } from '../sourced-claim.ts';
import { happensTimes, happensOnce, firstHappensAt, inOrder, outcome } from '../checks.ts';

/** Latent faults that show only when a resource next starts. */
export const startFaultCases: readonly GoldenCase[] = [
  {
    name: 'computer-object-is-deleted-and-the-group-is-moved-2008',
    cluster: { profile: 'windows-server-2008' },
    actions: [
      '0s refuse network-name object-deleted',
      '1h move EXMBX NODE2',
      '2h repair network-name',
    ],
    claims: {
      'The network name stays online until the group is moved (KB 950805)': happensOnce(
        'service-lost',
        '1h',
      ),
      'The network name fails to start twice on each node (KB 950805)': happensTimes(
        4,
        'start-refused network-name',
      ),
      'After the computer object is restored, the hourly retry brings the network name online (Failover Cluster API: RetryPeriodOnFailure)':
        inOrder('start-repaired network-name', 'resource-retried network-name', 'service-restored'),
    },
  },
  {
    name: 'store-hangs-when-it-starts-on-one-node',
    cluster: {},
    actions: ['0s refuse information-store hangs NODE2', '1m move EXMBX NODE2'],
    claims: {
      'The store fails after a pending timeout of three minutes (TechNet bb124063)': firstHappensAt(
        'resource-failed information-store',
        '4m',
        '4.5m',
      ),
      'The store hangs on its first start and on each of three restarts (Failover Cluster API: RestartPeriod)':
        happensTimes(4, 'start-refused information-store', { reason: 'hangs', node: 'NODE2' }),
      'The group stays on NODE2 with the service down (Failover Cluster API: RestartPeriod)':
        outcome('down on NODE2'),
    },
  },
];
