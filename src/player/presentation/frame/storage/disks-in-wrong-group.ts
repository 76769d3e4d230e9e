import {
  getGroupState,
  type Instant,
  type Plan,
  type ResolvedResourceGroup,
  type World,
} from '#model';
import { partitionOfNode } from '../../state/service-state.ts';
import { diskViews } from './storage.ts';
import type { DisksInWrongGroupView } from '../types.ts';

/** Finds a resource group that wrongly contains disks needed by the mailbox server's databases. */
function groupWithMisplacedDisks({
  allGroups,
  mainGroup,
  parts,
}: Plan): ResolvedResourceGroup | undefined {
  const requiredDisks = mainGroup.resources.flatMap(({ fileDisks }) => fileDisks);
  return allGroups.find(
    (group) =>
      group !== mainGroup &&
      group.resources.some(({ disk = '' }) => requiredDisks.includes(parts[disk]?.index ?? -1)),
  );
}

/** Returns the mailbox disks that a node holds in the wrong group, or null if there are none. */
export function findDisksInWrongGroup(
  plan: Plan,
  world: World,
  node: string,
  at: Instant,
): DisksInWrongGroupView | null {
  const group = groupWithMisplacedDisks(plan);
  const partition = partitionOfNode(world, node);
  if (!group || getGroupState(partition, group).owner.value !== node) return null;
  const disks = group.resources.flatMap(({ disk }) => disk ?? []);
  return {
    name: group.name,
    isServerOnOtherNode: getGroupState(partition, plan.mainGroup).owner.value !== node,
    disks: diskViews(plan, world, at).filter(({ id }) => disks.includes(id)),
  };
}
