import { getById } from '#helpers';
import type { ResolvedResourceGroup, ResolvedResource } from '../core/scenario/group-plan.ts';
import type { Node, World } from '../subsystem.ts';
import type { ClusterGroup, ClusterResource, Partition } from './state.ts';

/**
 * Returns a partition's view of the groups. Partition 0 is the main cluster, which is a running one if
 * there is any.
 */
export function partitionOf(world: World, index: number): Partition {
  const partition = index === 0 ? world : world.partitions[index - 1];
  if (!partition) throw new Error(`partition ${index} does not exist`);
  return partition;
}

/** Returns the node that has the newest configuration, or the first of several that share it. */
export function nodeWithNewestPartition(world: World, nodes: readonly Node[]): Node | undefined {
  const versionOf = ({ partition }: Node): number => partitionOf(world, partition).forcedEventId;
  return nodes.reduce<Node | undefined>(
    (newest, node) => (newest && versionOf(newest) >= versionOf(node) ? newest : node),
    undefined,
  );
}

/** Returns the configuration that nodes use when they run or form a cluster together. */
export function partitionOfNodes(world: World, nodes: readonly Node[]): Partition {
  return partitionOf(world, nodeWithNewestPartition(world, nodes)?.partition ?? 0);
}

export function ownerOf({ nodes }: World, { owner }: ClusterGroup): Node {
  return getById(nodes, owner.value);
}

export function getGroupState(
  { groups }: Partition,
  { index }: ResolvedResourceGroup,
): ClusterGroup {
  return groups[index] as ClusterGroup;
}

export function getResourceState(
  { resources }: Partition,
  { index }: ResolvedResource,
): ClusterResource {
  return resources[index] as ClusterResource;
}

/** Returns the group's resources on its owner: all of them, or only those moved to a standby. */
export function resourcesRunByOwner(
  view: Partition,
  { resources }: ResolvedResourceGroup,
): readonly ResolvedResource[] {
  const standbyResources = resources.filter(
    (resource) => getResourceState(view, resource).standbyMoveEventId !== null,
  );
  return standbyResources.length > 0 ? standbyResources : resources;
}

/** True if the node believes that it has the resource online, possibly from before it hung. */
export function nodeReportsResourceOnline(
  world: World,
  node: Node,
  resource: ResolvedResource,
): boolean {
  const { group } = resource;
  const view = partitionOf(world, node.partition);
  const isOwner = getGroupState(view, group).owner.value === node.id;
  return (
    node.staleResources.includes(resource.id) ||
    (isOwner && getResourceState(view, resource).state.value === 'online')
  );
}
