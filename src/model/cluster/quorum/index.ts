import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { RunContext } from '../../subsystem.ts';
import { diskOnlyQuorum } from './disk-arbitration.ts';
import { majorityQuorum } from './majority.ts';
import type { QuorumStrategy } from './strategy.ts';

/** Returns the implementation of the cluster's quorum model. */
export function getQuorumStrategy({ plan }: RunContext): QuorumStrategy {
  return getQuorumConfig(plan).model === 'disk' ? diskOnlyQuorum : majorityQuorum;
}
