import { SOURCES } from '../core/parameters/sources.ts';
import type { ParameterValuesOf, Parameter } from '../core/parameters/types.ts';

export const sqlServerParameters = {
  leaseTimeout: {
    label: 'Lease timeout (LeaseTimeout)',
    unit: 'ms',
    default: 20_000,
    range: [1_000, 100_000],
    confidence: 'documented',
    source: SOURCES.leaseAndHealth,
    note: 'Each lease is valid for half of this timeout, and is renewed when a quarter of the timeout has passed. With the default of 20 s, the lease is valid for 10 s and is renewed every 5 s. It therefore expires 5 to 10 s after SQL Server freezes.',
  },
  healthCheckTimeout: {
    label: 'Health check timeout (HealthCheckTimeout)',
    unit: 'ms',
    default: 30_000,
    range: [15_000, 300_000],
    confidence: 'documented',
    source: SOURCES.leaseAndHealth,
    note: 'SQL Server sends health data to the cluster three times per timeout period. If no data arrives within the timeout, the cluster treats SQL Server as failed. The simulation uses the default failure condition level, which is 3.',
  },
  sessionTimeout: {
    label: 'Session timeout between replicas (SESSION_TIMEOUT)',
    unit: 'ms',
    default: 10_000,
    range: [5_000, 120_000],
    confidence: 'documented',
    source: SOURCES.availabilityModes,
    note: 'If a secondary replica does not respond within this time, the primary replica continues without it.',
  },
  requiredSynchronizedSecondaries: {
    label: 'Synchronised secondary replicas required for a commit',
    unit: 'count',
    default: 0,
    range: [0, 8],
    confidence: 'documented',
    source: SOURCES.createAvailabilityGroup,
    note: 'The primary replica can commit transactions only while at least this many secondary replicas are synchronised. In SQL Server 2017 and later, the setting is called REQUIRED_SYNCHRONIZED_SECONDARIES_TO_COMMIT.',
  },
  sqlServerAnswerTimeout: {
    label: 'Time that the cluster waits for SQL Server when restarting an availability group',
    unit: 'ms',
    default: 50_000,
    range: [1_000, 180_000],
    confidence: 'assumption',
    note: 'The simulation’s default of 50 s comes from an example in KB 2833707, in which the cluster’s login to a busy SQL Server instance timed out.',
  },
  primaryOnlineDuration: {
    label: 'Time for a replica to take the primary role',
    unit: 'ms',
    default: 500,
    range: [1, 60_000],
    confidence: 'assumption',
    note: 'The simulation assumes that a responsive replica needs 0.5 s to take or give up the primary role. A real replica takes longer if its databases have many transactions to redo or undo.',
  },
  commitsPerSecond: {
    label: 'Commits per second',
    unit: 'count',
    default: 50,
    range: [1, 10_000],
    confidence: 'assumption',
    note: 'The default is an example workload, chosen so that any data loss is easy to see.',
  },
  asynchronousDelay: {
    label: 'Replication delay of an asynchronous replica',
    unit: 'ms',
    default: 1_000,
    range: [0, 3_600_000],
    confidence: 'assumption',
    note: 'The delay depends on the network and the write workload. If you force a failover to an asynchronous replica, you lose any transactions that have not yet reached it.',
  },
  catchUpSpeed: {
    label: 'Catch-up speed of a replica, as a multiple of the write rate',
    unit: 'count',
    default: 10,
    range: [2, 1_000],
    confidence: 'assumption',
    note: 'On a real server, the catch-up speed depends on the network and the disks.',
  },
  soloCommitNeedsCluster: {
    label: 'Delay commits until the cluster records that a secondary replica is unavailable',
    unit: 'switch',
    default: 1,
    range: [0, 1],
    confidence: 'assumption',
    note: 'Before the primary replica can commit transactions without waiting for a secondary replica, the cluster must record that the secondary is no longer synchronised. Without this record, a failover to the secondary could lose committed transactions. This requirement is inferred from the documentation and has not been tested.',
  },
} as const satisfies Record<string, Parameter>;

declare module '../core/parameters/types.ts' {
  interface Parameters extends ParameterValuesOf<typeof sqlServerParameters> {}
}
