import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import type { WitnessType } from '../../core/witnesses/types.ts';
import { witnessTypeOf } from '../../core/witnesses/index.ts';
import { diskWitnessProtocol } from './disk-arbitration.ts';
import type { WitnessProtocol } from './strategy.ts';
import { shareWitnessProtocol } from './file-share-witness.ts';
import { usesAlternateWitness } from './alternate-witness.ts';

const PROTOCOLS: Readonly<Record<WitnessType['arbitration'], WitnessProtocol>> = {
  reservation: diskWitnessProtocol,
  lock: shareWitnessProtocol,
};

/** Returns the arbitration protocol of the scenario's witness, or null unless the nodes use one. */
export function witnessProtocolOf(
  { plan, world }: RunContext,
  nodes: readonly Node[],
): WitnessProtocol | null {
  const witnessType = witnessTypeOf(getQuorumConfig(plan).model);
  return witnessType && !usesAlternateWitness(world, nodes)
    ? PROTOCOLS[witnessType.arbitration]
    : null;
}
