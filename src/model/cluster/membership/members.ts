import type { ValueWithCause, EventId } from '../../core/kernel/value-with-cause.ts';
import {
  every,
  checkStateHasValue,
  conditionResultFromEvent,
  CONDITION_NOT_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { Node, ReadContext, RunContext, Tasks } from '../../subsystem.ts';
import { canServicesCommunicate } from './heartbeat-delivery.ts';

/** True if the cluster service is running and the operating system is not hung. */
export function isServiceResponsive({ service, system }: Node): boolean {
  return service.value === 'running' && system.value !== 'hung';
}

/** Like `isServiceResponsive`, but also returns the events that caused the result. */
export function checkServiceResponsive({ service, system }: Node): ConditionResult {
  return every(
    checkStateHasValue(service, 'running'),
    checkStateHasValue(system, 'up', 'shutting-down'),
  );
}

/** Returns whether the first node considers the second to be up or down. */
export function peerStateOf({ peers }: Node, { index }: Node): ValueWithCause<'up' | 'down'> {
  return peers[index] as ValueWithCause<'up' | 'down'>;
}

export function setPeerState(
  node: Node,
  { index }: Node,
  value: 'up' | 'down',
  cause: EventId,
): void {
  node.peers = node.peers.with(index, { value, cause });
  node.peersChangeEventId = cause;
}

/** Holds if the target's cluster service is responsive and reachable over a working network. */
export function canReachClusterService(context: RunContext, from: Node, to: Node): ConditionResult {
  const responsive = checkServiceResponsive(to);
  return responsive.holds
    ? every(responsive, canServicesCommunicate(context, from, to))
    : responsive;
}

/**
 * True if a configuration change made on this node would reach every member now. A member that has
 * declared the node down does not accept the change.
 */
export function canReachAllMembers(context: RunContext, node: Node): boolean {
  const acceptsChange = (member: Node): boolean =>
    peerStateOf(member, node).value === 'up' && canReachClusterService(context, node, member).holds;
  return (
    isServiceResponsive(node) &&
    membershipViewOfNode(context, node).every((member) => member === node || acceptsChange(member))
  );
}

/** Returns the nodes on one side of a split cluster whose cluster service is responding. */
export function getResponsiveMembers({ world }: ReadContext, partition: number): readonly Node[] {
  return world.nodes.filter((node) => isResponsivePartitionMember(node, partition));
}

export function isResponsivePartitionMember(node: Node, partition: number): boolean {
  return node.partition === partition && isServiceResponsive(node);
}

export function otherNodesOf({ world }: RunContext, node: Node): readonly Node[] {
  return world.nodes.filter((other) => other !== node);
}

/** Returns the node and the peers that it believes to be up, in scenario order. */
export function membershipViewOfNode({ world }: RunContext, node: Node): readonly Node[] {
  return world.nodes.filter((other) => peerStateOf(node, other).value === 'up');
}

/** Holds if quorum is forced on the node, or on a peer that it believes to be up. */
export function isInForcedCluster({ world }: RunContext, node: Node): ConditionResult {
  const member = world.nodes.find(
    (candidate) => candidate.forced && peerStateOf(node, candidate).value === 'up',
  );
  return member ? conditionResultFromEvent(true, member.service.cause) : CONDITION_NOT_MET;
}

/** Returns the IDs of the events that made this node consider each peer up or down. */
export function membershipViewCauseIds({ peers }: Node): number[] {
  return peers.map(({ cause }) => cause);
}

export function seeEachOtherAsMembers(a: Node, b: Node): ConditionResult {
  return every(
    checkStateHasValue(peerStateOf(a, b), 'up'),
    checkStateHasValue(peerStateOf(b, a), 'up'),
  );
}

/** Returns the node and all nodes linked to it directly or indirectly, in scenario order. */
export function transitivelyConnectedNodes(
  { world }: RunContext,
  node: Node,
  areLinked: (member: Node, other: Node) => ConditionResult,
): readonly Node[] {
  const found = [node];
  for (const reached of found)
    for (const candidate of world.nodes)
      if (!found.includes(candidate) && areLinked(reached, candidate).holds) found.push(candidate);
  return world.nodes.filter((other) => found.includes(other));
}

/**
 * Returns the nodes that take part in the leader's regroup or quorum decision, in scenario order. A
 * node takes part if it is waiting for the leader and another participant still considers it a
 * member.
 */
export function regroupParticipantsOf(context: RunContext, leader: Node): readonly Node[] {
  return transitivelyConnectedNodes(context, leader, (member, other) =>
    other.leader === leader.id && other.membershipStage.value !== 'settled'
      ? seeEachOtherAsMembers(member, other)
      : CONDITION_NOT_MET,
  );
}

/** Sets each member's stage in the membership protocol (such as regrouping) and its leader. */
export function setMembershipProtocolStage(
  members: readonly Node[],
  leader: Node,
  stage: Node['membershipStage']['value'],
  cause: EventId,
): void {
  for (const member of members) {
    member.membershipStage = { value: stage, cause };
    member.leader = stage === 'settled' ? member.id : leader.id;
  }
}

/** Schedules the end of the leader's current membership stage, such as a regroup. */
export function scheduleMembershipStageEnd(
  context: RunContext,
  leader: Node,
  step: keyof Tasks,
  at: number,
): void {
  leader.stageTask = step;
  leader.stageEndsAt = at;
  context.schedule(at, step, leader);
}
