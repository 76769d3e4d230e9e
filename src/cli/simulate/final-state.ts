import { getById } from '#helpers';
import {
  getGroupState,
  getResourceState,
  resourcesNeededByOwner,
  type ResolvedResource,
  isReportedAsJoining,
  type Instant,
  type Plan,
  type ResolvedResourceGroup,
  type ResourceState,
  type World,
} from '#model';
import {
  nodeActivityOf,
  nodesClaimingOwnership,
  partitionHostingGroup,
  ownerOf,
  type NodeActivity,
} from '#presentation';
import type { SimulationResult } from './run-simulation.ts';

/** The overall state of a resource group, in the terms that cluster administrators use. */
export type GroupState = 'online' | 'pending' | 'failed' | 'partially-online' | 'offline';

/** A node's state. `joining` means that it has booted and is waiting to join the cluster. */
export type NodeState = NodeActivity | 'joining';

/** The state of the cluster at the end of a run. */
export interface FinalClusterState {
  readonly at: Instant;
  readonly nodes: Readonly<Record<string, { readonly state: NodeState }>>;
  readonly groups: Readonly<
    Record<
      string,
      {
        readonly state: GroupState;
        readonly owner: string;
        /** The nodes that believe they own the group. Forced quorum or a hang can leave several. */
        readonly believedBy: readonly string[];
        readonly resources: Readonly<Record<string, ResourceState>>;
      }
    >
  >;
}

function groupState(states: readonly ResourceState[]): GroupState {
  if (states.includes('failed')) return 'failed';
  if (states.some((state) => state.endsWith('-pending'))) return 'pending';
  if (states.every((state) => state === 'online')) return 'online';
  return states.includes('online') ? 'partially-online' : 'offline';
}

function groupAt(plan: Plan, world: World, group: ResolvedResourceGroup) {
  const partition = partitionHostingGroup(plan, world, group);
  const stateOf = (resource: ResolvedResource): ResourceState =>
    getResourceState(partition, resource).state.value;
  const owner =
    ownerOf(plan, world) === 'none' ? 'none' : getGroupState(partition, group).owner.value;
  return {
    state: groupState(resourcesNeededByOwner({ world }, partition, group).map(stateOf)),
    owner,
    believedBy: nodesClaimingOwnership(plan, world, group),
    resources: Object.fromEntries(
      group.resources.map((resource) => [resource.id, stateOf(resource)]),
    ),
  };
}

function nodeAt(plan: Plan, world: World, node: string): NodeState {
  const activity = nodeActivityOf(plan, world, node);
  const isJoining = isReportedAsJoining(plan, getById(world.nodes, node));
  return activity === 'starting' && isJoining ? 'joining' : activity;
}

export function finalClusterStateOf({ run }: SimulationResult): FinalClusterState {
  const { plan, end } = run;
  const world = run.worldAt(end);
  return {
    at: end,
    nodes: Object.fromEntries(plan.nodes.map((id) => [id, { state: nodeAt(plan, world, id) }])),
    groups: Object.fromEntries(
      plan.allGroups.map((group) => [group.id, groupAt(plan, world, group)]),
    ),
  };
}
