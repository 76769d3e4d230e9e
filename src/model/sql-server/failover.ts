import { INITIAL_EVENT_ID, type EventId } from '../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  every,
  conditionResult,
  conditionResultFromEvent,
  checkStateHasValue,
  withFailureReason,
  type ConditionResult,
} from '../core/kernel/rule.ts';
import { updateState } from '../core/kernel/update-state.ts';
import { createRefusal, type Refusal } from '../core/wording/refusals.ts';
import type {
  ReadContext,
  Node,
  SimulationEvent,
  EventOf,
  ResourceBehaviour,
  RunContext,
} from '../subsystem.ts';
import { groupContextForAdminRequest, type GroupContext } from '../cluster/groups/group-context.ts';
import {
  FORCED_FAILOVER_REQUIRED_REFUSAL,
  bringOnline,
  ownerNotReadyRefusal,
  startPlannedGroupMove,
} from '../cluster/groups/admin-requests.ts';
import { isServiceResponsive } from '../cluster/membership/members.ts';
import { canReachSite } from '../hardware/reachability.ts';
import { getResourceState } from '../cluster/partition.ts';
import type { ClusterResource } from '../cluster/state.ts';
import {
  isReplicaResponsive,
  availabilityGroupInReplicaPartition,
  availabilityGroupResourceOf,
  isSqlServerHealthy,
  getPrimaryReplica,
  isSecondary,
  isSynchronousPair,
  listReplicas,
  replicaOnNode,
  primaryOfBranch,
  getSecondaryReplicas,
  type Replica,
  type SqlServer,
} from './replica.ts';
import {
  faultBlockingNewConnections,
  canConfirmCommits,
  isPrimaryOnline,
  stopReceivingCommits,
  updatePossibleOwners,
  autoFailoverBlockerOf,
  canReachPrimary,
  canRecordReplicaSyncState,
} from './synchronization.ts';
import { notAMemberRefusal } from '../cluster/membership/admin-requests.ts';
import { branchAt, confirmedCommitCount } from './branches.ts';

/** Holds if a replica has every commit, which SQL Server requires of a new primary. */
function canTakePrimaryRole(replica: Replica): ConditionResult {
  const { isSynchronized } = replica.sql;
  return conditionResultFromEvent(
    !isSecondary(replica) || isSynchronized.value,
    isSynchronized.cause,
  );
}

/**
 * Makes a replica the primary. Secondaries that it cannot reach are no longer synchronised, but it
 * confirms no commits until it can record that in the cluster.
 */
function becomePrimary(replica: Replica, onlineEvent: EventId): void {
  const { context, sql, node } = replica;
  const { world, at } = context;
  const branch = branchAt(world, sql.branch);
  const { value: previousPrimary, cause: previousPrimarySince } = branch.primary;
  const { state, resourceState } = availabilityGroupInReplicaPartition(replica);
  const rival = listReplicas(context).find(
    (other) =>
      other.sql.branch !== sql.branch && !isSecondary(other) && isPrimaryOnline(other).holds,
  );
  const values = {
    node: node.id,
    ...(rival && { also: rival.node.id }),
    before: previousPrimary === sql.id ? '' : previousPrimary,
    hadFailed: resourceState.failures.some(({ id }) => id > previousPrimarySince),
    // Only a forced failover changes the primary role and the group owner in the same event.
    isForced:
      state.owner.cause === previousPrimarySince && previousPrimarySince !== INITIAL_EVENT_ID,
  };
  const reason = { because: causeIdsOf(onlineEvent, sql.isSynchronized), rule: 'take-role' };
  const cause = context.record('became-primary', sql.id, values, reason);
  branch.commits = { count: confirmedCommitCount(context, sql.branch), countedAt: null };
  branch.primary = { value: sql.id, cause };
  updateState(sql, {
    isPrimary: { value: true, cause },
    leaseSince: at,
    healthSince: at,
    leaseEndsAt: null,
    healthEndsAt: null,
    session: { value: 'open', cause },
    silentSince: null,
    isSynchronized: { value: true, cause },
    receivedCommits: null,
    catchUpSince: null,
  });
  for (const secondary of getSecondaryReplicas(replica)) {
    const { sql: other } = secondary;
    // A secondary keeps its session only if it can open a new connection to the new primary.
    if (
      other.session.value === 'open' &&
      canReachPrimary(secondary).holds &&
      !faultBlockingNewConnections(secondary)
    )
      continue;
    other.session = { value: 'lost', cause };
    stopReceivingCommits(secondary);
    other.silentSince ??= at;
    if (other.isSynchronized.value && canRecordReplicaSyncState(replica))
      other.isSynchronized = { value: false, cause };
  }
  updatePossibleOwners(replica, cause);
}

function stepDown(context: RunContext, { id, system }: Node, cause: EventId): void {
  const sql = replicaOnNode(context, id)?.sql;
  // A frozen node does not know yet that it has lost the role.
  if (sql?.isPrimary.value && system.value !== 'hung') sql.isPrimary = { value: false, cause };
}

/** The cluster resource behaviour of an availability group. Its owner is the primary replica. */
export const availabilityGroupBehaviour: ResourceBehaviour = {
  canComeOnline(context, _resource, { id }) {
    const replica = replicaOnNode(context, id);
    if (!replica) return conditionResult(false, [], `${id} does not host a replica.`);
    const roleCheck = canTakePrimaryRole(replica);
    if (!roleCheck.holds)
      return withFailureReason(roleCheck, `The replica on ${id} is not synchronised.`);
    const { process, queries } = replica.sql;
    const healthCheck = every(
      checkStateHasValue(process, 'runs'),
      checkStateHasValue(queries, 'answered'),
    );
    return withFailureReason(
      healthCheck,
      `SQL Server is not ${process.value === 'stopped' ? 'running' : 'responding'}.`,
    );
  },
  onlineDuration: ({ primaryOnlineDuration }) => primaryOnlineDuration,
  offlineDuration: ({ primaryOnlineDuration }) => primaryOnlineDuration,
  failedAttemptDuration: ({ sqlServerAnswerTimeout }) => sqlServerAnswerTimeout,
  onOnline(context, _resource, { id }, cause) {
    const replica = replicaOnNode(context, id);
    if (replica) becomePrimary(replica, cause);
  },
  onOffline: (context, _resource, node, cause) => stepDown(context, node, cause),
  onTerminated: (context, _resource, node, cause) => stepDown(context, node, cause),
  isServing(context, { id }) {
    const branch = replicaOnNode(context, id)?.sql.branch ?? context.world.kept.branch;
    return canConfirmCommits(primaryOfBranch(context, branch));
  },
};

/** Reschedules a blocked attempt to bring the group online, so that it ends after the usual time. */
function shortenOnlineAttempt(replica: Replica): ClusterResource | null {
  const { context, node } = replica;
  const { state, partitionIndex, resource, resourceState } =
    availabilityGroupInReplicaPartition(replica);
  const isOwner = state.owner.value === node.id;
  if (!isOwner || resourceState.state.value !== 'online-pending' || !resourceState.obstacle)
    return null;
  resourceState.dueAt = context.at + context.parameters.primaryOnlineDuration;
  context.schedule(resourceState.dueAt, 'resource-step-ends', resource, partitionIndex);
  return resourceState;
}

/** Resumes a restart of the availability group on the same node as soon as SQL Server responds. */
export function resumeAvailabilityGroupStart(replica: Replica): void {
  const pendingResource =
    isReplicaResponsive(replica).holds && canTakePrimaryRole(replica).holds
      ? shortenOnlineAttempt(replica)
      : null;
  if (pendingResource) pendingResource.obstacle = null;
}

/** Fails an online attempt early if SQL Server is stopped or not synchronised (assumption). */
export function failAvailabilityGroupStartEarly(
  context: RunContext,
  { values }: EventOf<'resource-going-online'>,
): void {
  if (context.plan.resources[values.resource]?.type !== 'availability-group') return;
  const replica = replicaOnNode(context, values.node);
  if (replica && (replica.sql.process.value === 'stopped' || !canTakePrimaryRole(replica).holds))
    shortenOnlineAttempt(replica);
}

/** Records why each responsive secondary did not take over a group that stays offline. */
export function recordWhyFailoverDidNotOccur(
  context: RunContext,
  { id: cause, subject }: Pick<SimulationEvent, 'id' | 'subject'>,
): void {
  const { plan } = context;
  if (plan.scenario.replicas.length === 0 || availabilityGroupResourceOf(plan).group.id !== subject)
    return;
  for (const replica of listReplicas(context).filter(isSecondary)) {
    const obstacle = autoFailoverBlockerOf(replica);
    if (obstacle === null || !isReplicaResponsive(replica).holds || isPrimaryOnline(replica).holds)
      continue;
    const reason = { because: causeIdsOf(cause, replica.sql.isSynchronized), rule: 'take-role' };
    context.record('takeover-refused', replica.sql.id, { node: replica.node.id, obstacle }, reason);
  }
}

export const isSynchronizedReplica = ({ commits, isSynchronized }: SqlServer): boolean =>
  commits === 'synchronous' && isSynchronized.value;

/** True if there is no primary and this replica is available for a manual failover. */
export function awaitsManualFailover(replica: Replica<ReadContext>): boolean {
  const { context, sql, node } = replica;
  const resource = availabilityGroupResourceOf(context.plan);
  const groupContext = groupContextForAdminRequest(context, resource.group, node);
  const { state, partitionState } = groupContext;
  const { desiredState } = getResourceState(partitionState, resource);
  const isLeftOffline =
    (state.desiredState.value !== 'online' || desiredState.value === 'offline') &&
    !state.needsForcedFailover &&
    !isPrimaryOnline(replica).holds &&
    !ownerNotReadyRefusal(groupContext);
  const isActiveMember = node.service.value === 'running' && !node.paused.value;
  return isLeftOffline && isActiveMember && isSqlServerHealthy(sql) && isSynchronizedReplica(sql);
}

/** Marks the group and its offline resources to come online on the target node. */
function requestAllOnline({ group, state, partitionState }: GroupContext, cause: EventId): void {
  for (const target of [
    state,
    ...group.resources.map((resource) => getResourceState(partitionState, resource)),
  ])
    if (target.desiredState.value === 'offline') target.desiredState = { value: 'online', cause };
}

/**
 * Fails over to a synchronised replica, even if there is no primary (SQL Server documentation:
 * Failover modes). SQL Server first makes the replica a possible owner, whatever its failover mode,
 * and undoes this if the cluster refuses.
 */
export function performManualFailover(replica: Replica): Refusal | null {
  const { context, sql, node: server } = replica;
  const { world } = context;
  const node = server.id;
  if (!isServiceResponsive(server)) return notAMemberRefusal(server);
  const { group, state, owner } = availabilityGroupInReplicaPartition(replica);
  if (state.needsForcedFailover) return FORCED_FAILOVER_REQUIRED_REFUSAL;
  const primary = getPrimaryReplica(replica).node.id;
  if (sql.commits === 'synchronous' && !isSynchronousPair(replica))
    return createRefusal(
      'not-synchronized',
      `${primary} uses asynchronous commit, so ${node} is not synchronised. For a planned failover, an administrator first sets both replicas to synchronous commit. In a simulation, the scenario sets the modes.`,
    );
  if (!isSynchronizedReplica(sql))
    return createRefusal(
      'not-synchronized',
      sql.commits === 'asynchronous'
        ? `${node} uses asynchronous commit, so it can become the primary replica only through a forced failover. For a planned failover, choose a synchronous replica.`
        : `${node} is not synchronised, so a failover could lose committed transactions. Wait until it has caught up, or choose another replica.`,
    );
  if (!canReachSite(context.plan, world, server, context.plan.siteOf[owner.index]).holds)
    return createRefusal(
      'owner-unreachable',
      `${node} cannot reach ${owner.id}, which owns the availability group. Reconnect the sites first.`,
    );
  const { properties } = world;
  updatePossibleOwners(replica, sql.isSynchronized.cause, sql.id);
  const isOwner = state.owner.value === node;
  const refusal = isOwner
    ? bringOnline(context, group.id, server)
    : startPlannedGroupMove(context, group, node);
  if (refusal) world.properties = properties;
  else if (!isOwner)
    requestAllOnline(availabilityGroupInReplicaPartition(replica), state.movingTo.cause);
  return refusal;
}
