import { getById, getOrThrow } from '#helpers';
import {
  anyOf,
  checkConditionForEveryItem,
  every,
  checkStateHasValue,
  not,
  CONDITION_MET,
  type ConditionResult,
} from '../core/kernel/rule.ts';
import { networkInterfaceIdOf, type Plan } from '../core/scenario/plan.ts';
import type { ArrayDefinition } from '../core/scenario/types.ts';
import type { World } from '../subsystem.ts';
import { canPacketsPass, NO_IMPAIRMENTS } from './packet-delivery.ts';
import type { NodeHardware, PhysicalDisk } from './state.ts';
import { isUplinkWorking } from './uplinks.ts';

/** Holds if one of an interface's cables leads to a working switch. */
function hasLink(plan: Plan, world: World, node: NodeHardware, network: string): ConditionResult {
  const uplinks = getOrThrow(plan.uplinks, networkInterfaceIdOf(plan, node.index, network));
  return anyOf(uplinks, (uplink) => isUplinkWorking(world, uplink));
}

/** Holds if a node is connected to a network: a cable, its switch and the network all work. */
export function isConnectedToNetwork(
  plan: Plan,
  world: World,
  node: NodeHardware,
  network: string,
): ConditionResult {
  return every(
    hasLink(plan, world, node, network),
    checkStateHasValue(getOrThrow(world.networks, network), 'up'),
  );
}

/** Holds if a node can reach a site. A location outside both sites is always reachable. */
export function canReachSite(
  { siteOf }: Plan,
  world: World,
  { index }: NodeHardware,
  site: number | undefined,
): ConditionResult {
  return siteOf.length === 0 || site === -1 || siteOf[index] === site
    ? CONDITION_MET
    : checkStateHasValue(world.link, 'connected');
}

/** Holds if clients can reach a node on a network. By default they are in the first site (assumption). */
export function isReachableByClients(
  plan: Plan,
  world: World,
  node: NodeHardware,
  network: string,
  site = 0,
): ConditionResult {
  const connected = isConnectedToNetwork(plan, world, node, network);
  const arrives = connected.holds
    ? canPacketsPass(plan, world, [node, site], network, 'data')
    : connected;
  return every(connected, arrives, canReachSite(plan, world, node, site));
}

/**
 * Holds if a node considers its network interface healthy (KB 242600, KB 814459). The interface
 * needs a link, and fails if an external host answers other nodes but not this one. Internal
 * networks have no external host.
 */
export function isInterfaceHealthy(
  plan: Plan,
  world: World,
  node: NodeHardware,
  network: string,
): ConditionResult {
  const connected = isConnectedToNetwork(plan, world, node, network);
  const { role } = getById(plan.scenario.networks, network);
  if (world.impairments === NO_IMPAIRMENTS || !connected.holds || role === 'internal')
    return connected;
  const reachesExternalHost = (candidate: NodeHardware): ConditionResult =>
    every(
      isConnectedToNetwork(plan, world, candidate, network),
      canPacketsPass(plan, world, [candidate, undefined], network, 'data'),
    );
  const ownResult = reachesExternalHost(node);
  if (ownResult.holds) return every(connected, ownResult);
  const otherNodeReaches = anyOf(
    world.nodes.filter(
      (other) => other !== node && canReachSite(plan, world, node, plan.siteOf[other.index]).holds,
    ),
    (other) => every(checkStateHasValue(other.system, 'up'), reachesExternalHost(other)),
  );
  const failsAlone = every(not(ownResult), otherNodeReaches);
  return failsAlone.holds
    ? not(failsAlone)
    : every(connected, not(ownResult), not(otherNodeReaches));
}

/** Holds if traffic from one node can reach another on a network. */
export function canReachOnNetwork(
  plan: Plan,
  world: World,
  from: NodeHardware,
  to: NodeHardware,
  network: string,
): ConditionResult {
  const wired = isWired(plan, world, from, to, network);
  return world.impairments === NO_IMPAIRMENTS || !wired.holds
    ? wired
    : every(wired, canPacketsPass(plan, world, [from, to], network, 'data'));
}

/** Holds if two nodes are physically connected on a network, ignoring impairments. */
function isWired(
  plan: Plan,
  world: World,
  from: NodeHardware,
  to: NodeHardware,
  network: string,
): ConditionResult {
  return every(
    hasLink(plan, world, from, network),
    hasLink(plan, world, to, network),
    checkStateHasValue(getOrThrow(world.networks, network), 'up'),
    canReachSite(plan, world, from, plan.siteOf[to.index]),
  );
}

/** Holds if one node can reach another on any network that carries cluster traffic. */
export function canReachNode(
  plan: Plan,
  world: World,
  from: NodeHardware,
  to: NodeHardware,
): ConditionResult {
  return anyOf(plan.internalNetworks, (network) =>
    canReachOnNetwork(plan, world, from, to, network),
  );
}

/** Holds if a powered node has a path to a working array (by default, the first). */
export function canReachStorageArray(
  plan: Plan,
  world: World,
  node: NodeHardware,
  array = 0,
): ConditionResult {
  const { id } = plan.scenario.arrays[array] as ArrayDefinition;
  return every(
    checkStateHasValue(node.power, 'on'),
    hasStoragePath(plan, world, node.id, array),
    checkStateHasValue(getOrThrow(world.arrays, id), 'working'),
    checkStateHasValue(getOrThrow(world.devicePower, id), 'on'),
  );
}

/** Holds if one of a node's paths to an array (by default, the first) has a working controller. */
export function hasStoragePath(plan: Plan, world: World, node: string, array = 0): ConditionResult {
  const paths = getOrThrow(plan.paths, node).filter((path) => path.array === array);
  return anyOf(paths, ({ id, controller }) => {
    const connected = checkStateHasValue(getOrThrow(world.paths, id), 'connected');
    return controller === null
      ? connected
      : every(connected, checkStateHasValue(getOrThrow(world.controllers, controller), 'working'));
  });
}

/** Holds if a node can send commands to a disk, which is all that a reservation needs. */
export function canReachDisk(
  plan: Plan,
  world: World,
  node: NodeHardware,
  disk: PhysicalDisk,
): ConditionResult {
  const arrayReachable = canReachStorageArray(plan, world, node, plan.arrayOf[disk.index]);
  return every(arrayReachable, checkStateHasValue(disk.state, 'working'));
}

/**
 * Holds if a node can read and write files on a disk, ignoring reservations. A mount point also
 * needs its root disk.
 */
export function canAccessDisk(
  plan: Plan,
  world: World,
  node: NodeHardware,
  disk: PhysicalDisk,
): ConditionResult {
  const diskReachable = canReachDisk(plan, world, node, disk);
  const root = plan.scenario.disks[disk.index]?.root;
  return root === undefined
    ? diskReachable
    : every(diskReachable, checkStateHasValue(getById(world.disks, root).state, 'working'));
}

/** Holds if a node can access all the disks with the given indexes. */
export function canAccessDisks(
  { plan, world }: { readonly plan: Plan; readonly world: World },
  node: NodeHardware,
  disks: readonly number[],
): ConditionResult {
  return checkConditionForEveryItem(disks, (disk) =>
    canAccessDisk(plan, world, node, world.disks[disk] as PhysicalDisk),
  );
}
