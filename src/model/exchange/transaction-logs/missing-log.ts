import { getOrThrow } from '#helpers';
import { userActivityEventIds } from '../workload.ts';
import { databaseFilesOf, type DatabaseFiles } from '../state.ts';
import type { Instant } from '../../core/kernel/instant.ts';
import { eventReasonForUserAction, causeIdsOf } from '../../core/kernel/rule.ts';
import { atSentenceStart, inSentence } from '../../core/wording/names.ts';
import { createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import {
  replicationStateOf,
  logPositionOf,
  saveCopyProgress,
} from '../replication/copy-progress.ts';
import { getPassiveCopy } from '../replication/state.ts';
import { logStartTime, logCloseTime, currentLogAtTime } from '../replication/log-stream.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { ButtonContext, RunContext } from '../../subsystem.ts';
import { dismountForLogFailure } from './full-disk.ts';
import { startTrackingLogs, hasPassiveCopy, logStreamOf } from './log-generation.ts';

/** Resolves the ID of a storage group or a database to the database. */
function databaseOf(plan: Plan, part: string): ResolvedResource {
  const group = plan.storageGroups.find(({ id }) => id === part);
  return group?.database ?? getOrThrow(plan.resources, part);
}

/** Returns the logs of a database that are missing and can be put back. */
export function missingLogsOf({ damagedLogs }: DatabaseFiles): DatabaseFiles['damagedLogs'] {
  return damagedLogs.filter(({ missing }) => missing !== undefined);
}

/** Removes the current log or the newest closed log. This is undetected until the log is needed. */
export function removeLog(
  context: RunContext,
  part: string,
  missing: 'open' | 'closed',
): Refusal | null {
  const { plan, world, at } = context;
  const database = databaseOf(plan, part);
  const { name, type } = database;
  if (type !== 'mailbox-database')
    return createRefusal(
      'no-database',
      `${atSentenceStart(name)} is not a database, so it has no logs.`,
    );
  const files = databaseFilesOf(world, database);
  if (missingLogsOf(files).some((damage) => damage.missing === missing))
    return createRefusal(
      'already-so',
      `You have already removed ${missing === 'open' ? 'the current log' : 'a closed log'} of ${inSentence(name)}. Put that log back before you remove another one.`,
    );
  startTrackingLogs(context, database);
  const stream = logStreamOf(context, database);
  const reason = eventReasonForUserAction(world.service, files.logsReturnedEventId);
  const cause = context.record('log-removed', part, { part, which: missing }, reason);
  for (const copy of plan.copies)
    if (copy.group.database === database)
      saveCopyProgress(replicationStateOf({ plan, world, copy }), at);
  const writtenAt =
    missing === 'open' ? at : logStartTime(stream, currentLogAtTime(stream, at)) - 1;
  files.damagedLogs = [...files.damagedLogs, { at: writtenAt, cause, missing }].toSorted(
    (a, b) => a.at - b.at,
  );
  return null;
}

/** Restores removed log files, as if from antivirus quarantine, and resumes log shipping. */
export function restoreMissingLogs(context: RunContext, part: string): Refusal | null {
  const { plan, world, at } = context;
  const database = databaseOf(plan, part);
  const files = database.type === 'mailbox-database' ? databaseFilesOf(world, database) : null;
  const missingLogs = files ? missingLogsOf(files) : [];
  if (!files || missingLogs.length === 0)
    return createRefusal('already-so', `${atSentenceStart(database.name)} has no missing logs.`);
  const reason = eventReasonForUserAction(files.state, missingLogs);
  const cause = context.record('log-returned', part, { part }, reason);
  const copies = plan.copies.filter(({ group }) => group.database === database);
  const positions = copies.map((copy) =>
    logPositionOf(replicationStateOf({ plan, world, copy }), at),
  );
  files.damagedLogs = files.damagedLogs.filter((damage) => !missingLogs.includes(damage));
  files.logsReturnedEventId = cause;
  // Record the returned log as a cause of the next mount.
  if (files.state.value !== 'mounted') files.state = { ...files.state, cause };
  for (const [index, resolvedCopy] of copies.entries()) {
    const copy = getPassiveCopy(world, resolvedCopy);
    const { open = 0, inspected = 0 } = positions[index] ?? {};
    if (copy.copying.from === null || open - 1 === inspected) continue;
    copy.copying = { from: at, next: inspected + 1 };
    copy.isBehind = open - 1 - inspected > 1;
    copy.replicationStartEventId = cause;
  }
  return null;
}

/** Returns the time at which the missing current log would be full, or null if it never fills. */
function missingLogDetectedAt(context: RunContext, database: ResolvedResource): Instant | null {
  const files = databaseFilesOf(context.world, database);
  const missingCurrentLog = files.damagedLogs.find(({ missing }) => missing === 'open');
  if (!missingCurrentLog || files.state.value !== 'mounted') return null;
  const stream = logStreamOf(context, database);
  const closesAt = logCloseTime(stream, currentLogAtTime(stream, missingCurrentLog.at));
  return closesAt === Number.POSITIVE_INFINITY ? null : Math.max(context.at, closesAt);
}

export function scheduleMissingLogDetection(context: RunContext, database: ResolvedResource): void {
  const at = missingLogDetectedAt(context, database);
  if (at !== null) context.schedule(at, 'missing-log-detected', database);
}

/** Dismounts a database when it tries to close its current log and finds the file missing. */
export function detectMissingLog(context: RunContext, database: ResolvedResource): void {
  const { world, at } = context;
  if (missingLogDetectedAt(context, database) !== at) return;
  const changeEvents = world.storageGroups.flatMap((group) =>
    group.loggedChanges.map(({ cause }) => cause),
  );
  const removalEvents = missingLogsOf(databaseFilesOf(world, database)).map(({ cause }) => cause);
  const because = causeIdsOf(removalEvents, userActivityEventIds(world), changeEvents);
  dismountForLogFailure(context, database, {
    reason: 'log-missing',
    because,
    shutdownState: 'dirty',
  });
}

/** Returns the files of the database that a remove-log or restore-log button acts on, if any. */
export function databaseFilesTargetedByButton({
  plan,
  world,
  part,
}: ButtonContext): DatabaseFiles | null {
  const database = databaseOf(plan, part);
  const isButtonTarget = plan.resources[part] === undefined || !hasPassiveCopy(plan, database);
  return database.type === 'mailbox-database' && isButtonTarget
    ? databaseFilesOf(world, database)
    : null;
}
