import { getById } from '#helpers';
import {
  canAccessDisk,
  isConnectedToNetwork,
  getResourceState,
  type Partition,
  type Plan,
  type ResolvedResource,
  type World,
} from '#model';
import { isNodeRunning } from '../../state/service-state.ts';
import type { ResourceBoxBeforeLayout } from './resource-stack.ts';

/**
 * True if a resource has stopped working, even if the cluster has not noticed: its node is
 * unresponsive, or its process, disk or network has failed.
 */
export function isResourceUnresponsive(
  plan: Plan,
  world: World,
  partition: Partition,
  node: string,
  resource: ResolvedResource,
): boolean {
  const { type, disk = '', network = '' } = resource;
  const { state, health } = getResourceState(partition, resource);
  const nodeState = getById(world.nodes, node);
  if (!isNodeRunning(world, node))
    return state.value === 'online' || state.value.endsWith('-pending');
  if (state.value !== 'online') return false;
  if (health.value !== 'well') return true;
  if (type === 'physical-disk')
    return !canAccessDisk(plan, world, nodeState, getById(world.disks, disk)).holds;
  return type === 'ip-address' && !isConnectedToNetwork(plan, world, nodeState, network).holds;
}

/**
 * True if a failed disk of a standalone server works again. In a cluster, the disk resource stays
 * in the failed state until it is brought online, but a standalone server has no such state.
 */
export function isRepairedStandaloneDisk(
  plan: Plan,
  world: World,
  node: string,
  { type, disk = '' }: ResolvedResource,
): boolean {
  if (plan.quorum || type !== 'physical-disk') return false;
  return canAccessDisk(plan, world, getById(world.nodes, node), getById(world.disks, disk)).holds;
}

/** Marks online resources as unusable if their dependencies are not online. */
export function markUnusableDependents(
  { mainGroup }: Plan,
  boxes: readonly ResourceBoxBeforeLayout[],
): readonly ResourceBoxBeforeLayout[] {
  const usable = new Set<string>();
  const isUsable = (id: string): boolean => usable.has(id);
  for (const { id, dependsOn: allDependencies, dependsOnAny } of mainGroup.startOrder) {
    const dependsOn = allDependencies.filter((provider) =>
      boxes.some((box) => box.id === provider),
    );
    const isOnline = boxes.some((box) => box.id === id && box.tone === 'online');
    const areDependenciesUsable =
      dependsOnAny && dependsOn.length > 0 ? dependsOn.some(isUsable) : dependsOn.every(isUsable);
    if (isOnline && areDependenciesUsable) usable.add(id);
  }
  return boxes.map((box) =>
    box.tone !== 'online' || isUsable(box.id)
      ? box
      : { ...box, tone: 'offline', statusText: 'unusable' },
  );
}
