import type { Plan } from '../../core/scenario/plan.ts';
import { isWindows2016OrLater } from '../../core/scenario/windows-versions.ts';
import type { Node, RunContext } from '../../subsystem.ts';

/*
 * Dynamic quorum recalculates the votes after a survived failure, after a node returns, and before
 * a clean exit, but never while the membership is unsettled ("Understanding quorum", Microsoft
 * Learn).
 */

/** True if the cluster uses dynamic quorum. Votes are fixed on Windows Server 2003 and 2008. */
export function usesDynamicQuorum({ scenario, quorum }: Plan): boolean {
  return isWindows2016OrLater(scenario.profile) && quorum !== null && quorum.model !== 'disk';
}

/** Leaves out the nodes whose vote an administrator has removed ("Manage quorum", NodeWeight). */
export function nodesWithAssignedVote(
  { nodeOf }: Plan,
  nodes: readonly string[],
): readonly string[] {
  return nodes.filter((id) => nodeOf[id]?.weight !== 0);
}

/**
 * Returns the voters under dynamic quorum, whose number is always odd. With an even number of
 * nodes, the witness gets a vote. Without a witness, one node loses its vote: the node that the
 * scenario names, or else the last one (assumption: the real choice is unpredictable).
 */
export function dynamicQuorumVoters(
  { scenario: { withoutVote = '' } }: Plan,
  nodes: readonly string[],
  witness: string | null,
): readonly string[] {
  if (nodes.length % 2 === 1) return nodes;
  if (witness !== null) return [...nodes, witness];
  const nonVoter = nodes.includes(withoutVote) ? withoutVote : nodes.at(-1);
  return nodes.filter((id) => id !== nonVoter);
}

export function initialVoters(plan: Plan): readonly string[] {
  const nodes = nodesWithAssignedVote(plan, plan.nodes);
  const witness = plan.quorum?.witness ?? null;
  if (usesDynamicQuorum(plan)) return dynamicQuorumVoters(plan, nodes, witness);
  return witness === null ? nodes : [...nodes, witness];
}

/** Schedules a recalculation of the votes, if the cluster uses dynamic quorum. */
export function scheduleVoteRecalculation(context: RunContext, node: Node): void {
  if (usesDynamicQuorum(context.plan)) context.schedule(context.at, 'votes-counted-again', node);
}
