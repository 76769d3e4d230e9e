import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  anyOf,
  checkStateHasValue,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { witnessTypeOf } from '../../core/witnesses/index.ts';
import { canReachWitness } from '../../hardware/witness-reachability.ts';
import { usesAlternateWitness } from './alternate-witness.ts';
import { isMajority } from './vote-arithmetic.ts';

/** Marks the configuration of every node that is absent from a partition as outdated (KB 947713). */
export function markAbsentNodesOutdated(context: RunContext, index: number, cause: EventId): void {
  const isMember = ({ service: { value }, partition }: Node): boolean =>
    partition === index && (value === 'running' || value === 'hung');
  markNonMembersOutdated(context, context.world.nodes.filter(isMember), cause);
}

/**
 * Marks as outdated each node outside `members` that would find out when it tried to form a cluster:
 * from a share that the members reach, or from one of them if they need none. Members that are all outdated
 * themselves cannot supersede it, so at least one node always has the newest configuration.
 */
export function markNonMembersOutdated(
  context: RunContext,
  members: readonly Node[],
  cause: EventId,
): void {
  const { plan, world } = context;
  if (members.every(({ configuration }) => configuration.value === 'old')) return;
  const needsNoWitness = plan.scenario.witness === null || isMajority(context, members);
  const sharesWitness = (node: Node): boolean =>
    !usesAlternateWitness(world, [node]) && canReachWitness(plan, world, node).holds;
  const findsOut = (node: Node): boolean =>
    (needsNoWitness && members.some(({ partition }) => partition === node.partition)) ||
    (members.some(sharesWitness) && !usesAlternateWitness(world, [node]));
  for (const node of world.nodes)
    if (!members.includes(node) && node.configuration.value === 'newest' && findsOut(node))
      node.configuration = { value: 'old', cause };
}

export function markConfigurationCurrent(node: Node, cause: EventId): void {
  if (node.configuration.value === 'old') node.configuration = { value: 'newest', cause };
}

/** True if the cluster has a witness that stores no copy of the configuration (KB 947713). */
function hasWitnessWithoutConfigurationCopy({ quorum }: Plan): boolean {
  return witnessTypeOf(quorum?.model)?.storesConfiguration === false;
}

/** Holds if the nodes that are about to form a cluster have access to the latest configuration. */
export function hasCurrentConfiguration(
  { plan, world }: RunContext,
  nodes: readonly Node[],
): ConditionResult {
  return hasWitnessWithoutConfigurationCopy(plan) || usesAlternateWitness(world, nodes)
    ? anyOf(nodes, ({ configuration }) => checkStateHasValue(configuration, 'newest'))
    : CONDITION_MET;
}
