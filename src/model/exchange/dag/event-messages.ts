import { capitalised, describeCount, describeList } from '#helpers';
import { describeLogsAgainstLimit } from '../activation/event-messages.ts';
import { defineLogOnlyMessage, defineUndetectedFaultMessage } from '../../handlers.ts';
import {
  byAdministrator,
  fault,
  happensTo,
  repair,
  result,
  turningPoint,
} from '../../core/wording/headlines.ts';
import { describeAssumedDuration, describeDuration } from '../../core/wording/time.ts';
import { databaseCopyId } from '../../core/scenario/components.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { EventMessagesByKind } from '../../subsystem.ts';
import { you } from '../../core/wording/reader-actions.ts';

interface CopyValues {
  readonly database: string;
  readonly node: string;
}
interface CopySelectionValues extends CopyValues {
  readonly missing: number;
  readonly accepted: number;
  /** True if the active copy is unreachable, so that the members know only some of the missing logs. */
  readonly isApart: boolean;
}

interface DagEvents {
  'copy-disk-failed': CopyValues;
  'copy-disk-replaced': CopyValues & { readonly canReseed: boolean };
  'copy-reseed-started': CopyValues & { readonly takesMs: number; readonly wasRemoved: boolean };
  'copy-reseed-ended': CopyValues & { readonly isComplete: boolean };
  'database-restore-started': CopyValues & { readonly takesMs: number };
  /** A restore from backup has ended. `missing` counts the logs written after the backup. */
  'database-restore-ended': CopyValues & { readonly isComplete: boolean; readonly missing: number };
  /** No copy can be mounted. `obstacles` says why, such as `MBX1:unavailable MBX2:suspended`. */
  'no-copy-found': { readonly database: string; readonly obstacles: string };
  'copy-disk-filled': { readonly copy: string; readonly for: string };
  'copy-disk-emptied': { readonly copy: string };
  /**
   * A copy is chosen for failover. `from` is the server that supplied its last logs, or empty.
   * `regained` counts the logs that it still has although an earlier failover gave them up.
   */
  'copy-selected': CopySelectionValues & {
    readonly replayMs: number;
    readonly from: string;
    readonly regained: number;
  };
  'copy-refused': CopySelectionValues & { readonly isBlocked: boolean };
  'loss-accepted': CopyValues & { readonly missing: number };
  /** An outdated copy lacks the mail that another site has received since a switchover. */
  'copy-mounted': CopyValues & { readonly also: string; readonly isOutdated?: boolean };
  'copy-dismounted': CopyValues & { readonly wasMounted: boolean };
  'database-copy-suspended': CopyValues;
  'database-copy-blocked': CopyValues;
  'database-copy-resumed': CopyValues & { readonly isSuspended: boolean };
  'database-copy-removed': CopyValues;
  'mount-permitted': { readonly node: string };
  'member-left-out': { readonly node: string };
  'member-taken-back': { readonly node: string };
  'purged-by-mistake': { readonly database: string };
  /** A lagged copy starts its automatic play-down. */
  'late-copy-hurried': { readonly copy: string };
  'purge-replayed-late': { readonly copy: string; readonly afterMs: number };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends DagEvents {}
}

/** The name of a database copy in an event message, such as `DB1 on MBX2`. */
function copyName({ scenario }: Plan, id: string): string {
  for (const { id: database, copies } of scenario.databases) {
    const copy = copies.find(({ node }) => databaseCopyId(database, node) === id);
    if (copy) return `${database} on ${copy.node}`;
  }
  return id;
}

const OBSTACLE_PHRASES: Readonly<Record<string, readonly [one: string, several: string]>> = {
  unavailable: ['is unavailable', 'are unavailable'],
  suspended: ['is suspended', 'are suspended'],
  failed: ['is on a failed disk', 'are on failed disks'],
  full: ['has run out of disk space', 'have run out of disk space'],
  empty: ['must be reseeded', 'must be reseeded'],
  seeding: ['is not fully seeded', 'are not fully seeded'],
  dac: ['is blocked by DAC mode', 'are blocked by DAC mode'],
};

/** Explains why none of the copies can be mounted. */
function describeObstacles(obstacles: string): string {
  const entries = obstacles.split(' ').map((entry) => entry.split(':'));
  const clauses = Object.entries(OBSTACLE_PHRASES).flatMap(([obstacle, [singular, plural]]) => {
    const nodes = entries.flatMap(([node = '', nodeObstacle]) =>
      nodeObstacle === obstacle ? node : [],
    );
    if (nodes.length === 0) return [];
    return nodes.length === 1
      ? `the copy on ${describeList(nodes)} ${singular}`
      : `the copies on ${describeList(nodes)} ${plural}`;
  });
  return clauses.map((clause) => `${capitalised(clause)}.`).join(' ');
}

function describeSelectionOrder(maxMissingLogs: number): string {
  return maxMissingLogs === 0
    ? 'When AutoDatabaseMountDial is set to Lossless, Active Manager tries the copies in order of activation preference.'
    : 'If several copies are equally up to date, Active Manager selects the one with the lowest activation preference number.';
}

function describeSelection({
  missing,
  accepted,
  isApart,
  replayMs,
  from,
}: DagEvents['copy-selected']): string {
  if (replayMs >= 60_000)
    return `This is the best copy available for automatic activation. Before it can be mounted, it must replay its queued logs, which takes ${describeDuration(replayMs)}.`;
  if (isApart)
    return `Active Manager cannot reach the active copy, so it cannot tell how many logs are missing from the selected copy.${missing > 0 ? ` In fact, it lacks ${describeCount(missing, 'log')}.` : ''}`;
  return missing === 0
    ? `This copy is not missing any logs.${from === '' ? '' : ` ${from} was still reachable, so Exchange copied the most recent logs from that server.`} ${describeSelectionOrder(accepted)}`
    : `This is the best copy available for automatic activation. It is missing ${describeLogsAgainstLimit(missing, accepted)}.`;
}

export const dagEventMessages = {
  'copy-disk-replaced': ({ values }) => ({
    ...you('replace', `the ${values.database} disk on ${values.node}`),
    headline: repair(`the ${values.database} disk on ${values.node} is replaced`),
    why: values.canReseed
      ? 'The new disk is empty, so the copy must be reseeded.'
      : 'The new disk is empty, and no other copy has the data. The database must be restored from a backup.',
  }),
  'copy-reseed-started': ({ values: { database, node, takesMs, wasRemoved } }) => ({
    ...you('reseed', `the copy of ${database} on ${node}`),
    headline: byAdministrator(`reseeds ${node}’s copy of ${database}`),
    why: `${wasRemoved ? 'Add' : 'Update'}-MailboxDatabaseCopy copies the whole database from the active copy. ${describeAssumedDuration('the reseed', takesMs)}`,
  }),
  'copy-reseed-ended': ({ values: { database, node, isComplete } }) => ({
    text: `The reseed of ${database} on ${node} is ${isComplete ? 'complete' : 'interrupted'}`,
    headline: isComplete
      ? result('online', `${node} has a copy of ${database} again`)
      : result('failed', `the reseed of ${database} is interrupted`),
    why: isComplete
      ? 'Log shipping now keeps the copy up to date.'
      : 'The copy can no longer receive data from the active copy. The reseed must be started again.',
  }),
  'database-restore-started': ({ values }) => ({
    ...you('restore', `${values.database} from backup on ${values.node}`),
    headline: byAdministrator(`restores ${values.database} from backup`),
    why: describeAssumedDuration('the restore', values.takesMs),
  }),
  'database-restore-ended': ({ values: { database, node, isComplete, missing } }) => ({
    text: `The restore of ${database} is ${isComplete ? 'complete' : 'interrupted'}`,
    headline: result(
      isComplete ? 'pending' : 'failed',
      `the restore of ${database} is ${isComplete ? 'complete' : 'interrupted'}`,
    ),
    why: isComplete
      ? `The simulation assumes that the backup dates from the start of the scenario. ${missing === 0 ? 'No logs have been written since the backup.' : `The ${describeCount(missing, 'log')} written since the backup ${missing === 1 ? 'was' : 'were'} lost when the disks failed.`}`
      : `${node} stopped running. The restore must be started again.`,
  }),
  'no-copy-found': {
    explainsOutage: true,
    describe: ({ values }) => ({
      text: `Active Manager cannot mount any copy of ${values.database}`,
      headline: turningPoint(
        'failed',
        happensTo(
          values.database,
          'cannot be mounted on any server',
          'cannot be mounted',
          'databases',
        ),
      ),
      why: describeObstacles(values.obstacles),
    }),
  },
  'copy-disk-failed': defineUndetectedFaultMessage(({ values }) => ({
    ...you('simulate a failure of', `the ${values.database} disk on ${values.node}`),
    headline: fault(`the ${values.database} disk on ${values.node} fails`),
    why: 'The database file and the logs on that disk are lost.',
  })),
  'copy-disk-filled': {
    explainsOutage: true,
    describe: ({ values }, plan) => ({
      text: `The disk that holds ${copyName(plan, values.copy)} is full`,
      headline: result('failed', `logs fill the disk of ${copyName(plan, values.copy)}`),
      why: `Transaction logs have filled the disk. Exchange cannot delete old logs, because the copy of ${copyName(plan, values.for)} still needs them.`,
    }),
  },
  'copy-disk-emptied': defineLogOnlyMessage(({ values }, plan) => ({
    text: `The disk that holds ${copyName(plan, values.copy)} has free space again`,
    headline: turningPoint('online', 'Exchange deletes the old logs'),
    why: 'The database copies no longer need the old logs, so Exchange deletes them.',
  })),
  'copy-selected': ({ values }) => ({
    text: `Active Manager selects the copy of ${values.database} on ${values.node}`,
    headline: turningPoint('pending', {
      part: values.database,
      text: ({ parts }) =>
        parts.length > 1
          ? `Exchange picks a copy for each of ${parts.length} databases`
          : `Exchange picks ${values.node}’s copy of ${values.database}`,
    }),
    why: describeSelection(values),
  }),
  'copy-refused': {
    explainsOutage: true,
    needsDecision: true,
    describe: ({ values: { database, node, missing, accepted, isApart, isBlocked } }) => ({
      text: `Active Manager leaves ${database} dismounted`,
      headline: result(
        'failed',
        `${node}’s copy of ${database} is ${isBlocked ? 'blocked from activation' : 'too far behind'}`,
      ),
      why: isBlocked
        ? `An administrator has blocked automatic activation of the copy on ${node}, and no other copy can be activated automatically.`
        : `The copy on ${node} is missing ${isApart ? 'at least ' : ''}${describeLogsAgainstLimit(missing, accepted)}. No other copy can be activated automatically, so an administrator must decide whether to accept the data loss.`,
    }),
  },
  'loss-accepted': ({ values }) => ({
    ...you('accept', `the data loss and mount ${values.database} on ${values.node}`),
    headline: byAdministrator(`mounts ${values.database} despite the loss`),
    why: `Safety Net, Exchange’s store of recently delivered mail, resends the messages that were in the ${values.missing === 1 ? 'missing log' : describeCount(values.missing, 'missing log')}. Other changes, such as drafts and flags, are lost.`,
  }),
  'copy-mounted': ({ values: { database, node, also } }) => ({
    text: `${database} is mounted on ${node}`,
    headline:
      also === '' ? undefined : result('failed', `split-brain: ${node} also mounts ${database}`),
    why:
      also === ''
        ? 'Users can access their mailboxes in this database again.'
        : `${node} has not detected that ${database} is also mounted on ${also}. The database now has more than one active copy, a condition called split-brain.`,
  }),
  'copy-dismounted': defineLogOnlyMessage(({ values, why }) => ({
    text: values.wasMounted
      ? `${values.database} is no longer mounted on ${values.node}`
      : `${values.node} abandons its attempt to mount ${values.database}`,
    why,
  })),
  'database-copy-suspended': ({ values }) => ({
    ...you('suspend', `the copy of ${values.database} on ${values.node}`),
    headline: byAdministrator(`suspends ${values.node}’s copy of ${values.database}`),
    why: 'Exchange stops deleting old logs, because the suspended copy will need them when it resumes.',
  }),
  'database-copy-blocked': ({ values }) => ({
    ...you('block', `automatic activation of ${values.database} on ${values.node}`),
    headline: byAdministrator(`blocks activation of ${values.database} on ${values.node}`),
    why: 'The copy continues to receive logs. To block activation in Exchange, run Suspend-MailboxDatabaseCopy -ActivationOnly.',
  }),
  'database-copy-resumed': ({ values }) => ({
    ...you('resume', `the copy of ${values.database} on ${values.node}`),
    headline: byAdministrator(`resumes ${values.node}’s copy of ${values.database}`),
    why: values.isSuspended
      ? 'If its server and disk are working, the copy receives the logs that were written while it was suspended.'
      : 'Automatic activation of this copy is no longer blocked.',
  }),
  'database-copy-removed': ({ values }) => ({
    ...you('remove', `the copy of ${values.database} on ${values.node}`),
    headline: byAdministrator(`removes ${values.node}’s copy of ${values.database}`),
    why: 'The remaining copies can now delete the logs that they were keeping for this copy. To remove a copy in Exchange, run Remove-MailboxDatabaseCopy.',
  }),
  'mount-permitted': ({ values }) => ({
    text: `DAC mode allows ${values.node} to mount databases`,
    why: `${values.node} has confirmed that it can safely mount databases. A server usually confirms this in one of two ways: it contacts one member that can already mount databases, or it contacts every member that is marked as started.`,
  }),
  'member-left-out': ({ values }) => ({
    ...you('exclude', `${values.node} from the DAG`),
    headline: turningPoint(
      'offline',
      happensTo(values.node, 'is excluded from the DAG', 'are excluded'),
    ),
    why: `The other members can continue without ${values.node}. In a real DAG, this needs DAC mode. Run Stop-DatabaseAvailabilityGroup -ConfigurationOnly. Next, stop the cluster service on each remaining member. Then run Restore-DatabaseAvailabilityGroup -UsePrimaryWitnessServer.`,
  }),
  'member-taken-back': ({ values }) => ({
    ...you('add', `${values.node} back to the DAG`),
    headline: repair(happensTo(values.node, 'is added back to the DAG', 'are added back')),
    why: `${values.node} can now rejoin the DAG. In a real DAG, the command for this step is Start-DatabaseAvailabilityGroup.`,
  }),
  'purged-by-mistake': defineUndetectedFaultMessage(({ values }) => ({
    text: `A script permanently deletes a mailbox from ${values.database}`,
    headline: fault(`a script deletes a mailbox from ${values.database}`),
    why: 'The deletion reaches the passive copies within seconds. If the database has a lagged copy, that copy keeps the mailbox until it replays the deletion.',
  })),
  /** A lagged copy starts its automatic play-down. */
  'late-copy-hurried': ({ values }, plan) => ({
    text: `The lagged copy of ${copyName(plan, values.copy)} starts to catch up`,
    headline: turningPoint('pending', 'the lagged copy starts to catch up automatically'),
    why: 'The database has had fewer than three healthy copies for 24 hours, so Exchange replays the lagged copy’s queued logs (automatic play-down). Afterwards, you cannot use that copy to recover to an earlier point in time.',
  }),
  'purge-replayed-late': ({ values }, plan) => ({
    text: `The lagged copy of ${copyName(plan, values.copy)} replays the mailbox deletion`,
    headline: result('failed', 'the deletion reaches the lagged copy too'),
    why: `The mailbox was deleted ${describeDuration(values.afterMs)} ago. You can no longer recover it from the lagged copy.`,
  }),
} satisfies EventMessagesByKind<keyof DagEvents>;
