import {
  anyOf,
  every,
  checkConditionForEveryItem,
  conditionResultFromEvent,
  conditionResult,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { ReadContext, Node, RunContext } from '../../subsystem.ts';
import { canReachOnNetwork, canReachNode } from '../../hardware/reachability.ts';
import {
  canPacketsPass,
  networkSegmentsBetweenNodes,
  NO_IMPAIRMENTS,
} from '../../hardware/packet-delivery.ts';
import { crossSubnetDelay, sameSubnetDelay } from '../properties/read.ts';

/** Holds if the reply arrives before the next heartbeat is sent. Late replies count as missed. */
function isReplyInTime(context: ReadContext, from: Node, to: Node, path: string): ConditionResult {
  const traffic = context.world.impairments[path];
  if (!traffic || traffic.value.delay === 0) return CONDITION_MET;
  const [sender, receiver] = [from, to].map(({ index }) => context.plan.scenario.nodes[index]);
  const isSameSubnet = sender?.subnet === receiver?.subnet;
  const period = isSameSubnet ? sameSubnetDelay(context) : crossSubnetDelay(context);
  return conditionResult(traffic.value.delay < period.value, [traffic.cause, period.cause]);
}

/** Holds if no burst of packet loss is currently affecting the network path. */
function hasNoLossBurst({ world }: ReadContext, path: string): ConditionResult {
  const lossBurst = world.lossBursts[path];
  return lossBurst ? conditionResultFromEvent(!lossBurst.value, lossBurst.cause) : CONDITION_MET;
}

/** Holds if heartbeats on a connected network are neither blocked nor answered too late. */
export function canHeartbeatsPass(
  context: ReadContext,
  from: Node,
  to: Node,
  network: string,
): ConditionResult {
  const { plan, world } = context;
  if (world.impairments === NO_IMPAIRMENTS) return CONDITION_MET;
  return every(
    canPacketsPass(plan, world, [from, to], network, 'heartbeats'),
    checkConditionForEveryItem(networkSegmentsBetweenNodes(plan, from, to, network), (path) =>
      every(isReplyInTime(context, from, to, path), hasNoLossBurst(context, path)),
    ),
  );
}

/** Holds if two cluster services can communicate, which requires heartbeats (event 1572). */
export function canServicesCommunicate(context: RunContext, from: Node, to: Node): ConditionResult {
  const { plan, world } = context;
  if (world.impairments === NO_IMPAIRMENTS) return canReachNode(plan, world, from, to);
  return anyOf(plan.internalNetworks, (network) =>
    every(
      canReachOnNetwork(plan, world, from, to, network),
      canHeartbeatsPass(context, from, to, network),
    ),
  );
}
