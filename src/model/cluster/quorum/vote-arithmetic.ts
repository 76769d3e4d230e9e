import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, ReadContext, World } from '../../subsystem.ts';
import { partitionOfNodes } from '../partition.ts';
import { ALTERNATE_WITNESS, hasAlternateWitnessVote } from './alternate-witness.ts';

/** Returns the voters in the configuration that the nodes use. */
export const votersOf = (world: World, nodes: readonly Node[]): readonly string[] =>
  partitionOfNodes(world, nodes).voters.value;

/** Returns the total number of votes and the number needed for a majority. */
export function quorumThreshold({ length: total }: readonly string[]): {
  readonly total: number;
  readonly needed: number;
} {
  return { total, needed: Math.floor(total / 2) + 1 };
}

/** Counts the votes of the nodes, including the scenario's witness if `hasWitness` is true. */
export function votesOf(
  context: ReadContext,
  nodes: readonly Node[],
  hasWitness = false,
  voters = votersOf(context.world, nodes),
): number {
  const { witness } = getQuorumConfig(context.plan);
  return voters.filter((voter) => {
    if (voter === ALTERNATE_WITNESS) return hasAlternateWitnessVote(context, nodes);
    return voter === witness ? hasWitness : nodes.some(({ id }) => id === voter);
  }).length;
}

export function isMajority(
  context: ReadContext,
  nodes: readonly Node[],
  hasWitness = false,
): boolean {
  const voters = votersOf(context.world, nodes);
  return votesOf(context, nodes, hasWitness, voters) >= quorumThreshold(voters).needed;
}

/** True if the nodes have a majority only with the vote of the scenario's witness. */
export function needsWitnessVoteForMajority(context: ReadContext, nodes: readonly Node[]): boolean {
  return isMajority(context, nodes, true) && !isMajority(context, nodes);
}
