import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { updateState } from '../../core/kernel/update-state.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  resetResourceFailures,
  getGroupContext,
  type GroupContext,
} from '../groups/group-context.ts';
import { isGroupOnIneligibleNode } from '../groups/owners.ts';
import { partitionOf, getResourceState } from '../partition.ts';
import type { Partition, ClusterResource, ClusterGroup } from '../state.ts';
import { canReachNode } from '../../hardware/reachability.ts';

/** Copies the fields of a partition. The main one shares its object with the rest of the world. */
function copyOf(partition: Partition): Partition {
  const { forcedEventId, voters, witnessState, witnessStateAt, alternateWitnessSite } = partition;
  const [groups, resources] = [[...partition.groups], [...partition.resources]];
  return {
    forcedEventId,
    voters,
    witnessState,
    witnessStateAt,
    alternateWitnessSite,
    groups,
    resources,
  };
}

/**
 * Gives a node its own copy of the configuration, with every resource offline. The copy is the same
 * whether or not the absent nodes are running, which the node cannot know.
 */
export function moveNodeToNewPartition(
  context: RunContext,
  node: Node,
  cause: EventId,
  forcedEventId = cause,
): void {
  const { world } = context;
  const before = partitionOf(world, node.partition);
  const { configuration } = node;
  // The node has missed any request that was made after its configuration became outdated.
  const isKeptOffline = ({ desiredState }: ClusterGroup): boolean =>
    desiredState.value === 'offline' &&
    (configuration.value === 'newest' || desiredState.cause < configuration.cause);
  const partition: Partition = {
    ...copyOf(before),
    forcedEventId,
    witnessState: { value: 'there', cause },
    groups: before.groups.map((group): ClusterGroup => ({
      ...group,
      desiredState:
        group.desiredState.value === 'online' || isKeptOffline(group)
          ? group.desiredState
          : { value: 'online', cause },
      movingTo: { value: null, cause },
      failovers: [],
      leftOfflineBy: [],
    })),
    resources: before.resources.map((resource): ClusterResource => ({
      ...resource,
      state: resource.state.value === 'offline' ? resource.state : { value: 'offline', cause },
      stateSince: context.at,
      preparing: false,
      obstacle: null,
      failures: [],
    })),
  };
  updateState(world, { partitions: [...world.partitions, partition] });
  node.partition = world.partitions.length;
  promoteRunningPartition(context, cause);
}

/** Makes a node form a cluster with another node's configuration, apart from any forced cluster. */
export function adoptPartition(
  context: RunContext,
  node: Node,
  index: number,
  cause: EventId,
): void {
  const { world } = context;
  node.partition = index;
  // The cluster that is still forced keeps its precedence.
  if (world.nodes.some(({ forced, partition }) => forced && partition === index))
    moveNodeToNewPartition(context, node, cause, partitionOf(world, index).forcedEventId - 1);
  else promoteRunningPartition(context, cause);
}

/** If no node runs the main partition (index 0), exchanges it for a partition that is running. */
export function promoteRunningPartition(context: RunContext, cause: EventId): void {
  const { world, plan } = context;
  const running = world.nodes.filter(
    ({ service }) => service.value !== 'stopped' && service.value !== 'joining',
  );
  const index = Math.min(...running.map(({ partition }) => partition));
  if (index === 0 || index === Infinity) return;
  const promoted = partitionOf(world, index);
  updateState(world, { partitions: world.partitions.with(index - 1, copyOf(world)) });
  Object.assign(world, copyOf(promoted));
  for (const node of world.nodes)
    if (node.partition === 0 || node.partition === index) node.partition = index - node.partition;
  for (const resource of plan.allResources) {
    const { state, dueAt } = getResourceState(world, resource);
    for (const task of ['resource-step-ends', 'poll-due', 'restart-due', 'retry-due'] as const)
      context.cancel(task, resource, index);
    // A hung node resumes its pending transitions when it wakes.
    const isOwnerHung = getGroupContext(context, resource.group).owner.system.value === 'hung';
    if (state.value.endsWith('-pending') && !isOwnerHung)
      context.schedule(dueAt, 'resource-step-ends', resource);
  }
  for (const group of plan.allGroups) {
    retryContestedGroup(getGroupContext(context, group), cause);
    context.cancel('group-reconcile', group, index);
    context.schedule(context.at, 'group-reconcile', group);
  }
}

/** Retries a group that failed because the other side of the split held its disks or its address (assumption). */
function retryContestedGroup(groupContext: GroupContext, cause: EventId): void {
  const { context, group, state, partitionState, owner } = groupContext;
  const { plan, world } = context;
  if (state.desiredState.value !== 'failed' || isGroupOnIneligibleNode(groupContext).holds) return;
  const wasContested =
    group.resources.some(({ type }) => type === 'physical-disk') ||
    world.nodes.some(
      (node) => node.partition !== 0 && canReachNode(plan, world, owner, node).holds,
    );
  if (!wasContested) return;
  state.desiredState = { value: 'online', cause };
  state.failovers = [];
  for (const resource of group.resources)
    resetResourceFailures(getResourceState(partitionState, resource), cause);
}
