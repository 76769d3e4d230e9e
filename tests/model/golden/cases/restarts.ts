import type { GoldenCase } from '../sourced-claim.ts';
import {
  all,
  happensTimes,
  happensOnce,
  firstHappensAt,
  inOrder,
  never,
  neverWith,
  noOutage,
  groupOwners,
  resourceStates,
  timeBetween,
} from '../checks.ts';
import { crashJobAt, withJobsGroup } from './generic-service-group.ts';

/** Resource restart policies (KB 947712, cc740098). */
export const restartCases: readonly GoldenCase[] = [
  {
    name: 'resource-fails-four-times-2003',
    cluster: withJobsGroup(),
    actions: crashJobAt('0s', '20s', '40s', '60s'),
    claims: {
      'The next LooksAlive poll detects each crash within 5 s, as the model assumes (rule: fail-resource)':
        all(
          firstHappensAt('resource-failed job', '0s', '5s'),
          firstHappensAt('resource-failed job', '60s', '65s', undefined, 4),
        ),
      'The resource is restarted three times on NODE1 (KB 947712)': all(
        happensTimes(4, 'resource-failed job'),
        happensTimes(3, 'resource-online job', { node: 'NODE1' }),
      ),
      'The restart begins 0.5 s after the failure, as documented for 2012 (Failover Cluster API: RestartDelay (2012))':
        timeBetween('resource-failed job', 'resource-going-online job', '500ms'),
      'The fourth failure moves the whole group (TechNet cc740098)': all(
        happensOnce('failover-started Jobs', '60s', '65s'),
        groupOwners({ Jobs: 'NODE2', EXMBX: 'NODE1' }),
      ),
      'The mailbox server, which is in another group, has no outage (TechNet cc740098)': noOutage,
    },
  },
  {
    name: 'resource-fails-twice-2008',
    cluster: withJobsGroup({ profile: 'windows-server-2008' }),
    actions: crashJobAt('0s', '20s'),
    claims: {
      'By default, the resource is restarted once (KB 947712)': happensTimes(
        1,
        'resource-online job',
        {
          node: 'NODE1',
        },
      ),
      'The second failure moves the group (KB 947712)': happensOnce(
        'failover-started Jobs',
        '20s',
        '25s',
      ),
      'The group ends up on NODE2 (rule: fail-over-group)': groupOwners({ Jobs: 'NODE2' }),
    },
  },
  {
    name: 'failures-further-apart-than-the-restart-period',
    cluster: withJobsGroup(),
    actions: crashJobAt('0s', '5m', '10m', '16m', '21m'),
    claims: {
      'The group does not fail over, because no 15-minute period has more than three restarts (Failover Cluster API: RestartPeriod)':
        never('failover-started'),
      'Every failure is followed by a restart (KB 947712)': happensTimes(5, 'resource-online job'),
      'The group stays on NODE1 (KB 947712)': groupOwners({ Jobs: 'NODE1' }),
    },
  },
  {
    name: 'failing-resource-that-does-not-affect-its-group',
    cluster: withJobsGroup({ resource: { job: { restartAction: 'restart' } } }),
    actions: crashJobAt('0s', '20s', '40s', '60s'),
    claims: {
      'The resource is restarted three times (KB 947712)': happensTimes(3, 'resource-online job'),
      'Only the resource stays failed, and the group does not fail over (TechNet cc740098)': all(
        never('failover-started', 'group-failed'),
        resourceStates({ job: 'failed', base: 'online' }),
      ),
      'The group stays on NODE1 (Failover Cluster API: RestartAction)': groupOwners({
        Jobs: 'NODE1',
      }),
    },
  },
  {
    name: 'failing-resource-that-is-not-restarted',
    cluster: withJobsGroup({ resource: { base: { restartAction: 'leave' } } }),
    actions: ['0s crash base'],
    claims: {
      'A resource that is set not to restart stays failed (Failover Cluster API: RestartAction)':
        all(
          neverWith('resource-going-online base', { attempt: 2 }),
          resourceStates({ base: 'failed' }),
        ),
      'The dependent resource goes offline (KB Q171791)': resourceStates({ job: 'offline' }),
      'The group does not move (Failover Cluster API: RestartAction)': never('failover-started'),
    },
  },
  {
    name: 'provider-failure-takes-its-dependent-offline',
    cluster: withJobsGroup(),
    actions: ['0s crash base'],
    claims: {
      'The dependent goes offline first and comes back after its provider (KB Q171791)': inOrder(
        'resource-failed base',
        'resource-offline job',
        'resource-online base',
        'resource-online job',
      ),
      'The provider is online 1.5 s after it fails, because its dependent goes offline during the 0.5 s restart delay (assumption: genericOfflineDuration)':
        timeBetween('resource-failed base', 'resource-online base', '1.5s'),
      'Both resources end up online (KB Q171791)': resourceStates({
        base: 'online',
        job: 'online',
      }),
    },
  },
];
