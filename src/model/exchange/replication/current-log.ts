import { receiveMessage } from '../mail.ts';
import { currentUserActivity } from '../workload.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { Instant } from '../../core/kernel/instant.ts';
import { eventReasonForUserAction, causeIdsOf } from '../../core/kernel/rule.ts';
import { atSentenceStart } from '../../core/wording/names.ts';
import { createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import type { RunContext } from '../../subsystem.ts';
import { currentLogPosition, pendingMailboxDeletionOf } from './copy-progress.ts';
import { activeCopyHostOf } from './copy-status.ts';
import { listPassiveCopyContexts, type PassiveCopyRunContext } from './state.ts';
import {
  logStartTime,
  currentLogAtTime,
  logFillPeriodOf,
  withLogFillPeriod,
  withLogRoll,
  withBurstOfLogWrites,
  type LogStreamSegment,
} from './log-stream.ts';

/*
 * Handles writes to the current log, which is not copied until it is closed, and the log roll that
 * closes it when the database is idle.
 */

/** Writes a single message or mailbox deletion to the current transaction log. */
function writeToCurrentLog(
  { context, copy: { id }, group, database }: PassiveCopyRunContext,
  kind: 'message' | 'purge',
): EventId | Refusal {
  const { world, at } = context;
  if (world.service.value !== 'online')
    return createRefusal(
      'not-online',
      `${atSentenceStart(database.name)} is unavailable, so its data cannot be modified.`,
    );
  const log = currentLogAtTime(group.stream, at);
  const eventKind = kind === 'message' ? 'message-written' : 'mailbox-purged';
  const cause = context.record(
    eventKind,
    id,
    { group: id, log },
    eventReasonForUserAction(world.service),
  );
  group.loggedChanges = [...group.loggedChanges, { kind, at, log, cause }];
  return cause;
}

export function writeMessageToLog(copyContext: PassiveCopyRunContext): Refusal | null {
  const result = writeToCurrentLog(copyContext, 'message');
  if (typeof result !== 'number') return result;
  receiveMessage(copyContext.context, result);
  return null;
}

export function purgeMailbox(copyContext: PassiveCopyRunContext): Refusal | null {
  const { context, copy } = copyContext;
  const result = writeToCurrentLog(copyContext, 'purge');
  if (typeof result !== 'number') return result;
  // Only the earliest pending deletion is reported, so a later one must not delay that report.
  const isEarliest = pendingMailboxDeletionOf(copyContext.group)?.cause === result;
  if (copy.kind.hostKind === 'standby' && isEarliest)
    context.schedule(context.at + context.parameters.purgeNoticedAfter, 'purge-report-due', copy);
  return null;
}

export function corruptCurrentLog({
  context,
  copy: { id },
  group,
  files,
}: PassiveCopyRunContext): Refusal | null {
  const { world, at } = context;
  const log = currentLogAtTime(group.stream, at);
  if (files.damagedLogs.some((damaged) => currentLogAtTime(group.stream, damaged.at) === log))
    return createRefusal('already-so', `Log ${log} of ${id} is already corrupt.`);
  const cause = context.record(
    'log-damaged',
    id,
    { group: id, log },
    eventReasonForUserAction(world.service),
  );
  files.damagedLogs = [...files.damagedLogs, { at, cause }];
  return null;
}

/** Starts or stops log generation in each storage group, depending on whether users are writing. */
export function updateReplicatedLogGeneration(context: RunContext): void {
  const { world, parameters, at } = context;
  const usersAreWriting = world.service.value === 'online' && currentUserActivity(world).value;
  const period = usersAreWriting ? logFillPeriodOf(parameters) : null;
  for (const copyContext of listPassiveCopyContexts(context)) {
    const { copyState, group } = copyContext;
    if (group.stream.at(-1)?.period !== period)
      group.stream = withLogFillPeriod(group.stream, at, period);
    const { open, inspected } = currentLogPosition(copyContext);
    if (copyState.copying.from !== null && open - 1 - inspected > 1) copyState.isBehind = true;
  }
}

/** Writes a batch of mail at once, filling as many logs as it would at the normal rate. */
export function writeMailBurst(context: RunContext, messages: number): void {
  const { parameters, at } = context;
  const load = messages * parameters.messagePeriod;
  for (const { copyState, group } of listPassiveCopyContexts(context)) {
    const firstLog = currentLogAtTime(group.stream, at);
    group.stream = withBurstOfLogWrites(group.stream, at, {
      load,
      fillPeriod: logFillPeriodOf(parameters),
    });
    const lastLog = currentLogAtTime(group.stream, at);
    group.deliveries = [...group.deliveries, { at, first: firstLog, last: lastLog, messages }];
    if (lastLog - firstLog > 1 && copyState.copying.from !== null) copyState.isBehind = true;
  }
}

interface LogWrite {
  readonly at: Instant;
  readonly cause: EventId;
}

/** Returns the manual changes and earlier user activity that the current log contains. */
function writesInCurrentLog({
  world,
  group: { stream, loggedChanges },
}: PassiveCopyRunContext): readonly LogWrite[] {
  const { from, log: open, filled } = stream.at(-1) as LogStreamSegment;
  const earlierActivity = filled > 0 ? [{ at: from, cause: world.service.cause }] : [];
  return [...earlierActivity, ...loggedChanges.filter(({ log }) => log === open)];
}

/** The interval at which the ESE database engine checks for a log that is open too long (ESE's `bf.cxx`). */
const LOG_ROLL_CHECK_INTERVAL = 10_000;

/** Returns the time of the next log roll, or null if the log is empty or users are active. */
function logRollTimeOf(copyContext: PassiveCopyRunContext): Instant | null {
  const { quietLogPeriod, quietLogReading } = copyContext.context.parameters;
  const { stream } = copyContext.group;
  const { period, log: open } = stream.at(-1) as LogStreamSegment;
  const writes = writesInCurrentLog(copyContext);
  const first = writes[0];
  const last = writes.at(-1);
  if (!first || !last || period !== null) return null;
  if (quietLogReading === 1) return last.at + quietLogPeriod;
  if (quietLogReading === 2) return first.at + quietLogPeriod;
  const logOpenedAt = Math.max(logStartTime(stream, open), -quietLogPeriod);
  return Math.max(
    logOpenedAt + quietLogPeriod,
    Math.ceil((first.at + 1) / LOG_ROLL_CHECK_INTERVAL) * LOG_ROLL_CHECK_INTERVAL,
  );
}

/** Schedules a log roll, so that a partly filled log of a mounted database is eventually closed. */
export function scheduleLogRoll(copyContext: PassiveCopyRunContext): void {
  const { context, copy, files } = copyContext;
  const isFrozen = activeCopyHostOf(copyContext).system.value === 'hung';
  const at = files.state.value === 'mounted' && !isFrozen ? logRollTimeOf(copyContext) : null;
  if (at === null) context.cancel('quiet-log-closes', copy);
  else context.schedule(Math.max(at, context.at), 'quiet-log-closes', copy);
}

/** Closes the partly filled log and starts a new one. */
export function performLogRoll(copyContext: PassiveCopyRunContext): void {
  const { context, world, group, files } = copyContext;
  const { id } = copyContext.copy;
  const { at } = context;
  const rollAt = logRollTimeOf(copyContext);
  const lastWrite = writesInCurrentLog(copyContext).at(-1);
  if (rollAt === null || rollAt > at || !lastWrite) return;
  const values = { group: id, log: currentLogAtTime(group.stream, at), quietMs: at - lastWrite.at };
  const because = causeIdsOf(
    lastWrite,
    files.state,
    activeCopyHostOf(copyContext).system,
    currentUserActivity(world),
  );
  context.record('quiet-log-closed', id, values, { because, rule: 'close-quiet-log' });
  group.stream = withLogRoll(group.stream, at);
}
