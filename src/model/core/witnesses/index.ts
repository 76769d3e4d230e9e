import * as registry from './registry.ts';
import type { RemoteWitnessType, WitnessType } from './types.ts';

/** The quorum models in which a witness has a vote. */
export type WitnessQuorumModel = (typeof registry)[keyof typeof registry]['quorumModel'];

export const WITNESS_TYPES: readonly WitnessType<WitnessQuorumModel>[] = Object.values(registry);

/** Returns the type of witness that a quorum model uses, or undefined if it uses none. */
export function witnessTypeOf(model: string | null | undefined): WitnessType | undefined {
  return WITNESS_TYPES.find(({ quorumModel }) => quorumModel === model);
}

/** True if a quorum model uses a quorum disk or a disk witness. */
export function usesQuorumDisk(model: string | null | undefined): boolean {
  return model === 'disk' || witnessTypeOf(model)?.arbitration === 'reservation';
}

/** True if a quorum model uses a witness outside the cluster. */
export function usesRemoteWitness(model: string | null | undefined): boolean {
  return witnessTypeOf(model)?.arbitration === 'lock';
}

/** Returns the type of a scenario's `witness`. The default is a file share witness. */
export function remoteWitnessTypeOf(scenario?: {
  readonly quorum: string | null;
}): RemoteWitnessType {
  const type = witnessTypeOf(scenario?.quorum);
  return type?.arbitration === 'lock' ? type : registry.fileShareWitness;
}
