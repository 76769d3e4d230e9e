import { canReachSite, isConnectedToNetwork } from '../../hardware/reachability.ts';
import type { Node, ReadContext, World } from '../../subsystem.ts';
import { peerStateOf } from '../membership/members.ts';
import { partitionOfNodes } from '../partition.ts';

/*
 * After a datacentre switchover, a DAG uses an alternate witness in the surviving site. The model
 * assumes that this witness never fails, and that the first nodes to need its vote get it at once.
 */

/** The ID of the alternate witness among the voters. No ID in a scenario has a space. */
export const ALTERNATE_WITNESS = 'alternate witness';

export const usesAlternateWitness = (world: World, nodes: readonly Node[]): boolean =>
  partitionOfNodes(world, nodes).alternateWitnessSite !== null;

function canReachAlternateWitness({ plan, world }: ReadContext, node: Node): boolean {
  const site = partitionOfNodes(world, [node]).alternateWitnessSite;
  return (
    site !== null &&
    canReachSite(plan, world, node, site).holds &&
    plan.internalNetworks.some((network) => isConnectedToNetwork(plan, world, node, network).holds)
  );
}

/** True if the nodes reach the alternate witness, and no node that has removed them holds it. */
export function hasAlternateWitnessVote(context: ReadContext, nodes: readonly Node[]): boolean {
  const user = nodes.find((node) => canReachAlternateWitness(context, node));
  if (!user) return false;
  return !context.world.nodes.some(
    (other) =>
      !nodes.includes(other) &&
      other.partition === user.partition &&
      (other.service.value === 'running' || other.service.value === 'forming') &&
      other.system.value !== 'hung' &&
      peerStateOf(other, user).value === 'down' &&
      !other.peersAwaitingRemoval.includes(user.id) &&
      canReachAlternateWitness(context, other),
  );
}
