import { INITIAL_EVENT_ID, type EventId } from '../core/kernel/value-with-cause.ts';
import {
  eventReasonForUserAction,
  causeIdsOf,
  every,
  conditionResult,
  conditionResultFromEvent,
  checkStateHasValue,
  withFailureReason,
  type ConditionResult,
} from '../core/kernel/rule.ts';
import { updateState } from '../core/kernel/update-state.ts';
import {
  createRefusal,
  refuseWithCommand,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../core/wording/refusals.ts';
import type {
  ReadContext,
  Node,
  SimulationEvent,
  EventOf,
  ResourceBehaviour,
  RunContext,
} from '../subsystem.ts';
import {
  scheduleGroupReconcile,
  setGroupOwner,
  isResourceDown,
  groupContextForAdminRequest,
  type GroupContext,
} from '../cluster/groups/group-context.ts';
import {
  FORCED_FAILOVER_REQUIRED_REFUSAL,
  bringOnline,
  ownerNotReadyRefusal,
  startPlannedGroupMove,
} from '../cluster/groups/admin-requests.ts';
import { peerStateOf } from '../cluster/membership/members.ts';
import { getResourceState } from '../cluster/partition.ts';
import type { ClusterResource } from '../cluster/state.ts';
import {
  isReplicaResponsive,
  availabilityGroupInReplicaPartition,
  availabilityGroupResourceOf,
  isSqlServerHealthy,
  getPrimaryReplica,
  replicaOnNode,
  getSecondaryReplicas,
  type Replica,
  type SqlServer,
} from './replica.ts';
import {
  faultBlockingNewConnections,
  confirmedCommitCount,
  canConfirmCommits,
  isPrimaryOnline,
  missingCommitsOf,
  stopReceivingCommits,
  updatePossibleOwners,
  autoFailoverBlockerOf,
  canReachPrimary,
  canRecordReplicaSyncState,
} from './synchronization.ts';

/** Holds if a replica has every commit, which SQL Server requires of a new primary. */
function canTakePrimaryRole({ context, sql }: Replica): ConditionResult {
  const { id, isSynchronized } = sql;
  return conditionResultFromEvent(
    context.world.primary.value === id || isSynchronized.value,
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
  const { value: previousPrimary, cause: previousPrimarySince } = world.primary;
  const { state, resourceState } = availabilityGroupInReplicaPartition(replica);
  const values = {
    node: node.id,
    before: previousPrimary === sql.id ? '' : previousPrimary,
    hadFailed: resourceState.failures.some(({ id }) => id > previousPrimarySince),
    // Only a forced failover changes the primary role and the group owner in the same event.
    isForced:
      state.owner.cause === previousPrimarySince && previousPrimarySince !== INITIAL_EVENT_ID,
  };
  const reason = { because: causeIdsOf(onlineEvent, sql.isSynchronized), rule: 'take-role' };
  const cause = context.record('became-primary', sql.id, values, reason);
  world.commits = { count: confirmedCommitCount(context), countedAt: null };
  world.primary = { value: sql.id, cause };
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
  for (const secondary of getSecondaryReplicas(context)) {
    const { sql: other } = secondary;
    // An asynchronous replica counts as synchronised only while it is the primary.
    if (other.commits === 'asynchronous' && other.isSynchronized.value)
      other.isSynchronized = { value: false, cause };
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
  updatePossibleOwners(context, cause);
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
  isServing: (readContext) => canConfirmCommits(readContext),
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
  for (const replica of getSecondaryReplicas(context)) {
    const obstacle = autoFailoverBlockerOf(replica);
    if (obstacle === null || !isReplicaResponsive(replica).holds) continue;
    const reason = { because: causeIdsOf(cause, replica.sql.isSynchronized), rule: 'take-role' };
    context.record('takeover-refused', replica.sql.id, { node: replica.node.id, obstacle }, reason);
  }
}

const isSynchronizedReplica = ({ commits, isSynchronized }: SqlServer): boolean =>
  commits === 'synchronous' && isSynchronized.value;

/** True if there is no primary and this replica is available for a manual failover. */
export function awaitsManualFailover({ context, sql, node }: Replica<ReadContext>): boolean {
  const resource = availabilityGroupResourceOf(context.plan);
  const groupContext = groupContextForAdminRequest(context, resource.group);
  const { state, partitionState } = groupContext;
  const { desiredState } = getResourceState(partitionState, resource);
  const isLeftOffline =
    (state.desiredState.value !== 'online' || desiredState.value === 'offline') &&
    !state.needsForcedFailover &&
    !isPrimaryOnline(context).holds &&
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
export function performManualFailover({
  context,
  sql,
  node: { id: node },
}: Replica): Refusal | null {
  const { plan, world } = context;
  if (!isSynchronizedReplica(sql))
    return createRefusal(
      'not-synchronized',
      sql.commits === 'asynchronous'
        ? `${node} uses asynchronous commit, so it can become the primary replica only through a forced failover. For a planned failover, choose a synchronous replica.`
        : `${node} is not synchronised, so a failover could lose committed transactions. Wait until it has caught up, or choose another replica.`,
    );
  const { group } = availabilityGroupResourceOf(plan);
  const { properties } = world;
  const groupContext = groupContextForAdminRequest(context, group);
  const { state } = groupContext;
  if (state.needsForcedFailover) return FORCED_FAILOVER_REQUIRED_REFUSAL;
  updatePossibleOwners(context, sql.isSynchronized.cause, sql.id);
  const isOwner = state.owner.value === node;
  const refusal = isOwner
    ? bringOnline(context, group.id)
    : startPlannedGroupMove(context, group, node);
  if (refusal) world.properties = properties;
  else if (!isOwner) requestAllOnline(groupContext, state.movingTo.cause);
  return refusal;
}

/** Returns why a forced failover is not allowed (no quorum, or a primary exists), or null. */
export function forcedFailoverRefusal(replica: Replica<ReadContext>): Refusal | null {
  const { context, sql, node } = replica;
  const { id, system, service, membershipStage, leaving, paused } = node;
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(id, system.value);
  if (service.value !== 'running')
    return refuseWithCommand(
      'no-quorum',
      `${id} needs quorum before you can force a failover. Force quorum first`,
      `force-quorum ${id}`,
    );
  if (!isSqlServerHealthy(sql))
    return createRefusal('not-running', `SQL Server on ${id} is not responding.`);
  if (paused.value)
    return createRefusal(
      'paused',
      `The availability group cannot come online on ${id} because the node is paused. Resume the node first.`,
    );
  if (isPrimaryOnline(context).holds)
    return createRefusal(
      'has-primary',
      `${getPrimaryReplica(context).node.id} is the primary replica. The simulation allows a forced failover only when there is no primary replica.`,
    );
  const { group, state, partitionState, owner } = availabilityGroupInReplicaPartition(replica);
  const resources = group.resources.map((resource) => getResourceState(partitionState, resource));
  const isLeftOffline =
    state.needsForcedFailover ||
    state.desiredState.value === 'failed' ||
    peerStateOf(node, owner).value === 'down';
  const isSettled = membershipStage.value === 'settled' && leaving.value === 'no';
  return isLeftOffline &&
    isSettled &&
    state.movingTo.value === null &&
    resources.every(isResourceDown)
    ? null
    : createRefusal(
        'busy',
        'You cannot force a failover now. If the cluster is still moving or recovering the availability group, wait until it has finished. If you took the group offline, bring it online instead.',
      );
}

/** Suspends data movement to all other replicas, which keep their data. */
function suspendOthers({ context, sql }: Replica, sharedCommits: number, cause: EventId): void {
  const confirmed = confirmedCommitCount(context);
  for (const other of context.world.sqlServers) {
    if (other === sql) continue;
    const receivedCommits = other.receivedCommits ?? confirmed;
    updateState(other, {
      receivedCommits: Math.min(receivedCommits, sharedCommits),
      divergedCommits: other.divergedCommits + Math.max(0, receivedCommits - sharedCommits),
      movement: { value: 'suspended', cause },
      session: { value: 'lost', cause },
      isSynchronized: { value: false, cause },
    });
  }
}

/**
 * Makes a replica the primary and its node the group owner, losing any commits that it lacks
 * (FORCE_FAILOVER_ALLOW_DATA_LOSS). If quorum was not forced, a synchronised replica performs a
 * planned failover instead (Perform a forced manual failover).
 */
export function performForcedFailover(replica: Replica): Refusal | null {
  const refusal = forcedFailoverRefusal(replica);
  if (refusal) return refusal;
  const { context, sql, node } = replica;
  const { world } = context;
  if (
    !groupContextForAdminRequest(context, availabilityGroupResourceOf(context.plan).group).state
      .needsForcedFailover &&
    isSynchronizedReplica(sql)
  )
    return performManualFailover(replica);
  const resourceContext = availabilityGroupInReplicaPartition(replica);
  const { group, state, partitionState } = resourceContext;
  const reason = eventReasonForUserAction(node.service, node.membershipStage, state.desiredState);
  const values = { node: node.id, gone: missingCommitsOf(replica), regained: sql.divergedCommits };
  const cause = context.record('failover-forced', sql.id, values, reason);
  for (const other of getSecondaryReplicas(context))
    if (other.sql.catchUpSince !== null) stopReceivingCommits(other);
  const sharedCommits = sql.receivedCommits ?? confirmedCommitCount(context);
  suspendOthers(replica, sharedCommits, cause);
  world.commits = { count: sharedCommits + sql.divergedCommits, countedAt: null };
  world.primary = { value: sql.id, cause };
  updateState(sql, {
    receivedCommits: null,
    divergedCommits: 0,
    movement: { value: 'on', cause },
    isSynchronized: { value: true, cause },
  });
  updatePossibleOwners(context, cause);
  setGroupOwner(state, node.id, cause);
  updateState(state, {
    desiredState: { value: 'online', cause },
    needsForcedFailover: false,
    failovers: [],
  });
  for (const resource of group.resources)
    updateState(getResourceState(partitionState, resource), {
      state: { value: 'offline', cause },
      desiredState: { value: 'online', cause },
      failures: [],
    });
  scheduleGroupReconcile(resourceContext);
  return null;
}
