import { getById } from '#helpers';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { getResponsiveMembers, isServiceResponsive } from '../../cluster/membership/members.ts';
import { canReachNode } from '../../hardware/reachability.ts';
import type { Node, EventOf, RunContext } from '../../subsystem.ts';

/*
 * Datacenter Activation Coordination (DAC): a server that has just started cannot mount databases
 * until it reaches a member that is allowed to mount, or all members of the DAG.
 */

export function resetMountPermission(
  context: RunContext,
  { id: cause, values }: EventOf<'node-booted'>,
): void {
  // The parameter is absent from a scenario that has no DAG.
  if (context.parameters.datacenterActivationMode !== 1) return;
  const node = getById(context.world.nodes, values.node);
  if (node.mayMount.value) node.lastMountPermitEventId = node.mayMount.cause;
  node.mayMount = { value: false, cause };
}

/**
 * Models Restore-DatabaseAvailabilityGroup: the named servers may mount, and unreachable servers
 * are evicted from the cluster (Microsoft, Datacenter switchovers).
 */
export function grantMountPermissionManually(
  { plan, world }: RunContext,
  { id: cause, values }: EventOf<'quorum-forced'>,
): void {
  if (world.databaseCopies.length === 0) return;
  const forcedNode = getById(world.nodes, values.node);
  const namedIds = [forcedNode.id, ...(values.others?.split(' ') ?? [])];
  for (const id of namedIds) getById(world.nodes, id).mayMount = { value: true, cause };
  const evictedNodes = world.nodes.filter(
    (node) =>
      !namedIds.includes(node.id) &&
      (forcedNode.evicted.value.includes(node.id) ||
        node.system.value !== 'up' ||
        !canReachNode(plan, world, forcedNode, node).holds),
  );
  forcedNode.evicted = { value: evictedNodes.map(({ id }) => id), cause };
}

function qualifiesToMount(context: RunContext, node: Node): boolean {
  const members = getResponsiveMembers(context, node.partition);
  const { nodes, witness } = context.world;
  // In a two-member DAG, a lone server may mount databases if the witness has stayed up since the
  // server was last allowed to mount.
  const hasWitnessStayedUp =
    nodes.length === 2 && witness !== null && witness.cause <= node.lastMountPermitEventId;
  return (
    hasWitnessStayedUp ||
    members.some(({ mayMount }) => mayMount.value) ||
    nodes.every(
      (other) =>
        members.includes(other) || members.some(({ evicted }) => evicted.value.includes(other.id)),
    )
  );
}

export function recheckMountPermission(context: RunContext): void {
  for (const node of context.world.nodes)
    if (!node.mayMount.value && isServiceResponsive(node) && qualifiesToMount(context, node))
      context.schedule(context.at, 'mount-permitted', node);
}

export function grantMountPermission(context: RunContext, node: Node): void {
  if (node.mayMount.value || !qualifiesToMount(context, node)) return;
  const because = causeIdsOf(node.mayMount, node.peersChangeEventId, node.evicted);
  const reason = { because, rule: 'ask-permission' };
  const cause = context.record('mount-permitted', node.id, { node: node.id }, reason);
  node.mayMount = { value: true, cause };
}
