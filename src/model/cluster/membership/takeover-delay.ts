import type { Instant } from '../../core/kernel/instant.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { heartbeatLinksBetweenNodes, heartbeatLinkStateOf } from './heartbeat-links.ts';
import {
  areHeartbeatsArriving,
  heartbeatPeriodFor,
  intervalsUntilHeartbeatMiss,
  heartbeatThresholdFor,
} from './heartbeats.ts';
import { isResponsivePartitionMember, peerStateOf } from './members.ts';

/** Returns the time by which a removed node will have detected the failure and regrouped. */
function detectionTimeOf(context: RunContext, node: Node, members: readonly Node[]): Instant {
  const interruptedLinks = members
    .filter((member) => peerStateOf(node, member).value === 'up')
    .flatMap((member) => heartbeatLinksBetweenNodes(context, node, member))
    .filter((link) => !areHeartbeatsArriving(context, link).holds);
  const timeoutTimes = interruptedLinks.map((link) => {
    const intervalCount = intervalsUntilHeartbeatMiss(
      context.plan,
      heartbeatThresholdFor(context, link).value,
    );
    return (
      heartbeatLinkStateOf(context, link).lastHeard +
      intervalCount * heartbeatPeriodFor(context, link).value
    );
  });
  return Math.max(...timeoutTimes) + context.parameters.regroupDuration;
}

/**
 * Returns how long the members with quorum wait for removed nodes to stop before taking over their
 * groups. A removed node can detect the failure up to one heartbeat later than the members. If it
 * had missed no heartbeats, it needs the full detection time (assumption: the members wait that
 * long).
 */
export function takeoverDelayOf(context: RunContext, members: readonly Node[]): number {
  const { plan, world, parameters, at } = context;
  const heartbeatPeriods = plan.heartbeatLinkKinds.map(
    (acrossSubnets) => heartbeatPeriodFor(context, { acrossSubnets }).value,
  );
  const minMargin = Math.max(parameters.defenceMargin, ...heartbeatPeriods);
  if (parameters.countedOutIsAvoided === 0) return minMargin;
  const unawareNodes = world.nodes.filter(
    (node) =>
      !members.includes(node) &&
      isResponsivePartitionMember(node, members[0]?.partition ?? 0) &&
      node.membershipStage.value === 'settled',
  );
  const detectionDelays = unawareNodes.map((node) => detectionTimeOf(context, node, members) - at);
  return Math.max(minMargin, ...detectionDelays);
}
