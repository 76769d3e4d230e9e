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

/** Marks the configuration of every absent node as outdated (KB 947713). */
export function markAbsentNodesOutdated(context: RunContext, cause: EventId): void {
  const isMember = ({ service: { value } }: Node): boolean =>
    value === 'running' || value === 'hung';
  markNonMembersOutdated(context, context.world.nodes.filter(isMember), cause);
}

/**
 * Marks the configuration of every node outside `members` as outdated. Members that are all outdated
 * themselves cannot supersede it, so at least one node always has the newest configuration.
 */
export function markNonMembersOutdated(
  { world }: RunContext,
  members: readonly Node[],
  cause: EventId,
): void {
  if (members.every(({ configuration }) => configuration.value === 'old')) return;
  for (const node of world.nodes)
    if (!members.includes(node) && node.configuration.value === 'newest')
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
  { plan }: RunContext,
  nodes: readonly Node[],
): ConditionResult {
  return hasWitnessWithoutConfigurationCopy(plan)
    ? anyOf(nodes, ({ configuration }) => checkStateHasValue(configuration, 'newest'))
    : CONDITION_MET;
}
