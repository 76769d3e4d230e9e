import { getById } from '#helpers';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { getResponsiveMembers, isServiceResponsive } from '../../cluster/membership/members.ts';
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
