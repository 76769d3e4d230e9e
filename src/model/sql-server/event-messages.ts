import { describeCount, describeList } from '#helpers';
import { groupEventMessages } from '../cluster/groups/event-messages.ts';
import { exchangeEventMessages } from '../exchange/event-messages.ts';
import { defineLogOnlyMessage, defineUndetectedFaultMessage } from '../handlers.ts';
import {
  byAdministrator,
  fault,
  happensTo,
  reaction,
  redundancyChange,
  repair,
  result,
  turningPoint,
  type Headline,
} from '../core/wording/headlines.ts';
import { nameOf } from '../core/wording/names.ts';
import { describeAssumedDuration, describeDuration } from '../core/wording/time.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { EventPayloads, EventMessagesByKind } from '../subsystem.ts';
import { availabilityGroupResourceOf } from './replica.ts';
import { you } from '../core/wording/reader-actions.ts';

interface OnNode {
  readonly node: string;
}

interface SqlServerEvents {
  'sql-server-hung': OnNode;
  /** The process crashes. */
  'sql-server-stopped': OnNode;
  /** An administrator stops the service. */
  'sql-server-shut-down': OnNode;
  'queries-stuck': OnNode;
  /**
   * `leaseEnded` is true if the lease expired while SQL Server was unresponsive. `startedBy` is set
   * if a new process started, and absent if a frozen or stalled process resumed.
   */
  'sql-server-answers': OnNode & {
    /** The time for which SQL Server was unresponsive. */
    stillMs: number;
    leaseEnded: boolean;
    startedBy?: 'administrator' | 'boot';
  };
  /** The lease expires. `isHeard`: the node is not frozen. `isWritten`: an error is logged. */
  'lease-expired': OnNode & { resource: string; isHeard: boolean; isWritten: boolean };
  /** A node that was frozen resumes and finds that the lease has expired. */
  'lease-found-expired': OnNode & { resource: string; lateMs: number };
  'health-silent': OnNode & { resource: string };
  'sql-server-missed': OnNode & { resource: string };
  /** The replica on node `by` has timed out waiting for the replica on `node`. */
  'session-lost': OnNode & { by: string; silentMs: number };
  /** `undone` is the number of commits rolled back because the primary never received them. */
  'session-restored': OnNode & { missing: number; takesMs: number; undone: number };
  'replica-left-behind': OnNode & { by: string };
  'replica-synchronized': OnNode & { by: string };
  /**
   * A replica replaces `before` as primary. `hadFailed` means a restart on the same node. `also` is
   * the primary of another cluster.
   */
  'became-primary': OnNode & {
    before: string;
    hadFailed: boolean;
    isForced: boolean;
    also?: string;
  };
  /**
   * A failover is forced. `gone` counts the confirmed commits that the new primary lacks, and
   * `regained` counts the commits that it still has although an earlier forced failover lost them.
   */
  'failover-forced': OnNode & { gone: number; regained: number };
  /**
   * A replica learns that a failover to `by` was forced. `own` counts its commits that `by` lacks.
   * `gone` and `regained` correct the loss, by the commits that either side has confirmed since.
   */
  'forced-failover-found': OnNode & { by: string; own: number; gone: number; regained: number };
  /** A secondary replica cannot take over automatically. `obstacle` is the first reason. */
  'takeover-refused': OnNode & { obstacle: 'not-synchronized' | 'asynchronous' | 'manual' };
  'replica-suspended': OnNode;
  /** Data movement resumes. `own` counts the commits that the primary does not have. */
  'replica-resumed': OnNode & { own: number };
}

declare module '../subsystem.ts' {
  interface EventPayloads extends SqlServerEvents {}
}

/** General events whose messages are reworded for an availability group. */
type RewordedEventKind = 'service-lost' | 'service-restored' | 'group-left-offline';

const hasAvailabilityGroup = ({ scenario }: Plan): boolean => scenario.replicas.length > 0;

/** True if an availability group stays offline because of SQL Server, not a paused node. */
const isBlockedBySqlServer = (
  { paused }: EventPayloads['group-left-offline'],
  plan: Plan,
): boolean => hasAvailabilityGroup(plan) && paused === '';

const availabilityGroupName = (plan: Plan): string => availabilityGroupResourceOf(plan).group.name;

/**
 * The SQL Server error numbers for an expired lease (19407), late renewal by SQL Server (19419) or
 * by the cluster service (19421), and connection timeouts between replicas. They come from the
 * documentation page of each error.
 */
const SQL_SERVER_LATE_ERRORS = [19407, 19419];
const CLUSTER_LATE_ERRORS = [19407, 19421];
const SESSION_TIMEOUT_ERRORS = [35206];
const CONNECTION_CLOSED_ERRORS = [35267];

/** Returns a labelled list, with a leading space, of the errors in the SQL Server error log. */
const describeErrors = (ids: readonly number[]): string =>
  ` SQL Server logs error${ids.length > 1 ? 's' : ''} ${describeList(ids.map(String))}.`;

const FAILOVER_OBSTACLE_MESSAGES = {
  'not-synchronized':
    'This replica is not synchronised, so a failover could lose data. SQL Server fails over automatically only to a synchronised replica.',
  asynchronous:
    'Commits to this replica are asynchronous, so it might be missing transactions. It can become the primary replica only through a forced failover.',
  manual:
    'The failover mode of this replica or of the previous primary replica is Manual, so an administrator must start the failover. Automatic failover requires both replicas to be set to Automatic.',
} as const;

const sqlServerFault = (verb: string, node: string): Headline =>
  fault({ part: node, text: ({ parts }) => `SQL Server ${verb} on ${describeList(parts)}` });

export const sqlServerEventMessages = {
  'sql-server-hung': defineUndetectedFaultMessage(({ values }) => ({
    text: `SQL Server freezes on ${values.node}`,
    headline: sqlServerFault('freezes', values.node),
    why: 'This can happen while SQL Server writes a memory dump. Windows keeps running, so the node still sends heartbeats.',
  })),
  'sql-server-stopped': defineUndetectedFaultMessage(({ values }) => ({
    text: `SQL Server crashes on ${values.node}`,
    headline: sqlServerFault('crashes', values.node),
    why: 'Only SQL Server has stopped. Windows keeps running, so the node still sends heartbeats.',
  })),
  'sql-server-shut-down': defineUndetectedFaultMessage(({ values }) => ({
    ...you('stop', `SQL Server on ${values.node}`),
    headline: sqlServerFault('is stopped', values.node),
    why: 'Stopping the service is not a planned failover. On the primary replica, it counts as a failure at every failure condition level.',
  })),
  'queries-stuck': defineUndetectedFaultMessage(({ values }) => ({
    text: `The SQL Server health check on ${values.node} stalls`,
    headline: fault(`SQL Server’s health check stalls on ${values.node}`),
    why: 'An unresponsive disk can block writes and stall the health check (sp_server_diagnostics). The lease does not expire, because a separate thread renews it.',
  })),
  'sql-server-answers': {
    sqlErrorNumbers: ({ values }) => (values.leaseEnded ? SQL_SERVER_LATE_ERRORS : []),
    describe: ({ values: { node, stillMs, leaseEnded, startedBy } }) =>
      startedBy
        ? {
            ...(startedBy === 'boot'
              ? { text: `SQL Server starts on ${node}` }
              : you('start', `SQL Server on ${node}`)),
            headline: repair(`SQL Server starts on ${node}`),
            why: `SQL Server was unavailable for ${describeDuration(stillMs)}.`,
          }
        : {
            text: `SQL Server on ${node} starts responding again`,
            headline: repair(`SQL Server on ${node} responds again`),
            why: `SQL Server was unresponsive for ${describeDuration(stillMs)}.${leaseEnded ? ` It now detects that its lease with the cluster has expired.${describeErrors(SQL_SERVER_LATE_ERRORS)}` : ''}`,
          },
  },
  'lease-expired': {
    explainsOutage: true,
    sqlErrorNumbers: ({ values }) => (values.isWritten ? CLUSTER_LATE_ERRORS : []),
    describe: ({ values: { node, isHeard, isWritten } }, plan) =>
      isHeard
        ? {
            text: `The lease for ${availabilityGroupName(plan)} expires`,
            headline: result('failed', `${node}’s lease as primary expires`),
            why: `A replica remains primary only while SQL Server keeps renewing its lease. On ${node}, the lease was not renewed within ${describeDuration(plan.scenario.parameters.leaseTimeout / 2)} (half of LeaseTimeout).${isWritten ? describeErrors(CLUSTER_LATE_ERRORS) : ' SQL Server is unresponsive, so it cannot log the expiry until it recovers.'}`,
          }
        : {
            text: `The lease for ${availabilityGroupName(plan)} expires while ${node} is frozen`,
            headline: reaction('failed', `${node}’s lease as primary expires unnoticed`),
            why: `The lease is monitored by SQL Server and the cluster’s resource host on ${node}. Both are frozen, so neither detects that the lease has expired.`,
          },
  },
  'lease-found-expired': {
    explainsOutage: true,
    sqlErrorNumbers: () => SQL_SERVER_LATE_ERRORS,
    describe: ({ values }, plan) => ({
      text: `${values.node} starts responding again and gives up the primary role for ${availabilityGroupName(plan)}`,
      headline: result('failed', `${values.node} finds its lease expired and steps down`),
      why: `${values.node}’s lease expired ${describeDuration(values.lateMs)} ago. Since then, another replica might have become the primary.${describeErrors(SQL_SERVER_LATE_ERRORS)}`,
    }),
  },
  'health-silent': {
    explainsOutage: true,
    describe: ({ values }, { scenario: { parameters } }) => ({
      text: `The SQL Server health check on ${values.node} times out`,
      headline: result('failed', 'the health check times out'),
      why: `SQL Server normally reports its health every ${describeDuration(parameters.healthCheckTimeout / 3)}. The cluster service has received no report for ${describeDuration(parameters.healthCheckTimeout)}.`,
    }),
  },
  'sql-server-missed': {
    explainsOutage: true,
    describe: ({ values }) => ({
      text: `The cluster detects that SQL Server on ${values.node} has stopped`,
      headline: result('failed', 'the cluster notices that SQL Server has stopped'),
      why: 'Once per heartbeat interval (every second by default), the cluster service checks whether SQL Server is running.',
    }),
  },
  'session-lost': {
    // Commits do not wait for an asynchronous replica, so losing one matters less.
    logLevel: ({ subject }, { scenario, parts }) =>
      scenario.replicas[parts[subject]?.index ?? 0]?.commits === 'synchronous'
        ? 'decision'
        : 'step',
    sqlErrorNumbers: ({ values }) =>
      values.silentMs === 0 ? CONNECTION_CLOSED_ERRORS : SESSION_TIMEOUT_ERRORS,
    describe: ({ values: { by, node, silentMs } }) => ({
      text: `${by} loses its connection to the replica on ${node}`,
      why:
        silentMs === 0
          ? `${node} closed the connection, so ${by} detects the loss without waiting for the session timeout.${describeErrors(CONNECTION_CLOSED_ERRORS)}`
          : `${node} has not responded for ${describeDuration(silentMs)}, so the session times out. A session timeout does not cause a failover.${describeErrors(SESSION_TIMEOUT_ERRORS)}`,
    }),
  },
  'session-restored': defineLogOnlyMessage(({ values: { node, missing, takesMs, undone } }) => ({
    text: `${node} reconnects to the primary replica`,
    why: `${undone === 0 ? node : `${node} rolls back ${describeCount(undone, 'transaction')} that the primary replica never received. After the rollback, it`} ${
      missing === 0
        ? 'is not missing any transactions.'
        : `must copy ${describeCount(missing, 'transaction')} that it missed. ${describeAssumedDuration('catching up', takesMs)}`
    }`,
  })),
  'replica-left-behind': ({ values: { by, node } }) => ({
    text: `${by} stops waiting for ${node} to acknowledge commits`,
    headline: turningPoint('pending', `${by} stops waiting for ${node}`),
    why: `${node} is no longer synchronised, so it cannot take over automatically until it catches up.`,
  }),
  'replica-synchronized': ({ values: { node, by } }) => ({
    text: `${node} is synchronised again`,
    headline: redundancyChange(
      'online',
      happensTo(node, 'is synchronised again', 'are synchronised again'),
    ),
    why: `${node} now has all the changes from ${by} and can take over without losing data.`,
  }),
  'became-primary'({ values: { node, before, hadFailed, isForced, also } }, plan) {
    if (also)
      return {
        text: `${node} becomes a second primary replica`,
        headline: result('failed', `split-brain: ${node} is also primary`),
        why: `${also} is the primary replica in a separate cluster, and neither knows of the other. Each confirms transactions that the other never receives.`,
      };
    return isForced
      ? {
          text: `${node} becomes the primary replica`,
          why: 'After a forced failover, SQL Server suspends replication to the other replicas in the cluster. A replica that is cut off does not know of the failover.',
        }
      : before === ''
        ? {
            text: `${availabilityGroupName(plan)} is online again on ${node}`,
            why: hadFailed
              ? 'The cluster restarted the availability group on the same node, so there was no failover. The restart disconnected all clients.'
              : `${node} was already the primary replica, so no transactions are lost.`,
          }
        : {
            text: `${node} becomes the primary replica`,
            why: `${node} was synchronised, so it has every committed transaction.`,
          };
  },
  'failover-forced': ({ values: { node, gone } }) => ({
    ...you('force', `a failover to ${node}`),
    headline: byAdministrator(`forces a failover to ${node}`),
    why:
      gone === 0
        ? `${node} has every committed transaction, so no data is lost. The other replicas receive no updates until an administrator resumes replication.`
        : `${node} never received the last ${gone === 1 ? 'committed transaction' : describeCount(gone, 'committed transaction')}. Replication to the other replicas is suspended. Another replica might still have the missing data. Recover that data before you resume replication, or it will be discarded.`,
  }),
  'forced-failover-found': ({ values: { node, by, own } }) => ({
    text: `${node} learns of the forced failover to ${by}`,
    headline: turningPoint(
      'pending',
      happensTo(node, 'rejoins as a suspended secondary', 'rejoin as suspended secondaries'),
    ),
    why: `${node} becomes a secondary replica, and its databases are suspended.${own === 0 ? '' : ` It has ${describeCount(own, 'transaction')} that ${by} lacks. Save that data before you resume replication, or it will be discarded.`}`,
  }),
  'takeover-refused': {
    explainsOutage: true,
    describe: ({ values: { node, obstacle } }) => ({
      text: `${node} cannot take over automatically`,
      headline: result(
        'failed',
        `${node} cannot take over: ${obstacle === 'manual' ? 'failover is manual' : 'it might be missing data'}`,
      ),
      why: FAILOVER_OBSTACLE_MESSAGES[obstacle],
    }),
  },
  'replica-suspended': defineUndetectedFaultMessage(({ values: { node } }, { scenario }) => {
    const replica = scenario.replicas.find((candidate) => candidate.node === node);
    const waiting = replica?.commits === 'synchronous' ? ' and no longer waits for it' : '';
    const effect =
      replica?.failover === 'automatic'
        ? `Automatic failover to ${node} is no longer possible.`
        : `${node} falls behind until you resume data movement.`;
    return {
      ...you('suspend', `data movement to ${node}`),
      headline: byAdministrator(`suspends replication to ${node}`),
      why: `The primary replica stops sending transactions to ${node}${waiting}. ${effect}`,
    };
  }),
  'replica-resumed': ({ values: { node, own } }) => ({
    ...you('resume', `data movement to ${node}`),
    headline: byAdministrator(`resumes replication to ${node}`),
    why:
      own === 0
        ? `${node} receives the transactions that it missed.`
        : `${node} rolls back ${describeCount(own, 'transaction')} that the primary replica does not have, and then receives the transactions that it missed.`,
  }),
  'service-lost': (event, plan) =>
    hasAvailabilityGroup(plan)
      ? {
          text: `Clients cannot write to ${nameOf(plan, event.values.group)}`,
          why: 'New transactions either wait or fail with an error.',
        }
      : exchangeEventMessages['service-lost'](event, plan),
  'service-restored': (event, plan) =>
    hasAvailabilityGroup(plan)
      ? {
          text: `${nameOf(plan, event.values.group)} accepts writes again`,
          headline: result('online', ({ owner }) => `writes resume${owner ? `, on ${owner}` : ''}`),
          why: `Writes were unavailable for ${describeDuration(event.values.outageMs)}.`,
        }
      : exchangeEventMessages['service-restored'](event, plan),
  'group-left-offline': {
    explainsOutage: true,
    logLevel: ({ values }, plan) => (isBlockedBySqlServer(values, plan) ? 'detail' : 'decision'),
    describe: (event, plan) =>
      isBlockedBySqlServer(event.values, plan)
        ? {
            text: `${nameOf(plan, event.values.group)} stays offline`,
            why: 'SQL Server allows only certain nodes to take over the availability group, and none of those nodes is available.',
          }
        : groupEventMessages['group-left-offline'](event, plan),
  },
} satisfies EventMessagesByKind<keyof SqlServerEvents | RewordedEventKind>;
