import { getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { membershipViewOfNode } from '../../cluster/membership/members.ts';
import { partitionOf } from '../../cluster/partition.ts';
import { ALTERNATE_WITNESS } from '../../cluster/quorum/alternate-witness.ts';
import {
  initialVoters,
  nodesWithAssignedVote,
  usesDynamicQuorum,
} from '../../cluster/quorum/dynamic-quorum.ts';
import { endForcedQuorumIfMajority } from '../../cluster/quorum/forced-quorum-state.ts';
import { canReachNode } from '../../hardware/reachability.ts';
import type { Node, EventOf, RunContext } from '../../subsystem.ts';

/* A datacentre switchover shrinks a DAG's cluster to the surviving members (Microsoft, Datacenter switchovers). */

/** An even number of members, or a single one, also counts the alternate witness. */
function votersAmong({ plan }: RunContext, members: readonly Node[]): readonly string[] {
  const nodes = nodesWithAssignedVote(
    plan,
    members.map(({ id }) => id),
  );
  return nodes.length % 2 === 0 || nodes.length === 1 ? [...nodes, ALTERNATE_WITNESS] : nodes;
}

function setVoters(
  context: RunContext,
  node: Node,
  voters: readonly string[],
  cause: EventId,
): void {
  partitionOf(context.world, node.partition).voters = { value: voters, cause };
  for (const member of context.world.nodes)
    if (member.partition === node.partition) member.knownVoters = voters;
}

/**
 * Models Restore-DatabaseAvailabilityGroup: the named servers may mount, unreachable servers are
 * evicted, and only the rest have votes.
 */
export function switchOver(
  context: RunContext,
  { id: cause, values }: EventOf<'quorum-forced'>,
): void {
  const { plan, world } = context;
  if (world.databaseCopies.length === 0) return;
  const forcedNode = getById(world.nodes, values.node);
  const namedIds = [forcedNode.id, ...(values.others?.split(' ') ?? [])];
  for (const id of namedIds) getById(world.nodes, id).mayMount = { value: true, cause };
  const isReachable = (node: Node): boolean =>
    node.system.value === 'up' && canReachNode(plan, world, forcedNode, node).holds;
  const survivors = world.nodes.filter(
    (node) =>
      namedIds.includes(node.id) ||
      (!forcedNode.evicted.value.includes(node.id) && isReachable(node)),
  );
  const evicted = world.nodes.filter((node) => !survivors.includes(node)).map(({ id }) => id);
  forcedNode.evicted = { value: evicted, cause };
  if (evicted.length === 0) return;
  for (const node of survivors.filter(isReachable)) {
    if (node.service.value !== 'stopped') continue;
    node.partition = forcedNode.partition;
    node.evicted = forcedNode.evicted;
  }
  partitionOf(world, forcedNode.partition).alternateWitnessSite =
    plan.siteOf[forcedNode.index] ?? -1;
  setVoters(context, forcedNode, votersAmong(context, survivors), cause);
  endForcedQuorumIfMajority(context, [forcedNode]);
}

/**
 * Gives a vote to a member that rejoins after a switchover. The model assumes that an administrator
 * returns the DAG to its own witness as soon as every member is back.
 */
export function countRejoinedMember(
  context: RunContext,
  { id: cause, values }: EventOf<'node-joined'>,
): void {
  const { plan, world } = context;
  const node = getById(world.nodes, values.node);
  const partition = partitionOf(world, node.partition);
  if (partition.alternateWitnessSite === null) return;
  const members = world.nodes.filter((other) => other.partition === node.partition);
  if (membershipViewOfNode(context, node).length === world.nodes.length) {
    partition.alternateWitnessSite = null;
    setVoters(context, node, initialVoters(plan), cause);
  } else if (!usesDynamicQuorum(plan))
    setVoters(context, node, votersAmong(context, members), cause);
}
