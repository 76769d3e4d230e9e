// Backs up a mailbox database.
import { groupContextInRunningPartition } from '../cluster/groups/group-context.ts';
import { notOnlineRefusal } from '../cluster/groups/process-actions.ts';
import { getResourceState } from '../cluster/partition.ts';
import type { EventId } from '../core/kernel/value-with-cause.ts';
import type { Milliseconds } from '../core/kernel/instant.ts';
import { eventReasonForUserAction, causeIdsOf } from '../core/kernel/rule.ts';
import {
  refuseAlreadyInState,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../core/wording/refusals.ts';
import type { ResolvedResource } from '../core/scenario/group-plan.ts';
import type { Node, RunContext } from '../subsystem.ts';
import { databaseFilesOf, type DatabaseFiles } from './state.ts';
import { notADatabaseRefusal } from './information-store.ts';

/** Starts a backup on the node that has the database mounted, or returns why it cannot start. */
export function performBackup(
  context: RunContext,
  database: ResolvedResource,
  takesMs: Milliseconds = context.parameters.backupDuration,
  isIncremental = false,
): Refusal | null {
  const { world } = context;
  const { id: resource } = database;
  if (database.type !== 'mailbox-database') return notADatabaseRefusal(database);
  const files = databaseFilesOf(world, database);
  const { owner: node, partitionState } = groupContextInRunningPartition(context, database.group);
  const { state } = getResourceState(partitionState, database);
  if (state.value !== 'online') return notOnlineRefusal(database, state.value);
  if (files.state.value !== 'mounted') return notOnlineRefusal(database, files.state.value);
  const { system } = node;
  if (system.value === 'hung') return refuseOperatingSystemNotRunning(node.id, 'hung');
  if (files.backupEventId !== null)
    return refuseAlreadyInState(context.plan, resource, 'being backed up');
  const because = causeIdsOf(system, state, files.state);
  beginBackup(context, database, node, { because, takesMs, isIncremental });
  return null;
}

function beginBackup(
  context: RunContext,
  database: ResolvedResource,
  node: Node,
  {
    because,
    takesMs,
    isIncremental,
  }: { because: readonly EventId[]; takesMs: Milliseconds; isIncremental: boolean },
): void {
  const { id } = database;
  const files = databaseFilesOf(context.world, database);
  const values = { resource: id, takesMs, isIncremental };
  files.backupEventId = context.record(
    'backup-started',
    id,
    values,
    eventReasonForUserAction(because),
  );
  files.isBackupIncremental = isIncremental;
  files.jobNode = node.id;
  files.jobEndsAt = context.at + takesMs;
  context.schedule(files.jobEndsAt, 'backup-ends', database);
}

/** Aborts a running backup because the database went offline or could not be read in full. */
export function abortBackup(
  context: RunContext,
  database: ResolvedResource,
  causes: readonly EventId[],
): void {
  const { id } = database;
  const files = databaseFilesOf(context.world, database);
  const started = files.backupEventId;
  if (started === null) return;
  files.backupEventId = null;
  context.cancel('backup-ends', database);
  const reason = { because: causeIdsOf(started, causes), rule: 'back-up' };
  context.record('backup-aborted', id, { resource: id }, reason);
}

/**
 * Returns the event that made the data for a backup unreadable, if any. A full backup reads every
 * page, and an incremental backup reads every log since the last backup.
 */
function backupFaultOf(files: DatabaseFiles): EventId | undefined {
  const { pages, logsSinceBackup, damagedLogs, backupAt } = files;
  if (!files.isBackupIncremental) return pages.value === 'damaged' ? pages.cause : undefined;
  if (logsSinceBackup.value === 'gone') return logsSinceBackup.cause;
  return damagedLogs.find(({ at }) => at >= backupAt)?.cause;
}

/** Completes a backup, after which a restore no longer needs older logs, or aborts it. */
export function endBackup(context: RunContext, database: ResolvedResource): void {
  const { id } = database;
  const files = databaseFilesOf(context.world, database);
  const { backupEventId: started, pages, state } = files;
  if (started === null) return;
  const fault = backupFaultOf(files);
  if (fault !== undefined) {
    abortBackup(context, database, [fault]);
    return;
  }
  files.backupEventId = null;
  const because = causeIdsOf(started, pages, state);
  const cause = context.record('backup-ended', id, { resource: id }, { because, rule: 'back-up' });
  files.backupAt = context.at;
  files.logsSinceBackup = { value: 'kept', cause };
}
