import { describeCount } from '#helpers';
import { defineLogOnlyMessage } from '../../handlers.ts';
import {
  byAdministrator,
  fault,
  redundancyChange,
  repair,
  result,
  turningPoint,
} from '../../core/wording/headlines.ts';
import { describeAssumedDuration, describeDuration } from '../../core/wording/time.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { ReplicationType } from '../../core/scenario/replication-plan.ts';
import type { CopyStatus } from '../../core/scenario/types.ts';
import type { EventMessagesByKind } from '../../subsystem.ts';
import { you } from '../../core/wording/reader-actions.ts';

/** The payloads of replication events. In each, `group` is the ID of the storage group. */
interface ReplicationEvents {
  'replication-service-stopped': { node: string };
  'replication-service-started': { node: string };
  /** `purge` is the log number of a pending mailbox deletion, or `replayed` if already applied. */
  'copy-suspended': { group: string; purge: number | 'replayed' | null };
  'copy-resumed': { group: string; logsToCopy: number; status: CopyStatus };
  /** Copying has stopped for a reason other than suspension. */
  'copying-stopped': { group: string; status: string };
  /** Copying has restarted. The copy is initializing until its first log is copied. */
  'copying-started': { group: string; logsToCopy: number };
  'copy-healthy': { group: string; log: number };
  /** The passive copy has caught up with the active copy. */
  'copy-in-step': { group: string; log: number };
  /** A partly filled log is closed so that it can be copied (a log roll). */
  'quiet-log-closed': { group: string; log: number; quietMs: number };
  'message-written': { group: string; log: number };
  'mailbox-purged': { group: string; log: number };
  /** A user reports a deleted mailbox before the standby copy has replayed the deletion. */
  'purge-noticed': { group: string; afterMs: number };
  'purge-replayed': { group: string; afterMs: number };
  'log-damaged': { group: string; log: number };
  /** A log has failed inspection on every copy attempt. */
  'log-refused': { group: string; log: number; tries: number };
  /** `skippedLogs` counts the uncopied logs that the seed makes unnecessary. */
  'seeding-started': { group: string; takesMs: number; skippedLogs: number };
  'seeding-ended': { group: string };
  'seeding-interrupted': { group: string };
  /** A completed backup has truncated `logs` on the active copy and `logsOnCopy` on the passive. */
  'logs-deleted': {
    group: string;
    logs: number;
    logsOnCopy: number;
    keptForCopy: number;
    hasCopy: boolean;
  };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends ReplicationEvents {}
}

const describeCopyQueue = (logs: number): string =>
  logs > 0
    ? `There ${logs === 1 ? 'is' : 'are'} ${describeCount(logs, 'log')} waiting to be copied`
    : 'No logs are waiting to be copied';

/** The statuses of a copy that is not suspended but receives no logs. */
const NOT_REPLICATING_STATUSES: readonly CopyStatus[] = ['Failed', 'Service Down'];

function whySuspended({ purge }: ReplicationEvents['copy-suspended']): string {
  if (purge === null)
    return 'Logs are no longer copied or replayed. Users are not affected, but new data exists only in the active copy.';
  if (purge === 'replayed')
    return 'You cannot recover the mailbox from the passive copy, because that copy has already replayed the deletion.';
  return `The deletion is in log ${purge}, which has not been replayed yet. To recover the mailbox, replay only the earlier logs into a duplicate of the database.`;
}

export const copyHostKindOf = (
  { copies }: Plan,
  group: string,
): ReplicationType['hostKind'] | undefined => copies.find(({ id }) => id === group)?.kind.hostKind;

/** Returns the word for a copy that is not active. SCR calls it a standby copy. */
export const copyRoleOf = (plan: Plan, group: string): string =>
  copyHostKindOf(plan, group) === 'standby' ? 'standby' : 'passive';

function whyTruncated(
  { keptForCopy, hasCopy }: ReplicationEvents['logs-deleted'],
  isStandby: boolean,
): string {
  const copy = isStandby ? 'the standby copy' : 'the passive copy';
  const step = isStandby ? 'received and inspected' : 'replayed';
  if (keptForCopy > 0)
    return `Exchange cannot delete logs that ${copy} has not yet ${step}, so ${describeCount(keptForCopy, 'log')} must stay on the disk.`;
  return `Exchange can delete a log only after the log has been backed up and its changes have been written to the database file.${hasCopy ? ` In addition, ${copy} must have ${step} the log.` : ''}`;
}

export const replicationEventMessages = {
  'replication-service-stopped': ({ values }) => ({
    ...you('stop', `the Replication service on ${values.node}`),
    headline: fault(`the Replication service stops on ${values.node}`),
    why: 'This service copies logs and replays them into the passive copy. Stopping the service does not affect users.',
  }),
  'replication-service-started': ({ values }) => ({
    ...you('start', `the Replication service on ${values.node}`),
    headline: repair(`the Replication service starts on ${values.node}`),
    why: 'Log copying and replay can now resume.',
  }),
  'copy-suspended': ({ values }) => ({
    ...you('suspend', `replication for ${values.group}`),
    headline: byAdministrator('suspends replication'),
    why: whySuspended(values),
  }),
  'copy-resumed': ({ values: { group, logsToCopy, status } }) => ({
    ...you('resume', `replication for ${group}`),
    headline: byAdministrator('resumes replication'),
    why: NOT_REPLICATING_STATUSES.includes(status)
      ? `The passive copy still cannot receive logs. Exchange reports its status as “${status}”.`
      : `Replication continues from where it stopped, so no reseed is needed. ${describeCopyQueue(logsToCopy)}.`,
  }),
  'copying-stopped': ({ values, why }, plan) => ({
    text: `The passive copy of ${values.group} stops receiving logs`,
    headline: redundancyChange(
      'failed',
      `logs stop reaching the ${copyRoleOf(plan, values.group)} copy`,
    ),
    why: `${why} ${values.status === 'Failed' ? 'The simulation assumes that Exchange reports' : 'Exchange reports'} the copy status as “${values.status}”.`,
  }),
  'copying-started': defineLogOnlyMessage(({ values: { group, logsToCopy } }, { scenario }) => {
    if (scenario.parameters.exchangeServicePack === 0)
      return {
        text: `Log copying starts for ${group}`,
        why: `${describeCopyQueue(logsToCopy)}. If Service Pack 1 is not installed, Exchange can report the passive copy as Healthy before any log has been copied.`,
      };
    return {
      text: `The copy status of ${group} changes to Initializing`,
      headline:
        logsToCopy > 0
          ? undefined
          : {
              ...result('pending', 'the copy is “Initializing” until a log arrives'),
              onlyWithoutOutage: true,
            },
      why:
        logsToCopy > 0
          ? `The status changes to Healthy only after Exchange has copied and inspected at least one log. ${describeCopyQueue(logsToCopy)}.`
          : 'The status becomes Healthy only after Exchange has copied and inspected a new log. On an idle server, this can take many hours.',
    };
  }),
  'copy-healthy': defineLogOnlyMessage(({ values }) => ({
    text: `The passive copy of ${values.group} is healthy`,
    headline: redundancyChange('online', 'a log arrives, so the copy is healthy again'),
    why: 'Exchange has copied a log and checked it for corruption. The log is ready to be replayed into the passive copy.',
  })),
  'copy-in-step': ({ values }, plan) => ({
    text: `The ${copyRoleOf(plan, values.group)} copy of ${values.group} has every closed log`,
    headline: {
      ...redundancyChange('online', 'log copying has caught up'),
      topic: 'copy-healthy',
    },
    why: 'Exchange has copied every log except the current one, which is still open.',
  }),
  'quiet-log-closed': ({ values }) => ({
    text: 'Exchange closes the current log before it is full',
    headline: redundancyChange('pending', 'Exchange closes the log so it can be copied'),
    why: `After ${describeDuration(values.quietMs)} without activity, the current log is closed so that it can be copied. This is called a log roll.`,
  }),
  'message-written': () => ({
    text: 'A message arrives',
    headline: turningPoint('offline', 'a message is written to the current log'),
    why: 'Exchange writes the message to the current log. That log is still open, so it cannot be copied yet.',
  }),
  'mailbox-purged': () => ({
    ...you('permanently delete', 'a mailbox'),
    headline: fault('a mailbox is permanently deleted'),
    why: 'Exchange records the deletion in the current transaction log, like any other change.',
  }),
  'purge-noticed': {
    needsDecision: true,
    describe: ({ values }) => ({
      text: 'A user reports that their mailbox is missing',
      headline: result('pending', 'a user reports the missing mailbox'),
      why: `The deletion went unnoticed for ${describeDuration(values.afterMs)}. The mailbox still exists in the standby copy. Unless you suspend replication, the deletion will be replayed there too.`,
    }),
  },
  'purge-replayed': ({ values: { group, afterMs } }, { copies }) => {
    const { lagLogs = 0, lagTime, hostKind } = copies.find(({ id }) => id === group)?.kind ?? {};
    const lagNote =
      lagLogs > 0 && lagTime === 0
        ? ` The delay occurs because Exchange always holds back the newest ${lagLogs} logs, even if ReplayLagTime is 0.`
        : '';
    return {
      text: `The mailbox is deleted from the ${hostKind === 'standby' ? 'standby' : 'passive'} copy`,
      headline: result(
        'failed',
        `the deletion reaches the ${hostKind === 'standby' ? 'standby' : 'passive'} copy too`,
      ),
      why: `Exchange replayed the deletion after a delay of ${describeDuration(afterMs)}.${lagNote} You can now recover the mailbox only from a backup.`,
    };
  },
  'log-damaged': ({ values }) => ({
    ...you('corrupt', `log ${values.log}, the current transaction log`),
    headline: fault('the current log is corrupted'),
    why: 'Exchange does not read back the logs of a mounted database. It detects the corruption only when the log is replicated and inspected.',
  }),
  'log-refused': ({ values }) => ({
    text: `Log ${values.log} fails inspection`,
    headline: result('failed', 'the copy rejects the corrupt log'),
    why: `The log is still corrupt after ${describeCount(values.tries, 'copy attempt')}. Replication cannot skip a log, so the passive copy must be reseeded.`,
  }),
  'seeding-started': ({ values }) => ({
    ...you('reseed', `the passive copy of ${values.group}`),
    headline: byAdministrator('starts a new copy (reseed)'),
    why: `Exchange copies the entire database while the active copy stays online. ${describeAssumedDuration('seeding', values.takesMs)} There is no usable passive copy until seeding finishes.`,
  }),
  'seeding-ended': ({ values }) => ({
    text: `Seeding of ${values.group} is complete`,
    headline: result('online', 'the whole database has been copied'),
    why: 'Replication resumes automatically, starting with the logs that were written during seeding.',
  }),
  'seeding-interrupted': ({ values, why }) => ({
    text: `Seeding of ${values.group} is interrupted`,
    headline: result('failed', 'the reseed is interrupted'),
    why: `${why} Seeding must be started again.`,
  }),
  'logs-deleted': ({ values }, { copies }) => ({
    text:
      values.logs > 0
        ? `The backup truncates ${describeCount(values.logs, 'log')}`
        : 'The backup does not truncate any logs',
    headline:
      values.keptForCopy > 0
        ? result(
            'pending',
            `the backup ends; ${describeCount(values.keptForCopy, 'log')} must stay for the copy`,
          )
        : result('online', `the backup ends and deletes ${describeCount(values.logs, 'old log')}`),
    why: whyTruncated(
      values,
      copies.find(({ id }) => id === values.group)?.kind.hostKind === 'standby',
    ),
  }),
} satisfies EventMessagesByKind<keyof ReplicationEvents>;
