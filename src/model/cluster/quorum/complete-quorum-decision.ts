import { getOrThrow } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  every,
  conditionResultFromEvent,
  checkStateHasValue,
  evaluateRule,
  type ConditionResult,
  type Rule,
} from '../../core/kernel/rule.ts';
import { isQuorumDisk, quorumDiskOf, getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  scheduleGroupReconcile,
  setGroupOwner,
  getGroupContext,
  copyGroupContext,
  type GroupContext,
} from '../groups/group-context.ts';
import { stopGroupAbruptly } from '../groups/resource-lifecycle.ts';
import {
  isPossibleOwner,
  isGroupOnIneligibleNode,
  fallbackOwnerOf,
  rankClusterGroupOwners,
  chooseNextGroupOwner,
  reportNoEligibleOwner,
  failGroupOnIneligibleOwner,
  type GroupOwnerSelection,
} from '../groups/owners.ts';
import { isServiceResponsive, membershipViewOfNode, peerStateOf } from '../membership/members.ts';
import { stopClusterService } from '../membership/stop-service.ts';
import { getGroupState, partitionOf, getResourceState } from '../partition.ts';
import { scheduleVoteRecalculation } from './dynamic-quorum.ts';
import { hasForcedQuorum } from './forced-quorum-state.ts';

/**
 * Stops the removed nodes that are still waiting for quorum, before the winner takes over their
 * groups. The model assumes that they find out in time, although a second failure could delay them.
 */
function stopArbitrationLosers(context: RunContext, leader: Node, cause: EventId): void {
  const losers = context.world.nodes.filter(
    (node) =>
      node.membershipStage.value !== 'settled' &&
      node.partition === leader.partition &&
      isServiceResponsive(node) &&
      peerStateOf(leader, node).value === 'down' &&
      !leader.peersAwaitingRemoval.includes(node.id),
  );
  for (const node of losers)
    stopClusterService(context, node, 'arbitration-lost', [node.membershipStage.cause, cause]);
}

/** A resource group and a candidate node to take it over. */
interface TakeoverContext extends GroupContext {
  readonly node: Node;
}

/** A node with quorum takes over the groups of nodes that have been removed from the cluster. */
const takeGroupRule: Rule<TakeoverContext> = {
  name: 'take-group',
  conditions: {
    'the node has quorum': ({ node }) => checkStateHasValue(node.membershipStage, 'settled'),
    'another node owns the group': ({ node, state }) =>
      conditionResultFromEvent(state.owner.value !== node.id, state.owner.cause),
    'a regroup has removed the owner'({ node, owner }) {
      const peerState = peerStateOf(node, owner);
      return every(
        checkStateHasValue(peerState, 'down'),
        conditionResultFromEvent(!node.peersAwaitingRemoval.includes(owner.id), peerState.cause),
      );
    },
  },
};

/** Confirms that a set of connected nodes has quorum, and takes over absent nodes' groups. */
export function completeQuorumDecision(
  context: RunContext,
  leader: Node,
  members: readonly Node[],
  cause: EventId,
): void {
  for (const node of members) {
    if (node.membershipStage.value !== 'settled')
      node.membershipStage = { value: 'settled', cause };
    node.leader = node.id;
    // A node that was hung now learns the current owners and drops its stale resource claims.
    node.staleResources = [];
    if (node.service.value !== 'forming') continue;
    const reason = { because: [cause], rule: 'form-cluster' };
    const formed = context.record('cluster-formed', node.id, { node: node.id }, reason);
    node.service = { value: 'running', cause: formed };
  }
  stopArbitrationLosers(context, leader, cause);
  takeOverGroups(context, leader);
  for (const node of members) context.schedule(context.at, 'peer-failure-check', node);
  scheduleVoteRecalculation(context, leader);
}

/** Gives the quorum disk's group to the node that won arbitration, and marks the disk online. */
export function assignQuorumDisk(context: RunContext, node: Node, cause: EventId): void {
  const { plan } = context;
  const { group } = getQuorumConfig(plan);
  if (!group) return;
  const groupContext = getGroupContext(context, group, node.partition);
  const { state, partitionState } = groupContext;
  setGroupOwner(state, node.id, cause);
  state.desiredState = { value: 'online', cause };
  const resource = getOrThrow(plan.resourceOfDisk, quorumDiskOf(plan));
  const disk = getResourceState(partitionState, resource);
  // Quorum depends on the disk, even if another node's /fixquorum start has held it offline.
  if (disk.desiredState.value !== 'online') disk.desiredState = { value: 'online', cause };
  context.cancel('resource-step-ends', resource, node.partition);
  if (disk.state.value !== 'online') {
    disk.state = { value: 'online', cause };
    disk.stateSince = context.at;
    disk.failures = [];
  }
  scheduleGroupReconcile(groupContext);
}

/** Cancels any move of the quorum disk's group away from the node that is defending the disk. */
export function cancelQuorumGroupMove(context: RunContext, node: Node, cause: EventId): void {
  const { group } = getQuorumConfig(context.plan);
  if (!group) return;
  const { movingTo } = getGroupState(partitionOf(context.world, node.partition), group);
  if (movingTo.value !== null) assignQuorumDisk(context, node, cause);
}

/** Assigns the groups of nodes that are down to the surviving members. */
export function takeOverGroups(context: RunContext, node: Node): void {
  for (const group of context.plan.allGroups) {
    const groupContext = getGroupContext(context, group, node.partition);
    scheduleGroupReconcile(groupContext);
    takeOverGroup(groupContext, node);
  }
}

/** Chooses the quorum group's next owner, preferring the node that won the quorum disk. */
function nextQuorumGroupOwner({ context, state }: GroupContext, node: Node): GroupOwnerSelection {
  const { plan, world } = context;
  const hasDisk = world.disks.some(
    ({ id, renewer }) => isQuorumDisk(plan, id) && renewer.value === node.id,
  );
  if (hasDisk) return { value: node, causes: [] };
  const others = membershipViewOfNode(context, node).filter((member) => member !== node);
  const ranking = rankClusterGroupOwners(context, state, [node, ...others]);
  return { value: ranking.nodes[0] ?? node, causes: ranking.causes };
}

function explainGroupLeftOffline(previousOwner: string, needsForcedFailover: boolean): string {
  const obstacle = needsForcedFailover
    ? 'The availability group stays offline until you force a failover.'
    : 'None of the remaining nodes can host the group at the moment.';
  return `The previous owner, ${previousOwner}, is no longer in the cluster. ${obstacle}`;
}

function takeOverGroup(groupContext: GroupContext, node: Node): void {
  const { context, group, state } = groupContext;
  const stranded = isGroupOnIneligibleNode(groupContext);
  if (stranded.holds) moveStrandedGroup(groupContext, node, stranded);
  const { owner: previousOwner } = groupContext;
  const verdict = evaluateRule(takeGroupRule, { ...copyGroupContext(groupContext), node });
  if (!verdict.holds) return;
  const isQuorumGroup = group === context.plan.quorum?.group;
  const target = isQuorumGroup
    ? nextQuorumGroupOwner(groupContext, node)
    : chooseNextGroupOwner(groupContext, 'node-down', node);
  const newOwner = target.value ?? fallbackOwnerOf(context, node, group);
  // After a forced quorum, this code runs only for groups that the forced node may not own.
  const possibleOwnerCheck = isPossibleOwner(context, group, node);
  const because = causeIdsOf(
    verdict.because,
    target.causes,
    possibleOwnerCheck.holds ? [] : possibleOwnerCheck,
  );
  if (newOwner === null) return reportNoEligibleOwner(groupContext, node, because);
  const to = newOwner.id;
  const isForced = hasForcedQuorum(membershipViewOfNode(context, node));
  // The group stays offline if no node is eligible or a forced failover is required.
  const staysOffline = target.value === null || state.needsForcedFailover;
  const forcedNote = isForced
    ? `Because you overrode quorum, the cluster does not wait for the previous owner, ${previousOwner.id}, to return.`
    : '';
  const why = staysOffline
    ? explainGroupLeftOffline(previousOwner.id, state.needsForcedFailover)
    : forcedNote;
  const reason = { because, rule: staysOffline ? 'keep-group' : 'take-group', why };
  const cause = context.record(
    'group-taken',
    group.id,
    { group: group.id, from: previousOwner.id, to },
    reason,
  );
  dropFromPreviousOwner(groupContext, cause);
  setGroupOwner(state, to, cause);
  if (state.desiredState.value === 'failed') state.desiredState = { value: 'online', cause };
  if (target.value === null) failGroupOnIneligibleOwner(groupContext, because);
}

/**
 * Moves a group that was left failed on a node that is not a possible owner. This happens once that
 * node and a possible owner are both members, whichever of them has returned (assumption).
 */
function moveStrandedGroup(
  groupContext: GroupContext,
  node: Node,
  stranded: ConditionResult,
): void {
  const { context, group, state, owner: previousOwner } = groupContext;
  const target = chooseNextGroupOwner(groupContext, 'resource-failed', node);
  if (target.value === null) return;
  const to = target.value.id;
  const reason = { because: causeIdsOf(stranded, target.causes, state.owner), rule: 'fetch-group' };
  const values = { group: group.id, from: previousOwner.id, to };
  const cause = context.record('group-taken', group.id, values, reason);
  setGroupOwner(state, to, cause);
  state.desiredState = { value: 'online', cause };
}

/** Stops the group on its previous owner. A hung owner still believes that it runs the resources. */
function dropFromPreviousOwner(groupContext: GroupContext, cause: EventId): void {
  const { group, partitionIndex, partitionState, owner: previousOwner } = groupContext;
  const isOwnerRunningOrHung =
    previousOwner.service.value === 'running' || previousOwner.service.value === 'hung';
  const onlineResources = group.resources.filter(
    (resource) => getResourceState(partitionState, resource).state.value === 'online',
  );
  if (isOwnerRunningOrHung && previousOwner.partition === partitionIndex)
    previousOwner.staleResources = [
      ...previousOwner.staleResources,
      ...onlineResources.map(({ id }) => id),
    ];
  stopGroupAbruptly(groupContext, cause);
}
