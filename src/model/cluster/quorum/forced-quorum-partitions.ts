import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { updateState } from '../../core/kernel/update-state.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  resetResourceFailures,
  getGroupContext,
  type GroupContext,
} from '../groups/group-context.ts';
import { isPossibleOwner, isGroupOnIneligibleNode } from '../groups/owners.ts';
import { otherNodesOf } from '../membership/members.ts';
import { getGroupState, partitionOf, getResourceState } from '../partition.ts';
import type { Partition, ClusterResource, ClusterGroup } from '../state.ts';

/** Returns group states after a forced quorum: all offline, owned by this node where allowed. */
function createForcedPartition(context: RunContext, node: Node, cause: EventId): Partition {
  const { plan, world } = context;
  return {
    groups: plan.allGroups.map((group): ClusterGroup => {
      const before = getGroupState(world, group);
      const canOwnGroup = isPossibleOwner(context, group, node).holds;
      return {
        ...before,
        owner: canOwnGroup ? { value: node.id, cause } : before.owner,
        desiredState: { value: 'online', cause },
        movingTo: { value: null, cause },
        failovers: [],
        leftOfflineBy: [],
      };
    }),
    resources: world.resources.map((resource): ClusterResource => ({
      ...resource,
      state: { value: 'offline', cause },
      stateSince: context.at,
      preparing: false,
      obstacle: null,
      failures: [],
    })),
  };
}

/** Splits a node off into a separate cluster, with its own record of group owners and states. */
export function moveNodeToNewPartition(context: RunContext, node: Node, cause: EventId): void {
  const { world } = context;
  const partitions = [...world.partitions, createForcedPartition(context, node, cause)];
  updateState(world, { partitions });
  node.partition = partitions.length;
}

/** Keeps a newly formed cluster's state separate from that of a node running with forced quorum. */
export function separateFromForcedQuorumPartition(
  context: RunContext,
  node: Node,
  cause: EventId,
): void {
  const isMainPartitionForced = otherNodesOf(context, node).some(
    (other) => other.forced && other.partition === 0,
  );
  if (isMainPartitionForced) moveNodeToNewPartition(context, node, cause);
}

/** Makes the forced-quorum cluster the main one (index 0) once the original cluster has stopped. */
export function makeForcedQuorumPartitionPrimary(
  context: RunContext,
  stoppedPartition: number,
  cause: EventId,
): void {
  const { world, plan } = context;
  const isAlive = (partition: number): boolean =>
    world.nodes.some((node) => node.partition === partition && node.service.value !== 'stopped');
  if (stoppedPartition !== 0 || world.partitions.length === 0 || isAlive(0)) return;
  const survivor = world.partitions.findIndex((_, index) => isAlive(index + 1)) + 1;
  if (survivor === 0) return;
  const { groups, resources } = partitionOf(world, survivor);
  Object.assign(world.groups, groups);
  Object.assign(world.resources, resources);
  for (const resource of plan.allResources) {
    const state = getResourceState(world, resource);
    context.cancel('resource-step-ends', resource, survivor);
    context.cancel('poll-due', resource, survivor);
    // A hung node resumes its pending transitions when it wakes.
    const isOwnerHung =
      getGroupContext(context, resource.group, survivor).owner.system.value === 'hung';
    if (state.state.value.endsWith('-pending') && !isOwnerHung)
      context.schedule(state.dueAt, 'resource-step-ends', resource);
  }
  for (const node of world.nodes) if (node.partition === survivor) node.partition = 0;
  for (const group of plan.allGroups) {
    retryFailedGroup(getGroupContext(context, group), cause);
    context.cancel('group-reconcile', group, survivor);
    context.schedule(context.at, 'group-reconcile', group);
  }
  const updatedPartitions = world.partitions.map((partition, index) =>
    index + 1 === survivor ? emptyPartition(partition) : partition,
  );
  updateState(world, { partitions: updatedPartitions });
}

/** Retries a group that failed because the other side of the split held its disks (assumption). */
function retryFailedGroup(groupContext: GroupContext, cause: EventId): void {
  const { group, state, partitionState } = groupContext;
  if (state.desiredState.value !== 'failed' || isGroupOnIneligibleNode(groupContext).holds) return;
  state.desiredState = { value: 'online', cause };
  state.failovers = [];
  for (const resource of group.resources)
    resetResourceFailures(getResourceState(partitionState, resource), cause);
}

/** Returns an all-offline cluster state, used as a placeholder to keep array indexes stable. */
function emptyPartition({ groups, resources }: Partition): Partition {
  return {
    groups: groups.map((group) => ({ ...group })),
    resources: resources.map((resource): ClusterResource => ({
      ...resource,
      state: { ...resource.state, value: 'offline' },
      failures: [],
      preparing: false,
    })),
  };
}
