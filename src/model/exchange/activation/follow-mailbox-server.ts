// In a CCR cluster, the database is mounted from the copy on the node that runs the mailbox server.
import { getById } from '#helpers';
import {
  groupContextsPerOwner,
  isOfflineByRequest,
  scheduleGroupReconcile,
  getGroupContext,
} from '../../cluster/groups/group-context.ts';
import { isServiceResponsive } from '../../cluster/membership/members.ts';
import { partitionOf, getResourceState } from '../../cluster/partition.ts';
import { isReachableByClients } from '../../hardware/reachability.ts';
import type { EventId, ValueWithCause } from '../../core/kernel/value-with-cause.ts';
import { passiveCopyHostOf } from '../replication/copy-status.ts';
import {
  listPassiveCopyContexts,
  type PassiveCopy,
  type PassiveCopyRunContext,
} from '../replication/state.ts';
import type { EventOf, Node, RunContext } from '../../subsystem.ts';

/** True if a node has the passive copy and no activation is due, or the other way round. */
function needsOtherCopy(copyContext: PassiveCopyRunContext, node: Node): boolean {
  return (
    (passiveCopyHostOf(copyContext) === node) === (copyContext.copyState.serverMoveEventId === null)
  );
}

/** Selects a node's copy. If it is the passive copy, the database stays offline until activation. */
function selectCopyOn(copyContext: PassiveCopyRunContext, node: Node, cause: EventId): void {
  const { world, copyState, database, files } = copyContext;
  const hasOnlyPassiveCopy = passiveCopyHostOf(copyContext) === node;
  if (!hasOnlyPassiveCopy && copyState.serverMoveEventId === null) return;
  const resourceState = getResourceState(partitionOf(world, node.partition), database);
  copyState.serverMoveEventId = hasOnlyPassiveCopy ? cause : null;
  copyState.mountDeferralEventId = null;
  files.activationEventId = copyState.serverMoveEventId;
  if (!isOfflineByRequest(resourceState))
    resourceState.desiredState = hasOnlyPassiveCopy
      ? { value: 'offline', cause, isTemporary: true }
      : { value: 'online', cause };
}

/** After a failover, keeps the database offline until the new node's passive copy is activated. */
export function keepOfflineUntilActivated(
  context: RunContext,
  { id: cause, values }: EventOf<'group-taken'> | EventOf<'group-moved'>,
): void {
  const { nodes } = context.world;
  const owner = getById(nodes, values.to);
  // While two clusters run, `selectReachableCopy` decides between them.
  if (nodes.some((node) => node.partition !== owner.partition && node.service.value === 'running'))
    return;
  for (const copyContext of listPassiveCopyContexts(context))
    if (
      copyContext.copy.kind.hostKind === 'cluster' &&
      copyContext.database.group.id === values.group
    )
      selectCopyOn(copyContext, owner, cause);
}

/** True if the cluster will activate the passive copy as soon as the database is due to mount. */
export function awaitsAutomaticActivation({
  serverMoveEventId,
  mountDeferralEventId,
  activation,
}: PassiveCopy): boolean {
  return serverMoveEventId !== null && mountDeferralEventId === null && activation === null;
}

/** Defers an administrator's request to mount the database until its copy has been activated. */
export function deferMountUntilActivated(context: RunContext): void {
  for (const copyContext of listPassiveCopyContexts(context)) {
    if (!awaitsAutomaticActivation(copyContext.copyState)) continue;
    const view = partitionOf(context.world, passiveCopyHostOf(copyContext).partition);
    const resourceState = getResourceState(view, copyContext.database);
    const { value, cause } = resourceState.desiredState;
    if (value === 'online')
      resourceState.desiredState = { value: 'offline', cause, isTemporary: true };
  }
}

/**
 * Returns the node at which clients reach the mailbox server, if they have no service and that
 * node's copy is not selected.
 *
 * After forced quorum, both nodes can own the mailbox server without any failover. The model has
 * only one active copy, so it follows the node whose IP address came online last.
 */
function nodeThatNeedsItsCopy(copyContext: PassiveCopyRunContext): ValueWithCause<Node> | null {
  const { context, plan, world, copy, database } = copyContext;
  if (copy.kind.hostKind !== 'cluster' || world.service.value === 'online') return null;
  let latest: ValueWithCause<Node> | null = null;
  for (const { owner, partitionState } of groupContextsPerOwner(context, database.group))
    for (const resource of database.group.resources) {
      const { value, cause } = getResourceState(partitionState, resource).state;
      if (
        resource.type === 'ip-address' &&
        value === 'online' &&
        (latest === null || cause > latest.cause) &&
        isServiceResponsive(owner) &&
        isReachableByClients(plan, world, owner, resource.network ?? '').holds
      )
        latest = { value: owner, cause };
    }
  return latest && needsOtherCopy(copyContext, latest.value) ? latest : null;
}

export function recheckCopySelection(copyContext: PassiveCopyRunContext): void {
  const { context, copy } = copyContext;
  if (nodeThatNeedsItsCopy(copyContext)) context.schedule(context.at, 'copy-selection', copy);
}

/** Selects the copy on the node at which clients reach the mailbox server. */
export function selectReachableCopy(copyContext: PassiveCopyRunContext): void {
  const { context, database } = copyContext;
  const node = nodeThatNeedsItsCopy(copyContext);
  if (!node) return;
  selectCopyOn(copyContext, node.value, node.cause);
  scheduleGroupReconcile(getGroupContext(context, database.group, node.value.partition));
  context.recheck();
}
