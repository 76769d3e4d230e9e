import { getById } from '#helpers';
import {
  activeCopyHostOf,
  canReachActiveCopyHost,
  databaseFilesOf,
  getPassiveCopy,
  isCopyMountable,
  logPositionOf,
  passiveCopyHostOf,
  replicationServiceId,
  replicationStateOf,
  type DivergedLogs,
  type Execution,
  type Instant,
  type PassiveCopyContext,
  type World,
} from '#model';
import { eventTimeOf } from '../animation-progress.ts';
import { storagePathViews } from '../traffic/connections.ts';
import { hasLostItsFiles } from './copy-disks.ts';
import { activeDatabaseView, passiveDatabaseView } from './database-files.ts';
import {
  logFileOf,
  logsOnBothDisks,
  stateBeforeLatest,
  withEveryLogLost,
  withUncopiedLogsLost,
} from './log-files.ts';
import type { CopySideView, LogFileView, LogShippingView } from './log-shipping-view.ts';
import { logInTransit } from './log-transit.ts';
import type { DatabaseDisksView, DiskView, StorageGroupCopyView } from '../types.ts';

type CopyParts = Pick<StorageGroupCopyView, 'activeDisks' | 'passiveDisks' | 'logStream'>;

function pathTo(
  { plan, world }: PassiveCopyContext,
  node: string,
  [disk = 0]: readonly number[],
): CopySideView['path'] {
  const paths = storagePathViews(plan, world, node, plan.arrayOf[disk]);
  return paths[0] ? { id: paths[0].id, isCut: paths.every(({ state }) => state === 'cut') } : null;
}

function linkStateOf(context: PassiveCopyContext): LogShippingView['link'] {
  const { seeding, files, copying, suspended } = getPassiveCopy(context.world, context.copy);
  if (seeding) return 'seeding';
  if (files.value === 'none') return 'ended';
  if (copying.from !== null) return 'running';
  if (!canReachActiveCopyHost(context).holds) return 'broken';
  return suspended.value ? 'suspended' : 'stopped';
}

const isDestroyed = (world: World, { logs, database }: DatabaseDisksView): boolean =>
  hasLostItsFiles(world, logs) && hasLostItsFiles(world, database);

/** Returns the logs of a failed disk. Those that were copied survive, if the other copy does. */
const logsOnFailedDisk = (
  logs: readonly LogFileView[],
  hasOtherCopy: boolean,
): readonly LogFileView[] =>
  hasOtherCopy ? withUncopiedLogsLost(logs, 'destroyed') : withEveryLogLost(logs);

function activeSideOf(
  context: PassiveCopyContext,
  { activeDisks: disks, passiveDisks, logStream }: CopyParts,
  logs: readonly LogFileView[],
  at: Instant,
): CopySideView {
  const { id: node } = activeCopyHostOf(context);
  const files = databaseFilesOf(context.world, context.copy.group.database);
  // An activation gives up the logs that it could not copy, long before it finishes.
  const copy = getPassiveCopy(context.world, context.copy);
  const currentLogs = copy.activationOutcome ? withUncopiedLogsLost(logs, 'safe') : logs;
  const survivingLogs = files.logs.value === 'gone' ? [] : currentLogs;
  return {
    node,
    role: 'active',
    replicationService: null,
    path: pathTo(context, node, files.disks),
    logDisk: disks.logs,
    logs: hasLostItsFiles(context.world, disks.logs)
      ? logsOnFailedDisk(logs, isCopyMountable(copy) && !isDestroyed(context.world, passiveDisks))
      : survivingLogs,
    database: activeDatabaseView(context, disks.database, logStream, at),
  };
}

function passiveSideOf(
  context: PassiveCopyContext,
  { activeDisks, passiveDisks: disks, logStream }: CopyParts,
  logs: readonly LogFileView[],
  at: Instant,
): CopySideView {
  const { plan, world, copy } = context;
  const { id: node, system, replicationService } = passiveCopyHostOf(context);
  return {
    node,
    role: 'passive',
    replicationService: {
      id: replicationServiceId(plan.scenario.nodes, node),
      isRunning: system.value === 'up' && replicationService.value === 'running',
    },
    path: pathTo(context, node, getPassiveCopy(world, copy).disks),
    logDisk: disks.logs,
    logs: hasLostItsFiles(world, disks.logs)
      ? logsOnFailedDisk(logs, !isDestroyed(world, activeDisks))
      : logs,
    database: passiveDatabaseView(context, disks.database, logStream, at),
  };
}

/** Shows the previous active copy as the activation left it, including the logs that were lost. */
function asLeftByActivation(
  execution: Execution,
  context: PassiveCopyContext,
  side: CopySideView,
  lastCopied: number,
  at: Instant,
): CopySideView {
  const before = stateBeforeLatest(execution, context.copy, 'copy-activated', at);
  if (!before) return side;
  const oldFiles = databaseFilesOf(before.context.world, context.copy.group.database);
  const isReplaced = ({ id, holds }: DiskView): boolean => {
    const { state } = getById(context.world.disks, id);
    const wasEmpty = (holds === 'logs' ? oldFiles.logs : oldFiles.file).value === 'gone';
    return (
      state.value === 'working' && (wasEmpty || eventTimeOf(execution, state.cause) > before.at)
    );
  };
  const hasEnded = linkStateOf(context) === 'ended';
  const logs = withUncopiedLogsLost(
    isReplaced(side.logDisk) ? [] : logsOnBothDisks(before.context, lastCopied, before.at).active,
    hasLostItsFiles(context.world, side.logDisk) ? 'destroyed' : hasEnded ? 'unused' : 'safe',
  );
  if (!hasEnded) return { ...side, logs };
  const database = isReplaced(side.database.disk)
    ? { ...side.database, statusText: 'empty' }
    : {
        ...side.database,
        disk: { ...side.database.disk, hasDamagedPage: oldFiles.pages.value === 'damaged' },
      };
  return { ...side, role: 'former', replicationService: null, logs, database };
}

/** True if the active copy is on the right: on the second server, or on LCR's second set of disks. */
function isActiveOnRight(context: PassiveCopyContext): boolean {
  const active = activeCopyHostOf(context);
  const passive = passiveCopyHostOf(context);
  if (active.id !== passive.id) return active.index > passive.index;
  return getPassiveCopy(context.world, context.copy).disks[0] !== context.copy.initialDisks[0];
}

/** Returns both copies of a storage group, in the order of their hardware. */
export function logShippingView(
  execution: Execution,
  context: PassiveCopyContext,
  parts: CopyParts,
  discarded: DivergedLogs | null,
  at: Instant,
): LogShippingView {
  const replication = replicationStateOf(context);
  const { copy } = replication;
  const link = linkStateOf(context);
  const divergedLogs = copy.divergedLogs ?? discarded;
  const firstLost = divergedLogs?.logs[0];
  const { open, inspected } = logPositionOf(replication, at);
  const lastCopied = copy.activationOutcome?.log ?? inspected;
  const hasCopyQueue = isCopyMountable(copy) || (firstLost !== undefined && link !== 'seeding');
  const logs = logsOnBothDisks(context, hasCopyQueue ? lastCopied : null, at);
  const passive = passiveSideOf(context, parts, logs.passive, at);
  const activeIndex = isActiveOnRight(context) ? 1 : 0;
  const active = activeSideOf(context, parts, logs.active, at);
  const other =
    firstLost || link === 'ended'
      ? asLeftByActivation(
          execution,
          context,
          passive,
          firstLost ? firstLost.log - 1 : lastCopied,
          at,
        )
      : passive;
  const transit = firstLost ? null : logInTransit(replication, at);
  const transitState = transit?.stage === 'replay' ? 'safe' : 'at-risk';
  const lastLost = firstLost && other.logs.at(-1)?.log;
  const diverged = lastLost && lastLost < open ? logFileOf(context, lastLost, 'at-risk', at) : null;
  const isWaiting = copy.mountDeferralEventId !== null && link !== 'running';
  const limit = replication.parameters.autoDatabaseMountDial;
  return {
    sides: activeIndex === 0 ? [active, other] : [other, active],
    activeIndex,
    link,
    transit: transit && { ...transit, file: logFileOf(context, transit.log, transitState, at) },
    lostLogs: copy.divergedLogs?.count ?? 0,
    diverged,
    divergedCount: diverged && divergedLogs ? divergedLogs.count : 0,
    exceededLimit: isWaiting && open - 1 - inspected > limit ? limit : null,
  };
}
