import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  every,
  checkStateHasValue,
  CONDITION_NOT_MET,
  combinedCauses,
  type ConditionResult,
  type EventReason,
} from '../../core/kernel/rule.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { getQuorumStrategy } from '../quorum/index.ts';
import { largestFullyConnectedMembers } from './fully-connected-nodes.ts';
import { heartbeatLinksBetweenNodes } from './heartbeat-links.ts';
import { stopHeartbeatMonitoring } from './heartbeats.ts';
import {
  checkServiceResponsive,
  isServiceResponsive,
  setMembershipProtocolStage,
  setPeerState,
  membershipViewOfNode,
  canReachClusterService,
  transitivelyConnectedNodes,
  peerStateOf,
  regroupParticipantsOf,
  seeEachOtherAsMembers,
  scheduleMembershipStageEnd,
} from './members.ts';
import { updateLinkInterfaceStates } from './network-states.ts';
import { stopClusterServices } from './stop-service.ts';

/**
 * Holds if `other` joins the regroup through `node`. The two must consider each other members and
 * communicate directly. `other` must also be in no other regroup or quorum decision, unless that
 * has the same leader.
 */
function joinsRegroupThrough(
  context: RunContext,
  leader: Node,
  node: Node,
  other: Node,
): ConditionResult {
  if (other.partition !== node.partition) return CONDITION_NOT_MET;
  return every(
    seeEachOtherAsMembers(node, other),
    checkStateHasValue(
      other.membershipStage,
      other.leader === leader.leader ? other.membershipStage.value : 'settled',
    ),
    canReachClusterService(context, node, other),
  );
}

/** True if a node can still reach the node that leads its regroup, directly or indirectly. */
export function isConnectedToLeader(context: RunContext, node: Node): boolean {
  const areLinked = (member: Node, other: Node): ConditionResult =>
    joinsRegroupThrough(context, node, member, other);
  return transitivelyConnectedNodes(context, node, areLinked).some(({ id }) => id === node.leader);
}

/** Starts a regroup, in which the nodes connected to `leader` agree on the new membership. */
export function beginRegroup(context: RunContext, leader: Node, reason: EventReason): EventId {
  const { nodes } = context.world;
  const areLinked = (member: Node, other: Node): ConditionResult =>
    joinsRegroupThrough(context, leader, member, other);
  const members = transitivelyConnectedNodes(context, leader, areLinked);
  const absent = nodes.filter((node) => !members.includes(node));
  const absenceReasons = absent.flatMap((node) => members.map((member) => areLinked(member, node)));
  const because = causeIdsOf(reason.because, combinedCauses(absenceReasons));
  const values = { node: leader.id, members: joinNodeIds(members) };
  const cause = context.record('regroup-started', leader.id, values, { ...reason, because });
  setMembershipProtocolStage(members, leader, 'regrouping', cause);
  for (const node of members) node.membershipStageSince = context.at;
  scheduleMembershipStageEnd(
    context,
    leader,
    'regroup-ends',
    context.at + context.parameters.regroupDuration,
  );
  return cause;
}

const joinNodeIds = (nodes: readonly Node[]): string => nodes.map(({ id }) => id).join(' ');

/** Applies the new membership, then starts the quorum decision. */
export function endRegroup(context: RunContext, leader: Node): void {
  const participants = regroupParticipantsOf(context, leader).filter(
    (node) => node.membershipStage.value === 'regrouping' && isServiceResponsive(node),
  );
  const absent = membershipViewOfNode(context, leader).filter(
    (node) => !participants.includes(node),
  );
  const survivors = largestFullyConnectedMembers(context, participants);
  const { membershipStageSince, membershipStage } = leader;
  const nextLeader = survivors.includes(leader) ? leader : (survivors[0] ?? leader);
  const values = {
    node: nextLeader.id,
    members: joinNodeIds(survivors),
    tookMs: context.at - membershipStageSince,
  };
  const downPeerStates = participants.flatMap(({ peers }) =>
    peers.filter(({ value }) => value === 'down'),
  );
  const because = causeIdsOf(
    membershipStage,
    combinedCauses(absent.map(checkServiceResponsive)),
    downPeerStates,
  );
  const cause = context.record('regroup-ended', nextLeader.id, values, {
    because,
    rule: 'regroup',
  });
  setMembershipProtocolStage(survivors, nextLeader, 'regrouping', cause);
  removeNonMembers(context, survivors, nextLeader, cause);
  const evicted = participants.filter((node) => !survivors.includes(node));
  stopClusterServices(context, evicted, 'evicted', [cause]);
  getQuorumStrategy(context).beginDecision(
    context,
    nextLeader,
    regroupParticipantsOf(context, nextLeader),
    [cause],
  );
}

/** Removes all nodes not listed in `survivors` from the cluster. One member logs event 1135. */
function removeNonMembers(
  context: RunContext,
  survivors: readonly Node[],
  leader: Node,
  regroupEndEvent: EventId,
): void {
  for (const node of context.world.nodes) {
    if (survivors.includes(node)) continue;
    const peerStates = survivors.map((survivor) => peerStateOf(survivor, node));
    let cause = regroupEndEvent;
    // Do not log a node that an earlier regroup has already removed.
    const isNewlyRemoved =
      peerStates.some(({ value }) => value === 'up') ||
      survivors.some(({ peersAwaitingRemoval }) => peersAwaitingRemoval.includes(node.id));
    if (isNewlyRemoved) {
      for (const member of survivors)
        for (const link of heartbeatLinksBetweenNodes(context, member, node))
          updateLinkInterfaceStates(context, link, regroupEndEvent);
      const because = causeIdsOf(regroupEndEvent, peerStates);
      const values = { by: leader.id, node: node.id };
      cause = context.record('node-removed', node.id, values, { because, rule: 'regroup' });
    }
    for (const member of survivors) {
      if (peerStateOf(member, node).value === 'down') continue;
      setPeerState(member, node, 'down', cause);
      stopHeartbeatMonitoring(context, member, node);
    }
  }
  for (const member of survivors) member.peersAwaitingRemoval = [];
}
