// The cables, switches and storage paths of the diagram.
import { getById, getOrThrow } from '#helpers';
import { cableId, getGroupState, isConnectedToNetwork, type Plan, type World } from '#model';
import { partitionOfNode, serviceOf } from '../../state/service-state.ts';
import { diagramNameOf } from '../diagram-names.ts';
import { failedComponentsOf, failedPowerFeedsOf } from '../failed-components.ts';
import { isRenewing } from '../storage/disk-locks.ts';
import type { TrafficView } from './traffic-view.ts';
import type { CableState, ConnectionView, PublicNetworkView } from '../types.ts';
import { arbitratingNodeOf } from '../quorum/witness.ts';

export const isSwitchDown = (plan: Plan, world: World, id: string): boolean =>
  failedComponentsOf(world.switches, [id]).length + failedPowerFeedsOf(plan, world, id).length > 0;

const numbered = (name: string, index: number, count: number): string =>
  count > 1 ? `${name} ${index + 1}` : name;

export function publicNetworkView(
  plan: Plan,
  world: World,
  id: string,
  { routes }: TrafficView,
): PublicNetworkView {
  const { name, switches } = getById(plan.scenario.networks, id);
  const used = routes.find(({ failsAt }) => !failsAt)?.switch;
  return {
    id,
    name,
    isConnected: getOrThrow(world.networks, id).value === 'up',
    switches: switches.map((switchId, index) => ({
      id: switchId,
      name: numbered('Switch', index, switches.length),
      state: isSwitchDown(plan, world, switchId) ? 'cut' : switchId === used ? 'used' : 'idle',
    })),
  };
}

/** Returns a node's cables to the client network. */
export function clientCableViews(
  plan: Plan,
  world: World,
  node: string,
  network: string,
): readonly ConnectionView[] {
  const nodeState = getById(world.nodes, node);
  const hasLink =
    nodeState.power.value === 'on' && isConnectedToNetwork(plan, world, nodeState, network).holds;
  const isServing =
    getGroupState(partitionOfNode(world, node), plan.mainGroup).owner.value === node &&
    serviceOf(plan, world) === 'online';
  const stateOf = ({ cable, switch: switchId }: Plan['uplinks'][string][number]): CableState => {
    if (getOrThrow(world.cables, cable).value !== 'connected') return 'cut';
    if (!hasLink || (switchId && isSwitchDown(plan, world, switchId))) return 'no-link';
    return isServing ? 'used' : 'idle';
  };
  return getOrThrow(plan.uplinks, cableId(node, network)).map((uplink, index, { length }) => ({
    id: uplink.cable,
    name: numbered(`${diagramNameOf(plan, node)}’s network cable`, index, length),
    state: stateOf(uplink),
    switch: uplink.switch,
  }));
}

/** Returns a node's paths to a disk array, by default the first. */
export function storagePathViews(
  plan: Plan,
  world: World,
  node: string,
  array = 0,
): readonly ConnectionView[] {
  const stateOf = (id: string): CableState => {
    if (getOrThrow(world.paths, id).value !== 'connected') return 'cut';
    if (getById(world.nodes, node).power.value !== 'on') return 'no-link';
    if (plan.quorum?.disk && arbitratingNodeOf(world)?.id === node) return 'requesting';
    return world.disks.some((disk) => isRenewing(plan, world, node, disk)) ? 'used' : 'idle';
  };
  return getOrThrow(plan.paths, node)
    .filter((path) => path.array === array)
    .map(({ id }, index, { length }) => ({
      id,
      name: `${diagramNameOf(plan, node)}’s storage ${length > 1 ? `path ${index + 1}` : 'cable'}`,
      state: stateOf(id),
    }));
}
