import { getOrThrow } from '#helpers';
import { initialValueWithoutCause, INITIAL_EVENT_ID } from '../../core/kernel/value-with-cause.ts';
import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import { nodeTaskHandler, taskHandlerFactory } from '../../handlers.ts';
import { databaseCopyId } from '../../core/scenario/components.ts';
import type { KeysOf, Subsystem, TaskKind, Node } from '../../subsystem.ts';
import { dagActions } from './actions.ts';
import {
  activateBestCopy,
  dismountDatabaseCopy,
  finishMountingCopy,
  syncActiveCopyRecords,
  recheckDagDatabases,
} from './active-manager.ts';
import { startPlayDown, replayLaggedMailboxDeletion, recheckLaggedCopy } from './lagged-copy.ts';
import {
  updateCopyLogPosition,
  updateKnownLogs,
  truncateLogsOnFullDisk,
  markCopyDiskFull,
  recheckCopyDiskSpace,
} from './log-shipping.ts';
import {
  resetMountPermission,
  grantMountPermission,
  recheckMountPermission,
} from './activation-coordination.ts';
import { endReseed, recheckReseed } from './reseed.ts';
import { endCopyRestore, recheckCopyRestore } from './restore.ts';
import { INITIAL_LOG_NUMBER, type DatabaseCopy } from './state.ts';
import { countRejoinedMember, switchOver } from './switchover.ts';

const databaseCopyTask = taskHandlerFactory(({ world }) => world.databaseCopies);

const dagTasks = {
  'copy-dismounts': {
    priority: TASK_PRIORITY.decision,
    run: databaseCopyTask(dismountDatabaseCopy),
  },
  'mount-permitted': {
    priority: TASK_PRIORITY.decision,
    run: nodeTaskHandler(grantMountPermission),
  },
  'best-copy-selection': { priority: TASK_PRIORITY.decision, run: activateBestCopy },
  'play-down-starts': { priority: TASK_PRIORITY.timeOut, run: databaseCopyTask(startPlayDown) },
  'lagged-purge-replay-due': {
    priority: TASK_PRIORITY.timeOut,
    run: databaseCopyTask(replayLaggedMailboxDeletion),
  },
  'copy-disk-fills': { priority: TASK_PRIORITY.timeOut, run: databaseCopyTask(markCopyDiskFull) },
  'copy-disk-empties': {
    priority: TASK_PRIORITY.timeOut,
    run: databaseCopyTask(truncateLogsOnFullDisk),
  },
  'copy-mounts': { priority: TASK_PRIORITY.timeOut, run: databaseCopyTask(finishMountingCopy) },
  'copy-restore-ends': { priority: TASK_PRIORITY.timeOut, run: databaseCopyTask(endCopyRestore) },
  'copy-reseed-ends': { priority: TASK_PRIORITY.timeOut, run: databaseCopyTask(endReseed) },
} satisfies Record<string, TaskKind>;

declare module '../../subsystem.ts' {
  interface Tasks extends KeysOf<typeof dagTasks> {}
}

/** The subsystem for a database availability group (DAG), whose databases fail over separately. */
export const dagSubsystem: Subsystem = {
  state: ({ scenario: { databases }, parts, nodes }, baseState) => ({
    purges: {},
    nodes: baseState.nodes.map((node): Node => ({
      ...node,
      mayMount: initialValueWithoutCause(true),
      lastMountPermitEventId: INITIAL_EVENT_ID,
      copyObstacles: databases.map(() => ''),
      activeServers: databases.map(({ copies }) =>
        initialValueWithoutCause(nodes.indexOf(copies[0]?.node ?? '')),
      ),
    })),
    databaseCopies: databases.flatMap(({ id, copies }, database) =>
      copies.map(({ node, lacks, lag, blocked }, index): DatabaseCopy => ({
        ...getOrThrow(parts, databaseCopyId(id, node)),
        database,
        node: nodes.indexOf(node),
        preference: index + 1,
        disk: initialValueWithoutCause('works'),
        movement: initialValueWithoutCause('on'),
        activation: initialValueWithoutCause(blocked ? 'blocked' : 'allowed'),
        state: initialValueWithoutCause(index === 0 ? 'mounted' : 'passive'),
        log: INITIAL_LOG_NUMBER - lacks,
        logsSince: 0,
        oldestRequiredLog: null,
        replaysUntil: 0,
        lastLogKnownTo: nodes.map(() => null),
        lag,
        playDownStartsAt: null,
        replayedLog: null,
        replayedPurgeEventId: null,
        missingLogsAtRefusal: null,
      })),
    ),
  }),
  actions: dagActions,
  tasks: dagTasks,
  eventHandlers: {
    'node-booted': resetMountPermission,
    'node-joined'(context, event) {
      syncActiveCopyRecords(context, event);
      countRejoinedMember(context, event);
    },
    'quorum-forced': switchOver,
  },
  recheck(context) {
    for (const copy of context.world.databaseCopies) updateCopyLogPosition(context, copy);
    for (const copy of context.world.databaseCopies) {
      recheckLaggedCopy(context, copy);
      recheckCopyDiskSpace(context, copy);
      recheckCopyRestore(context, copy);
      recheckReseed(context, copy);
    }
    if (context.world.databaseCopies.length === 0) return;
    updateKnownLogs(context);
    recheckMountPermission(context);
    recheckDagDatabases(context);
  },
};
