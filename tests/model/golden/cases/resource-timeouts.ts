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
  refuses,
  resourceStates,
  timeBetween,
  happensWith,
} from '../checks.ts';

const minute = 60_000;

/** Returns a cluster with a one-service group that takes `onlineDuration` to come online. */
const withSlowJob = (onlineDuration: number, overrides: ClusterOptions = {}): ClusterOptions => ({
  generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
  ...overrides,
  resource: {
    ...overrides.resource,
    job: {
      onlineDuration,
      restartAction: 'restart',
      ...overrides.resource?.['job'],
      properties: { RestartThreshold: 0, ...overrides.resource?.['job']?.properties },
    },
  },
});

const offlineThenOnline = ['0s take-offline Jobs', '1m bring-online Jobs'];

/** Pending timeouts, delayed retries and AND/OR dependencies. */
export const resourceTimeoutCases: readonly GoldenCase[] = [
  {
    name: 'resource-takes-longer-than-its-pending-timeout',
    cluster: withSlowJob(4 * minute),
    actions: offlineThenOnline,
    claims: {
      'The resource fails after 180 s without reporting progress (Failover Cluster API: PendingTimeout)':
        happensOnce('resource-failed job', '240s', '240s', { how: 'time-out' }),
      'The resource never comes online (Failover Cluster API: PendingTimeout)':
        never('resource-online job'),
      'The resource stays failed (Failover Cluster API: RestartAction)': resourceStates({
        job: 'failed',
      }),
    },
  },
  {
    name: 'resource-is-given-a-longer-pending-timeout-2003',
    cluster: withSlowJob(8 * minute),
    actions: ['0s set job.PendingTimeout 10m', ...offlineThenOnline],
    claims: {
      'With a ten-minute PendingTimeout, the resource comes online after eight minutes (Failover Cluster API: PendingTimeout)':
        happensOnce('resource-online job', '540s'),
      'No resource fails (assumption: deadlockTimeout)': never('resource-failed'),
      'The resource stays online (Failover Cluster API: PendingTimeout)': resourceStates({
        job: 'online',
      }),
    },
  },
  {
    name: 'resource-is-given-a-longer-pending-timeout-2008',
    cluster: withSlowJob(8 * minute, { profile: 'windows-server-2008' }),
    actions: [
      '0s set job.PendingTimeout 10m',
      '0s set job.RetryPeriodOnFailure 4294967295ms',
      ...offlineThenOnline,
    ],
    claims: {
      'The resource monitor call times out after five minutes regardless of PendingTimeout (Failover Cluster API: DeadlockTimeout)':
        happensOnce('resource-failed job', '360s', '360s', { how: 'time-out' }),
      'The resource never comes online (Failover Cluster API: DeadlockTimeout)':
        never('resource-online job'),
      'The resource is not retried, because 0xFFFFFFFF means never (Failover Cluster API: RetryPeriodOnFailure)':
        all(never('resource-retried'), resourceStates({ job: 'failed' })),
    },
  },
  {
    name: 'database-replays-logs-for-longer-than-the-timeout',
    cluster: { parameters: { checkpointDepthLogs: 400 } },
    actions: ['0s power-off NODE1'],
    claims: {
      'Replaying 400 logs for 200 s does not hit the 180 s timeout, because the model applies the Exchange 2003 exemption for a starting store (TechNet bb124063)':
        all(timeBetween('recovery-started', 'recovery-ended', '200s'), never('resource-failed')),
      'Log replay accounts for 200 s of the outage of 234 to 235.2 s (TechNet bb124063)': outage(
        '234s',
        '235.2s',
      ),
      'The outage is within the published range of seconds to a few minutes (itprotoday, Identifying Cluster Failover Times)':
        outage('5s', '5m'),
      'The mailbox server comes online on NODE2 (TechNet bb124063)': outcome('online on NODE2'),
    },
  },
  {
    name: 'database-takes-too-long-to-dismount',
    cluster: { parameters: { databaseDismountDuration: 10 * minute } },
    actions: ['0s move EXMBX NODE2'],
    claims: {
      'The database is terminated after 180 s, because going offline is not exempt from the timeout (Exchange 2003) (TechNet bb124063)':
        happensOnce('resource-offline mailbox-database', '180s'),
      'The other node replays the logs after the unclean stop (TechNet bb124063)': timeBetween(
        'recovery-started',
        'recovery-ended',
        '10s',
      ),
      'The outage is the 180 s timeout, 5 s to go offline and 25 s to come online (rule: answer-clients)':
        outage('210s'),
    },
  },
  {
    name: 'failed-resource-is-tried-again-after-an-hour-2008',
    cluster: {
      profile: 'windows-server-2008',
      generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
      resource: { job: { restartAction: 'restart', properties: { RestartThreshold: 0 } } },
    },
    actions: ['0s crash job'],
    until: '2h',
    claims: {
      'The resource stays failed until the retry (KB 947712)': resourceStates(
        { job: 'failed' },
        '59m',
      ),
      'The resource is retried an hour after it fails (Failover Cluster API: RetryPeriodOnFailure)':
        timeBetween('resource-failed job', 'resource-retried job', '1h'),
      'The retry brings the resource online (Failover Cluster API: RetryPeriodOnFailure)':
        resourceStates({
          job: 'online',
        }),
    },
  },
  {
    name: 'failed-resource-is-retried-after-a-custom-period-2008',
    cluster: {
      profile: 'windows-server-2008',
      generic: [{ id: 'Jobs', owner: 'NODE1', resources: { job: [] } }],
      resource: { job: { properties: { RestartThreshold: 0 } } },
    },
    actions: [
      '0s set job.RestartAction restart',
      '1s set job.RetryPeriodOnFailure 14m',
      '2s set job.RetryPeriodOnFailure 20m',
      '3s set job.RestartPeriod 30m',
      '10s crash job',
    ],
    claims: {
      'A RetryPeriodOnFailure below RestartPeriod is refused, and so is a RestartPeriod above RetryPeriodOnFailure (Failover Cluster API: RetryPeriodOnFailure)':
        all(refuses('below-restart-period', 'above-retry-period'), happensTimes(2, 'property-set')),
      'With RestartAction set to restart, the failure does not move the group (Failover Cluster API: RestartAction)':
        never('failover-started', 'group-failed'),
      'The resource is retried 20 minutes after it fails (Failover Cluster API: RetryPeriodOnFailure)':
        timeBetween('resource-failed job', 'resource-retried job', '20m'),
      'The retry brings the resource online (Failover Cluster API: RetryPeriodOnFailure)':
        resourceStates({
          job: 'online',
        }),
    },
  },
  {
    name: 'or-dependency-needs-one-provider-2008',
    cluster: {
      profile: 'windows-server-2008',
      generic: [
        { id: 'Jobs', owner: 'NODE1', resources: { one: [], other: [], either: ['one', 'other'] } },
      ],
      resource: {
        either: { dependsOnAny: true },
        one: { restartAction: 'leave' },
        other: { restartAction: 'leave' },
      },
    },
    actions: ['0s crash one', '5m crash other'],
    claims: {
      'A resource with an OR dependency (from Windows Server 2008) stays online with one of two providers (TechNet bb629581)':
        resourceStates({ one: 'failed', other: 'online', either: 'online' }, '299s'),
      'The resource goes offline when both providers have failed (KB Q171791)': resourceStates({
        one: 'failed',
        other: 'failed',
        either: 'offline',
      }),
      'Only the two providers are reported as failed (KB Q171791)': happensTimes(
        2,
        'resource-failed',
      ),
    },
  },
  {
    name: 'and-dependency-needs-both-providers',
    cluster: {
      generic: [
        { id: 'Jobs', owner: 'NODE1', resources: { one: [], other: [], both: ['one', 'other'] } },
      ],
      resource: { one: { restartAction: 'leave' } },
    },
    actions: ['0s crash one'],
    claims: {
      'On Windows Server 2003, a resource needs all of its providers (TechNet bb629581)':
        resourceStates({
          one: 'failed',
          other: 'online',
          both: 'offline',
        }),
      'The next poll detects the crash, as the model assumes (rule: fail-resource)': firstHappensAt(
        'resource-failed one',
        '0s',
        '5s',
      ),
      'The crash is reported as the first failure of the resource (KB Q171791)': happensWith(
        'resource-failed one',
        { failures: 1 },
      ),
    },
  },
];
