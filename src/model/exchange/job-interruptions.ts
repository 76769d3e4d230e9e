// Interrupts or pauses backups and restores when their server, disk or group changes state.
import { getById, getOrThrow } from '#helpers';
import { getGroupState, partitionOf } from '../cluster/partition.ts';
import { canAccessDisks } from '../hardware/reachability.ts';
import type { EventId } from '../core/kernel/value-with-cause.ts';
import type { ResolvedResource } from '../core/scenario/group-plan.ts';
import type { RunContext } from '../subsystem.ts';
import { databaseFilesOf } from './state.ts';
import { abortBackup } from './backup.ts';
import { interruptRestore } from './restore.ts';

/** Returns the causes that interrupt a backup or restore, such as a dismount or a move, or null. */
function interruptionOf(
  context: RunContext,
  database: ResolvedResource,
): readonly EventId[] | null {
  const { world } = context;
  const { restoreEventId, backupEventId, jobNode, state, disks } = databaseFilesOf(world, database);
  if (backupEventId !== null && state.value !== 'mounted') return [state.cause];
  if (restoreEventId === null) return null;
  const node = getById(world.nodes, jobNode);
  const { owner } = getGroupState(partitionOf(world, node.partition), database.group);
  if (node.service.value === 'stopped') return [node.service.cause];
  const access = canAccessDisks(context, node, disks);
  if (!access.holds) return access.causes;
  return owner.value === jobNode ? null : [owner.cause];
}

/** Interrupts a restore whose disk was replaced, even if the disk failed at the same instant. */
export function interruptRestoresOnDisk(context: RunContext, id: string, cause: EventId): void {
  const disk = getOrThrow(context.plan.parts, id).index;
  for (const database of context.plan.allDatabases)
    if (databaseFilesOf(context.world, database).disks.includes(disk))
      interruptRestore(context, database, [cause]);
}

/** Schedules the immediate interruption of backups and restores that can no longer continue. */
export function recheckBackupJobs(context: RunContext): void {
  for (const database of context.plan.allDatabases)
    if (interruptionOf(context, database))
      context.schedule(context.at, 'job-interruption', database);
}

export function interruptBackupJob(context: RunContext, database: ResolvedResource): void {
  const because = interruptionOf(context, database);
  if (!because) return;
  const { backupEventId } = databaseFilesOf(context.world, database);
  if (backupEventId === null) interruptRestore(context, database, because);
  else abortBackup(context, database, because);
}

/**
 * Pauses backups and other database tasks while a node is hung (`hungMs` is null). When it resumes,
 * delays them by `hungMs`.
 */
export function postponeDatabaseTasks(
  context: RunContext,
  node: string,
  hungMs: number | null,
): void {
  for (const database of context.plan.allDatabases) {
    const files = databaseFilesOf(context.world, database);
    const { restoreEventId, backupEventId, jobNode, state, pageReadAt, mountedBy } = files;
    const running = { restore: restoreEventId !== null, backup: backupEventId !== null };
    if (jobNode === node && (running.restore || running.backup)) {
      const task = running.restore ? 'restore-ends' : 'backup-ends';
      context.cancel(task, database);
      files.jobEndsAt += hungMs ?? 0;
      if (hungMs !== null) context.schedule(files.jobEndsAt, task, database);
    }
    if (mountedBy === node && state.value === 'mounted' && pageReadAt !== null) {
      context.cancel('damaged-page-read', database);
      files.pageReadAt = pageReadAt + (hungMs ?? 0);
      if (hungMs !== null) context.schedule(files.pageReadAt, 'damaged-page-read', database);
    }
  }
}
