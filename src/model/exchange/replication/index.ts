import { getById, getOrThrow } from '#helpers';
import { bringOnline, takeOffline } from '../../cluster/groups/admin-requests.ts';
import { awaitsManualMount } from '../database.ts';
import { corruptDatabasePage } from '../information-store.ts';
import { performRestore } from '../restore.ts';
import { nodeActionHandler } from '../../handlers.ts';
import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import type {
  ActionDefinition,
  Actions,
  EventHandlers,
  KeysOf,
  ActionWithOption,
  ButtonContext,
  RunContext,
  Subsystem,
  TaskKind,
} from '../../subsystem.ts';
import {
  backUpStorageGroup,
  truncateLogsAfterBackup,
  clearAbortedBackup,
  usePassiveLogsForRestore,
  recordStorageGroupBackup,
} from './backup.ts';
import { logReportOf } from './data-loss.ts';
import {
  performLogRoll,
  corruptCurrentLog,
  updateReplicatedLogGeneration,
  scheduleLogRoll,
  purgeMailbox,
  writeMailBurst,
  writeMessageToLog,
} from './current-log.ts';
import {
  recordCopyCaughtUp,
  recordMailboxDeletionReplayed,
  recordMailboxDeletionReported,
  scheduleCopyProgressEvents,
  markCopyHealthy,
  rejectCorruptLog,
} from './copy-progress.ts';
import { copyRoleOf } from './event-messages.ts';
import {
  listPassiveCopyContexts,
  initialReplicationState,
  passiveCopyTaskHandler,
  passiveCopyActionHandler,
  createCopyButtonPredicate,
  getPassiveCopy,
  type Backup,
  type PassiveCopyRunContext,
} from './state.ts';
import {
  recheckLogShipping,
  noServerRefusal,
  resumeCopy,
  startReplicationOnBoot,
  updateLogShipping,
  suspendCopy,
  setReplicationService,
} from './copy-status.ts';
import {
  endSeeding,
  interruptSeeding,
  invalidateCopiesOnReplacedDisk,
  canSeed,
  endReplicationAfterLogLoss,
  discardChangesAfterRestore,
  recheckSeeding,
  startSeeding,
} from './seeding.ts';

/** Creates the handler that starts or stops the Replication service on a node. */
const replicationServiceAction = (value: 'running' | 'stopped'): ActionDefinition['perform'] =>
  nodeActionHandler((context, node, { part }) => setReplicationService(context, part, node, value));

/** Creates a check that a node is up and that its Replication service is in the given state. */
const isReplicationService =
  (value: 'running' | 'stopped') =>
  ({ plan, world, part }: ButtonContext): boolean => {
    const node = world.nodes[getOrThrow(plan.parts, part).index];
    return node?.system.value === 'up' && node.replicationService.value === value;
  };

const isCopyIntact = ({ copyState }: PassiveCopyRunContext<ButtonContext>): boolean =>
  copyState.files.value === 'whole';
const isMounted = ({ files }: PassiveCopyRunContext<ButtonContext>): boolean =>
  files.state.value === 'mounted';
const isWritable = (copyContext: PassiveCopyRunContext<ButtonContext>): boolean =>
  isMounted(copyContext) && copyContext.world.service.value === 'online';

/** Activating a copy turns LCR or SCR off. Enabling it again seeds a new copy (TechNet bb676314). */
function seedLabelOf({ plan, world, part }: ButtonContext): string {
  const copy = getById(plan.copies, part);
  const { hostKind } = copy.kind;
  return hostKind !== 'cluster' && getPassiveCopy(world, copy).files.value === 'none'
    ? `Enable ${hostKind === 'server' ? 'LCR' : 'SCR'} again`
    : `Reseed the ${copyRoleOf(plan, part)} copy`;
}

const replicationActions = {
  'take-offline': {
    targetKinds: ['storage-group'],
    perform: passiveCopyActionHandler(({ context, database }) => takeOffline(context, database.id)),
  },
  'bring-online': {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Mount the database',
      isRepair: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) =>
          copyContext.copyState.activation === null &&
          awaitsManualMount(copyContext, copyContext.database),
      ),
    },
    perform: passiveCopyActionHandler(({ context, database }) => bringOnline(context, database.id)),
  },
  'suspend-copy': {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Suspend replication',
      causesFault: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) =>
          isCopyIntact(copyContext) &&
          !copyContext.copyState.suspended.value &&
          !noServerRefusal(copyContext.world),
      ),
    },
    perform: passiveCopyActionHandler(suspendCopy),
  },
  'resume-copy': {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Resume replication',
      isRepair: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) =>
          isCopyIntact(copyContext) &&
          copyContext.copyState.suspended.value &&
          !noServerRefusal(copyContext.world) &&
          copyContext.copyState.activation === null,
      ),
    },
    perform: passiveCopyActionHandler(resumeCopy),
  },
  'seed-copy': {
    targetKinds: ['storage-group'],
    button: {
      label: seedLabelOf,
      isRepair: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) =>
          !isCopyIntact(copyContext) &&
          canSeed(copyContext).holds &&
          copyContext.copyState.seeding === null,
      ),
    },
    perform: passiveCopyActionHandler(startSeeding),
  },
  write: {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Deliver one message',
      isAvailable: createCopyButtonPredicate(isWritable),
    },
    perform: passiveCopyActionHandler(writeMessageToLog),
  },
  'back-up': {
    targetKinds: ['storage-group'],
    options: ['full', 'incremental', 'copy'],
    button: {
      label: () => 'Back up the database',
      isAvailable: createCopyButtonPredicate(
        (copyContext) => isWritable(copyContext) && copyContext.files.backupEventId === null,
      ),
    },
    perform: passiveCopyActionHandler((copyContext, { option }) =>
      backUpStorageGroup(copyContext, option as Backup['type']),
    ),
  } satisfies ActionDefinition<ActionWithOption>,
  'restore-backup': {
    targetKinds: ['storage-group'],
    perform: passiveCopyActionHandler(({ context, database }) => performRestore(context, database)),
  },
  'purge-mailbox': {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Permanently delete a mailbox',
      causesFault: true,
      isAvailable: createCopyButtonPredicate(isWritable),
    },
    perform: passiveCopyActionHandler(purgeMailbox),
  },
  'damage-page': {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Corrupt a database page',
      causesFault: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) => isMounted(copyContext) && copyContext.files.pages.value !== 'damaged',
      ),
    },
    perform: passiveCopyActionHandler(({ context, database }) =>
      corruptDatabasePage(context, database),
    ),
  },
  'damage-log': {
    targetKinds: ['storage-group'],
    button: {
      label: () => 'Corrupt the current log',
      causesFault: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) =>
          isMounted(copyContext) && !logReportOf(copyContext, copyContext.context.at).isDamaged,
      ),
    },
    perform: passiveCopyActionHandler(corruptCurrentLog),
  },
  'stop-service': {
    targetKinds: ['service'],
    button: {
      label: () => 'Stop the Replication service',
      causesFault: true,
      isAvailable: isReplicationService('running'),
    },
    perform: replicationServiceAction('stopped'),
  },
  'start-service': {
    targetKinds: ['service'],
    button: {
      label: () => 'Start the Replication service',
      isRepair: true,
      isAvailable: isReplicationService('stopped'),
    },
    perform: replicationServiceAction('running'),
  },
} satisfies Actions;

const replicationTasks = {
  'copy-status-check': {
    priority: TASK_PRIORITY.decision,
    run: passiveCopyTaskHandler(updateLogShipping),
  },
  'copy-initialized': {
    priority: TASK_PRIORITY.arrival,
    run: passiveCopyTaskHandler(markCopyHealthy),
  },
  'copy-catches-up': {
    priority: TASK_PRIORITY.arrival,
    run: passiveCopyTaskHandler(recordCopyCaughtUp),
  },
  'purge-report-due': {
    priority: TASK_PRIORITY.client,
    run: passiveCopyTaskHandler(recordMailboxDeletionReported),
  },
  'purge-replay-due': {
    priority: TASK_PRIORITY.arrival,
    run: passiveCopyTaskHandler(recordMailboxDeletionReplayed),
  },
  'corrupt-log-rejected': {
    priority: TASK_PRIORITY.arrival,
    run: passiveCopyTaskHandler(rejectCorruptLog),
  },
  'quiet-log-closes': {
    priority: TASK_PRIORITY.timeOut,
    run: passiveCopyTaskHandler(performLogRoll),
  },
  'seeding-ends': { priority: TASK_PRIORITY.timeOut, run: passiveCopyTaskHandler(endSeeding) },
  'seeding-interruption': {
    priority: TASK_PRIORITY.timeOut,
    run: passiveCopyTaskHandler(interruptSeeding),
  },
} satisfies Record<string, TaskKind>;

declare module '../../subsystem.ts' {
  interface Tasks extends KeysOf<typeof replicationTasks> {}
}

/** Updates log generation and reschedules tasks when client service is lost or restored. */
function handleAvailabilityChange(context: RunContext): void {
  updateReplicatedLogGeneration(context);
  recheck(context);
}

function recheck(context: RunContext): void {
  for (const copyContext of listPassiveCopyContexts(context)) {
    scheduleLogRoll(copyContext);
    recheckLogShipping(copyContext);
    scheduleCopyProgressEvents(copyContext);
    usePassiveLogsForRestore(copyContext);
    recheckSeeding(copyContext);
  }
}

const eventHandlers: EventHandlers = {
  'service-lost': handleAvailabilityChange,
  'service-restored': handleAvailabilityChange,
  'writing-stopped': updateReplicatedLogGeneration,
  'writing-started': updateReplicatedLogGeneration,
  'queue-delivered'(context, { values }) {
    writeMailBurst(context, values.messages);
    recheck(context);
  },
  'resource-online': endReplicationAfterLogLoss,
  'node-booted': startReplicationOnBoot,
  'disk-repaired': invalidateCopiesOnReplacedDisk,
  'restore-ended': discardChangesAfterRestore,
  'backup-started': recordStorageGroupBackup,
  'backup-aborted': clearAbortedBackup,
  'backup-ended': truncateLogsAfterBackup,
};

/**
 * The subsystem for log shipping to passive copies. Progress is computed in closed form from when
 * logs are closed and how long each takes to copy and replay (see `copy-progress.ts`).
 */
export const replicationSubsystem: Subsystem = {
  state: initialReplicationState,
  actions: replicationActions,
  tasks: replicationTasks,
  eventHandlers,
  recheck,
};
