import { isConnectedToNetwork } from '../../hardware/reachability.ts';
import { anyOf, CONDITION_NOT_MET, not, type ConditionResult } from '../../core/kernel/rule.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import type { NetworkDefinition } from '../../core/scenario/types.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { sameSubnetDelay, sameSubnetThreshold } from '../properties/read.ts';
import { intervalsUntilHeartbeatMiss } from './heartbeats.ts';
import { isServiceResponsive } from './members.ts';
import { stopClusterService } from './stop-service.ts';

/** True if a node that loses all networks stops its service (from Windows Server 2008). */
function stopsWhenDisconnected({ plan, parameters }: RunContext): boolean {
  return parameters.disconnectedOwnerGivesWay === 1 && isWindows2008OrLater(plan.scenario.profile);
}

/** Holds if the node has at least one network with one of these roles, and has lost them all. */
function hasLostNetworks(
  { plan, world }: RunContext,
  node: Node,
  roles: readonly NetworkDefinition['role'][],
): ConditionResult {
  const { networks } = plan.scenario;
  const anyConnected = anyOf(networks, ({ id, role }) =>
    roles.includes(role) ? isConnectedToNetwork(plan, world, node, id) : CONDITION_NOT_MET,
  );
  return !anyConnected.holds && networks.some(({ role }) => roles.includes(role))
    ? not(anyConnected)
    : CONDITION_NOT_MET;
}

const EVERY_ROLE = ['internal', 'mixed', 'client'] as const;
const CLIENT_ROLES = ['mixed', 'client'] as const;

export function hasLostAllNetworks(context: RunContext, node: Node): ConditionResult {
  return hasLostNetworks(context, node, EVERY_ROLE);
}

export function isUnreachableByClients(context: RunContext, node: Node): ConditionResult {
  return hasLostNetworks(context, node, CLIENT_ROLES);
}

/** True if the service cannot start because the node has no network (Windows Server 2008). */
export function isStartBlockedByNetworkLoss(context: RunContext, node: Node): boolean {
  return stopsWhenDisconnected(context) && hasLostAllNetworks(context, node).holds;
}

/** Returns how long a node takes to detect that it has lost every network (assumption). */
function disconnectionTimeout(context: RunContext): { value: number; causes: readonly number[] } {
  const { missedHeartbeatsUntilContactLost, regroupDuration } = context.parameters;
  const delay = sameSubnetDelay(context);
  const threshold = sameSubnetThreshold(context);
  const missed = Math.min(missedHeartbeatsUntilContactLost, threshold.value);
  const value = intervalsUntilHeartbeatMiss(context.plan, missed) * delay.value + regroupDuration;
  return { value, causes: [delay.cause, threshold.cause] };
}

/** Starts or cancels the timeout of each node that has lost all networks. */
export function recheckLostNetworks(context: RunContext): void {
  if (!stopsWhenDisconnected(context)) return;
  for (const node of context.world.nodes) {
    if (node.service.value === 'running' && hasLostAllNetworks(context, node).holds) {
      node.isolatedAt ??= context.at;
      const at = Math.max(context.at, node.isolatedAt + disconnectionTimeout(context).value);
      if (isServiceResponsive(node)) context.schedule(at, 'wait-for-networks-ends', node);
    } else if (node.isolatedAt !== null) {
      node.isolatedAt = null;
      context.cancel('wait-for-networks-ends', node);
    }
  }
}

/** Stops the cluster service of a node that still has no network (events 1553 and 1554). */
export function stopDisconnectedNode(context: RunContext, node: Node): void {
  const lost = hasLostAllNetworks(context, node);
  if (!isServiceResponsive(node) || !lost.holds) return;
  const { cause } = node.system;
  stopClusterService(context, node, 'no-connectivity', [
    ...lost.causes,
    ...disconnectionTimeout(context).causes,
    cause,
  ]);
}
