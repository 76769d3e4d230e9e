import {
  isConnectedToNetwork,
  canHeartbeatsPass,
  canReachOnNetwork,
  type Plan,
  type World,
} from '#model';
import { isNodeRunning } from '../../state/service-state.ts';
import type { NodeConnectionView } from '../quorum/heartbeat-view.ts';

/** Returns each node's connection to a network. */
export function nodeConnectionViews(
  plan: Plan,
  world: World,
  network: string,
): readonly NodeConnectionView[] {
  const isListening = ({ id, service }: World['nodes'][number]): boolean =>
    service.value === 'running' && isNodeRunning(world, id);
  return world.nodes.map((node) => {
    const peers = world.nodes.filter(
      (other) => other !== node && canHeartbeatsPass({ plan, world }, node, other, network).holds,
    );
    const reachesNetwork =
      isListening(node) &&
      isConnectedToNetwork(plan, world, node, network).holds &&
      peers.length > 0;
    const reachesPeer =
      reachesNetwork &&
      peers.some(
        (peer) => isListening(peer) && canReachOnNetwork(plan, world, node, peer, network).holds,
      );
    return { reachesNetwork, reachesPeer };
  });
}
