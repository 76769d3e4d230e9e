import { getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  every,
  checkConditionForEveryItem,
  conditionResultFromEvent,
  conditionResult,
  checkStateHasValue,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import { isQuorumDisk } from '../../core/scenario/plan.ts';
import type { RunContext } from '../../subsystem.ts';
import { moveGroupOffLeavingNode } from '../membership/clean-exit.ts';
import {
  isServiceResponsive,
  membershipViewOfNode,
  canReachClusterService,
  peerStateOf,
} from '../membership/members.ts';
import { stopClusterServices } from '../membership/stop-service.ts';
import { getGroupState, getResourceState } from '../partition.ts';
import { ONE_FAILOVER_PER_OTHER_NODE } from '../properties/definitions.ts';
import {
  failoverPeriodOf,
  failoverThresholdOf,
  restartActionOf,
  restartThresholdOf,
} from '../properties/read.ts';
import {
  groupInAllPartitions,
  scheduleGroupReconcile,
  setGroupOwner,
  resourceContextOf,
  isResourceDown,
  resourceAtIndex,
  type ResourceContext,
  type GroupContext,
} from './group-context.ts';
import {
  beginResourceOffline,
  beginResourceOnline,
  terminateResource,
  canResourceRun,
  areDependenciesOnline,
  failuresSinceTime,
} from './resource-lifecycle.ts';
import {
  isAddressOfOtherSubnet,
  isPossibleOwner,
  isGroupOnIneligibleNode,
  checkNodeNotPaused,
  chooseNextGroupOwner,
  reportGroupLeftOffline,
  failGroupOnIneligibleOwner,
  type GroupOwnerSelection,
} from './owners.ts';
import { describeFailedGroup } from './failure-explanations.ts';

/**
 * Brings a group closer to its desired state, in the order that is documented for failover and
 * failback (Failover Cluster API: Failover):
 *
 * 1. Stops the resources that must go offline, dependents first.
 * 2. Completes a pending move once all resources are down.
 * 3. Starts the resources that can start, dependencies first.
 */
export function reconcileGroup(groupContext: GroupContext): void {
  const { context, group, state, partitionState, partitionIndex, owner } = groupContext;
  if (owner.partition !== partitionIndex || !isServiceResponsive(owner)) return;
  // Resources cannot start until the resource host process has started.
  if (owner.hostStartsAt > context.at)
    return context.schedule(owner.hostStartsAt, 'group-reconcile', group, partitionIndex);
  if (owner.leaving.value !== 'no') moveGroupOffLeavingNode(groupContext);
  const toStop = resourcesToStopIn(groupContext);
  for (const resource of group.startOrder.toReversed())
    if (toStop.has(resource.index))
      stopResourceIfRequired(resourceContextOf(groupContext, resource), toStop);
  if (state.movingTo.value !== null) completeMove(groupContext);
  for (const resource of group.startOrder) {
    // Start no resources if the group is about to move or this view of the cluster was replaced.
    if (state.movingTo.value !== null || getGroupState(partitionState, group) !== state) return;
    if (!toStop.has(resource.index) && isResourceDown(getResourceState(partitionState, resource)))
      startResourceIfReady(resourceContextOf(groupContext, resource), toStop);
  }
}

/** Maps the index of each resource that must go offline to the events that caused this. */
type ResourcesToStop = ReadonlyMap<number, readonly EventId[]>;

/** Returns the resources to stop because of a group stop, a request or an offline dependency. */
function resourcesToStopIn(groupContext: GroupContext): ResourcesToStop {
  const { group, partitionState } = groupContext;
  const groupStopCauses = causesToStopGroup(groupContext);
  const toStop = new Map<number, readonly EventId[]>();
  for (const resource of group.startOrder) {
    const { desiredState, state } = getResourceState(partitionState, resource);
    const shouldBeOnline = desiredState.value === 'online';
    // Skip a resource that is already offline: it cannot start before its dependencies anyway.
    if (shouldBeOnline && state.value === 'offline' && toStop.size === 0 && !groupStopCauses)
      continue;
    const because =
      groupStopCauses ??
      (shouldBeOnline
        ? missingProviderCauses(resourceContextOf(groupContext, resource), toStop)
        : [desiredState.cause]);
    if (because && !isRetainedQuorumDisk(groupContext, resource))
      toStop.set(resource.index, because);
  }
  return toStop;
}

/** Returns the causes for taking the whole group offline, or undefined if it can stay online. */
function causesToStopGroup(groupContext: GroupContext): readonly EventId[] | undefined {
  const { context, state, owner } = groupContext;
  const { movingTo, desiredState } = state;
  if (movingTo.value !== null) return [movingTo.cause];
  if (desiredState.value === 'offline') return [desiredState.cause];
  if (owner.leaving.value !== 'no')
    return [owner.leaving.cause, ...chooseNextGroupOwner(groupContext, 'resource-failed').causes];
  const isFailedGroupStopped =
    desiredState.value === 'failed' && context.parameters.failedGroupGoesOffline === 1;
  return isFailedGroupStopped || isGroupOnIneligibleNode(groupContext).holds
    ? [desiredState.cause]
    : undefined;
}

/**
 * True if this is the quorum disk and it stays online while the rest of its group stops. That
 * happens when another resource has failed the group, or when the node is leaving and cannot move
 * the group. Releasing the disk would stop the cluster (assumption).
 */
function isRetainedQuorumDisk(
  { context, state, owner }: GroupContext,
  { disk }: ResolvedResource,
): boolean {
  if (!isQuorumDisk(context.plan, disk) || state.movingTo.value !== null) return false;
  return state.desiredState.value === 'failed' || owner.leaving.value !== 'no';
}

/** Returns the events that left a resource's dependencies unmet, or undefined if they are met. */
function missingProviderCauses(
  { partitionState, resource, resourceState }: ResourceContext,
  toStop: ResourcesToStop,
): readonly EventId[] | undefined {
  if (resourceState.standbyMoveEventId !== null) return undefined;
  const causesByProvider = resource.providers.map((provider) => {
    const { state } = resourceAtIndex(partitionState, provider);
    return state.value === 'online'
      ? toStop.get(provider)
      : conditionResultFromEvent(false, state.cause).causes;
  });
  const lastCauses = causesByProvider.findLast((causes) => causes !== undefined);
  if (!resource.dependsOnAny || !lastCauses) return lastCauses;
  return causesByProvider.includes(undefined)
    ? undefined
    : causesByProvider.flatMap((causes) => causes ?? []);
}

/** Holds if all dependent resources are down, ignoring those that have an online alternative. */
function dependentsDown(
  { context, partitionState, resource }: ResourceContext,
  toStop: ResourcesToStop,
): ConditionResult {
  const { allResources } = context.plan;
  const blockingDependents = resource.dependents.filter(
    (index) => toStop.has(index) || !allResources[index]?.dependsOnAny,
  );
  return checkConditionForEveryItem(blockingDependents, (index) =>
    checkStateHasValue(resourceAtIndex(partitionState, index).state, 'offline', 'failed'),
  );
}

/** Stops a resource that must go offline: cleanly if possible, otherwise by terminating it. */
function stopResourceIfRequired(resourceContext: ResourceContext, toStop: ResourcesToStop): void {
  const { state, health } = resourceContext.resourceState;
  const because = toStop.get(resourceContext.resource.index);
  if (!because) return;
  if (state.value === 'online-pending')
    return terminateResource(resourceContext, causeIdsOf(because, state), CONDITION_MET);
  if (state.value !== 'online') return;
  const dependentsAreDown = dependentsDown(resourceContext, toStop);
  if (!dependentsAreDown.holds) return;
  const canRun = canResourceRun(resourceContext);
  const causeIds = causeIdsOf(because, canRun, health, dependentsAreDown, state);
  const hasProcessEnded = health.value === 'crashed' || health.value === 'stopped';
  if (canRun.holds && !hasProcessEnded) beginResourceOffline(resourceContext, causeIds);
  else terminateResource(resourceContext, causeIds, canRun);
}

/** Starts an offline resource once its dependencies are online, or recovers a failed resource. */
function startResourceIfReady(resourceContext: ResourceContext, toStop: ResourcesToStop): void {
  const { context, state: groupState, resource, resourceState, owner: node } = resourceContext;
  const { state, desiredState } = resourceState;
  if (isAddressOfOtherSubnet(context, resourceContext.partitionState, resource)) return;
  const dependentsAreDown = dependentsDown(resourceContext, toStop);
  if (!dependentsAreDown.holds) return;
  if (state.value === 'failed') return recoverFailedResource(resourceContext, dependentsAreDown);
  const dependenciesOnline = areDependenciesOnline(resourceContext);
  if (!dependenciesOnline.holds) return;
  const notPaused = checkNodeNotPaused(context, node, resource);
  if (!notPaused.holds)
    return reportGroupLeftOffline(resourceContext, [node], causeIdsOf(state, notPaused));
  groupState.leftOfflineBy = [];
  const { owner, desiredState: groupDesiredState } = groupState;
  const conditionCauses = [dependentsAreDown, dependenciesOnline, notPaused].flatMap(
    (result) => result.causes,
  );
  beginResourceOnline(
    resourceContext,
    causeIdsOf(node.service, owner, groupDesiredState, desiredState, state, conditionCauses),
  );
}

/** Holds if a failed resource is still within its restart threshold (KB 947712, RestartPeriod). */
function mayRestart({ context, resource, resourceState, owner }: ResourceContext): ConditionResult {
  const { value, cause } = restartThresholdOf(context, resource);
  return every(
    checkStateHasValue(restartActionOf(context, resource), 'restart', 'fail-over'),
    conditionResult(resourceState.failures.length <= value, [
      cause,
      ...resourceState.failures.map(({ id }) => id),
    ]),
    checkNodeNotPaused(context, owner, resource),
  );
}

/**
 * Holds if the group can fail over. By default, Windows Server 2008 allows as many failovers as
 * there are other nodes.
 */
function mayFailOver(
  { context, group, state }: ResourceContext,
  target: GroupOwnerSelection,
): ConditionResult {
  const recentFailovers = failuresSinceTime(
    state.failovers,
    context.at - failoverPeriodOf(context, group).value,
  );
  const { value, cause } = failoverThresholdOf(context, group);
  const maxFailovers =
    value === ONE_FAILOVER_PER_OTHER_NODE ? context.plan.nodes.length - 1 : value;
  return every(
    conditionResult(target.value !== null, target.causes),
    conditionResult(recentFailovers.length < maxFailovers, [
      cause,
      ...recentFailovers.map(({ id }) => id),
    ]),
  );
}

/**
 * Restarts a failed resource until it reaches its restart threshold (cc740098). After that:
 *
 * - If the resource affects its group, the group fails over or stays failed.
 * - Otherwise, only the resource stays failed.
 *
 * A failover waits until the nodes agree on the membership. `dependentsAreDown` is the result of
 * `dependentsDown`.
 */
function recoverFailedResource(
  resourceContext: ResourceContext,
  dependentsAreDown: ConditionResult,
): void {
  const {
    context,
    group,
    state,
    partitionIndex,
    resource,
    resourceState,
    owner: from,
  } = resourceContext;
  const { plan, parameters, at } = context;
  if (state.desiredState.value === 'failed') return;
  const restartAllowed = mayRestart(resourceContext);
  // A standalone server never restarts a disk, and a failure does not affect the group.
  if (!plan.quorum && (!restartAllowed.holds || resource.disk !== undefined)) return;
  if (restartAllowed.holds) {
    const restartAt = resourceState.stateSince + parameters.restartDelay;
    if (at < restartAt) return context.schedule(restartAt, 'restart-due', resource, partitionIndex);
    return beginResourceOnline(
      resourceContext,
      causeIdsOf(resourceState.state, restartAllowed, dependentsAreDown, state.desiredState),
    );
  }
  const { membershipStage } = from;
  const action = restartActionOf(context, resource);
  if (membershipStage.value !== 'settled' || action.value !== 'fail-over') return;
  const notPaused = checkNodeNotPaused(context, from, resource);
  const target = chooseNextGroupOwner(resourceContext, 'resource-failed');
  const failoverAllowed = mayFailOver(resourceContext, target);
  const rule = 'fail-over-group';
  const ids = { group: group.id, resource: resource.id };
  if (failoverAllowed.holds && target.value !== null) {
    const because = causeIdsOf(
      resourceState.state,
      action,
      membershipStage,
      failoverAllowed,
      restartAllowed,
    );
    const why = notPaused.holds
      ? ''
      : `${from.id} is paused, so the cluster does not restart that node’s failed resources.`;
    const values = { ...ids, from: from.id, to: target.value.id };
    const cause = context.record('failover-started', group.id, values, { because, rule, why });
    state.movingTo = { value: target.value.id, cause };
    state.failovers = [...state.failovers, { at, id: cause }];
    return scheduleGroupReconcile(resourceContext);
  }
  if (!notPaused.holds)
    return reportGroupLeftOffline(
      resourceContext,
      [from],
      causeIdsOf(resourceState.state, restartAllowed, failoverAllowed, notPaused),
    );
  const obstacle = target.value === null ? 'no-member' : 'used-up';
  const because = causeIdsOf(restartAllowed, failoverAllowed, membershipStage);
  const reason = { because, rule, why: describeFailedGroup(context, resource, obstacle) };
  const cause = context.record('group-failed', group.id, { ...ids, obstacle }, reason);
  state.desiredState = { value: 'failed', cause };
  scheduleGroupReconcile(resourceContext);
  // With disk-only quorum, losing the quorum disk stops the cluster. Forced quorum is exempt.
  const isDiskOnlyQuorumGroup = plan.quorum?.model === 'disk' && plan.quorum.group === group;
  if (isDiskOnlyQuorumGroup && !from.forced && !isQuorumDiskOnline(resourceContext))
    stopClusterServices(context, membershipViewOfNode(context, from), 'quorum-lost', [cause]);
}

/** True if the group contains the quorum disk and it is online, even if other resources failed. */
function isQuorumDiskOnline({ context, group, partitionState }: GroupContext): boolean {
  const disk = group.startOrder.find((resource) => isQuorumDisk(context.plan, resource.disk));
  return disk !== undefined && getResourceState(partitionState, disk).state.value === 'online';
}

/**
 * Transfers an offline group to its target node as soon as that node is reachable. If the target
 * has since been declared down, paused or removed as a possible owner, the group restarts on its
 * current node once that node has quorum. If that node is not a possible owner either, the group
 * stays offline.
 */
function completeMove(groupContext: GroupContext): void {
  const { context, group, state, partitionState, owner: from } = groupContext;
  const resourceStates = group.startOrder.map((resource) =>
    getResourceState(partitionState, resource),
  );
  if (state.movingTo.value === null || !resourceStates.every(isResourceDown)) return;
  const to = getById(context.world.nodes, state.movingTo.value);
  const peerState = peerStateOf(from, to);
  const targetEligible = every(
    checkStateHasValue(peerState, 'up'),
    checkStateHasValue(to.paused, false),
    isPossibleOwner(context, group, to),
  );
  const reachable = canReachClusterService(context, from, to);
  if (targetEligible.holds ? !reachable.holds : from.membershipStage.value !== 'settled') return;
  const contactCauses = targetEligible.holds ? reachable : [peerState, from.membershipStage];
  const states = resourceStates.map((resource) => resource.state);
  const reason = {
    because: causeIdsOf(state.movingTo, targetEligible, contactCauses, states),
    rule: targetEligible.holds ? 'hand-over' : 'take-back',
  };
  const target = targetEligible.holds ? to.id : from.id;
  const values = { group: group.id, from: from.id, to: target, wanted: state.desiredState.value };
  const cause = context.record('group-moved', group.id, values, reason);
  setGroupOwner(state, target, cause);
  for (const resourceState of resourceStates) {
    resourceState.state = { value: 'offline', cause };
    resourceState.failures = [];
  }
  if (!targetEligible.holds && !isPossibleOwner(context, group, from).holds)
    failGroupOnIneligibleOwner(groupContext, cause);
}

/** Re-evaluates each moving group, in case its target node has become reachable. */
export function recheckGroupMoves(context: RunContext): void {
  for (const group of context.plan.allGroups)
    for (const groupContext of groupInAllPartitions(context, group))
      if (groupContext.state.movingTo.value !== null) scheduleGroupReconcile(groupContext);
}
