import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import {
  listPassiveCopyContexts,
  passiveCopyTaskHandler,
  passiveCopyActionHandler,
  createCopyButtonPredicate,
} from '../replication/state.ts';
import type {
  ActionDefinition,
  Actions,
  KeysOf,
  ActionWithOption,
  Subsystem,
  TaskKind,
} from '../../subsystem.ts';
import {
  startManualActivation,
  canActivateCopy,
  resolveDivergedLogs,
  copyRemainingLogs,
  discardPartlyActivatedCopy,
  interruptActivation,
  recheckActivation,
  decideAutoMount,
} from './activate.ts';
import {
  requestMailRedelivery,
  startRehomingMailboxes,
  finishActivationReplay,
  finishRehomingMailboxes,
  completeActivation,
} from './complete-activation.ts';
import {
  awaitsAutomaticActivation,
  deferMountUntilActivated,
  keepOfflineUntilActivated,
  recheckCopySelection,
  selectReachableCopy,
} from './follow-mailbox-server.ts';
import { copyRoleOf } from '../replication/event-messages.ts';

const actions = {
  'activate-copy': {
    targetKinds: ['storage-group'],
    button: {
      label: ({ plan, part }) => `Activate the ${copyRoleOf(plan, part)} copy`,
      isRepair: true,
      isAvailable: createCopyButtonPredicate(
        (copyContext) =>
          canActivateCopy(copyContext) &&
          copyContext.copyState.activation === null &&
          !awaitsAutomaticActivation(copyContext.copyState),
      ),
    },
    options: ['force'],
    hasNoDefaultOption: true,
    perform: passiveCopyActionHandler((copyContext, { option }) =>
      startManualActivation(copyContext, option !== 'force'),
    ),
  } satisfies ActionDefinition<ActionWithOption>,
} satisfies Actions;

const activationTasks = {
  'copy-selection': {
    priority: TASK_PRIORITY.decision,
    run: passiveCopyTaskHandler(selectReachableCopy),
  },
  'auto-mount-check': {
    priority: TASK_PRIORITY.decision,
    run: passiveCopyTaskHandler(decideAutoMount),
  },
  'last-logs-copied': {
    priority: TASK_PRIORITY.timeOut,
    run: passiveCopyTaskHandler(copyRemainingLogs),
  },
  'activation-ends': {
    priority: TASK_PRIORITY.timeOut,
    run: passiveCopyTaskHandler(completeActivation),
  },
  'mailbox-rehoming-ends': {
    priority: TASK_PRIORITY.timeOut,
    run: passiveCopyTaskHandler(finishRehomingMailboxes),
  },
  'activation-interruption': {
    priority: TASK_PRIORITY.timeOut,
    run: passiveCopyTaskHandler(interruptActivation),
  },
  'divergence-check': {
    priority: TASK_PRIORITY.decision,
    run: passiveCopyTaskHandler(resolveDivergedLogs),
  },
} satisfies Record<string, TaskKind>;

declare module '../../subsystem.ts' {
  interface Tasks extends KeysOf<typeof activationTasks> {}
}

/** The subsystem for manual and automatic activation of a passive copy. */
export const activationSubsystem: Subsystem = {
  actions,
  tasks: activationTasks,
  eventHandlers: {
    'group-taken': keepOfflineUntilActivated,
    'group-moved': keepOfflineUntilActivated,
    'group-brought-online': deferMountUntilActivated,
    'resource-brought-online': deferMountUntilActivated,
    'service-restored': requestMailRedelivery,
    'recovery-ended': finishActivationReplay,
    'resource-online'(context, event) {
      discardPartlyActivatedCopy(context, event);
      startRehomingMailboxes(context, event);
    },
  },
  recheck(context) {
    for (const copyContext of listPassiveCopyContexts(context)) {
      recheckCopySelection(copyContext);
      recheckActivation(copyContext);
    }
  },
};
