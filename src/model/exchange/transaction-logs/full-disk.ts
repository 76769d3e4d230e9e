import { getById } from '#helpers';
import { getResourceContext } from '../../cluster/groups/group-context.ts';
import { failResource } from '../../cluster/groups/resource-lifecycle.ts';
import { markDismounted } from '../database.ts';
import { userActivityEventIds } from '../workload.ts';
import { databaseFilesOf } from '../state.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { Instant } from '../../core/kernel/instant.ts';
import { LIMITS } from '../../core/kernel/limits.ts';
import { eventReasonForUserAction, causeIdsOf } from '../../core/kernel/rule.ts';
import { updateState } from '../../core/kernel/update-state.ts';
import { inSentence, nameOf } from '../../core/wording/names.ts';
import { createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import { describeSize } from '../../core/wording/size.ts';
import { replicationStateOf, logPositionOf } from '../replication/copy-progress.ts';
import { getPassiveCopy } from '../replication/state.ts';
import { currentLogAtTime } from '../replication/log-stream.ts';
import type { ResolvedPassiveCopy } from '../../core/scenario/replication-plan.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type {
  ActionWithNumericArgument,
  Disk,
  ReadContext,
  EventOf,
  ButtonContext,
  RunContext,
} from '../../subsystem.ts';
import type { DismountReason } from './event-messages.ts';
import { startTrackingLogs, logStreamOf } from './log-generation.ts';

/** The size of one log file in bytes. */
export const LOG_SIZE_BYTES = 2 ** 20;

function logDiskOf({ scenario }: Plan, disks: readonly number[]): number | undefined {
  return disks.find((disk) => scenario.disks[disk]?.holds === 'logs') ?? disks[0];
}

/** Returns the databases that write their logs to a disk. */
function databasesLoggingTo(
  { plan, world }: ReadContext,
  { index }: Disk,
): readonly ResolvedResource[] {
  return plan.allDatabases.filter(
    (database) => logDiskOf(plan, databaseFilesOf(world, database).disks) === index,
  );
}

/** Returns the passive copies that write their logs to a disk. */
export function passiveCopiesUsingLogDisk(
  { plan, world }: ReadContext,
  { index }: Disk,
): readonly ResolvedPassiveCopy[] {
  return plan.copies.filter((copy) => logDiskOf(plan, getPassiveCopy(world, copy).disks) === index);
}

/** Counts the logs written to a disk, from an arbitrary origin. Only differences are meaningful. */
export function countLogsWrittenToDisk(readContext: ReadContext, disk: Disk, at: Instant): number {
  const { plan, world } = readContext;
  const activeLogs = databasesLoggingTo(readContext, disk).map((database) =>
    currentLogAtTime(logStreamOf(readContext, database), at),
  );
  const copiedLogs = passiveCopiesUsingLogDisk(readContext, disk).map(
    (copy) => logPositionOf(replicationStateOf({ plan, world, copy }), at).inspected,
  );
  return [...activeLogs, ...copiedLogs].reduce((sum, logs) => sum + logs, 0);
}

/** Returns a disk's free space in bytes, which is negative if a log would not have fitted. */
export function diskFreeBytes(readContext: ReadContext, disk: Disk, at: Instant): number {
  if (!disk.freeSpace) return Number.POSITIVE_INFINITY;
  const { bytes, logs } = disk.freeSpace;
  return bytes - (countLogsWrittenToDisk(readContext, disk, at) - logs) * LOG_SIZE_BYTES;
}

/** Predicts the last time at which all logs still fit on the disk, or null if it never fills. */
export function predictDiskFullTime(
  readContext: ReadContext,
  disk: Disk,
  at: Instant,
): Instant | null {
  const isFull = (when: Instant): boolean => diskFreeBytes(readContext, disk, when + 1) < 0;
  if (!disk.freeSpace || isFull(at)) return disk.freeSpace && at;
  let notFullAt = at;
  let fullAt = at + readContext.plan.scenario.parameters.logGenerationPeriod;
  while (!isFull(fullAt)) {
    notFullAt = fullAt;
    fullAt = at + 2 * (fullAt - at);
    if (fullAt > LIMITS.longestRun) return null;
  }
  while (fullAt - notFullAt > 1) {
    const middle = Math.floor((notFullAt + fullAt) / 2);
    if (isFull(middle)) fullAt = middle;
    else notFullAt = middle;
  }
  return fullAt;
}

/** True if a database or passive copy writes its transaction logs to the disk. */
export function isLogDisk({ plan, world }: ButtonContext | RunContext, id: string): boolean {
  const disk = getById(world.disks, id);
  const readContext = { plan, world };
  return (
    databasesLoggingTo(readContext, disk).length +
      passiveCopiesUsingLogDisk(readContext, disk).length >
    0
  );
}

/** Frees `amount` bytes on a disk, or fills the disk until only `amount` bytes are free. */
export function changeFreeSpace(
  context: RunContext,
  { part: id, amount }: ActionWithNumericArgument,
  isFreeing: boolean,
): Refusal | null {
  const { plan, world, at } = context;
  const disk = getById(world.disks, id);
  const name = inSentence(nameOf(plan, id));
  if (!isLogDisk(context, id))
    return createRefusal(
      'no-logs',
      `The simulation tracks free space only on log disks, and ${name} holds no logs.`,
    );
  const free = Math.max(0, diskFreeBytes(context, disk, at));
  if (isFreeing && !disk.freeSpace)
    return createRefusal(
      'already-so',
      `There is no need to free space, because ${name} is not low on space.`,
    );
  if (!isFreeing && free <= amount)
    return createRefusal(
      'already-so',
      `The free space on ${name} is already at or below ${describeSize(amount)}.`,
    );
  const kind = isFreeing ? 'disk-freed' : 'disk-filled';
  const reason = eventReasonForUserAction(disk.freeSpace ?? []);
  const cause = context.record(kind, id, { disk: id, bytes: amount }, reason);
  for (const database of databasesLoggingTo(context, disk)) startTrackingLogs(context, database);
  setFreeSpace(context, disk, isFreeing ? free + amount : amount, cause);
  return null;
}

/** Returns the events that changed a disk's free space: the last fill or free, and log writes. */
function freeSpaceCausesOf(context: RunContext, disk: Disk): readonly number[] {
  const { world } = context;
  const replicationStartEvents = passiveCopiesUsingLogDisk(context, disk).map(
    (copy) => getPassiveCopy(world, copy).replicationStartEventId,
  );
  const changeEvents = world.storageGroups.flatMap((group) =>
    group.loggedChanges.map(({ cause }) => cause),
  );
  return causeIdsOf(
    disk.freeSpace?.cause ?? [],
    userActivityEventIds(world),
    replicationStartEvents,
    changeEvents,
  );
}

/** True if a database or a passive copy is writing logs to the disk. */
function isWrittenTo(context: RunContext, disk: Disk): boolean {
  const { world } = context;
  return (
    databasesLoggingTo(context, disk).some(
      (database) => databaseFilesOf(world, database).state.value === 'mounted',
    ) ||
    passiveCopiesUsingLogDisk(context, disk).some((copy) => {
      const { copying, logDiskFullCauses } = getPassiveCopy(world, copy);
      return copying.from !== null && logDiskFullCauses === null;
    })
  );
}

/** Schedules the task that handles a full disk, and blocks mounting while the disk is full. */
export function scheduleDiskFull(context: RunContext, disk: Disk): void {
  const { world, at } = context;
  const isFull = diskFreeBytes(context, disk, at) < LOG_SIZE_BYTES;
  for (const database of databasesLoggingTo(context, disk)) {
    const files = databaseFilesOf(world, database);
    files.logDiskFullCauses = isFull
      ? (files.logDiskFullCauses ?? freeSpaceCausesOf(context, disk))
      : null;
  }
  if (!disk.freeSpace) return;
  const fullAt = isWrittenTo(context, disk) ? predictDiskFullTime(context, disk, at) : null;
  if (fullAt === null) context.cancel('log-disk-fills', disk);
  else context.schedule(fullAt, 'log-disk-fills', disk);
}

/** Dismounts databases cleanly and stops log shipping when the next log does not fit on a disk. */
export function handleFullLogDisk(context: RunContext, disk: Disk): void {
  const { world, at } = context;
  if (diskFreeBytes(context, disk, at + 1) >= 0) return;
  const because = freeSpaceCausesOf(context, disk);
  for (const database of databasesLoggingTo(context, disk))
    dismountForLogFailure(context, database, {
      reason: 'disk-full',
      because,
      shutdownState: 'clean',
    });
  for (const copy of passiveCopiesUsingLogDisk(context, disk))
    getPassiveCopy(world, copy).logDiskFullCauses ??= because;
  context.recheck();
}

/** Saves the current free space of each disk before log numbering changes. */
export function snapshotFreeSpace(context: RunContext): void {
  for (const disk of context.world.disks)
    if (disk.freeSpace)
      disk.freeSpace = { ...disk.freeSpace, bytes: diskFreeBytes(context, disk, context.at) };
  resetDiskLogCounts(context);
}

/** Saves the free space when a seed starts. The logs that it skips are never written to disk. */
export function snapshotFreeSpaceForSeeding(
  context: RunContext,
  { values: { group, skippedLogs } }: EventOf<'seeding-started'>,
): void {
  for (const disk of context.world.disks)
    if (disk.freeSpace && passiveCopiesUsingLogDisk(context, disk).some(({ id }) => id === group))
      disk.freeSpace = { ...disk.freeSpace, logs: disk.freeSpace.logs + skippedLogs };
  snapshotFreeSpace(context);
}

/** Resets each disk's log count after logs are renumbered, so that free space does not change. */
export function resetDiskLogCounts(
  context: RunContext,
  shouldReset: (disk: Disk) => boolean = () => true,
): void {
  for (const disk of context.world.disks)
    if (disk.freeSpace && shouldReset(disk))
      disk.freeSpace = {
        ...disk.freeSpace,
        logs: countLogsWrittenToDisk(context, disk, context.at),
      };
}

/** Sets a disk's free space. Passive copies that were waiting for space resume if a log fits. */
function setFreeSpace(context: RunContext, disk: Disk, bytes: number, cause: EventId): void {
  disk.freeSpace = { bytes, logs: countLogsWrittenToDisk(context, disk, context.at), cause };
  if (bytes < LOG_SIZE_BYTES) return;
  for (const database of databasesLoggingTo(context, disk)) {
    const files = databaseFilesOf(context.world, database);
    // Record the freed space as a cause of the next mount.
    if (files.logDiskFullCauses && files.state.value !== 'mounted')
      files.state = { ...files.state, cause };
  }
  for (const resolvedCopy of passiveCopiesUsingLogDisk(context, disk)) {
    const copy = getPassiveCopy(context.world, resolvedCopy);
    if (copy.logDiskFullCauses)
      updateState(copy, {
        logDiskFullCauses: null,
        logDiskFreedCauses: causeIdsOf(copy.logDiskFullCauses, cause),
      });
  }
}

function removeSpaceLimit(context: RunContext, disk: Disk, cause: EventId): void {
  setFreeSpace(context, disk, Number.POSITIVE_INFINITY, cause);
  disk.freeSpace = null;
  context.cancel('log-disk-fills', disk);
}

/** Removes the space limit from a replacement disk, which is empty. */
export function emptyReplacedDisk(
  context: RunContext,
  { id: cause, values }: EventOf<'disk-repaired'>,
): void {
  const disk = getById(context.world.disks, values.disk);
  if (disk.freeSpace) removeSpaceLimit(context, disk, cause);
}

/** True if a disk has space for only a few more logs. */
export function isNearlyFull(context: ButtonContext | RunContext, id: string): boolean {
  return diskFreeBytes(context, getById(context.world.disks, id), context.at) < 10 * LOG_SIZE_BYTES;
}

/** True if the disk holds logs that a passive copy needs but is not receiving. */
export function keepsLogsForCopy(context: ReadContext, id: string): boolean {
  const { plan, world } = context;
  const databases = databasesLoggingTo(context, getById(world.disks, id));
  return plan.copies.some((copy) => {
    const { files, copying } = getPassiveCopy(world, copy);
    return (
      databases.includes(copy.group.database) && files.value !== 'none' && copying.from === null
    );
  });
}

/**
 * Stops a log disk from filling up. As for any disk without a space limit, the model assumes that
 * backups truncate the logs in time, and does not simulate each backup.
 */
export function scheduleBackups(context: RunContext, id: string): Refusal | null {
  const disk = getById(context.world.disks, id);
  const name = inSentence(nameOf(context.plan, id));
  if (!disk.freeSpace)
    return createRefusal(
      'already-so',
      `There is no need for more backups, because ${name} is not filling up.`,
    );
  if (isNearlyFull(context, id))
    return createRefusal(
      'no-space',
      `Free up space on ${name} first, so that a backup has time to finish.`,
    );
  if (keepsLogsForCopy(context, id))
    return createRefusal(
      'logs-needed',
      'A backup cannot truncate logs that the passive copy still needs. Resume or repair replication first.',
    );
  const reason = eventReasonForUserAction(disk.freeSpace);
  removeSpaceLimit(context, disk, context.record('backups-scheduled', id, { disk: id }, reason));
  return null;
}

/** Frees the disk space of truncated logs, for both the active and the passive copy. */
export function freeTruncatedLogSpace(
  context: RunContext,
  { id: cause, values: { group, logs, logsOnCopy } }: EventOf<'logs-deleted'>,
): void {
  for (const disk of context.world.disks) {
    const holdsActiveLogs = databasesLoggingTo(context, disk).some(
      (candidate) =>
        candidate.id === group ||
        context.plan.storageGroups.some(
          ({ id, database }) => id === group && database === candidate,
        ),
    );
    const holdsCopiedLogs = passiveCopiesUsingLogDisk(context, disk).some(
      (copy) => copy.id === group && getPassiveCopy(context.world, copy).files.value !== 'none',
    );
    const freedLogs = Math.max(holdsActiveLogs ? logs : 0, holdsCopiedLogs ? logsOnCopy : 0);
    if (disk.freeSpace && freedLogs > 0)
      setFreeSpace(
        context,
        disk,
        Math.max(0, diskFreeBytes(context, disk, context.at)) + freedLogs * LOG_SIZE_BYTES,
        cause,
      );
  }
}

interface Dismount {
  readonly reason: DismountReason;
  readonly because: readonly EventId[];
  /** `clean` if all pending changes were written before the dismount, otherwise `dirty`. */
  readonly shutdownState: 'clean' | 'dirty';
}

/** Dismounts a database because the Information Store cannot start another log. */
export function dismountForLogFailure(
  context: RunContext,
  database: ResolvedResource,
  { reason, because, shutdownState }: Dismount,
): void {
  const { plan, world } = context;
  const { id } = database;
  const { state, mountedBy, disks } = databaseFilesOf(world, database);
  const resourceContext = getResourceContext(
    context,
    database,
    getById(world.nodes, mountedBy).partition,
  );
  if (state.value !== 'mounted' || resourceContext.resourceState.state.value !== 'online') return;
  const disk = plan.scenario.disks[logDiskOf(plan, disks) ?? 0]?.id ?? '';
  const values = { resource: id, reason, disk };
  const cause = context.record('database-dismounted', id, values, {
    because,
    rule: 'dismount-database',
  });
  markDismounted(context, database, mountedBy, shutdownState, cause);
  failResource(resourceContext, {
    detectedBy: 'access',
    why: 'Exchange has dismounted the database.',
    because: [cause],
  });
}
