// Data that a recovery may lose, before the model has counted it as lost.
import {
  copiesInPartition,
  databaseCopiesOf,
  databaseDisksOf,
  databaseFilesOf,
  dataLossAfterLog,
  newestLogAtTime,
  serverHostingCopy,
  activeCopyHostOf,
  isServerDestroyed,
  logPositionOf,
  replicaReportsAt,
  replicationStateOf,
  getPassiveCopy,
  isCopyMountable,
  stillHasPurgedMailbox,
  hasDatabaseFiles,
  type DataLoss,
  type Instant,
  type Milliseconds,
  type PassiveCopyContext,
  type ReplicaReport,
  type ResolvedResource,
  type Plan,
  type World,
} from '#model';

type Context = Omit<PassiveCopyContext, 'copy'>;

/** A failed disk loses its contents, unlike a failed array or storage path. */
const hasFailedDisk = (world: World, disks: readonly number[]): boolean =>
  disks.some((disk) => world.disks[disk]?.state.value === 'failed');

/** True if a passive copy exists and could be mounted, even if it is out of reach for now. */
export function hasSecondCopy({ world, copy }: PassiveCopyContext): boolean {
  const state = getPassiveCopy(world, copy);
  return isCopyMountable(state) && !hasFailedDisk(world, state.disks);
}

/** True if the active copy still has its disks and its database file. */
export function hasActiveCopy({ world, copy }: PassiveCopyContext): boolean {
  const { disks, file } = databaseFilesOf(world, copy.group.database);
  return file.value !== 'gone' && !hasFailedDisk(world, disks);
}

/** Returns the data that an activation will lose because its logs have been destroyed, or else null. */
export function destroyedDataOf(context: PassiveCopyContext, at: Instant): DataLoss | null {
  const { database } = context.copy.group;
  const { logs, state } = databaseFilesOf(context.world, database);
  const hasLostLogs =
    logs.value === 'gone' ||
    hasFailedDisk(context.world, databaseDisksOf(context, database, 'logs'));
  // After a clean dismount, the database file has every change.
  const isDestroyed =
    (hasLostLogs && state.value !== 'clean') ||
    isServerDestroyed(context, activeCopyHostOf(context).id);
  return isDestroyed && hasSecondCopy(context)
    ? dataLossAfterLog(context, logPositionOf(replicationStateOf(context), at).inspected, at)
    : null;
}

/** If a database needs logs that are lost or corrupt, returns the period of mail that they cover. */
export function periodWithoutLogs(
  context: Context,
  database: ResolvedResource,
  at: Instant,
): Milliseconds | null {
  const files = databaseFilesOf(context.world, database);
  const hasLost = (kind: 'database' | 'logs'): boolean =>
    hasFailedDisk(context.world, databaseDisksOf(context, database, kind));
  const state = files.state.value;
  const needsRestore =
    hasLost('database') || files.file.value === 'gone' || files.pages.value === 'damaged';
  const corruptLog = files.damagedLogs.find((log) => !log.missing && log.at >= files.backupAt);
  const cannotReplay =
    (state !== 'clean' && (hasLost('logs') || files.logs.value === 'gone')) ||
    (state === 'dirty' && corruptLog);
  if (!needsRestore && !cannotReplay) return null;
  const from =
    hasLost('logs') || files.logsSinceBackup.value === 'gone' ? files.backupAt : corruptLog?.at;
  return from === undefined
    ? null
    : Math.max(0, (state === 'mounted' ? at : files.stoppedAt) - from);
}

/** Returns, for each permanently deleted mailbox, whether a passive or lagged copy still has it. */
export function deletedMailboxesOf({ plan, world }: Context, at: Instant): readonly boolean[] {
  const inStorageGroups = plan.copies.flatMap((copy) =>
    (world.storageGroups[copy.index]?.loggedChanges ?? [])
      .filter(({ kind }) => kind === 'purge')
      .map(({ isReplayed }) => !isReplayed && hasSecondCopy({ plan, world, copy })),
  );
  const inDag = Object.keys(world.purges).map((number) =>
    databaseCopiesOf(world, Number(number)).some(
      (copy) =>
        copy.lag > 0 && hasDatabaseFiles(copy) && stillHasPurgedMailbox({ plan, world }, copy, at),
    ),
  );
  return [...inStorageGroups, ...inDag];
}

export type DagCopy = World['databaseCopies'][number];

/** A copy in a DAG cannot know about the copies on the other side of a network partition. */
export const copiesKnownTo = (world: World, copy: DagCopy): readonly DagCopy[] =>
  copiesInPartition(world, copy.database, serverHostingCopy(world, copy).partition);

/** Returns the copy queue length of a copy in a DAG. */
export function logsBehindOf(
  context: { readonly plan: Plan; readonly world: World },
  copy: DagCopy,
  at: Instant,
): number {
  const newestOf = (each: DagCopy): number => newestLogAtTime(context, each, at);
  return Math.max(...copiesKnownTo(context.world, copy).map(newestOf)) - newestOf(copy);
}

/** Returns the replicas that have commits which a forced failover left behind. A resume discards these. */
export const replicasWithOwnCommits = (
  { plan, world }: Context,
  at: Instant,
): readonly ReplicaReport[] =>
  replicaReportsAt(plan, world, at).filter(({ ownCommits }) => ownCommits > 0);

export const unsavedCommitsIn = (context: Context & { readonly at: Instant }): number =>
  Math.max(0, ...replicasWithOwnCommits(context, context.at).map(({ ownCommits }) => ownCommits));
