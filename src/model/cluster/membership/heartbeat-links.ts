import { checkStateHasValue, not, type ConditionResult } from '../../core/kernel/rule.ts';
import type { HeartbeatLink, HeartbeatPair } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { isConnectedToNetwork } from '../../hardware/reachability.ts';
import type { HeartbeatLinkState } from '../state.ts';
import { isServiceResponsive } from './members.ts';

export function heartbeatReceiverOf(
  { world }: RunContext,
  { receiver }: Pick<HeartbeatPair, 'receiver'>,
): Node {
  return world.nodes[receiver] as Node;
}

export function heartbeatSenderOf(
  { world }: RunContext,
  { sender }: Pick<HeartbeatPair, 'sender'>,
): Node {
  return world.nodes[sender] as Node;
}

/** True if the receiver's cluster service is responsive and considers the sender a member. */
export function isMonitoringHeartbeats(
  context: RunContext,
  pair: Pick<HeartbeatPair, 'receiver' | 'sender'>,
): boolean {
  const node = heartbeatReceiverOf(context, pair);
  return isServiceResponsive(node) && node.peers[pair.sender]?.value === 'up';
}

/** Returns the links on which `node` receives heartbeats from `peer`, one per cluster network. */
export function heartbeatLinksBetweenNodes(
  { plan }: RunContext,
  node: Node,
  peer: Node,
): readonly HeartbeatLink[] {
  const pairs = plan.pairsByReceiver[node.index] as readonly HeartbeatPair[];
  // A node has no link to itself, so subtract 1 for peers with a higher node number.
  const index = peer.index < node.index ? peer.index : peer.index - 1;
  return (pairs[index] as HeartbeatPair).heartbeatLinks;
}

/**
 * Holds if a link has missed too many heartbeats. If the `lostConnectionIsSilence` parameter is on,
 * it also holds once the receiver loses its own connection.
 */
export function heartbeatThresholdReached(
  context: RunContext,
  link: HeartbeatLink,
): ConditionResult {
  const { level, flowing } = heartbeatLinkStateOf(context, link);
  const { plan, world, parameters } = context;
  const isMissingBelowThreshold = level.value !== 'silent' && !flowing.value;
  return isMissingBelowThreshold && parameters.lostConnectionIsSilence === 1
    ? not(isConnectedToNetwork(plan, world, heartbeatReceiverOf(context, link), link.network))
    : checkStateHasValue(level, 'silent');
}

export function haveAllLinksTimedOut(
  context: RunContext,
  heartbeatLinks: readonly HeartbeatLink[],
): boolean {
  for (const link of heartbeatLinks)
    if (!heartbeatThresholdReached(context, link).holds) return false;
  return true;
}

export function heartbeatLinkStateOf(
  { world }: RunContext,
  { index }: HeartbeatLink,
): HeartbeatLinkState {
  return world.heartbeatLinks[index] as HeartbeatLinkState;
}
