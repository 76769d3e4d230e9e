import type { EventId } from '../core/kernel/value-with-cause.ts';
import { causeIdsOf, eventReasonForUserAction } from '../core/kernel/rule.ts';
import { updateState } from '../core/kernel/update-state.ts';
import {
  createRefusal,
  refuseWithCommand,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../core/wording/refusals.ts';
import type { EventOf, ReadContext, RunContext } from '../subsystem.ts';
import {
  scheduleGroupReconcile,
  setGroupOwner,
  isResourceDown,
} from '../cluster/groups/group-context.ts';
import { peerStateOf } from '../cluster/membership/members.ts';
import { getResourceState } from '../cluster/partition.ts';
import {
  branchAt,
  keepBranch,
  lossByKeeping,
  lastSharedCommit,
  type ReadContextWithTime,
} from './branches.ts';
import { isSynchronizedReplica, performManualFailover } from './failover.ts';
import {
  availabilityGroupInReplicaPartition,
  getPrimaryReplica,
  isSqlServerHealthy,
  listReplicas,
  primaryOfBranch,
  replicaOnNode,
  type Replica,
  type SqlServer,
} from './replica.ts';
import { isPrimaryOnline, newestCommitOf, updatePossibleOwners } from './synchronization.ts';

/** Returns why a forced failover is not allowed (no quorum, or a primary exists), or null. */
export function forcedFailoverRefusal(replica: Replica<ReadContext>): Refusal | null {
  const { sql, node } = replica;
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
  if (isPrimaryOnline(replica).holds)
    return createRefusal(
      'has-primary',
      `${getPrimaryReplica(replica).node.id} is the primary replica. The simulation allows a forced failover only when the cluster has no primary replica.`,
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

/** Returns the branch that has a replica's newest commit. */
const branchOfData = ({ branch, divergedBranch, divergedCommits }: SqlServer): number =>
  divergedCommits > 0 ? divergedBranch : branch;

/** Counts the commits that a replica has in common with a branch. */
export function commitsSharedWith(replica: Replica<ReadContextWithTime>, branch: number): number {
  const lastShared = lastSharedCommit(replica.context.world, branchOfData(replica.sql), branch);
  return Math.min(newestCommitOf(replica), lastShared);
}

/** Returns the change in lost commits that a forced failover to a replica would make. */
export const lossByForcingTo = (
  replica: Replica<ReadContextWithTime>,
): ReturnType<typeof lossByKeeping> =>
  lossByKeeping(replica.context, branchOfData(replica.sql), newestCommitOf(replica));

/** Makes a replica a suspended secondary on another branch. It keeps its data until it is resumed. */
function suspendOnBranch(replica: Replica, branch: number, cause: EventId): void {
  const shared = commitsSharedWith(replica, branch);
  updateState(replica.sql, {
    branch,
    divergedBranch: branchOfData(replica.sql),
    divergedCommits: newestCommitOf(replica) - shared,
    receivedCommits: shared,
    catchUpSince: null,
    movement: { value: 'suspended', cause },
    session: { value: 'lost', cause },
    isSynchronized: { value: false, cause },
  });
}

/** Starts a branch from a replica's commits. Only the members of its cluster learn of it. */
function startBranch(replica: Replica, cause: EventId): void {
  const { context, sql, node } = replica;
  const { branches } = context.world;
  const count = newestCommitOf(replica);
  const branch = {
    parent: branchOfData(sql),
    after: count,
    primary: { value: sql.id, cause },
    commits: { count, countedAt: null },
  };
  updateState(context.world, { branches: [...branches, branch] });
  availabilityGroupInReplicaPartition(replica).state.branch = branches.length;
  for (const other of listReplicas(context))
    if (other.sql !== sql && peerStateOf(node, other.node).value === 'up')
      suspendOnBranch(other, branches.length, cause);
  updateState(sql, {
    branch: branches.length,
    receivedCommits: null,
    divergedCommits: 0,
    movement: { value: 'on', cause },
    isSynchronized: { value: true, cause },
  });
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
  const resourceContext = availabilityGroupInReplicaPartition(replica);
  const { group, state, partitionState } = resourceContext;
  if (!state.needsForcedFailover && isSynchronizedReplica(sql))
    return performManualFailover(replica);
  const reason = eventReasonForUserAction(node.service, node.membershipStage, state.desiredState);
  const values = { node: node.id, ...lossByForcingTo(replica) };
  const cause = context.record('failover-forced', sql.id, values, reason);
  startBranch(replica, cause);
  keepBranch(context, sql.branch);
  updatePossibleOwners(replica, cause);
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

/**
 * Makes a replica whose node enters a cluster follow that cluster's primary. Only now does it
 * learn of a forced failover, and the commits that its own side confirmed in the meantime are lost.
 */
export function learnOfForcedFailover(
  context: RunContext,
  { id, values: { node } }: EventOf<'node-joined' | 'cluster-formed'>,
): void {
  const replica = replicaOnNode(context, node);
  if (!replica) return;
  const { branch } = availabilityGroupInReplicaPartition(replica).state;
  if (branch === replica.sql.branch) return;
  const values = {
    node,
    by: primaryOfBranch(context, branch).node.id,
    own: newestCommitOf(replica) - commitsSharedWith(replica, branch),
    ...lossByKeeping(context, branch),
  };
  const reason = {
    because: causeIdsOf(id, branchAt(context.world, branch).primary),
    rule: 'take-role',
  };
  const cause = context.record('forced-failover-found', replica.sql.id, values, reason);
  keepBranch(context, branch);
  suspendOnBranch(replica, branch, cause);
  updatePossibleOwners(replica, cause);
}

/** Makes a forced cluster forget any forced failover that its node has not heard of. */
export function forgetUnknownFailover(
  context: RunContext,
  { values }: EventOf<'quorum-forced'>,
): void {
  const replica = replicaOnNode(context, values.node);
  if (replica) availabilityGroupInReplicaPartition(replica).state.branch = replica.sql.branch;
}
