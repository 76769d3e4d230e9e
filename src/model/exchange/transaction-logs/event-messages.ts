import { getOrThrow } from '#helpers';
import { defineUndetectedFaultMessage } from '../../handlers.ts';
import { byAdministrator, fault, repair, result } from '../../core/wording/headlines.ts';
import {
  diskName,
  nameForUseMidSentence,
  withoutDriveLetterColon,
  diskNameWithPurpose,
} from '../../core/wording/names.ts';
import { describeSize } from '../../core/wording/size.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { EventMessagesByKind, EventMessage } from '../../subsystem.ts';
import { you } from '../../core/wording/reader-actions.ts';

/** The reason why the Information Store dismounts a database that is still readable. */
export type DismountReason = 'disk-full' | 'log-missing';

interface LogEvents {
  /** A disk is filled with data. `bytes` is the free space that remains. */
  'disk-filled': { disk: string; bytes: number };
  /** Space is freed on a disk. `bytes` is the amount freed. */
  'disk-freed': { disk: string; bytes: number };
  'backups-scheduled': { disk: string };
  /** A log file is removed. `part` is the ID of its storage group or unreplicated database. */
  'log-removed': { part: string; which: 'open' | 'closed' };
  'log-returned': { part: string };
  /** A log failure dismounts a database. `disk` is the database's log disk. */
  'database-dismounted': { resource: string; reason: DismountReason; disk: string };
}

declare module '../../subsystem.ts' {
  interface EventPayloads extends LogEvents {}
}

const letterOf = (plan: Plan, disk: string): string =>
  withoutDriveLetterColon(getOrThrow(plan.diskOf, disk).letter);

/** Returns the name of a database, or the ID of a storage group. */
function databaseOrStorageGroupName({ resources }: Plan, part: string): string {
  const database = resources[part];
  return database ? nameForUseMidSentence(database.name) : part;
}

const DISMOUNT_MESSAGES: Readonly<Record<DismountReason, (letter: string) => EventMessage>> = {
  'disk-full': (letter) => ({
    text: `Log disk ${letter} is full`,
    headline: result('failed', 'the log disk is full, so the database stops'),
    why: 'Exchange cannot create the next log file, so it dismounts the database cleanly. No data is lost, but no new mail can be delivered. Database engine (ESE) event ID: 428.',
  }),
  'log-missing': (letter) => ({
    text: `The current log on disk ${letter} is missing`,
    headline: result('failed', 'the database stops without its current log'),
    why: 'Exchange tries to close the current log, but the log file has been removed. Exchange therefore dismounts the database. Database engine (ESE) event ID: 486.',
  }),
};

export const transactionLogEventMessages = {
  'disk-filled': defineUndetectedFaultMessage(({ values }, plan) => ({
    ...(values.bytes === 0
      ? you('fill', `${diskName(plan, values.disk)} completely`)
      : you(
          'reduce',
          `the free space on ${diskName(plan, values.disk)} to ${describeSize(values.bytes)}`,
        )),
    headline: fault(
      `${diskNameWithPurpose(plan, values.disk)} ${values.bytes === 0 ? 'fills up' : `has ${describeSize(values.bytes)} free`}`,
    ),
    why: 'There is no immediate effect. Exchange continues to write logs until the disk is full.',
  })),
  'disk-freed': ({ values }, plan) => ({
    ...you('free up', `${describeSize(values.bytes)} on ${diskName(plan, values.disk)}`),
    headline: byAdministrator(
      `frees ${describeSize(values.bytes)} on ${diskName(plan, values.disk)}`,
    ),
    why: 'Exchange can write logs again if the disk has at least 1 MB free. However, a dismounted database stays dismounted until you mount it.',
  }),
  'backups-scheduled': ({ values }, plan) => ({
    ...you('schedule', 'regular backups'),
    headline: byAdministrator('schedules regular backups'),
    why: `Each full or incremental backup truncates the logs. The simulation assumes that backups now run often enough to keep ${diskName(plan, values.disk)} from filling up.`,
  }),
  'log-removed': defineUndetectedFaultMessage(({ values: { part, which } }, plan) => ({
    ...you(
      'remove',
      `${which === 'open' ? 'the current log' : 'the newest closed log'} of ${databaseOrStorageGroupName(plan, part)}`,
    ),
    headline: fault(`${which === 'open' ? 'the current' : 'a closed'} log file is removed`),
    why:
      which === 'open'
        ? 'Antivirus software can remove a log by quarantining it. Exchange does not notice that the log is missing until it tries to close that log.'
        : 'Exchange does not notice that the log is missing until it needs the log for crash recovery, a restore or replication.',
  })),
  'log-returned': ({ values }, plan) => ({
    ...you('restore', `the missing log file for ${databaseOrStorageGroupName(plan, values.part)}`),
    headline: repair('the missing log file is put back'),
    why: 'Exchange can read the log again. If the database was dismounted, you still need to mount it.',
  }),
  'database-dismounted': {
    explainsOutage: true,
    describe: ({ values: { reason, disk } }, plan) =>
      DISMOUNT_MESSAGES[reason](letterOf(plan, disk)),
  },
} satisfies EventMessagesByKind<keyof LogEvents>;
