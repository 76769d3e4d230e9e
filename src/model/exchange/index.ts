import { getOrThrow } from '#helpers';
import { groupTaskHandler, resourceTaskHandler, resourceActionHandler } from '../handlers.ts';
import { TASK_PRIORITY } from '../core/kernel/instant.ts';
import { nameForUseMidSentence, nameOf } from '../core/wording/names.ts';
import type {
  Actions,
  EventHandlers,
  KeysOf,
  RunContext,
  Subsystem,
  TaskKind,
} from '../subsystem.ts';
import { endBackup, performBackup } from './backup.ts';
import {
  interruptBackupJob,
  interruptRestoresOnDisk,
  postponeDatabaseTasks,
  recheckBackupJobs,
} from './job-interruptions.ts';
import { endRestore, needsRestoreFromBackup, performRestore } from './restore.ts';
import {
  finishClientReconnection,
  sendGratuitousArp,
  expireArpCache,
  updateClientAvailability,
  recheckClientAvailability,
} from './clients.ts';
import { mountDatabasesAtStartup } from './database.ts';
import { deliverQueuedMail, loseQueuedMail } from './mail.ts';
import { initialExchangeState } from './state.ts';
import {
  corruptDatabasePage,
  handleInformationStoreExit,
  exchangeResourceTypes,
  dismountAfterWriteFailure,
  scheduleCorruptPageReadAfterMount,
  failDatabasesOnLostDisk,
  loseFilesOnReplacedDisk,
  readCorruptPage,
  recheckDatabaseWrites,
  handleInformationStoreRestart,
} from './information-store.ts';

const exchangeActions: Actions = {
  'damage-page': {
    targetKinds: ['resource'],
    perform: resourceActionHandler(corruptDatabasePage),
  },
  'back-up': {
    targetKinds: ['resource'],
    perform: resourceActionHandler((context, database) => performBackup(context, database)),
  },
  'restore-backup': {
    targetKinds: ['resource'],
    button: {
      label: ({ plan, part }) =>
        plan.allDatabases.length === 1
          ? 'Restore the backup'
          : `Restore ${nameForUseMidSentence(nameOf(plan, part))} from backup`,
      isRepair: true,
      isAvailable({ plan, world, part }) {
        const database = getOrThrow(plan.resources, part);
        return (
          database.type === 'mailbox-database' && needsRestoreFromBackup({ plan, world }, database)
        );
      },
    },
    perform: resourceActionHandler(performRestore),
  },
};

const exchangeTasks = {
  'write-fails': {
    priority: TASK_PRIORITY.decision,
    run: resourceTaskHandler(dismountAfterWriteFailure),
  },
  'damaged-page-read': {
    priority: TASK_PRIORITY.timeOut,
    run: resourceTaskHandler(readCorruptPage),
  },
  'backup-ends': { priority: TASK_PRIORITY.timeOut, run: resourceTaskHandler(endBackup) },
  'restore-ends': { priority: TASK_PRIORITY.timeOut, run: resourceTaskHandler(endRestore) },
  'job-interruption': {
    priority: TASK_PRIORITY.timeOut,
    run: resourceTaskHandler(interruptBackupJob),
  },
  'arp-cache-expires': { priority: TASK_PRIORITY.timeOut, run: groupTaskHandler(expireArpCache) },
  'client-availability-check': { priority: TASK_PRIORITY.client, run: updateClientAvailability },
  'clients-reconnect': { priority: TASK_PRIORITY.client, run: finishClientReconnection },
  'queue-retries': { priority: TASK_PRIORITY.client, run: deliverQueuedMail },
} satisfies Record<string, TaskKind>;

declare module '../subsystem.ts' {
  interface Tasks extends KeysOf<typeof exchangeTasks> {}
}

const eventHandlers: EventHandlers = {
  'node-hung': (context, { values }) => postponeDatabaseTasks(context, values.node, null),
  'node-powered-off': loseQueuedMail,
  'services-started': mountDatabasesAtStartup,
  'node-woke': (context, { values }) => postponeDatabaseTasks(context, values.node, values.hungMs),
  'disk-repaired'(context, event) {
    interruptRestoresOnDisk(context, event.values.disk, event.id);
    loseFilesOnReplacedDisk(context, event);
  },
  'resource-crashed': (context, event) => handleInformationStoreExit(context, event, 'dirty'),
  'resource-stopped-outside': (context, event) =>
    handleInformationStoreExit(context, event, 'clean'),
  'resource-started-outside': handleInformationStoreRestart,
  'resource-offline': failDatabasesOnLostDisk,
  'resource-failed': failDatabasesOnLostDisk,
  'resource-online'(context, event) {
    sendGratuitousArp(context, event);
    scheduleCorruptPageReadAfterMount(context, getOrThrow(context.plan.resources, event.subject));
  },
};

function recheck(context: RunContext): void {
  recheckBackupJobs(context);
  recheckDatabaseWrites(context);
  recheckClientAvailability(context);
}

/** The subsystem for Exchange Server 2007 databases, their clients and their mail. */
export const exchangeSubsystem: Subsystem = {
  state: initialExchangeState,
  actions: exchangeActions,
  tasks: exchangeTasks,
  eventHandlers,
  recheck,
  resourceTypes: exchangeResourceTypes,
};
