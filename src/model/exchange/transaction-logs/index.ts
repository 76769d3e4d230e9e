import { getById, getOrThrow } from '#helpers';
import { bringOnline } from '../../cluster/groups/admin-requests.ts';
import { awaitsManualMount } from '../database.ts';
import { currentUserActivity } from '../workload.ts';
import { diskTaskHandler, resourceTaskHandler } from '../../handlers.ts';
import { INITIAL_EVENT_ID } from '../../core/kernel/value-with-cause.ts';
import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import { inSentence, nameForUseMidSentence, nameOf } from '../../core/wording/names.ts';
import { formatSize } from '../../core/wording/size.ts';
import type {
  ActionDefinition,
  Actions,
  EventHandlers,
  ActionWithNumericArgument,
  KeysOf,
  ActionWithOption,
  ButtonContext,
  RunContext,
  Subsystem,
  TaskKind,
  Disk,
  World,
} from '../../subsystem.ts';
import {
  resetDiskLogCounts,
  changeFreeSpace,
  emptyReplacedDisk,
  handleFullLogDisk,
  passiveCopiesUsingLogDisk,
  diskFreeBytes,
  isLogDisk,
  isNearlyFull,
  scheduleBackups,
  countLogsWrittenToDisk,
  freeTruncatedLogSpace,
  scheduleDiskFull,
  snapshotFreeSpace,
  snapshotFreeSpaceForSeeding,
  keepsLogsForCopy,
} from './full-disk.ts';
import {
  databaseFilesTargetedByButton,
  missingLogsOf,
  detectMissingLog,
  scheduleMissingLogDetection,
  removeLog,
  restoreMissingLogs,
} from './missing-log.ts';
import {
  truncateUnreplicatedLogs,
  updateUnreplicatedLogGeneration,
  hasPassiveCopy,
  recordLogsInBackup,
  writeQueuedMailToLogs,
  setLastTruncatedLog,
  startLogStream,
} from './log-generation.ts';

/** The free space that the "fill disk" button leaves, and that the "free space" button adds. */
const BYTES_LEFT_BY_FILL = 160 * 2 ** 10;
const BYTES_FREED = 2 * 2 ** 30;

/** True if a database with no passive copy is waiting for an administrator to mount it. */
function isLeftDismounted({ plan, world, part }: ButtonContext): boolean {
  const database = getOrThrow(plan.resources, part);
  const isUnreplicatedDatabase =
    database.type === 'mailbox-database' && !hasPassiveCopy(plan, database);
  return isUnreplicatedDatabase && awaitsManualMount({ plan, world }, database);
}

const logActions = {
  fill: {
    targetKinds: ['disk'],
    amountUnit: 'size',
    button: {
      label: ({ plan, part }) => `Simulate low space on ${inSentence(nameOf(plan, part))}`,
      causesFault: true,
      isAvailable: (buttonContext) =>
        isLogDisk(buttonContext, buttonContext.part) &&
        diskFreeBytes(
          buttonContext,
          getById(buttonContext.world.disks, buttonContext.part),
          buttonContext.at,
        ) > BYTES_LEFT_BY_FILL,
      argumentChoices: () => [formatSize(BYTES_LEFT_BY_FILL)],
    },
    perform: (context, action) => changeFreeSpace(context, action, false),
  } satisfies ActionDefinition<ActionWithNumericArgument>,
  free: {
    targetKinds: ['disk'],
    amountUnit: 'size',
    button: {
      label: ({ plan, part }) => `Free up space on ${inSentence(nameOf(plan, part))}`,
      isRepair: true,
      isAvailable: (buttonContext) => isNearlyFull(buttonContext, buttonContext.part),
      argumentChoices: () => [formatSize(BYTES_FREED)],
    },
    perform: (context, action) => changeFreeSpace(context, action, true),
  } satisfies ActionDefinition<ActionWithNumericArgument>,
  'schedule-backups': {
    targetKinds: ['disk'],
    button: {
      label: () => 'Schedule regular backups',
      isRepair: true,
      isAvailable: (buttonContext) =>
        getById(buttonContext.world.disks, buttonContext.part).freeSpace !== null &&
        !keepsLogsForCopy(buttonContext, buttonContext.part) &&
        !isNearlyFull(buttonContext, buttonContext.part),
    },
    perform: (context, { part }) => scheduleBackups(context, part),
  },
  'remove-log': {
    targetKinds: ['storage-group', 'resource'],
    options: ['open', 'closed'],
    button: {
      label: () => 'Remove the current log file',
      causesFault: true,
      isAvailable(buttonContext) {
        const files = databaseFilesTargetedByButton(buttonContext);
        return files?.state.value === 'mounted' && missingLogsOf(files).length === 0;
      },
      argumentChoices: () => ['open'],
    },
    perform: (context, { part, option }) =>
      removeLog(context, part, option === 'closed' ? 'closed' : 'open'),
  } satisfies ActionDefinition<ActionWithOption>,
  'return-log': {
    targetKinds: ['storage-group', 'resource'],
    button: {
      label: () => 'Restore the missing log',
      isRepair: true,
      isAvailable(buttonContext) {
        const files = databaseFilesTargetedByButton(buttonContext);
        return files !== null && missingLogsOf(files).length > 0;
      },
    },
    perform: (context, { part }) => restoreMissingLogs(context, part),
  },
  'bring-online': {
    targetKinds: ['resource'],
    button: {
      label: ({ plan, part }) =>
        `Mount ${plan.allDatabases.length === 1 ? 'the database' : nameForUseMidSentence(nameOf(plan, part))}`,
      isRepair: true,
      isAvailable: isLeftDismounted,
    },
    perform: (context, { part }) => bringOnline(context, part),
  },
} satisfies Actions;

const logTasks = {
  'log-disk-fills': { priority: TASK_PRIORITY.timeOut, run: diskTaskHandler(handleFullLogDisk) },
  'missing-log-detected': {
    priority: TASK_PRIORITY.timeOut,
    run: resourceTaskHandler(detectMissingLog),
  },
} satisfies Record<string, TaskKind>;

declare module '../../subsystem.ts' {
  interface Tasks extends KeysOf<typeof logTasks> {}
}

function recheck(context: RunContext): void {
  updateUnreplicatedLogGeneration(context);
  for (const disk of context.world.disks) scheduleDiskFull(context, disk);
  for (const database of context.plan.allDatabases) scheduleMissingLogDetection(context, database);
}

const eventHandlers: EventHandlers = {
  // These events start or stop log generation, but do not trigger the usual rescheduling of tasks.
  'service-lost': recheck,
  'service-restored': recheck,
  'queue-delivered'(context, { values }) {
    writeQueuedMailToLogs(context, values.messages);
    recheck(context);
  },
  'disk-repaired': emptyReplacedDisk,
  'backup-started': recordLogsInBackup,
  'backup-ended': truncateUnreplicatedLogs,
  'logs-deleted': freeTruncatedLogSpace,
  // Activating or seeding a copy changes its log numbering.
  'copy-restored': snapshotFreeSpace,
  'copy-activated': (context) => resetDiskLogCounts(context),
  'seeding-started': snapshotFreeSpaceForSeeding,
  'seeding-ended': (context) =>
    resetDiskLogCounts(context, (disk) => passiveCopiesUsingLogDisk(context, disk).length > 0),
};

/** The subsystem for transaction log files, which fill disks and can go missing. */
export const transactionLogSubsystem: Subsystem = {
  state(plan, baseWorld): Partial<World> {
    const tracksFreeSpace = plan.scenario.disks.some(({ free }) => free !== undefined);
    const unreplicatedLogs = plan.allDatabases.map((database) => {
      const stream =
        tracksFreeSpace && !hasPassiveCopy(plan, database)
          ? startLogStream(plan, database, {
              at: 0,
              isWritten: currentUserActivity(baseWorld).value,
            })
          : [];
      return { stream, truncatedThrough: 0, backupThrough: 0 };
    });
    const world: World = { ...baseWorld, unreplicatedLogs };
    for (const database of plan.allDatabases)
      setLastTruncatedLog({ plan, world }, database, plan.scenario.start);
    const disks = baseWorld.disks.map((disk, number): Disk => {
      const bytes = plan.scenario.disks[number]?.free;
      const freeSpace =
        bytes === undefined
          ? null
          : {
              bytes,
              logs: countLogsWrittenToDisk({ plan, world }, disk, 0),
              cause: INITIAL_EVENT_ID,
            };
      return { ...disk, freeSpace };
    });
    return { unreplicatedLogs, disks };
  },
  actions: logActions,
  tasks: logTasks,
  eventHandlers,
  recheck,
};
