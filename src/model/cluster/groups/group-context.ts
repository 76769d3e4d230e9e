import { getOrThrow } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { EventReason } from '../../core/kernel/rule.ts';
import type { ResolvedResourceGroup, ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { ReadContext, Node, RunContext } from '../../subsystem.ts';
import { groupTaskHandler, resourceTaskHandler, type TaskHandler } from '../../handlers.ts';
import { isResponsivePartitionMember, isServiceResponsive } from '../membership/members.ts';
import { getGroupState, ownerOf, partitionOf, getResourceState } from '../partition.ts';
import type { ClusterGroup, ClusterResource, Partition } from '../state.ts';

/** A resource group and its state, as seen from one side of a possibly split cluster. */
export class GroupContext<Context extends ReadContext = RunContext> {
  readonly context: Context;
  readonly group: ResolvedResourceGroup;
  readonly state: ClusterGroup;
  readonly partitionIndex: number;
  readonly partitionState: Partition;

  constructor(context: Context, group: ResolvedResourceGroup, partition: number) {
    this.context = context;
    this.group = group;
    this.partitionIndex = partition;
    this.partitionState = partitionOf(context.world, partition);
    this.state = getGroupState(this.partitionState, group);
  }

  /** The group's current owner node. Object spread omits this getter, so use `copyGroupContext`. */
  get owner(): Node {
    return ownerOf(this.context.world, this.state);
  }
}

/** A cluster resource, its group and its current state. */
export interface ResourceContext<
  Context extends ReadContext = RunContext,
> extends GroupContext<Context> {
  /** A snapshot of the owner node, taken when this context was created. */
  readonly owner: Node;
  readonly resource: ResolvedResource;
  readonly resourceState: ClusterResource;
}

export function getGroupContext<Context extends ReadContext>(
  context: Context,
  group: ResolvedResourceGroup,
  partition = 0,
): GroupContext<Context> {
  return new GroupContext(context, group, partition);
}

/** Copies a `GroupContext` into a plain object whose `owner` no longer follows group moves. */
export function copyGroupContext<Context extends ReadContext>(
  groupContext: GroupContext<Context>,
): Readonly<GroupContext<Context>> {
  const { context, group, state, partitionIndex, partitionState, owner } = groupContext;
  return { context, group, state, partitionIndex, partitionState, owner };
}

/** Bundles a resource with its state and owner node. The result is stale once the group moves. */
export function resourceContextOf<Context extends ReadContext>(
  groupContext: GroupContext<Context>,
  resource: ResolvedResource,
): ResourceContext<Context> {
  // Listing the fields is much faster than object spread, and this runs at almost every step.
  const { context, group, state, partitionIndex, partitionState, owner } = groupContext;
  const resourceState = getResourceState(partitionState, resource);
  return { context, group, state, partitionIndex, partitionState, owner, resource, resourceState };
}

export function getResourceContext<Context extends ReadContext>(
  context: Context,
  resource: ResolvedResource,
  partition = 0,
): ResourceContext<Context> {
  return resourceContextOf(getGroupContext(context, resource.group, partition), resource);
}

/** Wraps a function of a resource group as a task handler. The task index is the partition. */
export const groupContextTaskHandler = (
  handle: (groupContext: GroupContext) => void,
): TaskHandler =>
  groupTaskHandler((context, group, partition) =>
    handle(getGroupContext(context, group, partition)),
  );
export const resourceContextTaskHandler = (
  handle: (resourceContext: ResourceContext) => void,
): TaskHandler =>
  resourceTaskHandler((context, resource, partition) =>
    handle(getResourceContext(context, resource, partition)),
  );

/** Returns a group's state as seen by each side of a split cluster, by partition number. */
export function groupInAllPartitions<Context extends ReadContext>(
  context: Context,
  group: ResolvedResourceGroup,
): readonly GroupContext<Context>[] {
  const { world } = context;
  return [world, ...world.partitions].map((_, partitionIndex) =>
    getGroupContext(context, group, partitionIndex),
  );
}

/**
 * Returns the group's context for each node that owns it. After a forced quorum, each partition can
 * have a different owner. An owner that has since joined another partition is left out.
 */
export function groupContextsPerOwner<Context extends ReadContext>(
  context: Context,
  group: ResolvedResourceGroup,
): readonly GroupContext<Context>[] {
  const groupContexts = groupInAllPartitions(context, group);
  const ownerContexts = groupContexts.filter(
    ({ owner, partitionIndex }) => owner.partition === partitionIndex,
  );
  return ownerContexts.length > 0 ? ownerContexts : groupContexts.slice(0, 1);
}

/**
 * Returns a group as seen by the side of a split cluster that is running or starting it. Prefers an
 * owner node that is not hung, and falls back to the main cluster.
 */
export function groupContextInRunningPartition<Context extends ReadContext>(
  context: Context,
  group: ResolvedResourceGroup,
): GroupContext<Context> {
  const groupContexts = groupContextsPerOwner(context, group);
  const notHung = groupContexts.filter(({ owner }) => owner.system.value !== 'hung');
  const isOnlineOrStarting = ({ state }: ClusterResource): boolean =>
    state.value.startsWith('online');
  const active = [...notHung, ...groupContexts].find(({ partitionState }) =>
    group.resources.some((resource) =>
      isOnlineOrStarting(getResourceState(partitionState, resource)),
    ),
  );
  return active ?? (groupContexts[0] as GroupContext<Context>);
}

/**
 * Returns the view of a group that administrators act on: that of the member that the request names,
 * or else the first whose owner responds.
 */
export function groupContextForAdminRequest<Context extends ReadContext>(
  context: Context,
  group: ResolvedResourceGroup,
  node?: Node,
): GroupContext<Context> {
  if (node && isServiceResponsive(node)) return getGroupContext(context, group, node.partition);
  const groupContexts = groupInAllPartitions(context, group);
  return (
    groupContexts.find(({ owner, partitionIndex }) =>
      isResponsivePartitionMember(owner, partitionIndex),
    ) ?? (groupContexts[0] as GroupContext<Context>)
  );
}

/**
 * Schedules a re-evaluation of what the group must start, stop or move. It runs after the other
 * tasks that are due at the same time.
 */
export function scheduleGroupReconcile({ context, group, partitionIndex }: GroupContext): void {
  context.schedule(context.at, 'group-reconcile', group, partitionIndex);
}

/** Schedules a check of what a group must start, stop or move, on all sides of a split cluster. */
export function scheduleGroupReconcileInAllPartitions(context: RunContext, subject: string): void {
  const { groups, resources } = context.plan;
  groupInAllPartitions(context, groups[subject] ?? getOrThrow(resources, subject).group).forEach(
    scheduleGroupReconcile,
  );
}

export function resourceAtIndex({ resources }: Partition, index: number): ClusterResource {
  return resources[index] as ClusterResource;
}

export function isResourceDown({ state }: ClusterResource): boolean {
  return state.value === 'offline' || state.value === 'failed';
}

/** Clears the failure count, and sets a failed resource to offline so that it can start again. */
export function resetResourceFailures(resourceState: ClusterResource, cause: EventId): void {
  resourceState.failures = [];
  if (resourceState.state.value === 'failed') resourceState.state = { value: 'offline', cause };
}

/** True if a group or resource is to stay offline until an administrator brings it online. */
export const isOfflineByRequest = ({ desiredState }: ClusterResource | ClusterGroup): boolean =>
  desiredState.value === 'offline' && !('isTemporary' in desiredState);

/** Assigns a group to a node and remembers the previous owner. */
export function setGroupOwner(group: ClusterGroup, to: string, cause: EventId): void {
  const { owner, formerOwners } = group;
  if (owner.value !== to)
    group.formerOwners = [owner, ...formerOwners.filter(({ value }) => value !== to)];
  group.owner = { value: to, cause };
  group.movingTo = { value: null, cause };
}

/** Starts a move. All resources in the group go offline before the owner changes. */
export function beginGroupMove(
  { context, group, state }: GroupContext,
  kind: 'move-started' | 'failback-started',
  { id: to }: Node,
  reason: EventReason,
): EventId {
  const { owner, desiredState } = state;
  const values = { group: group.id, from: owner.value, to, wanted: desiredState.value };
  const cause = context.record(kind, group.id, values, reason);
  state.movingTo = { value: to, cause };
  return cause;
}
