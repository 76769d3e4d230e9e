import { performBackup } from '../backup.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import type { Refusal } from '../../core/wording/refusals.ts';
import type { EventOf, RunContext } from '../../subsystem.ts';
import { currentLogPosition } from './copy-progress.ts';
import {
  listPassiveCopyContexts,
  isCopyMountable,
  type Backup,
  type PassiveCopyRunContext,
} from './state.ts';
import { canAccessPassiveDisks } from './copy-status.ts';
import { logCloseTime, currentLogAtTime } from './log-stream.ts';

/** The database size that `backupDuration` assumes (36 GB), expressed as a number of 1 MB logs. */
const DATABASE_SIZE_IN_LOGS = 36 * 1_024;

/** Starts a backup of a storage group. The backup type determines whether logs are truncated. */
export function backUpStorageGroup(
  { context, group, database }: PassiveCopyRunContext,
  type: Backup['type'],
): Refusal | null {
  const currentLog = currentLogAtTime(group.stream, context.at);
  // An incremental backup copies only the logs.
  const sizeFraction =
    type === 'incremental' ? (currentLog - group.truncatedThrough) / DATABASE_SIZE_IN_LOGS : 1;
  const refusal = performBackup(
    context,
    database,
    Math.ceil(sizeFraction * context.parameters.backupDuration),
    type === 'incremental',
  );
  if (refusal) return refusal;
  group.backup = { type, through: currentLog - 1 };
  return null;
}

/** Records that a backup of a storage group has started. The type defaults to a full backup. */
export function recordStorageGroupBackup(
  context: RunContext,
  { subject }: EventOf<'backup-started'>,
): void {
  for (const { group } of listPassiveCopyContexts(context, subject))
    group.backup ??= { type: 'full', through: currentLogAtTime(group.stream, context.at) - 1 };
}

export function clearAbortedBackup(
  context: RunContext,
  { subject }: EventOf<'backup-aborted'>,
): void {
  for (const { group } of listPassiveCopyContexts(context, subject)) group.backup = null;
}

/**
 * After a full or incremental backup, truncates the logs that both the database file and the
 * passive copy contain. An SCR target only needs to have inspected a log, but keeps its own copy of
 * the log until it has replayed it. A copy backup truncates nothing.
 */
export function truncateLogsAfterBackup(
  context: RunContext,
  { id: backupEventId, subject }: EventOf<'backup-ended'>,
): void {
  for (const copyContext of listPassiveCopyContexts(context, subject)) {
    const { copy, copyState, group, files } = copyContext;
    const { backup, id } = group;
    group.backup = null;
    if (backup === null || backup.type === 'copy') continue;
    const { open, inspected, replayed } = currentLogPosition(copyContext);
    const unneededThrough = Math.min(backup.through, open - context.parameters.checkpointDepthLogs);
    const hasCopy = copyState.files.value !== 'none';
    const releasedThrough = copy.kind.hostKind === 'standby' ? inspected : replayed;
    const truncateThrough = hasCopy ? Math.min(unneededThrough, releasedThrough) : unneededThrough;
    const logs = Math.max(0, truncateThrough - group.truncatedThrough);
    const keptForCopy = Math.max(0, unneededThrough - truncateThrough);
    const logsOnCopy = Math.max(
      0,
      (hasCopy ? Math.min(truncateThrough, replayed) : truncateThrough) -
        group.truncatedThroughOnCopy,
    );
    group.truncatedThrough += logs;
    group.truncatedThroughOnCopy += logsOnCopy;
    group.hasTruncatedLogs ||= logs > 0;
    const because = causeIdsOf(backupEventId, copyState.suspended, files.state);
    const values = { group: id, logs, logsOnCopy, keptForCopy, hasCopy };
    context.record('logs-deleted', id, values, { because, rule: 'delete-logs' });
  }
}

/**
 * Lets a restore use the passive copy's logs if the log disk is lost and the copy has every log
 * since the backup (assumption: an administrator looks for them there).
 */
export function usePassiveLogsForRestore(copyContext: PassiveCopyRunContext): void {
  const { copyState, files } = copyContext;
  const { stream } = copyContext.group;
  files.copiedLogs = null;
  if (files.logsSinceBackup.value === 'kept') return;
  const hasAllLogs = copyState.seedStartLog <= currentLogAtTime(stream, files.backupAt);
  if (!hasAllLogs || !isCopyMountable(copyState) || !canAccessPassiveDisks(copyContext).holds)
    return;
  const closedAt = logCloseTime(stream, currentLogPosition(copyContext).inspected);
  files.copiedLogs = {
    // A log that was closed before the run started covers everything up to time 0.
    until: closedAt === Number.NEGATIVE_INFINITY ? 0 : closedAt,
    causes: [copyState.files.cause, copyState.suspended.cause, copyState.replicationStartEventId],
  };
}
