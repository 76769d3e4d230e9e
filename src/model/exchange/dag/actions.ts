import { describeCount, getById } from '#helpers';
import { actionHandlerFactory, nodeActionHandler } from '../../handlers.ts';
import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import { refuseAlreadyInState, createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import type {
  Actions,
  ButtonDefinition,
  ReadContext,
  Node,
  ButtonContext,
  RunContext,
  World,
  ActionDefinition,
} from '../../subsystem.ts';
import { isServiceResponsive } from '../../cluster/membership/members.ts';
import { copyNamesOf, startMountingCopy } from './active-manager.ts';
import { purgeMailbox } from './lagged-copy.ts';
import { reseedRefusal, startReseed, needsSeed } from './reseed.ts';
import {
  replaceCopyDisk,
  replaceDiskRefusal,
  restoreRefusal,
  startCopyRestore,
} from './restore.ts';
import { copiesInPartition, serverHostingCopy, type DatabaseCopy } from './state.ts';
import { activeCopyRefusal, isPassiveCopy } from './passive-copy.ts';
import { logsLostByMounting } from './copy-selection.ts';

const anyCopyAction = actionHandlerFactory(({ world }) => world.databaseCopies);

/** Creates a handler for an action on a database copy. It rejects copies that were removed. */
const databaseCopyAction = (perform: (context: RunContext, copy: DatabaseCopy) => Refusal | null) =>
  anyCopyAction((context, copy: DatabaseCopy) =>
    copy.movement.value === 'removed'
      ? refuseAlreadyInState(context.plan, copy.id, 'removed')
      : perform(context, copy),
  );

function copyButton(
  flags: Pick<ButtonDefinition, 'causesFault' | 'isRepair'>,
  label: (
    copyNames: ReturnType<typeof copyNamesOf>,
    copy: DatabaseCopy,
    buttonContext: ButtonContext,
  ) => string,
  isAvailable: (copy: DatabaseCopy, buttonContext: ButtonContext) => boolean,
): ButtonDefinition {
  return {
    label: (buttonContext) =>
      label(
        copyNamesOf(buttonContext, databaseCopyOf(buttonContext)),
        databaseCopyOf(buttonContext),
        buttonContext,
      ),
    ...flags,
    isAvailable: (buttonContext) =>
      databaseCopyOf(buttonContext).movement.value !== 'removed' &&
      isAvailable(databaseCopyOf(buttonContext), buttonContext),
  };
}
const databaseCopyOf = ({ world, part }: ButtonContext): DatabaseCopy =>
  getById(world.databaseCopies, part);

/** Defines a step in rebuilding a copy. Unlike other actions, it also applies to a removed copy. */
const rebuildAction = (
  label: Parameters<typeof copyButton>[1],
  isOffered: (context: ReadContext, copy: DatabaseCopy) => boolean,
  perform: (context: RunContext, copy: DatabaseCopy) => Refusal | null,
): ActionDefinition => ({
  targetKinds: ['database-copy'],
  button: {
    ...copyButton({ isRepair: true }, label, () => true),
    isAvailable: (context) => isOffered(context, databaseCopyOf(context)),
  },
  perform: anyCopyAction(perform),
});

/** Creates a handler for an action that applies only to passive copies. */
const passiveCopyAction = (perform: (context: RunContext, copy: DatabaseCopy) => Refusal | null) =>
  databaseCopyAction((context, copy) =>
    isPassiveCopy(context, copy) ? perform(context, copy) : activeCopyRefusal(context, copy),
  );

const isSuspendedOrBlocked = ({ movement, activation }: DatabaseCopy): boolean =>
  movement.value === 'suspended' || activation.value === 'blocked';

/** True if the copy can be mounted only after an administrator accepts the data loss. */
function awaitsLossAcceptance({ plan, world }: ReadContext, copy: DatabaseCopy): boolean {
  const server = serverHostingCopy(world, copy);
  const isDismountedEverywhere = copiesInPartition(world, copy.database, server.partition).every(
    ({ state }) => state.value === 'passive',
  );
  const { autoDatabaseMountDial } = plan.scenario.parameters;
  return (
    isDismountedEverywhere &&
    copy.movement.value === 'on' &&
    Number(copy.missingLogsAtRefusal) > autoDatabaseMountDial &&
    copy.disk.value === 'works' &&
    server.mayMount.value &&
    isServiceResponsive(server)
  );
}

function isUnavailableMember({ databaseCopies, nodes }: World, node: Node): boolean {
  return databaseCopies.length > 0 && !isServiceResponsive(node) && !isEvicted(nodes, node);
}

const isEvicted = (nodes: readonly Node[], { id }: Node): boolean =>
  nodes.some(({ evicted }) => evicted.value.includes(id));

export const dagActions: Actions = {
  fail: {
    targetKinds: ['database-copy'],
    button: copyButton(
      { causesFault: true },
      ({ database, node }) => `Fail the ${database} disk on ${node}`,
      ({ disk }) => disk.value === 'works',
    ),
    perform: databaseCopyAction((context, copy) => {
      if (copy.disk.value === 'failed')
        return refuseAlreadyInState(context.plan, copy.id, 'failed');
      const cause = context.record(
        'copy-disk-failed',
        copy.id,
        copyNamesOf(context, copy),
        eventReasonForUserAction(),
      );
      copy.disk = { value: 'failed', cause };
      return null;
    }),
  },
  repair: rebuildAction(
    ({ database, node }) => `Replace the ${database} disk on ${node}`,
    (context, copy) => !replaceDiskRefusal(context, copy),
    replaceCopyDisk,
  ),
  'seed-copy': rebuildAction(
    ({ database, node }, { movement }) =>
      movement.value === 'removed'
        ? `Add ${database} to ${node} again`
        : `Reseed ${database} on ${node}`,
    (context, copy) => needsSeed(copy) && !reseedRefusal(context, copy),
    startReseed,
  ),
  'restore-backup': {
    targetKinds: ['database-copy'],
    button: copyButton(
      { isRepair: true },
      ({ database }) => `Restore ${database} from backup`,
      (copy, buttonContext) =>
        copy.disk.value === 'empty' && restoreRefusal(buttonContext, copy) === null,
    ),
    perform: databaseCopyAction(startCopyRestore),
  },
  'suspend-copy': {
    targetKinds: ['database-copy'],
    button: copyButton(
      { causesFault: true },
      ({ database, node }) => `Suspend ${database} on ${node}`,
      (copy, context) => isPassiveCopy(context, copy) && copy.movement.value === 'on',
    ),
    perform: passiveCopyAction((context, copy) => {
      if (copy.movement.value === 'suspended')
        return refuseAlreadyInState(context.plan, copy.id, copy.movement.value);
      const copyNames = copyNamesOf(context, copy);
      const cause = context.record(
        'database-copy-suspended',
        copy.id,
        copyNames,
        eventReasonForUserAction(copy.movement),
      );
      copy.movement = { value: 'suspended', cause };
      return null;
    }),
  },
  'block-copy': {
    targetKinds: ['database-copy'],
    button: copyButton(
      {},
      ({ database }) => `Block activation of ${database}`,
      (copy, context) => isPassiveCopy(context, copy) && copy.activation.value === 'allowed',
    ),
    perform: passiveCopyAction((context, copy) => {
      if (copy.activation.value === 'blocked')
        return refuseAlreadyInState(context.plan, copy.id, copy.activation.value);
      const copyNames = copyNamesOf(context, copy);
      const cause = context.record(
        'database-copy-blocked',
        copy.id,
        copyNames,
        eventReasonForUserAction(copy.activation),
      );
      copy.activation = { value: 'blocked', cause };
      return null;
    }),
  },
  'resume-copy': {
    targetKinds: ['database-copy'],
    button: copyButton(
      { isRepair: true },
      ({ database, node }) => `Resume ${database} on ${node}`,
      isSuspendedOrBlocked,
    ),
    perform: databaseCopyAction((context, copy) => {
      if (!isSuspendedOrBlocked(copy))
        return refuseAlreadyInState(context.plan, copy.id, 'resumed');
      const isSuspended = copy.movement.value === 'suspended';
      const values = { ...copyNamesOf(context, copy), isSuspended };
      const reason = eventReasonForUserAction(copy.movement, copy.activation);
      const cause = context.record('database-copy-resumed', copy.id, values, reason);
      if (isSuspended) copy.movement = { value: 'on', cause };
      if (copy.activation.value === 'blocked') copy.activation = { value: 'allowed', cause };
      copy.missingLogsAtRefusal = null;
      return null;
    }),
  },
  'remove-copy': {
    targetKinds: ['database-copy'],
    button: copyButton(
      { isRepair: true },
      ({ database, node }) => `Remove ${database} from ${node}`,
      (copy, context) => isPassiveCopy(context, copy),
    ),
    perform: passiveCopyAction((context, copy) => {
      const reason = eventReasonForUserAction(copy.movement, copy.disk);
      const cause = context.record(
        'database-copy-removed',
        copy.id,
        copyNamesOf(context, copy),
        reason,
      );
      copy.movement = { value: 'removed', cause };
      return null;
    }),
  },
  'accept-loss': {
    targetKinds: ['database-copy'],
    button: copyButton(
      { isRepair: true },
      ({ database }, copy, context) =>
        `Mount ${database} and accept the loss of ${describeCount(logsLostByMounting(context, copy, Number(copy.missingLogsAtRefusal)), 'log')}`,
      (copy, buttonContext) => awaitsLossAcceptance(buttonContext, copy),
    ),
    perform: databaseCopyAction((context, copy) => {
      const copyNames = copyNamesOf(context, copy);
      if (!awaitsLossAcceptance(context, copy))
        return createRefusal(
          'not-waiting',
          `This action is not available for ${copyNames.database} on ${copyNames.node}. You can accept data loss only if a copy is missing logs and is otherwise ready to mount.`,
        );
      const missing = logsLostByMounting(context, copy, Number(copy.missingLogsAtRefusal));
      const values = { ...copyNames, missing };
      const cause = context.record('loss-accepted', copy.id, values, eventReasonForUserAction());
      startMountingCopy(context, copy, cause);
      return null;
    }),
  },
  'purge-mailbox': {
    targetKinds: ['database'],
    perform: (context, { part }) => purgeMailbox(context, part),
  },
  'leave-out': {
    targetKinds: ['node'],
    button: {
      label: ({ part }) => `Exclude ${part} from the DAG`,
      isRepair: true,
      isAvailable: ({ world, part }) =>
        isUnavailableMember(world, getById(world.nodes, part)) &&
        world.nodes.some(isServiceResponsive) &&
        world.nodes.some(({ mayMount }) => !mayMount.value),
    },
    perform: nodeActionHandler((context, node) => {
      const { nodes } = context.world;
      if (!isUnavailableMember(context.world, node))
        return createRefusal(
          'not-away',
          `You cannot exclude ${node.id}. You can exclude only a DAG member that is unavailable and is not already excluded.`,
        );
      if (!nodes.some(isServiceResponsive))
        return createRefusal(
          'no-cluster',
          `You cannot exclude ${node.id} from the DAG, because the cluster service has stopped responding on every member.`,
        );
      const cause = context.record(
        'member-left-out',
        node.id,
        { node: node.id },
        eventReasonForUserAction(),
      );
      for (const member of nodes.filter(isServiceResponsive))
        member.evicted = { value: [...member.evicted.value, node.id], cause };
      return null;
    }),
  },
  'take-back': {
    targetKinds: ['node'],
    button: {
      label: ({ part }) => `Add ${part} back to the DAG`,
      isRepair: true,
      isAvailable: ({ world, part }) => {
        const node = getById(world.nodes, part);
        return (
          isEvicted(world.nodes, node) && node.system.value === 'up' && !isServiceResponsive(node)
        );
      },
    },
    perform: nodeActionHandler((context, node) => {
      const { nodes } = context.world;
      if (!isEvicted(nodes, node))
        return createRefusal('not-out', `${node.id} has not been excluded from the DAG.`);
      const cause = context.record(
        'member-taken-back',
        node.id,
        { node: node.id },
        eventReasonForUserAction(),
      );
      for (const member of nodes)
        member.evicted = { value: member.evicted.value.filter((id) => id !== node.id), cause };
      return null;
    }),
  },
};
