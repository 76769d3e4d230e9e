import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext, World } from '../../subsystem.ts';

/** Returns the total number of votes and the number needed for a majority. */
export function quorumThreshold(
  world: World,
  voters = world.voters.value,
): { readonly total: number; readonly needed: number } {
  const total = voters.length;
  return { total, needed: Math.floor(total / 2) + 1 };
}

/** Counts the votes of the nodes, including the witness's vote if `hasWitness` is true. */
export function votesOf(
  { plan, world }: RunContext,
  nodes: readonly Node[],
  hasWitness = false,
  voters = world.voters.value,
): number {
  const { witness } = getQuorumConfig(plan);
  return voters.filter((voter) =>
    voter === witness ? hasWitness : nodes.some(({ id }) => id === voter),
  ).length;
}

export function isMajority(
  context: RunContext,
  nodes: readonly Node[],
  hasWitness = false,
): boolean {
  return votesOf(context, nodes, hasWitness) >= quorumThreshold(context.world).needed;
}

/** True if the nodes have a majority only with the witness's vote. */
export function needsWitnessVoteForMajority(context: RunContext, nodes: readonly Node[]): boolean {
  return isMajority(context, nodes, true) && !isMajority(context, nodes);
}
