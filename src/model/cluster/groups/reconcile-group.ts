import type { EventId } from '../../kernel/value-with-cause.ts';
import { getById } from '../../kernel/lookup.ts';
import {
  causeIdsOf,
  every,
  checkConditionForEveryItem,
  conditionResultFromEvent,
  conditionResult,
  checkStateHasValue,
  CONDITION_MET,
} from '../../kernel/rule.ts';
import type { ConditionResult } from '../../kernel/rule.ts';
import type { ResolvedResource } from '../../scenario/group-plan.ts';
import { isQuorumDisk } from '../../scenario/plan.ts';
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
  scheduleGroupReconcile,
  setGroupOwner,
  resourceContextOf,
  isResourceDown,
  resourceAtIndex,
} from './group-context.ts';
import type { ResourceContext, GroupContext } from './group-context.ts';
import {
  beginResourceOffline,
  beginResourceOnline,
  terminateResource,
  canResourceRun,
  areDependenciesOnline,
  failuresSinceTime,
} from './resource-lifecycle.ts';
import {
  isPossibleOwner,
  isGroupOnIneligibleNode,
  checkNodeNotPaused,
  chooseNextGroupOwner,
} from './owners.ts';
import { reportGroupLeftOffline, failGroupOnIneligibleOwner } from './owners.ts';
import type { GroupOwnerSelection } from './owners.ts';
import { describeFailedGroup } from './failure-explanations.ts';

/**
 * Brings a group closer to its desired state, in the order that is documented for failover and
 * failback (Failover Cluster API: Failover):
 *
 * 1. Stops the resources that must go offline, dependents first.
 * 2. Completes a pending move once all resources are down.
 * 3. Starts the resources that can start, dependencies first.
 */
export function reconcileGroup(hosted: GroupContext): void {
  const { context, group, state, view, partition, owner } = hosted;
  if (owner.partition !== partition || !isServiceResponsive(owner)) return;
  // Resources cannot start until the resource host process has started.
  if (owner.hostStartsAt > context.at)
    return context.schedule(owner.hostStartsAt, 'group-decides', group, partition);
  if (owner.leaving.value !== 'no') moveGroupOffLeavingNode(hosted);
  const toStop = resourcesToStopIn(hosted);
  for (const step of group.steps.toReversed())
    if (toStop.has(step.number)) stopResourceIfRequired(resourceContextOf(hosted, step), toStop);
  if (state.movingTo.value !== null) completeMove(hosted);
  for (const step of group.steps) {
    // Start no resources if the group is about to move or this view of the cluster was replaced.
    if (state.movingTo.value !== null || getGroupState(view, group) !== state) return;
    if (!toStop.has(step.number) && isResourceDown(getResourceState(view, step)))
      startResourceIfReady(resourceContextOf(hosted, step), toStop);
  }
}

/** Maps the index of each resource that must go offline to the events that caused this. */
type ResourcesToStop = ReadonlyMap<number, readonly EventId[]>;

/** Returns the resources to stop because of a group stop, a request or an offline dependency. */
function resourcesToStopIn(hosted: GroupContext): ResourcesToStop {
  const { group, view } = hosted;
  const whole = causesToStopGroup(hosted);
  const toStop = new Map<number, readonly EventId[]>();
  for (const step of group.steps) {
    const { desiredState, state } = getResourceState(view, step);
    const isWanted = desiredState.value === 'online';
    // Skip a resource that is already offline: it cannot start before its dependencies anyway.
    if (isWanted && state.value === 'offline' && toStop.size === 0 && !whole) continue;
    const because =
      whole ??
      (isWanted
        ? missingProviderCauses(resourceContextOf(hosted, step), toStop)
        : [desiredState.since]);
    if (because && !isRetainedQuorumDisk(hosted, step)) toStop.set(step.number, because);
  }
  return toStop;
}

/** Returns the causes for taking the whole group offline, or undefined if it can stay online. */
function causesToStopGroup(hosted: GroupContext): readonly EventId[] | undefined {
  const { context, state, owner } = hosted;
  const { movingTo, desiredState } = state;
  if (movingTo.value !== null) return [movingTo.since];
  if (desiredState.value === 'offline') return [desiredState.since];
  if (owner.leaving.value !== 'no')
    return [owner.leaving.since, ...chooseNextGroupOwner(hosted, 'resource-failed').since];
  const isGivenUp =
    desiredState.value === 'failed' && context.parameters.failedGroupGoesOffline === 1;
  return isGivenUp || isGroupOnIneligibleNode(hosted).holds ? [desiredState.since] : undefined;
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
  { view, resource, its }: ResourceContext,
  toStop: ResourcesToStop,
): readonly EventId[] | undefined {
  if (its.aloneSince !== null) return undefined;
  const lacks = resource.providers.map((provider) => {
    const { state } = resourceAtIndex(view, provider);
    return state.value === 'online'
      ? toStop.get(provider)
      : conditionResultFromEvent(false, state.since).since;
  });
  const last = lacks.findLast((lack) => lack !== undefined);
  if (!resource.dependsOnAny || !last) return last;
  return lacks.includes(undefined) ? undefined : lacks.flatMap((lack) => lack ?? []);
}

/** Holds if all dependent resources are down, ignoring those that have an online alternative. */
function dependentsDown(
  { context, view, resource }: ResourceContext,
  toStop: ResourcesToStop,
): ConditionResult {
  const { allResources } = context.plan;
  const needing = resource.dependents.filter(
    (number) => toStop.has(number) || !allResources[number]?.dependsOnAny,
  );
  return checkConditionForEveryItem(needing, (number) =>
    checkStateHasValue(resourceAtIndex(view, number).state, 'offline', 'failed'),
  );
}

/** Stops a resource that must go offline: cleanly if possible, otherwise by terminating it. */
function stopResourceIfRequired(it: ResourceContext, toStop: ResourcesToStop): void {
  const { state, health } = it.its;
  const because = toStop.get(it.resource.number);
  if (!because) return;
  if (state.value === 'online-pending')
    return terminateResource(it, causeIdsOf(because, state), CONDITION_MET);
  if (state.value !== 'online') return;
  const down = dependentsDown(it, toStop);
  if (!down.holds) return;
  const works = canResourceRun(it);
  const all = causeIdsOf(because, works, health, down, state);
  const isGone = health.value === 'crashed' || health.value === 'stopped';
  if (works.holds && !isGone) beginResourceOffline(it, all);
  else terminateResource(it, all, works);
}

/** Starts an offline resource once its dependencies are online, or recovers a failed resource. */
function startResourceIfReady(it: ResourceContext, toStop: ResourcesToStop): void {
  const { context, state: group, resource, its, owner: node } = it;
  const { state, desiredState } = its;
  const down = dependentsDown(it, toStop);
  if (!down.holds) return;
  if (state.value === 'failed') return recoverFailedResource(it, down);
  const provided = areDependenciesOnline(it);
  if (!provided.holds) return;
  const open = checkNodeNotPaused(context, node, resource);
  if (!open.holds) return reportGroupLeftOffline(it, [node], causeIdsOf(state, open));
  group.leftOfflineBy = [];
  const { owner, desiredState: wanted } = group;
  const free = [down, provided, open].flatMap(({ since }) => since);
  beginResourceOnline(it, causeIdsOf(node.service, owner, wanted, desiredState, state, free));
}

/** Holds if a failed resource is still within its restart threshold (KB 947712, RestartPeriod). */
function mayRestart({ context, resource, its, owner }: ResourceContext): ConditionResult {
  const { value, since } = restartThresholdOf(context, resource);
  return every(
    checkStateHasValue(restartActionOf(context, resource), 'restart', 'fail-over'),
    conditionResult(its.failures.length <= value, [since, ...its.failures.map(({ id }) => id)]),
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
  const recent = failuresSinceTime(
    state.failovers,
    context.at - failoverPeriodOf(context, group).value,
  );
  const { value, since } = failoverThresholdOf(context, group);
  const maxFailovers =
    value === ONE_FAILOVER_PER_OTHER_NODE ? context.plan.nodes.length - 1 : value;
  return every(
    conditionResult(target.value !== null, target.since),
    conditionResult(recent.length < maxFailovers, [since, ...recent.map(({ id }) => id)]),
  );
}

/**
 * Restarts a failed resource until it reaches its restart threshold (cc740098). After that:
 *
 * - If the resource affects its group, the group fails over or stays failed.
 * - Otherwise, only the resource stays failed.
 *
 * A failover waits until the nodes agree on the membership. `down` is the result of
 * `dependentsDown`.
 */
function recoverFailedResource(it: ResourceContext, down: ConditionResult): void {
  const { context, group, state, partition, resource, its, owner: from } = it;
  const { plan, parameters, at } = context;
  if (state.desiredState.value === 'failed') return;
  const restart = mayRestart(it);
  // A standalone server never restarts a disk, and a failure does not affect the group.
  if (!plan.quorum && (!restart.holds || resource.disk !== undefined)) return;
  if (restart.holds) {
    const restartAt = its.stateSince + parameters.restartDelay;
    if (at < restartAt) return context.schedule(restartAt, 'restart-due', resource, partition);
    return beginResourceOnline(it, causeIdsOf(its.state, restart, down, state.desiredState));
  }
  const { agreement } = from;
  const action = restartActionOf(context, resource);
  if (agreement.value !== 'settled' || action.value !== 'fail-over') return;
  const open = checkNodeNotPaused(context, from, resource);
  const target = chooseNextGroupOwner(it, 'resource-failed');
  const failOver = mayFailOver(it, target);
  const rule = 'fail-over-group';
  const what = { group: group.id, resource: resource.id };
  if (failOver.holds && target.value !== null) {
    const because = causeIdsOf(its.state, action, agreement, failOver, restart);
    const why = open.holds
      ? ''
      : `${from.id} is paused, so the cluster does not restart that node’s failed resources.`;
    const values = { ...what, from: from.id, to: target.value.id };
    const since = context.record('failover-started', group.id, values, { because, rule, why });
    state.movingTo = { value: target.value.id, since };
    state.failovers = [...state.failovers, { at, id: since }];
    return scheduleGroupReconcile(it);
  }
  if (!open.holds)
    return reportGroupLeftOffline(it, [from], causeIdsOf(its.state, restart, failOver, open));
  const obstacle = target.value === null ? 'no-member' : 'used-up';
  const because = causeIdsOf(restart, failOver, agreement);
  const reason = { because, rule, why: describeFailedGroup(context, resource, obstacle) };
  const since = context.record('group-failed', group.id, { ...what, obstacle }, reason);
  state.desiredState = { value: 'failed', since };
  scheduleGroupReconcile(it);
  // With disk-only quorum, losing the quorum disk stops the cluster. Forced quorum is exempt.
  const decides = plan.quorum?.model === 'disk' && plan.quorum.group === group;
  if (decides && !from.forced && !hasQuorumDisk(it))
    stopClusterServices(context, membershipViewOfNode(context, from), 'quorum-lost', [since]);
}

/** True if the group contains the quorum disk and it is online, even if other resources failed. */
function hasQuorumDisk({ context, group, view }: GroupContext): boolean {
  const disk = group.steps.find((step) => isQuorumDisk(context.plan, step.disk));
  return disk !== undefined && getResourceState(view, disk).state.value === 'online';
}

/**
 * Transfers an offline group to its target node as soon as that node is reachable. If the target
 * has since been declared down, paused or removed as a possible owner, the group restarts on its
 * current node once that node has quorum. If that node is not a possible owner either, the group
 * stays offline.
 */
function completeMove(hosted: GroupContext): void {
  const { context, group, state, view, owner: from } = hosted;
  const resources = group.steps.map((step) => getResourceState(view, step));
  if (state.movingTo.value === null || !resources.every(isResourceDown)) return;
  const to = getById(context.world.nodes, state.movingTo.value);
  const opinion = peerStateOf(from, to);
  const member = every(
    checkStateHasValue(opinion, 'up'),
    checkStateHasValue(to.paused, false),
    isPossibleOwner(context, group, to),
  );
  const reachable = canReachClusterService(context, from, to);
  if (member.holds ? !reachable.holds : from.agreement.value !== 'settled') return;
  const heard = member.holds ? reachable : [opinion, from.agreement];
  const states = resources.map((resource) => resource.state);
  const reason = {
    because: causeIdsOf(state.movingTo, member, heard, states),
    rule: member.holds ? 'hand-over' : 'take-back',
  };
  const target = member.holds ? to.id : from.id;
  const values = { group: group.id, from: from.id, to: target, wanted: state.desiredState.value };
  const since = context.record('group-moved', group.id, values, reason);
  setGroupOwner(state, target, since);
  for (const resource of resources) {
    resource.state = { value: 'offline', since };
    resource.failures = [];
  }
  if (!member.holds && !isPossibleOwner(context, group, from).holds)
    failGroupOnIneligibleOwner(hosted, since);
}

/** Re-evaluates each moving group, in case its target node has become reachable. */
export function recheckGroupMoves(context: RunContext): void {
  for (const group of context.plan.allGroups)
    if (getGroupState(context.world, group).movingTo.value !== null)
      context.schedule(context.at, 'group-decides', group);
}
