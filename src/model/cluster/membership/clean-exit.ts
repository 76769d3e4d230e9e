import { describeList, getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { isQuorumDisk } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  beginGroupMove,
  scheduleGroupReconcile,
  getGroupContext,
  isResourceDown,
  type GroupContext,
} from '../groups/group-context.ts';
import { chooseNextGroupOwner, type GroupOwnerSelection } from '../groups/owners.ts';
import { getResourceState } from '../partition.ts';
import { markNonMembersOutdated } from '../quorum/outdated-configuration.ts';
import { recalculateVotes } from '../quorum/recalculate-votes.ts';
import { getQuorumStrategy } from '../quorum/index.ts';
import { transferShareWitness } from '../quorum/file-share-witness.ts';
import { hasQuorumVotes } from '../quorum/votes.ts';
import { stopHeartbeatMonitoring } from './heartbeats.ts';
import {
  isServiceResponsive,
  setPeerState,
  canReachClusterService,
  peerStateOf,
  otherNodesOf,
} from './members.ts';
import { beginRegroup } from './regroup.ts';
import {
  cleanUpStoppedService,
  finishServiceStopOrNodeShutdown,
  stopClusterService,
  type ActionAfterLeavingCluster,
} from './stop-service.ts';
import type { ServiceStopTrigger } from './stop-reasons.ts';

/**
 * Starts a clean exit from the cluster: the node moves its groups, then stops its cluster service.
 * During a shutdown, the time for this is limited (KB Q252974).
 */
export function beginLeavingCluster(
  context: RunContext,
  node: Node,
  afterwards: ActionAfterLeavingCluster,
  cause: EventId,
): void {
  if (!isServiceResponsive(node)) return stopAfterLeaving(context, node, afterwards, cause);
  node.leaving = { value: afterwards, cause };
  if (afterwards !== 'stop')
    context.schedule(
      context.at + context.parameters.shutdownAllowance,
      'shut-down-allowance-ends',
      node,
    );
  for (const group of context.plan.allGroups)
    context.schedule(context.at, 'group-reconcile', group, node.partition);
}

/**
 * Chooses the node that receives a leaving node's group. Failed or moving groups are skipped, and a
 * standalone server hands nothing to its standby.
 */
function nextOwnerOf(groupContext: GroupContext): GroupOwnerSelection {
  const { movingTo, desiredState } = groupContext.state;
  return !groupContext.context.plan.quorum ||
    movingTo.value !== null ||
    desiredState.value === 'failed'
    ? { value: null, causes: [] }
    : chooseNextGroupOwner(groupContext, 'resource-failed');
}

/** Starts moving a group off a leaving node, if another node can host it. */
export function moveGroupOffLeavingNode(groupContext: GroupContext): void {
  const { owner, desiredState } = groupContext.state;
  const { leaving, membershipStage } = groupContext.owner;
  const target = nextOwnerOf(groupContext);
  // Ownership cannot change until the nodes have agreed on the membership.
  if (target.value === null || membershipStage.value !== 'settled') return;
  const because = causeIdsOf(leaving, membershipStage, owner, desiredState, target.causes);
  beginGroupMove(groupContext, 'move-started', target.value, { because, rule: 'leave' });
}

/** True if all of a group's resources are down, ignoring the quorum disk, which stops last. */
function isDrained({ context, group, partitionState }: GroupContext): boolean {
  return group.resources.every(
    (resource) =>
      isQuorumDisk(context.plan, resource.disk) ||
      isResourceDown(getResourceState(partitionState, resource)),
  );
}

/** Returns the groups that the node owns, or none if its service is not responsive. */
export function groupsOwnedBy(context: RunContext, node: Node): readonly GroupContext[] {
  if (!isServiceResponsive(node)) return [];
  return context.plan.allGroups
    .map((group) => getGroupContext(context, group, node.partition))
    .filter(({ state }) => state.owner.value === node.id);
}

/**
 * Lets each leaving node exit once its groups are offline and no other node can host them. Any
 * group that has gained an eligible owner is moved first.
 */
export function recheckLeavingNodes(context: RunContext): void {
  for (const node of context.world.nodes)
    if (node.leaving.value !== 'no' && isServiceResponsive(node)) scheduleDeparture(context, node);
}

function scheduleDeparture(context: RunContext, node: Node): void {
  const ownedGroups = groupsOwnedBy(context, node);
  const movableGroups = ownedGroups.filter(
    (groupContext) => nextOwnerOf(groupContext).value !== null,
  );
  movableGroups.forEach(scheduleGroupReconcile);
  const isDrainedInPlace = (groupContext: GroupContext): boolean =>
    groupContext.state.movingTo.value === null && isDrained(groupContext);
  if (movableGroups.length === 0 && ownedGroups.every(isDrainedInPlace))
    context.schedule(context.at, 'node-leaves', node);
}

/** Makes a node leave the cluster once its groups have moved or the time limit has expired. */
export function completeClusterExit(context: RunContext, node: Node): void {
  if (node.leaving.value !== 'no') announceDeparture(context, node);
}

/** Returns the IDs of the events that caused a node to leave the cluster at this time. */
function departureCauses(context: RunContext, node: Node): readonly EventId[] {
  return context.plan.allGroups.flatMap((group) => {
    const groupContext = getGroupContext(context, group, node.partition);
    const { owner, movingTo } = groupContext.state;
    if (owner.value !== node.id) return [owner.cause];
    const targetCauses =
      movingTo.value === null
        ? nextOwnerOf(groupContext).causes
        : canReachClusterService(context, node, getById(context.world.nodes, movingTo.value))
            .causes;
    const states = group.resources.map((resource) =>
      getResourceState(groupContext.partitionState, resource),
    );
    return [
      owner.cause,
      ...targetCauses,
      ...states.flatMap((state) => [state.state.cause, state.health.cause]),
    ];
  });
}

function canNotify(context: RunContext, node: Node, peer: Node): boolean {
  return (
    peerStateOf(node, peer).value === 'up' && canReachClusterService(context, node, peer).holds
  );
}

/** Explains which running peers still count a leaving node as a member but are not notified. */
export function describeUnnotifiedPeers(context: RunContext, node: Node): string {
  const peers = otherNodesOf(context, node).filter(
    (peer) =>
      isServiceResponsive(peer) &&
      peerStateOf(peer, node).value === 'up' &&
      !canNotify(context, node, peer),
  );
  if (peers.length === 0) return '';
  const names = describeList(peers.map(({ id }) => id));
  const obstacle = peers.every((peer) => peerStateOf(node, peer).value === 'down')
    ? `has already declared ${names} down, so it sends no shutdown notice`
    : `cannot reach ${names} to announce the shutdown`;
  return `${node.id} ${obstacle}. ${names} can detect the shutdown only from missed heartbeats.`;
}

function announceDeparture(context: RunContext, node: Node): void {
  if (!context.plan.quorum)
    return stopAfterLeaving(
      context,
      node,
      node.leaving.value as ActionAfterLeavingCluster,
      node.leaving.cause,
    );
  recalculateVotes(context, node, node);
  const because = causeIdsOf(node.leaving, departureCauses(context, node));
  const afterwards = node.leaving.value as ActionAfterLeavingCluster;
  const peers = otherNodesOf(context, node).filter((peer) => canNotify(context, node, peer));
  const values = { node: node.id, told: peers.map(({ id }) => id).join(' ') };
  const why = describeUnnotifiedPeers(context, node);
  const cause = context.record('node-left', node.id, values, { because, rule: 'leave', why });
  for (const peer of peers) {
    setPeerState(peer, node, 'down', cause);
    stopHeartbeatMonitoring(context, peer, node);
  }
  const hasQuorum = hasQuorumVotes(context, [node, ...peers]);
  transferShareWitness(context, node, peers, cause);
  stopAfterLeaving(context, node, afterwards, cause, 'farewell');
  if (peers.length === 0) return;
  // A departure changes the cluster configuration only if the other nodes still have quorum.
  if (hasQuorum) markNonMembersOutdated(context, peers, cause);
  for (const peer of peers)
    if (isLedBy(peer, node)) beginRegroup(context, peer, { because: [cause], rule: 'regroup' });
  getQuorumStrategy(context).memberLeft(context, node, cause);
}

function isLedBy({ membershipStage, leader }: Node, { id }: Node): boolean {
  return membershipStage.value !== 'settled' && leader === id;
}

function stopAfterLeaving(
  context: RunContext,
  node: Node,
  afterwards: ActionAfterLeavingCluster,
  cause: EventId,
  stopTrigger?: ServiceStopTrigger,
): void {
  if (!context.plan.quorum) cleanUpStoppedService(context, node, cause);
  else if (node.service.value !== 'stopped')
    stopClusterService(
      context,
      node,
      afterwards === 'stop' ? 'stopped-by-administrator' : 'node-shut-down',
      [cause],
      stopTrigger,
    );
  finishServiceStopOrNodeShutdown(context, node, afterwards, cause);
}
