import {
  conditionResult,
  checkStateHasValue,
  type ConditionResult,
  type Rule,
} from '../../core/kernel/rule.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { isServiceResponsive } from '../membership/members.ts';
import type { UnexpectedNodeRemoval } from './state.ts';

interface QuarantineRuleContext {
  readonly context: RunContext;
  readonly node: Node;
}

/**
 * True if the node that reported the departure kept quorum. When two partitions remove each other,
 * one has to stop, and its reports are discarded.
 */
export function isNodeRemovalConfirmed(
  { world }: RunContext,
  { by, id }: UnexpectedNodeRemoval,
): boolean {
  return world.nodes.some(
    (node) =>
      node.id === by &&
      isServiceResponsive(node) &&
      node.membershipStage.value === 'settled' &&
      node.service.cause < id,
  );
}

/** Returns the node's unexpected removals that are recent enough to count towards quarantine. */
export function recentNodeRemovals(
  { at, parameters }: RunContext,
  { departures }: Node,
): readonly UnexpectedNodeRemoval[] {
  return departures.filter((departure) => departure.at > at - parameters.quarantinePeriod);
}

export function confirmedNodeRemovals(
  context: RunContext,
  node: Node,
): readonly UnexpectedNodeRemoval[] {
  return recentNodeRemovals(context, node).filter(({ isCounted }) => isCounted);
}

/**
 * Returns how many nodes can be quarantined at once: a quarter of them, or one in a cluster of two
 * or three (urtech.ca, March 2018).
 */
function maxQuarantinedNodes({ plan }: RunContext): number {
  return Math.max(1, Math.floor(plan.nodes.length / 4));
}

/** Quarantines a node that leaves repeatedly, so that it does not destabilise the cluster. */
export const quarantineRule: Rule<QuarantineRuleContext> = {
  name: 'quarantine-node',
  conditions: {
    'the node is not quarantined': ({ node }) => checkStateHasValue(node.quarantine, false),
    'the quarantine threshold is reached'({ context, node }): ConditionResult {
      const { quarantineThreshold } = context.parameters;
      const removals = confirmedNodeRemovals(context, node);
      const causes = removals.map(({ id }) => id);
      return conditionResult(
        quarantineThreshold > 0 && removals.length >= quarantineThreshold,
        causes,
      );
    },
    'the limit on quarantined nodes is not reached'({ context }): ConditionResult {
      const quarantinedNodes = context.world.nodes.filter(({ quarantine }) => quarantine.value);
      const causes = quarantinedNodes.map(({ quarantine }) => quarantine.cause);
      return conditionResult(quarantinedNodes.length < maxQuarantinedNodes(context), causes);
    },
  },
};
