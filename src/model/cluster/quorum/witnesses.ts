import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { RunContext } from '../../subsystem.ts';
import type { WitnessType } from '../../core/witnesses/types.ts';
import { witnessTypeOf } from '../../core/witnesses/index.ts';
import { diskWitnessProtocol } from './disk-arbitration.ts';
import type { WitnessProtocol } from './strategy.ts';
import { shareWitnessProtocol } from './file-share-witness.ts';

const PROTOCOLS: Readonly<Record<WitnessType['arbitration'], WitnessProtocol>> = {
  reservation: diskWitnessProtocol,
  lock: shareWitnessProtocol,
};

/** Returns the arbitration protocol of the cluster's witness, or null if there is no witness. */
export function getWitnessProtocol({ plan }: RunContext): WitnessProtocol | null {
  const witnessType = witnessTypeOf(getQuorumConfig(plan).model);
  return witnessType ? PROTOCOLS[witnessType.arbitration] : null;
}
