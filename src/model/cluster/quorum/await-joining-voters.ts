import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { startClusterService } from '../membership/start-service.ts';
import { peersReadyToFormCluster } from './form-cluster.ts';

/**
 * After a majority cluster forms, starts the nodes whose votes were counted and waits for them.
 * They join first, ahead of any node that cannot communicate with all of them.
 */
export function waitForVotersToJoin(context: RunContext, node: Node): void {
  if (getQuorumConfig(context.plan).model === 'disk') return;
  for (const peer of peersReadyToFormCluster(context, node)) startClusterService(context, peer);
  context.schedule(context.at + context.parameters.joinDuration, 'voter-join-check', node);
}
