import { userActivityEventIds } from '../workload.ts';
import { databaseFilesOf } from '../state.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { Instant } from '../../core/kernel/instant.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import type { Parameters } from '../../core/parameters/types.ts';
import type { ReplicationType } from '../../core/scenario/replication-plan.ts';
import {
  getPassiveCopy,
  getStorageGroup,
  type PassiveCopyRunContext,
  type PassiveCopy,
  type LoggedChange,
  type PassiveCopyContext,
  type StorageGroup,
} from './state.ts';
import {
  logCloseTime,
  logProcessingEndTime,
  lastLogProcessedByTime,
  currentLogAtTime,
  recalculateLogProgress,
  type LogNumber,
  type LogStream,
  type LogProcessingTimes,
} from './log-stream.ts';

/** The progress of log writing, copying and replay for a storage group. */
interface LogPosition {
  /** The current log. */
  readonly open: LogNumber;
  /** The newest log that has been copied and inspected, and the newest that has been replayed. */
  readonly inspected: LogNumber;
  readonly replayed: LogNumber;
}

/** The inputs for computing the replication progress of a passive copy. */
export interface ReplicationState {
  readonly group: StorageGroup;
  readonly copy: PassiveCopy;
  readonly kind: ReplicationType;
  readonly parameters: Parameters;
  /** The first log still to be copied that is corrupt or missing. */
  readonly damaged: {
    readonly log: LogNumber;
    readonly cause: EventId;
    readonly isMissing: boolean;
  } | null;
}

export function replicationStateOf({ plan, world, copy }: PassiveCopyContext): ReplicationState {
  const group = getStorageGroup(world, copy.group);
  const state = getPassiveCopy(world, copy);
  const damaged = databaseFilesOf(world, copy.group.database)
    .damagedLogs.map(({ at, cause, missing }) => ({
      log: currentLogAtTime(group.stream, at),
      cause,
      isMissing: missing !== undefined,
    }))
    .find(({ log }) => log >= state.copying.next);
  return {
    group,
    copy: state,
    kind: copy.kind,
    parameters: plan.scenario.parameters,
    damaged: damaged ?? null,
  };
}

/** Returns the log numbers on either side of each change in the log generation rate. */
export function logNumbersAroundRateChanges(stream: LogStream): readonly LogNumber[] {
  return stream.flatMap(({ until, log }) => [until - 1, until, log - 1, log]);
}

/** Returns the timing of log copying. Copying stops before the first corrupt or missing log. */
function logCopyTimes({
  group: { stream },
  damaged,
  parameters,
}: ReplicationState): LogProcessingTimes {
  const neverArrives = (log: LogNumber): boolean => damaged !== null && log >= damaged.log;
  return {
    durationPerLog: parameters.copyDurationPerLog,
    arrival: (log) => (neverArrives(log) ? Number.POSITIVE_INFINITY : logCloseTime(stream, log)),
    rateChangeLogs: logNumbersAroundRateChanges(stream),
  };
}

/** Returns the timing of log replay. A log is ready once it is copied and its lag has passed. */
export function logReplayTimes(replicationState: ReplicationState): LogProcessingTimes {
  const { group, copy, kind, parameters } = replicationState;
  const { stream } = group;
  const { lagLogs, lagTime } = kind;
  const copyTimes = logCopyTimes(replicationState);
  const rateChangeLogs = logNumbersAroundRateChanges(stream);
  return {
    durationPerLog: parameters.replayDurationPerLog,
    arrival: (log) =>
      Math.max(
        logProcessingEndTime(copy.copying, copyTimes, log + lagLogs),
        lagTime > 0 ? logCloseTime(stream, log) + lagTime : Number.NEGATIVE_INFINITY,
      ),
    rateChangeLogs: [
      ...rateChangeLogs,
      ...rateChangeLogs.map((log) => log - lagLogs),
      copy.copying.next - lagLogs,
    ],
  };
}

/** Returns the time at which a log passes inspection, or Infinity while copying is stopped. */
export function logCopyTime(replicationState: ReplicationState, log: LogNumber): Instant {
  return logProcessingEndTime(replicationState.copy.copying, logCopyTimes(replicationState), log);
}

/** Returns the time at which a log is replayed, or Infinity while replay is stopped. */
export function logReplayTime(replicationState: ReplicationState, log: LogNumber): Instant {
  return logProcessingEndTime(
    replicationState.copy.replaying,
    logReplayTimes(replicationState),
    log,
  );
}

export function logPositionOf(replicationState: ReplicationState, at: Instant): LogPosition {
  const { group, copy } = replicationState;
  const current = currentLogAtTime(group.stream, at);
  const inspected = lastLogProcessedByTime(
    copy.copying,
    logCopyTimes(replicationState),
    current - 1,
    at,
  );
  const replayed = lastLogProcessedByTime(
    copy.replaying,
    logReplayTimes(replicationState),
    inspected,
    at,
  );
  return { open: current, inspected, replayed };
}

export const currentLogPosition = (copyContext: PassiveCopyRunContext): LogPosition =>
  logPositionOf(replicationStateOf(copyContext), copyContext.context.at);

/** Saves a copy's progress, so that a change to a log that it already has cannot undo it. */
export function saveCopyProgress(state: ReplicationState, at: Instant): void {
  const { copy } = state;
  const { open, inspected } = logPositionOf(state, at);
  // Replay times depend on the copy progress, so they are calculated first.
  copy.replaying = recalculateLogProgress(copy.replaying, logReplayTimes(state), inspected, at);
  copy.copying = recalculateLogProgress(copy.copying, logCopyTimes(state), open - 1, at);
}

/** The maximum number of logs to search ahead: about two years' worth on a busy server. */
const MAX_LOOKAHEAD_LOGS = 2 ** 22;

/** Returns the log at which the copy queue next becomes empty, or null if it never does. */
function catchUpLogOf(replicationState: ReplicationState, at: Instant): LogNumber | null {
  const { stream } = replicationState.group;
  const { copying } = replicationState.copy;
  const copyTimes = logCopyTimes(replicationState);
  const isCaughtUp = (log: LogNumber): boolean =>
    logProcessingEndTime(copying, copyTimes, log) < logCloseTime(stream, log + 1);
  // The queue may also have been empty in the past, so the search starts with the present log.
  let behindLog = logPositionOf(replicationState, at - 1).inspected;
  let caughtUpLog = copying.next + MAX_LOOKAHEAD_LOGS;
  if (!isCaughtUp(caughtUpLog) && logCloseTime(stream, caughtUpLog) < Number.POSITIVE_INFINITY)
    return null;
  while (caughtUpLog - behindLog > 1) {
    const middle = (behindLog + caughtUpLog) >> 1;
    if (isCaughtUp(middle) || logCloseTime(stream, middle) === Number.POSITIVE_INFINITY)
      caughtUpLog = middle;
    else behindLog = middle;
  }
  return caughtUpLog;
}

/** Returns the first permanent mailbox deletion that the passive copy has not yet replayed. */
export function pendingMailboxDeletionOf({
  loggedChanges,
}: StorageGroup): LoggedChange | undefined {
  return loggedChanges.find(({ kind, isReplayed }) => kind === 'purge' && !isReplayed);
}

/** Returns the corrupt log that will fail inspection, if any. A missing log is not rejected. */
function rejectedLogOf({ damaged, copy }: ReplicationState): ReplicationState['damaged'] {
  return damaged?.isMissing || copy.files.value !== 'whole' ? null : damaged;
}

/** Returns the time at which the last attempt to copy the corrupt log fails. */
function logRejectedAt(replicationState: ReplicationState): Instant | null {
  const rejected = rejectedLogOf(replicationState);
  if (!rejected) return null;
  const { copy, parameters } = replicationState;
  const firstAttemptEndsAt = logProcessingEndTime(
    copy.copying,
    logCopyTimes({ ...replicationState, damaged: null }),
    rejected.log,
  );
  return firstAttemptEndsAt + (parameters.damagedLogTries - 1) * parameters.copyDurationPerLog;
}

/** Schedules a copy's upcoming events, such as becoming healthy or catching up. */
export function scheduleCopyProgressEvents(copyContext: PassiveCopyRunContext): void {
  const { context, copy, group } = copyContext;
  const { copying, initializingUntilLog, isBehind } = copyContext.copyState;
  const replicationState = replicationStateOf(copyContext);
  const copyTimes = logCopyTimes(replicationState);
  const catchUpLog =
    isBehind && copying.from !== null ? catchUpLogOf(replicationState, context.at) : null;
  const purge = pendingMailboxDeletionOf(group);
  const taskTimes = {
    'copy-initialized':
      initializingUntilLog === null
        ? null
        : logProcessingEndTime(copying, copyTimes, initializingUntilLog),
    'copy-catches-up':
      catchUpLog === null ? null : logProcessingEndTime(copying, copyTimes, catchUpLog),
    'purge-replay-due': purge ? logReplayTime(replicationState, purge.log) : null,
    'corrupt-log-rejected': logRejectedAt(replicationState),
  } as const;
  for (const [task, at] of Object.entries(taskTimes) as [keyof typeof taskTimes, Instant | null][])
    if (at !== null && at >= context.at && at < Number.POSITIVE_INFINITY)
      context.schedule(at, task, copy);
    else context.cancel(task, copy);
}

/** Returns the events that caused a log to be written and shipped to the passive copy. */
function logArrivalCausesOf(
  { world, group, copyState }: PassiveCopyRunContext,
  log: LogNumber,
): readonly EventId[] {
  const changes = group.loggedChanges.filter((change) => change.log === log);
  return causeIdsOf(copyState.replicationStartEventId, userActivityEventIds(world), changes);
}

/** Marks a copy as healthy once its first log since starting has been copied and inspected. */
export function markCopyHealthy(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const { initializingUntilLog, copying } = copyState;
  if (
    initializingUntilLog === null ||
    logProcessingEndTime(
      copying,
      logCopyTimes(replicationStateOf(copyContext)),
      initializingUntilLog,
    ) > context.at
  )
    return;
  copyState.initializingUntilLog = null;
  const reason = {
    because: logArrivalCausesOf(copyContext, initializingUntilLog),
    rule: 'copy-logs',
  };
  context.record('copy-healthy', copy.id, { group: copy.id, log: initializingUntilLog }, reason);
}

/** Records that the copy queue is empty again. */
export function recordCopyCaughtUp(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const log = catchUpLogOf(replicationStateOf(copyContext), context.at);
  if (!copyState.isBehind || copyState.copying.from === null || log === null) return;
  copyState.isBehind = false;
  const reason = { because: logArrivalCausesOf(copyContext, log), rule: 'copy-logs' };
  context.record('copy-in-step', copy.id, { group: copy.id, log }, reason);
}

/** Records a user's report of a deleted mailbox, while the passive copy still contains it. */
export function recordMailboxDeletionReported({
  context,
  copy: { id },
  copyState,
  group,
}: PassiveCopyRunContext): void {
  const purge = pendingMailboxDeletionOf(group);
  if (!purge || copyState.replaying.from === null) return;
  const values = { group: id, afterMs: context.at - purge.at };
  const reason = {
    because: causeIdsOf(purge, copyState.replicationStartEventId),
    rule: 'notice-purge',
  };
  context.record('purge-noticed', id, values, reason);
}

/** Records that the passive copy has replayed a permanent mailbox deletion. */
export function recordMailboxDeletionReplayed(copyContext: PassiveCopyRunContext): void {
  const { context, group } = copyContext;
  const { id } = copyContext.copy;
  const purge = pendingMailboxDeletionOf(group);
  if (!purge || logReplayTime(replicationStateOf(copyContext), purge.log) > context.at) return;
  group.loggedChanges = group.loggedChanges.map((change): LoggedChange =>
    change === purge ? { ...change, isReplayed: true } : change,
  );
  const values = { group: id, afterMs: context.at - purge.at };
  const reason = { because: logArrivalCausesOf(copyContext, purge.log), rule: 'replay-logs' };
  context.record('purge-replayed', id, values, reason);
}

/** Ends replication at a log that has failed inspection on every attempt. */
export function rejectCorruptLog(copyContext: PassiveCopyRunContext): void {
  const { context, copyState } = copyContext;
  const { id } = copyContext.copy;
  const rejected = rejectedLogOf(replicationStateOf(copyContext));
  if (!rejected || copyState.copying.from === null) return;
  const { log } = rejected;
  const values = { group: id, log, tries: context.parameters.damagedLogTries };
  const reason = {
    because: causeIdsOf(rejected, logArrivalCausesOf(copyContext, log)),
    rule: 'copy-logs',
  };
  copyState.files = { value: 'ended', cause: context.record('log-refused', id, values, reason) };
}
