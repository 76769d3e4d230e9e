import {
  anyOf,
  causeIdsOf,
  conditionResultFromEvent,
  every,
  checkStateHasValue,
  CONDITION_NOT_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { HeartbeatLink } from '../../core/scenario/plan.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { heartbeatLinksBetweenNodes } from './heartbeat-links.ts';
import { isSenderReachable, nextHeartbeatArrival } from './heartbeats.ts';
import {
  checkServiceResponsive,
  isInForcedCluster,
  isServiceResponsive,
  membershipViewOfNode,
  peerStateOf,
  otherNodesOf,
} from './members.ts';
import { stopClusterServices } from './stop-service.ts';
import type { StopReason } from './stop-reasons.ts';
import { nodeWithNewestPartition, partitionOf } from '../partition.ts';

/** A rule that stops a node's cluster service when it hears a heartbeat from a non-member. */
interface NonMemberPolicy {
  readonly reason: StopReason;
  /** Holds if the node must stop its cluster service once it receives a heartbeat from `other`. */
  readonly mustStop: (context: RunContext, node: Node, other: Node) => ConditionResult;
  /** Returns the links on which the node can receive a heartbeat from `other`. */
  readonly links: (context: RunContext, node: Node, other: Node) => readonly HeartbeatLink[];
  /** Returns all the nodes whose cluster service stops together with this node's. */
  readonly nodesToStop: (context: RunContext, node: Node) => readonly Node[];
}

/**
 * A partition with normal quorum stops when it receives a heartbeat from one whose quorum was forced,
 * because the forced configuration takes precedence (KB 947713). This is documented for later
 * Windows versions (event 5396) and assumed here.
 */
const yieldToForcedNode: NonMemberPolicy = {
  reason: 'forced-elsewhere',
  mustStop(context, node, other) {
    if (node.partition === other.partition || isInForcedCluster(context, node).holds)
      return CONDITION_NOT_MET;
    const forced = isInForcedCluster(context, other);
    const isNewer = nodeWithNewestPartition(context.world, [node, other]) === other;
    const { forcedEventId } = partitionOf(context.world, other.partition);
    return forced.holds ? forced : conditionResultFromEvent(isNewer, forcedEventId);
  },
  links: heartbeatLinksBetweenNodes,
  nodesToStop: membershipViewOfNode,
};

/**
 * When a removed node reappears, the members tell it to stop (event 1118; Microsoft Italy, "Il
 * Poison Packet").
 */
const stopRemovedNode: NonMemberPolicy = {
  reason: 'counted-out',
  mustStop(_context, node, other) {
    const isRemovalConfirmed =
      node.partition === other.partition && !other.peersAwaitingRemoval.includes(node.id);
    return isRemovalConfirmed
      ? every(
          checkStateHasValue(peerStateOf(other, node), 'down'),
          checkStateHasValue(other.membershipStage, 'settled'),
        )
      : CONDITION_NOT_MET;
  },
  links: (context, node, other) => heartbeatLinksBetweenNodes(context, other, node),
  nodesToStop: (_context, node) => [node],
};

function nonMemberPolicyIn({ plan }: RunContext): NonMemberPolicy {
  return isWindows2008OrLater(plan.scenario.profile) ? yieldToForcedNode : stopRemovedNode;
}

/** Holds if node `other` can now deliver a heartbeat that stops this node's cluster service. */
function isOrderedToStop(context: RunContext, node: Node, other: Node): ConditionResult {
  if (peerStateOf(other, node).value === 'up' || !isServiceResponsive(other))
    return CONDITION_NOT_MET;
  const { mustStop, links } = nonMemberPolicyIn(context);
  const stopRequired = mustStop(context, node, other);
  if (!stopRequired.holds) return stopRequired;
  const contact = anyOf(links(context, node, other), (link) => isSenderReachable(context, link));
  return every(stopRequired, checkServiceResponsive(other), contact);
}

/** Schedules the heartbeat that will tell a non-member node to stop its cluster service. */
export function recheckNonMembers(context: RunContext): void {
  const { links } = nonMemberPolicyIn(context);
  for (const node of context.world.nodes) {
    if (!isServiceResponsive(node)) continue;
    const senders = context.world.nodes.filter(
      (other) => other !== node && isOrderedToStop(context, node, other).holds,
    );
    if (senders.length === 0) continue;
    const arrivalTimes = senders
      .flatMap((other) => links(context, node, other))
      .filter((link) => isSenderReachable(context, link).holds)
      .map((link) => nextHeartbeatArrival(context, link));
    if (arrivalTimes.length > 0)
      context.schedule(Math.min(...arrivalTimes), 'non-member-detected', node);
  }
}

/** Stops the cluster service of a node that learns it is no longer a member. It rejoins later. */
export function stopAsNonMember(context: RunContext, node: Node): void {
  if (!isServiceResponsive(node)) return;
  const stopOrder = anyOf(otherNodesOf(context, node), (other) =>
    isOrderedToStop(context, node, other),
  );
  if (!stopOrder.holds) return;
  const { reason, nodesToStop } = nonMemberPolicyIn(context);
  stopClusterServices(
    context,
    nodesToStop(context, node),
    reason,
    causeIdsOf(stopOrder, checkServiceResponsive(node)),
  );
}
