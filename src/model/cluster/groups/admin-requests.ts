import { getOrThrow } from '#helpers';
import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { atSentenceStart, inSentence } from '../../core/wording/names.ts';
import {
  refuseAlreadyInState,
  createRefusal,
  refuseWithCommand,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { ResolvedResourceGroup, ResolvedResource } from '../../core/scenario/group-plan.ts';
import { isQuorumDisk } from '../../core/scenario/plan.ts';
import type { ReadContext, Node, ButtonContext, RunContext } from '../../subsystem.ts';
import { isResponsivePartitionMember, peerStateOf } from '../membership/members.ts';
import { noClusterRefusal, notAMemberRefusal } from '../membership/admin-requests.ts';
import { getGroupState, partitionOf, resourcesRunByOwner, getResourceState } from '../partition.ts';
import { possibleOwnersOf } from '../properties/read.ts';
import type { ClusterResource, Partition } from '../state.ts';
import {
  beginGroupMove,
  resetResourceFailures,
  isOfflineByRequest,
  isResourceDown,
  groupContextForAdminRequest,
  type GroupContext,
} from './group-context.ts';
import {
  canHostGroup,
  isAddressOfOtherSubnet,
  isPossibleOwner,
  checkNodeNotPaused,
  chooseNextGroupOwner,
} from './owners.ts';

/* Administrator requests to move, start and stop groups and resources. */

const pausedTargetRefusal = ({ id }: Node): Refusal =>
  createRefusal('paused', `${id} is paused, so groups cannot move to it. Resume the node first.`);

/** Refuses a request unless the owner's cluster service is running and no change is in progress. */
export function ownerNotReadyRefusal({
  context,
  group,
  state,
  owner,
}: GroupContext<ReadContext>): Refusal | null {
  const isSystemUp = owner.system.value === 'up';
  if (owner.service.value !== 'running' || !isSystemUp)
    return createRefusal(
      'owner-not-running',
      `${owner.id} owns ${inSentence(group.name)}, but ${context.plan.quorum ? 'the cluster service on ' : ''}${owner.id} is not running.`,
    );
  const isBusy =
    state.movingTo.value !== null ||
    owner.membershipStage.value !== 'settled' ||
    owner.leaving.value !== 'no';
  return isBusy
    ? createRefusal(
        'busy',
        `${atSentenceStart(group.name)} or its owner node is changing state. Try again when the change is complete.`,
      )
    : null;
}

/** Returns the reason why the group cannot move to the node, or null if it can. */
function targetRefusal(
  { context, group, owner: from }: GroupContext<ReadContext>,
  to: Node,
): Refusal | null {
  const { world, plan } = context;
  if (peerStateOf(from, to).value !== 'up' || to.leaving.value !== 'no')
    return notAMemberRefusal(to);
  if (to.paused.value) return pausedTargetRefusal(to);
  if (!isPossibleOwner(context, group, to).holds)
    return createRefusal(
      'not-a-possible-owner',
      `At least one resource in ${inSentence(group.name)} does not list ${to.id} as a possible owner. Choose another node.`,
    );
  const view = partitionOf(world, from.partition);
  const hostsOtherMailboxServer = plan.mailboxServers.some(
    (other) => other !== group && getGroupState(view, other).owner.value === to.id,
  );
  return hostsOtherMailboxServer && plan.mailboxServers.includes(group)
    ? createRefusal(
        'hosts-another',
        `${to.id} already hosts a clustered mailbox server, and a node can host only one at a time. Choose another node.`,
      )
    : null;
}

/** Returns the nodes to which the group can be moved now. */
export function moveTargetsOf(buttonContext: ButtonContext): readonly string[] {
  const groupContext = groupContextForAdminRequest(
    buttonContext,
    getOrThrow(buttonContext.plan.groups, buttonContext.part),
  );
  const { owner, partitionIndex } = groupContext;
  const isValidTarget = (node: Node): boolean =>
    node !== owner &&
    isResponsivePartitionMember(node, partitionIndex) &&
    node.membershipStage.value === 'settled' &&
    targetRefusal(groupContext, node) === null;
  return ownerNotReadyRefusal(groupContext)
    ? []
    : buttonContext.world.nodes.filter(isValidTarget).map(({ id }) => id);
}

/** Starts a planned move of a group, or returns the reason why it is refused. */
export function startPlannedGroupMove(
  context: RunContext,
  group: ResolvedResourceGroup,
  to: string | null,
): Refusal | null {
  const named = context.world.nodes.find(({ id }) => id === to);
  const groupContext = groupContextForAdminRequest(context, group, named);
  const { state, owner: from } = groupContext;
  const others = context.world.nodes.filter((node) => node !== from);
  const noTargetRefusal = createRefusal(
    'no-other-node',
    `No other node is available to host ${inSentence(group.name)}.`,
  );
  if (others.length === 0) return noTargetRefusal;
  if (!context.plan.quorum) return noClusterRefusal(context.plan, 'move');
  if (to === from.id)
    return createRefusal('same-owner', `${atSentenceStart(group.name)} is already on ${from.id}.`);
  const refusal = ownerNotReadyRefusal(groupContext);
  // A pause is the reason why the group has not already left an owner that is down.
  const paused = others.find(
    (node) => node.id === to && node.paused.value && node.service.value === 'running',
  );
  if (refusal) return paused ? pausedTargetRefusal(paused) : refusal;
  const bestOwner = chooseNextGroupOwner(groupContext, 'best-possible');
  const defaultTarget = others.length === 1 ? (others[0] ?? null) : bestOwner.value;
  const target = named ?? defaultTarget;
  if (target === null) return noTargetRefusal;
  const targetRejection = targetRefusal(groupContext, target);
  if (targetRejection) return targetRejection;
  const targetCauses = to === null ? bestOwner.causes : canHostGroup(context, from, group, target);
  const reason = eventReasonForUserAction(
    [state.owner, state.movingTo, from.service, from.membershipStage],
    targetCauses,
  );
  const cause = beginGroupMove(groupContext, 'move-started', target, reason);
  if (state.desiredState.value === 'failed') state.desiredState = { value: 'online', cause };
  return null;
}

/** The refusal for a normal start or failover of an availability group after a forced quorum. */
export const FORCED_FAILOVER_REQUIRED_REFUSAL = refuseWithCommand(
  'awaits-force',
  'The cluster was started with forced quorum, so the availability group stays offline until you force a failover to one of the replicas',
  'force-failover',
);

/**
 * Refuses to bring resources online if the owner is not a possible owner (error 5071) or is paused,
 * or if a forced failover is required.
 */
function bringOnlineRefusal(
  { context, state, partitionState, owner }: GroupContext<ReadContext>,
  chain: readonly ResolvedResource[],
  requested = chain,
): Refusal | null {
  if (state.needsForcedFailover) return FORCED_FAILOVER_REQUIRED_REFUSAL;
  const ownersOf = (resource: ResolvedResource): readonly string[] =>
    possibleOwnersOf(context, resource).value;
  const barredResource = chain.find(
    (resource) =>
      !ownersOf(resource).includes(owner.id) &&
      !isAddressOfOtherSubnet(context, partitionState, resource),
  );
  if (barredResource?.type === 'availability-group')
    return createRefusal(
      'not-a-possible-owner',
      `SQL Server does not allow ${owner.id} to become the primary replica, because that replica might be missing committed transactions. Either start a replica that has those transactions, or accept the risk of data loss and force a failover to ${owner.id}.`,
    );
  if (barredResource)
    return refuseWithCommand(
      'not-a-possible-owner',
      `${owner.id} is not a possible owner of ${inSentence(barredResource.name)}. Add the node to the possible owners first`,
      `set ${barredResource.id}.PossibleOwners ${[...ownersOf(barredResource), owner.id].join(',')}`,
    );
  const isAllowedOnNode = requested.some(
    (resource) => checkNodeNotPaused(context, owner, resource).holds,
  );
  const pausedMessage = `${owner.id} is paused, so resources cannot come online on it. Resume the node first.`;
  return isAllowedOnNode ? null : createRefusal('paused', pausedMessage);
}

/** Brings online an offline or failed group, or a resource and its dependencies. */
export function bringOnline(context: RunContext, part: string, node?: Node): Refusal | null {
  const { plan } = context;
  const resource = plan.resources[part];
  const group = resource?.group ?? getOrThrow(plan.groups, part);
  const groupContext = groupContextForAdminRequest(context, group, node);
  const refusal = ownerNotReadyRefusal(groupContext);
  if (refusal) return refusal;
  const { state, partitionState, owner } = groupContext;
  const ownerResources = resourcesRunByOwner(partitionState, group);
  if (resource && !ownerResources.includes(resource))
    return createRefusal(
      'belongs-elsewhere',
      `${owner.id} is a standby server, so it cannot take over the network name or services of ${inSentence(group.name)}. Those resources are tied to the original server. To recover them, rebuild that server with Setup /m:RecoverServer.`,
    );
  if (resource && isAddressOfOtherSubnet(context, partitionState, resource))
    return createRefusal(
      'not-a-possible-owner',
      `${atSentenceStart(resource.name)} belongs to another subnet, so ${owner.id} cannot bring it online. ${owner.id} uses the address of its own subnet.`,
    );
  const chain = resource ? dependencyChainOf(groupContext, resource) : group.resources;
  const downStates = failedOrTakenOffline(partitionState, resource ? chain : ownerResources);
  if (downStates.length === 0 && state.desiredState.value === 'online')
    return resource
      ? refuseAlreadyInState(plan, part, getResourceState(partitionState, resource).state.value)
      : createRefusal(
          'nothing-failed',
          `${atSentenceStart(group.name)} is already online or coming online.`,
        );
  const onlineRefusal = bringOnlineRefusal(groupContext, chain, resource ? [resource] : chain);
  if (onlineRefusal) return onlineRefusal;
  const downCauses = downStates.flatMap(({ state: resourceState, desiredState }) => [
    ...(resource || resourceState.value === 'failed' ? [resourceState] : []),
    ...(resource || desiredState.value === 'offline' ? [desiredState] : []),
  ]);
  const reason = eventReasonForUserAction(
    state.desiredState,
    state.owner,
    owner.service,
    downCauses,
  );
  const cause = resource
    ? context.record('resource-brought-online', part, { resource: part }, reason)
    : context.record('group-brought-online', part, { group: part }, reason);
  if (!resource) {
    state.failovers = [];
    for (const ownerResource of ownerResources)
      getResourceState(partitionState, ownerResource).failures = [];
  } else if (state.desiredState.value !== 'online') keepOthersOffline(groupContext, chain, cause);
  state.desiredState = { value: 'online', cause };
  for (const downState of downStates) {
    downState.desiredState = { value: 'online', cause };
    resetResourceFailures(downState, cause);
  }
  return null;
}

function dependencyChainOf(
  { context, partitionState }: GroupContext<ReadContext>,
  resource: ResolvedResource,
): readonly ResolvedResource[] {
  if (getResourceState(partitionState, resource).standbyMoveEventId !== null) return [resource];
  const dependencies = new Set([resource]);
  for (const { providers } of dependencies)
    for (const providerIndex of providers)
      dependencies.add(context.plan.allResources[providerIndex] as ResolvedResource);
  return resource.group.resources.filter((dependency) => dependencies.has(dependency));
}

function failedOrTakenOffline(
  view: Partition,
  resources: readonly ResolvedResource[],
): readonly ClusterResource[] {
  return resources
    .map((resource) => getResourceState(view, resource))
    .filter(
      ({ state, desiredState }) => state.value === 'failed' || desiredState.value === 'offline',
    );
}

/** Keeps a group's other resources offline when an administrator starts only some of them. */
function keepOthersOffline(
  { group, partitionState }: GroupContext,
  chain: readonly ResolvedResource[],
  cause: EventId,
): void {
  for (const resource of group.resources) {
    const resourceState = getResourceState(partitionState, resource);
    if (chain.includes(resource)) resourceState.desiredState = { value: 'online', cause };
    else if (resourceState.state.value !== 'online')
      resourceState.desiredState = { value: 'offline', cause };
  }
}

/** True if a resource is down in an online group and the owner node is able to start it. */
export function isResourceDownInOnlineGroup(
  context: ReadContext,
  resource: ResolvedResource,
): boolean {
  const groupContext = groupContextForAdminRequest(context, resource.group);
  const { state, partitionState } = groupContext;
  const chain = dependencyChainOf(groupContext, resource);
  return (
    state.desiredState.value === 'online' &&
    resourcesRunByOwner(partitionState, resource.group).includes(resource) &&
    isResourceDown(getResourceState(partitionState, resource)) &&
    !isAddressOfOtherSubnet(context, partitionState, resource) &&
    failedOrTakenOffline(partitionState, chain).length > 0 &&
    ownerNotReadyRefusal(groupContext) === null &&
    bringOnlineRefusal(groupContext, chain, [resource]) === null
  );
}

/**
 * True if the group is down and its owner node can bring it online. With `checkManualOffline`,
 * "down" means that an administrator took one of the group's resources offline.
 */
export function isGroupLeftOffline(
  buttonContext: ButtonContext,
  checkManualOffline = false,
): boolean {
  const group = buttonContext.plan.groups[buttonContext.part];
  if (!group) return false;
  const groupContext = groupContextForAdminRequest(buttonContext, group);
  const { state, partitionState } = groupContext;
  const isLeftOffline = checkManualOffline
    ? resourcesRunByOwner(partitionState, group).some((resource) =>
        isOfflineByRequest(getResourceState(partitionState, resource)),
      )
    : state.desiredState.value !== 'online';
  return (
    isLeftOffline &&
    !ownerNotReadyRefusal(groupContext) &&
    !bringOnlineRefusal(groupContext, group.resources)
  );
}

/** Takes a group, or a resource and its dependents, offline until further notice. */
export function takeOffline(context: RunContext, part: string): Refusal | null {
  const { plan } = context;
  const resource = plan.resources[part];
  const group = resource?.group ?? getOrThrow(plan.groups, part);
  // The group that holds the quorum disk can be moved but not taken offline.
  const holdsQuorum = resource
    ? isQuorumDisk(plan, resource.disk)
    : plan.quorum?.group === group && plan.quorum.disk !== null;
  if (holdsQuorum)
    return createRefusal(
      'holds-quorum',
      `${atSentenceStart((resource ?? group).name)} cannot be taken offline, because the cluster needs it for quorum.`,
    );
  const groupContext = groupContextForAdminRequest(context, group);
  const refusal = ownerNotReadyRefusal(groupContext);
  if (refusal) return refusal;
  const { state, partitionState, owner } = groupContext;
  const resourceState = resource && getResourceState(partitionState, resource);
  const { desiredState } = resourceState ?? state;
  const isUnused = resource && isAddressOfOtherSubnet(context, partitionState, resource);
  if (isUnused || isOfflineByRequest(resourceState ?? state))
    return refuseAlreadyInState(plan, part, 'offline');
  const reason = eventReasonForUserAction(
    desiredState,
    resourceState?.state ?? [],
    state.owner,
    owner.service,
  );
  const cause = resource
    ? context.record('resource-taken-offline', part, { resource: part }, reason)
    : context.record('group-taken-offline', part, { group: part }, reason);
  (resourceState ?? state).desiredState = { value: 'offline', cause };
  if (resourceState?.state.value === 'failed') resourceState.state = { value: 'offline', cause };
  return null;
}
