import {
  every,
  checkStateHasValue,
  CONDITION_NOT_MET,
  type ConditionResult,
} from '../core/kernel/rule.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { World } from '../subsystem.ts';
import { isConnectedToNetwork, canReachSite } from './reachability.ts';
import { canPacketsPass } from './packet-delivery.ts';
import type { NodeHardware } from './state.ts';

/** Holds if the file share witness is up and a node can reach it over the network and site link. */
export function canReachWitness(plan: Plan, world: World, node: NodeHardware): ConditionResult {
  const { witness } = plan.scenario;
  if (!witness) return CONDITION_NOT_MET;
  return every(
    isConnectedToNetwork(plan, world, node, witness.network),
    checkStateHasValue(world.witness, 'working'),
    canReachSite(plan, world, node, plan.witnessSite),
    canPacketsPass(plan, world, [node, plan.witnessSite], witness.network, 'data'),
  );
}
