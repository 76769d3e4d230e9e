import { describeCount } from '#helpers';
import {
  defineDetailLevelMessage,
  defineLogOnlyMessage,
  defineUndetectedFaultMessage,
} from '../handlers.ts';
import {
  byAdministrator,
  fault,
  reaction,
  result,
  turningPoint,
  type Headline,
} from '../core/wording/headlines.ts';
import {
  groupName,
  nameForUseMidSentence,
  nameOf,
  plainResourceName,
} from '../core/wording/names.ts';
import { describeAssumedDuration, describeDuration } from '../core/wording/time.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { Sentence, EventMessagesByKind } from '../subsystem.ts';
import { sentenceCase } from '../core/wording/sentences.ts';
import { you } from '../core/wording/reader-actions.ts';

interface ExchangeEvents {
  'recovery-started': {
    resource: string;
    logs: number;
    takesMs: number;
    /** The starting point of log replay: the checkpoint, the last backup or the passive copy. */
    after: 'checkpoint' | 'backup' | 'copy';
  };
  'recovery-ended': {
    resource: string;
    logs: number;
    tookMs: number;
    /** True if the replayed logs included the latest write. */
    hasNewest: boolean;
  };
  /** A database page is corrupt but has not been read yet. */
  'database-damaged': { resource: string };
  'backup-started': { resource: string; takesMs: number; isIncremental: boolean };
  'backup-ended': { resource: string };
  /** The database went offline or had a corrupt page, so the backup did not complete. */
  'backup-aborted': { resource: string };
  'restore-started': { resource: string; takesMs: number };
  'restore-interrupted': { resource: string };
  'restore-ended': {
    resource: string;
    logs: number;
    backupAgeMs: number;
    /** True if the logs contain everything written since the backup. */
    hasLogs: boolean;
  };
  /** Routers now send traffic for the IP address to its new node. */
  'address-learned': { group: string; node: string };
  /** Clients lose service. `databasesLeft` counts the databases still available (null if none). */
  'service-lost': { group: string; databasesLeft: number | null };
  /** The number of available databases has changed during an outage. */
  'service-level-changed': { group: string; databasesLeft: number | null };
  'service-restored': {
    group: string;
    outageMs: number;
    /** The standby server that now hosts the mailboxes, or null if they have not moved. */
    server: string | null;
  };
  'clients-reconnected': { clients: number; tookMs: number };
  /** The site's Hub Transport server is lost, together with its queue. */
  'queue-lost': { messages: number };
  'queue-delivered': {
    messages: number;
    longestWaitMs: number;
    /** The location of delayed mail: `senders` for the sending servers, null for the local queue. */
    keptBy: 'senders' | null;
  };
}

declare module '../subsystem.ts' {
  interface EventPayloads extends ExchangeEvents {}
}

function isMailboxServer(plan: Plan, group: string): boolean {
  return plan.mailboxServers.some(({ id }) => id === group);
}

function describeRestoredService(plan: Plan, group: string): string {
  if (!isMailboxServer(plan, group)) return 'All resources in the group are online.';
  const databases = plan.groups[group]?.resources.filter(({ type }) => type === 'mailbox-database');
  return databases?.length === 1
    ? 'Clients can reach the server, and the database is mounted.'
    : 'Clients can reach the server, and all databases are mounted.';
}

/** Explains why logs must be replayed, for each starting point of the replay. */
const REPLAY_REASONS = {
  checkpoint: (logs: string): string =>
    `The database was not shut down cleanly, so Exchange must replay ${logs} to recover the latest changes.`,
  backup: (logs: string): string =>
    `The database was restored from a backup, so Exchange must replay ${logs} to bring it up to date.`,
  copy: (logs: string): string =>
    `Exchange must replay ${logs} from the replay queue before it can mount the database.`,
};

const databaseName = (plan: Plan, id: string): string => nameForUseMidSentence(nameOf(plan, id));

/** Describes how much of the service is available during an outage. */
function describeServiceLevel(
  { values }: { readonly values: ExchangeEvents['service-lost'] },
  plan: Plan,
): Sentence {
  const { length: databaseCount } = plan.dagDatabases;
  if (databaseCount > 0)
    return values.databasesLeft === null
      ? { text: 'All databases are dismounted', why: 'No users can access their mail.' }
      : {
          text: `Only ${values.databasesLeft} of ${databaseCount} databases ${values.databasesLeft === 1 ? 'is' : 'are'} available`,
          why: 'Users whose mailboxes are in a dismounted database cannot access their mail.',
        };
  if (values.databasesLeft !== null)
    return {
      text: `Some users cannot access their mail on ${nameOf(plan, values.group)}`,
      why: `Only ${values.databasesLeft} of ${plan.databases.length} databases ${values.databasesLeft === 1 ? 'is' : 'are'} available. The simulation queues all new mail until every database is available again.`,
    };
  return isMailboxServer(plan, values.group)
    ? {
        text: `Users cannot access their mail${plan.quorum ? ` on server ${nameOf(plan, values.group)}` : ''}`,
        why: `New mail ${plan.scenario.parameters.queueIsLostWithServer ? 'is queued' : 'waits in the transport queue'} until the server is reachable and its database is mounted.`,
      }
    : {
        text: `${sentenceCase(plan, groupName(plan, values.group))} is unavailable to clients`,
        why: 'The simulation assumes that clients cannot connect until all the resources in the group are online.',
      };
}

/** The duration from which log replay is a noticeable part of an outage. */
const LONG_REPLAY = 60_000;

const serviceRestoredHeadline = (service: string, standby: string | null): Headline =>
  result('online', ({ owner }) => {
    const server = standby ?? owner;
    return `${service} is back${server ? `, on ${server}` : ''}`;
  });

export const exchangeEventMessages = {
  'recovery-started'({ values: { resource, logs, takesMs, after } }, plan) {
    return {
      text: `Log replay starts for ${databaseName(plan, resource)}`,
      headline:
        takesMs >= LONG_REPLAY
          ? turningPoint('pending', `Exchange replays ${describeCount(logs, 'log')} to catch up`)
          : undefined,
      why: `${REPLAY_REASONS[after](describeCount(logs, 'log'))} At the assumed replay speed, this takes ${describeDuration(takesMs)}.`,
      ...(after === 'checkpoint' && {
        otherwise: 'If the database had been shut down cleanly, it would have no logs to replay.',
      }),
    };
  },
  'recovery-ended': defineDetailLevelMessage(({ values }, plan) => ({
    text: `Log replay finishes for ${databaseName(plan, values.resource)}`,
    why: `Exchange replayed ${describeCount(values.logs, 'log')}, and the database is consistent again. ${values.hasNewest ? 'No committed transactions were lost.' : 'Data written after the last replayed log is missing.'}`,
  })),
  'database-damaged': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...you('corrupt', `a page of ${databaseName(plan, values.resource)}`),
    headline: fault(`a page of ${plainResourceName(plan, values.resource)} is corrupted`),
    why: `The corruption is not detected until the page is read.${plan.quorum && plan.copies.length === 0 ? ' A failover would not help, because every node uses the same database file.' : ''}`,
  })),
  'backup-started': ({ values }, plan) => ({
    ...you('back up', databaseName(plan, values.resource)),
    headline: byAdministrator('starts a backup'),
    why: `${values.isIncremental ? 'An incremental backup contains only logs, so a restore needs the last full backup and every incremental backup since. ' : ''}The database stays mounted during the backup. ${describeAssumedDuration('the backup', values.takesMs)}${plan.quorum ? ' Moving the group to another node would interrupt the backup.' : ''}`,
  }),
  'backup-ended': ({ values }, plan) => ({
    text: `The backup of ${databaseName(plan, values.resource)} is complete`,
    headline: result('online', 'the backup is complete'),
    why: 'If the log disk is lost, you can still restore the database to its state at the time of this backup.',
  }),
  'backup-aborted': ({ values }, plan) => ({
    text: `The backup of ${databaseName(plan, values.resource)} is interrupted`,
    headline: result('failed', 'the backup fails'),
    why: 'Either the database was dismounted, or the backup could not read a database page or a log. You must run a new backup from the beginning.',
  }),
  'restore-started': ({ values }, plan) => ({
    ...you('restore', `${databaseName(plan, values.resource)} from the last backup`),
    headline: byAdministrator('restores the last backup'),
    why: describeAssumedDuration('copying the backup to the database disk', values.takesMs),
  }),
  'restore-interrupted': ({ values }, plan) => ({
    text: `The restore of ${databaseName(plan, values.resource)} is interrupted`,
    headline: result('failed', 'the restore is interrupted'),
    why: `The server or one of the database’s disks became unavailable${plan.quorum ? ', or the group moved to another node' : ''}. The restore must be started again.`,
  }),
  'restore-ended': ({ values, why }, plan) => ({
    text: `The restore of ${databaseName(plan, values.resource)} is complete`,
    headline: values.hasLogs
      ? reaction('pending', 'the backup has been copied to the disk')
      : result('failed', 'the backup is restored, without the newest mail'),
    why,
  }),
  'address-learned': defineLogOnlyMessage(({ values }, plan) => ({
    text: `Routers now send traffic for ${groupName(plan, values.group)} to ${values.node}`,
    headline: turningPoint('pending', `routers now send clients to ${values.node}`),
    why: 'The routers ignored the new node’s gratuitous ARP broadcast. They kept sending traffic to the previous node until their ARP cache entry expired.',
  })),
  'service-lost': describeServiceLevel,
  'service-level-changed': describeServiceLevel,
  'service-restored': ({ values: { group, outageMs, server } }, plan) => {
    const outage = `The outage lasted ${describeDuration(outageMs)}.`;
    if (plan.dagDatabases.length > 0)
      return {
        text: 'All databases are available again',
        headline: result('online', 'mail is back for all users'),
        why: outage,
      };
    // The diagram of a standalone server does not show the name of its resource group.
    const isStandaloneMailServer = !plan.quorum && plan.mailboxServers.length > 0;
    return {
      text:
        server || isStandaloneMailServer
          ? `Users can access their mail again`
          : `${sentenceCase(plan, groupName(plan, group))} is available again`,
      headline: serviceRestoredHeadline(
        isMailboxServer(plan, group) ? 'mail' : groupName(plan, group),
        server,
      ),
      why: `${server ? `The database is mounted, and the mailboxes are now assigned to ${server}.` : describeRestoredService(plan, group)} ${outage}`,
    };
  },
  'clients-reconnected': ({ values }) => ({
    text:
      values.clients === 1
        ? 'The client has reconnected'
        : `All ${describeCount(values.clients, 'client')} have reconnected`,
    why: `Clients retry at different times. The last one reconnected ${describeDuration(values.tookMs)} after service was restored.`,
  }),
  'queue-lost': ({ values: { messages } }) => ({
    text: 'The site’s Hub Transport server also fails',
    headline:
      messages > 0
        ? turningPoint(
            'failed',
            `${describeCount(messages, 'queued message is', 'queued messages are')} lost`,
          )
        : undefined,
    why: `${messages === 0 ? 'The server’s queue was empty, so no queued mail is lost' : `The server’s queue held ${describeCount(messages, 'message')}, which ${messages === 1 ? 'is' : 'are'} lost`}. From now on, new messages wait on the senders’ mail servers.`,
  }),
  'queue-delivered': ({ values }) => ({
    text: `${values.keptBy === null ? 'The transport queue delivers' : 'The senders’ mail servers deliver'} ${describeCount(values.messages, 'delayed message')}`,
    why: `${values.keptBy === null ? 'This mail was sent during the outage and waited for the queue’s next retry' : 'These servers queued the messages during the outage'}. The longest delay was ${describeDuration(values.longestWaitMs)}.`,
  }),
} satisfies EventMessagesByKind<keyof ExchangeEvents>;
