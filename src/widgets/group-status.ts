import {
  getGroupState,
  getResourceState,
  nameOf,
  type ResolvedResource,
  type ResolvedResourceGroup,
  type ResourceState,
} from '#model';
import { partitionHostingGroup } from '#presentation';
import { isMember, runCheck, type InspectedCluster } from './checks.ts';
import { formatList } from './command-output.ts';

export const ownerOfGroup = (
  { plan, world }: InspectedCluster,
  group: ResolvedResourceGroup,
): string => getGroupState(partitionHostingGroup(plan, world, group), group).owner.value;

/** Returns a group's resources in alphabetical order, each with its state. */
export function resourceStatesOf(
  { plan, world }: InspectedCluster,
  group: ResolvedResourceGroup,
): readonly (ResolvedResource & { readonly state: ResourceState })[] {
  const partition = partitionHostingGroup(plan, world, group);
  return group.resources
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map((resource) => ({ ...resource, state: getResourceState(partition, resource).state.value }));
}

/**
 * The main properties of `Get-ClusteredMailboxServerStatus` (TechNet aa998632). A paused node is
 * assumed to be operational, because it is still a member and can be the active node.
 */
export function mailboxServerStatus(
  cluster: InspectedCluster,
  resourceNameOf = ({ name }: ResolvedResource): string => name,
): string {
  const { plan, world } = cluster;
  const { mainGroup, quorum } = plan;
  const machines = world.nodes.filter(isMember).map(({ id }) => {
    const roles = [
      ownerOfGroup(cluster, mainGroup) === id && 'Active',
      quorum?.group && ownerOfGroup(cluster, quorum.group) === id && 'Quorum Owner',
    ].filter(Boolean);
    return nameOf(plan, id) + (roles.length > 0 ? ` <${roles.join(', ')}>` : '');
  });
  const inState = (wanted: ResourceState) =>
    resourceStatesOf(cluster, mainGroup).filter(({ state }) => state === wanted);
  const status =
    runCheck('groups', cluster).find(({ part }) => part === mainGroup.id)?.status ?? '';
  const pending = inState('offline-pending').length > 0 ? 'Offline Pending' : 'Online Pending';
  return formatList({
    Identity: mainGroup.name,
    State: status === 'Pending' ? pending : status,
    OperationalMachines: `{${machines.join(', ')}}`,
    FailedResources: `{${inState('failed').map(resourceNameOf).join(', ')}}`,
  });
}
