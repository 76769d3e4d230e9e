import { getById } from '#helpers';
import {
  databaseCopiesOf,
  databaseFilesOf,
  getPassiveCopy,
  getGroupState,
  isMounted,
  isReachableByClients,
  partitionOf,
  getResourceState,
  possibleOwnersOf,
  type Partition,
  type Plan,
  type ResolvedResourceGroup,
  type World,
} from '#model';

/** The availability that clients see. `coming-back` means down, but with resources starting. */
export type ServiceStatus = 'online' | 'degraded' | 'coming-back' | 'down';

/** Returns a node's side of a network partition (the whole cluster if there is no partition). */
export function partitionOfNode(world: World, node: string): Partition {
  return partitionOf(world, getById(world.nodes, node).partition);
}

/** Returns the side of a split cluster where a group is online, or else the main side. Of two, the clients' comes first. */
export function partitionHostingGroup(
  plan: Plan,
  world: World,
  group: ResolvedResourceGroup = plan.mainGroup,
): Partition {
  if (world.partitions.length === 0) return world;
  const hosts = (partition: Partition): boolean =>
    partitionOfNode(world, getGroupState(partition, group).owner.value) === partition &&
    group.resources.some((resource) =>
      getResourceState(partition, resource).state.value.startsWith('online'),
    );
  const hasClients = (partition: Partition): boolean => {
    const owner = getById(world.nodes, getGroupState(partition, group).owner.value);
    return plan.scenario.networks.some(
      ({ id, role }) => role !== 'internal' && isReachableByClients(plan, world, owner, id).holds,
    );
  };
  const hosting = [world, ...world.partitions].filter(hosts);
  return hosting.find(hasClients) ?? hosting[0] ?? world;
}

/** Returns the node that owns the client-facing group, even if that node is down. */
export function hostNodeOf(plan: Plan, world: World): string {
  return getGroupState(partitionHostingGroup(plan, world), plan.mainGroup).owner.value;
}

/** Returns the nodes that should serve clients: in a DAG, each one with a mounted database. */
export function activeNodesOf(plan: Plan, world: World): readonly string[] {
  if (world.databaseCopies.length === 0) return [hostNodeOf(plan, world)];
  const mounted = world.databaseCopies.filter(isMounted);
  return plan.nodes.filter((_, number) => mounted.some(({ node }) => node === number));
}

/** True if a node's operating system is running and not frozen. */
export function isNodeRunning(world: World, node: string): boolean {
  return ['up', 'shutting-down'].includes(getById(world.nodes, node).system.value);
}

/** Returns the availability of the client-facing group as a client sees it. */
export function serviceOf(plan: Plan, world: World): ServiceStatus {
  if (world.service.value !== 'down') return world.service.value;
  if (world.databaseCopies.length > 0)
    return world.databaseCopies.some(({ state }) => state.value === 'mounting')
      ? 'coming-back'
      : 'down';
  const partition = partitionHostingGroup(plan, world);
  const pending = plan.mainGroup.resources.some((resource) => {
    const { state, health, preparing } = getResourceState(partition, resource);
    const isDiskCheckRunning = preparing && resource.type === 'physical-disk';
    return state.value === 'online-pending' && health.value !== 'hung' && !isDiskCheckRunning;
  });
  return pending && isNodeRunning(world, hostNodeOf(plan, world)) ? 'coming-back' : 'down';
}

/**
 * True if an obstacle, such as a failed disk, blocks a resource that is starting, or has stopped one
 * that other resources depend on.
 */
export function isStartBlocked(plan: Plan, world: World): boolean {
  const partition = partitionHostingGroup(plan, world);
  const { resources } = plan.mainGroup;
  return resources.some((resource) => {
    const { state, obstacle } = getResourceState(partition, resource);
    return (
      obstacle !== null &&
      (state.value === 'online-pending' ||
        (state.value === 'failed' &&
          resources.some((other) => other.dependsOn.includes(resource.id))))
    );
  });
}

/** True if a database is mounted on one server while its mailboxes still point to another. */
export function isRehomingMailboxes({ copies }: Plan, world: World): boolean {
  return copies.some(({ group: { database } }) => {
    const { state, standbyMoveEventId } = getResourceState(world, database);
    const { standbyServer } = databaseFilesOf(world, database);
    return (
      state.value === 'online' && (standbyMoveEventId === null) !== (standbyServer.value === null)
    );
  });
}

/**
 * Returns the status to show to the reader. It differs from `serviceOf`, which looks only at
 * resources: an activation in progress is a recovery even while no resource is starting, but a
 * blocked start is not one, and nor is a start for a database that may not be mounted.
 */
export function displayedServiceOf(plan: Plan, world: World): ServiceStatus {
  if (world.service.value !== 'down') return world.service.value;
  const service = isStartBlocked(plan, world) ? 'down' : serviceOf(plan, world);
  const [copy] = plan.copies;
  if (!copy) return service;
  const { activation, mountDeferralEventId } = getPassiveCopy(world, copy);
  if (activation || isRehomingMailboxes(plan, world)) return 'coming-back';
  return mountDeferralEventId === null ? service : 'down';
}

/** True from a forced quorum until the servers that missed it have joined the forced cluster. */
export const isDivided = ({ nodes }: World): boolean =>
  new Set(nodes.map(({ partition }) => partition)).size > 1;

/** True if a DAG has a database mounted on two servers, or an availability group has two primaries. */
export const isSplitBrain = (world: World): boolean =>
  world.branches.filter(({ commits }) => commits.countedAt !== null).length > 1 ||
  world.databaseCopies.some(
    ({ database }) => databaseCopiesOf(world, database).filter(isMounted).length > 1,
  );

/** True if forced quorum has left two sets of nodes running as separate clusters. */
export function hasSeparateClusters(world: World): boolean {
  const running = world.nodes.filter(
    ({ id, service }) => service.value === 'running' && isNodeRunning(world, id),
  );
  return new Set(running.map(({ partition }) => partition)).size > 1;
}

/**
 * Returns the node on which the client-facing group is online or coming online, or else its last
 * owner. A frozen node remains the owner until a failover. Returns `none` if no node is up. For a
 * database availability group, returns the node with all mounted databases, or `several`.
 */
export function ownerOf(plan: Plan, world: World): string {
  const [first = 'none', ...others] = activeNodesOf(plan, world);
  if (world.databaseCopies.length > 0) return others.length > 0 ? 'several' : first;
  const isUp = (node: string): boolean =>
    isNodeRunning(world, node) || getById(world.nodes, node).system.value === 'hung';
  return plan.nodes.some(isUp) ? first : 'none';
}

/**
 * Returns the running nodes that believe they own a group (by default the client-facing group).
 * This includes a node that lost the group while frozen and has not noticed.
 */
export function nodesClaimingOwnership(
  { nodes, mainGroup }: Plan,
  world: World,
  group: ResolvedResourceGroup = mainGroup,
): readonly string[] {
  return nodes.filter((node) => {
    const nodeState = getById(world.nodes, node);
    const { service, staleResources } = nodeState;
    const owns =
      service.value === 'running' &&
      getGroupState(partitionOf(world, nodeState.partition), group).owner.value === node;
    return (
      isNodeRunning(world, node) &&
      (owns || group.resources.some(({ id }) => staleResources.includes(id)))
    );
  });
}

/**
 * True if a node is a possible owner of any resource in a group. The last node takes over every
 * group, including one of which it can run nothing.
 */
export function canRunGroup(
  plan: Plan,
  world: World,
  node: string,
  group: ResolvedResourceGroup = plan.mainGroup,
): boolean {
  return (
    !plan.quorum ||
    group.resources.some((resource) => possibleOwnersOf({ world }, resource).value.includes(node))
  );
}
