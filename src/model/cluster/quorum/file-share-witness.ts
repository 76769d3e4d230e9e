import { getById, getOrThrow } from '#helpers';
import { canReachWitness } from '../../hardware/witness-reachability.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import type { PeriodicSchedule } from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  every,
  conditionResultFromEvent,
  checkStateHasValue,
  not,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { Node, RunContext, World } from '../../subsystem.ts';
import { takeoverDelayOf } from '../membership/takeover-delay.ts';
import {
  setMembershipProtocolStage,
  peerStateOf,
  regroupParticipantsOf,
  scheduleMembershipStageEnd,
} from '../membership/members.ts';
import { stopClusterServices } from '../membership/stop-service.ts';
import { markNonMembersOutdated } from './outdated-configuration.ts';
import { isWitnessResourceFailed } from './failed-share-witness.ts';
import type { WitnessProtocol } from './strategy.ts';
import { completeQuorumDecision } from './complete-quorum-decision.ts';

/*
 * From Windows Server 2008, a file share witness is not locked while all members are up. A node
 * that needs its vote locks it, writes a newer sequence number, and keeps the lock while any member
 * is absent. A node that finds a newer number than its own has been removed from the cluster, and
 * stops.
 */

function isAlwaysLocked({ scenario }: Plan): boolean {
  return scenario.parameters.witnessIsLockedAtRest === 1;
}

/**
 * Holds if the owner's lock on the file share witness excludes a node. From Windows Server 2008, it
 * does so only after that node has been removed from the cluster.
 */
function isNodeLockedOut(plan: Plan, owner: Node, node: Node): ConditionResult {
  if (isAlwaysLocked(plan)) return CONDITION_MET;
  const peerState = peerStateOf(owner, node);
  return every(
    checkStateHasValue(peerState, 'down'),
    conditionResultFromEvent(!owner.peersAwaitingRemoval.includes(node.id), peerState.cause),
  );
}

export function isShareLocked(plan: Plan, { nodes, witnessHolder }: World): boolean {
  const owner = nodes.find(({ id }) => id === witnessHolder.value);
  return owner !== undefined && nodes.some((node) => isNodeLockedOut(plan, owner, node).holds);
}

function describeOwnerPriority(plan: Plan): string {
  return isAlwaysLocked(plan)
    ? 'This node already holds the lock on the witness.'
    : 'This node already owns the witness resource, so it can lock the witness before any other node tries.';
}

export function describeWitnessLockEffect(plan: Plan): string {
  return isAlwaysLocked(plan)
    ? 'No other node can use the witness’s vote while the lock is held.'
    : 'The node then writes a new sequence number to the witness. Other nodes read this number to find out whether their copy of the cluster configuration is out of date.';
}

/** Updates the share's sequence number, which makes every node outside `members` outdated. */
function updateSequenceNumber(context: RunContext, members: readonly Node[], cause: EventId): void {
  const { world, plan } = context;
  if (isAlwaysLocked(plan)) return;
  const owner = world.witnessHolder.value;
  if (!members.some(({ id }) => id === owner)) world.witnessLostBy = owner;
  markNonMembersOutdated(context, members, cause);
}

interface ShareObstacle {
  readonly reason: 'failed' | 'unreachable' | 'held' | 'outdated';
  readonly result: ConditionResult;
}

const shareIdOf = ({ plan }: RunContext): string => plan.scenario.witness?.id ?? '';

/** Returns the schedule for checking the share, which is the same for all nodes. */
export function shareWitnessCheckSchedule(context: RunContext): PeriodicSchedule {
  const base = getOrThrow(context.plan.witnessOffsets, shareIdOf(context));
  return { base, period: context.parameters.looksAlivePollPeriod };
}

/** Holds if another node has locked the share and is able to keep the lock. */
function isLockedByAnotherNode(context: RunContext, node: Node): ConditionResult {
  const { world, plan } = context;
  const { value, cause } = world.witnessHolder;
  if (value === null || value === node.id) return conditionResultFromEvent(false, cause);
  const holder = getById(world.nodes, value);
  return every(
    conditionResultFromEvent(true, cause),
    checkStateHasValue(holder.service, 'running', 'forming'),
    checkStateHasValue(holder.system, 'up', 'shutting-down'),
    canReachWitness(plan, world, holder),
    isNodeLockedOut(plan, holder, node),
  );
}

/**
 * Returns the reason why the node cannot get the share's vote, or null if none is known. Until the
 * node attempts the lock (`isAttemptingLock`), it can only know that the witness has failed.
 */
function obstacleFor(
  context: RunContext,
  node: Node,
  isAttemptingLock: boolean,
): ShareObstacle | null {
  const failed = isWitnessResourceFailed(context, [node]);
  if (failed.holds) return { reason: 'failed', result: failed };
  const reach = canReachWitness(context.plan, context.world, node);
  const lockedByOther = isLockedByAnotherNode(context, node);
  if (isAttemptingLock && !reach.holds) return { reason: 'unreachable', result: reach };
  if (isAttemptingLock && lockedByOther.holds) return { reason: 'held', result: lockedByOther };
  const outdated = every(
    checkStateHasValue(node.configuration, 'old'),
    checkStateHasValue(node.service, 'running'),
    reach,
  );
  return isAttemptingLock && outdated.holds ? { reason: 'outdated', result: outdated } : null;
}

/** Records that a node failed to get the share's vote, and stops its side of the cluster. */
function loseShareArbitration(
  context: RunContext,
  node: Node,
  { reason, result }: ShareObstacle,
  because: EventId,
): void {
  const holder = reason === 'held' ? context.world.witnessHolder.value : null;
  const values = { node: node.id, disk: shareIdOf(context), reason, holder };
  const why =
    holder === null ? '' : `${holder} is still running and holds the lock on the witness.`;
  const fullReason = { because: causeIdsOf(because, result), rule: 'lock-witness', why };
  stopPartition(context, node, [
    context.record('quorum-reserve-refused', node.id, values, fullReason),
  ]);
}

/** Starts arbitration for the share. The owner locks it immediately, and other nodes wait first. */
function beginShareArbitration(
  context: RunContext,
  leader: Node,
  members: readonly Node[],
  cause: EventId,
): void {
  const { world, plan, parameters } = context;
  const { witnessLockDelay } = parameters;
  const canReachShare = (node: Node): ConditionResult => canReachWitness(plan, world, node);
  const holder = members.find(
    (node) => node.id === world.witnessHolder.value && canReachShare(node).holds,
  );
  const node = holder ?? members.find((member) => canReachShare(member).holds) ?? leader;
  // A node that still believes it owns the file share witness tries to lock it immediately.
  const isAttemptingLock = members.some(({ id }) => id === world.witnessLostBy);
  const obstacle = obstacleFor(context, node, isAttemptingLock);
  if (obstacle) return loseShareArbitration(context, node, obstacle, cause);
  const because = causeIdsOf(cause, world.witnessHolder, canReachShare(node));
  const waitMs = witnessLockDelay + (holder ? takeoverDelayOf(context, members) : 0);
  const shareId = shareIdOf(context);
  const started = holder
    ? context.record(
        'quorum-defence-started',
        node.id,
        { node: node.id, disk: shareId, waitMs },
        { because, rule: 'keep-witness', why: describeOwnerPriority(plan) },
      )
    : context.record(
        'quorum-challenged',
        node.id,
        { node: node.id, disk: shareId, waitMs, by: 'lock' },
        { because, rule: 'lock-witness' },
      );
  setMembershipProtocolStage(members, node, holder ? 'defending' : 'challenging', started);
  if (holder) updateSequenceNumber(context, members, started);
  node.membershipStageSince = context.at;
  scheduleMembershipStageEnd(
    context,
    node,
    holder ? 'share-arbitration-ends' : 'share-lock-due',
    context.at + waitMs,
  );
}

/** Stops the nodes on one side of a network partition, which lack a majority without the share. */
function stopPartition(context: RunContext, node: Node, because: readonly EventId[]): void {
  const reason = node.service.value === 'forming' ? 'form-failed' : 'quorum-lost';
  stopClusterServices(context, regroupParticipantsOf(context, node), reason, because);
}

/** Locks the share on behalf of `members`, and returns the event that records the lock. */
export function lockShare(
  context: RunContext,
  node: Node,
  members: readonly Node[],
  because: readonly EventId[],
): EventId {
  const values = { node: node.id, disk: shareIdOf(context) };
  const reason = { because, rule: 'lock-witness' };
  const cause = context.record('quorum-reserved', node.id, values, reason);
  updateSequenceNumber(context, members, cause);
  context.world.witnessHolder = { value: node.id, cause };
  return cause;
}

/** Makes a node try to lock the file share witness. On failure, its side of the cluster stops. */
export function tryToLockShare(context: RunContext, node: Node): void {
  const obstacle = obstacleFor(context, node, true);
  if (obstacle) return loseShareArbitration(context, node, obstacle, node.membershipStage.cause);
  const reach = canReachWitness(context.plan, context.world, node);
  const because = causeIdsOf(node.membershipStage, reach, isLockedByAnotherNode(context, node));
  const members = regroupParticipantsOf(context, node);
  const cause = lockShare(context, node, members, because);
  setMembershipProtocolStage(members, node, 'reserved', cause);
  scheduleMembershipStageEnd(
    context,
    node,
    'share-arbitration-ends',
    context.at + takeoverDelayOf(context, members),
  );
}

/** Ends file share arbitration, after the lock holder has waited for the other nodes to stop. */
export function endShareArbitration(context: RunContext, node: Node): void {
  const { plan, world } = context;
  const stillHoldsLock = every(
    checkStateHasValue(world.witnessHolder, node.id),
    canReachWitness(plan, world, node),
  );
  const because = causeIdsOf(node.membershipStage, stillHoldsLock);
  if (!stillHoldsLock.holds) {
    stopPartition(context, node, because);
    return;
  }
  const values = {
    node: node.id,
    disk: shareIdOf(context),
    tookMs: context.at - node.membershipStageSince,
  };
  const kind = node.membershipStage.value === 'reserved' ? 'quorum-taken' : 'quorum-defended';
  const cause = context.record(kind, node.id, values, { because, rule: 'keep-witness' });
  const members = regroupParticipantsOf(context, node);
  // On Windows Server 2003 too, a node that was absent cannot start alone later (KB 921181).
  if (isAlwaysLocked(plan)) markNonMembersOutdated(context, members, cause);
  completeQuorumDecision(context, node, members, cause);
}

/** Transfers the share from an owner that is leaving cleanly, to avoid arbitration. */
export function transferShareWitness(
  { plan, world }: RunContext,
  node: Node,
  peers: readonly Node[],
  cause: EventId,
): void {
  if (world.witnessHolder.value !== node.id) return;
  const successor = peers.find((peer) => canReachWitness(plan, world, peer).holds);
  if (successor) world.witnessHolder = { value: successor.id, cause };
}

/** The arbitration protocol for a file share or cloud witness, which a node locks. */
export const shareWitnessProtocol: WitnessProtocol = {
  witnessId: shareIdOf,
  isReachable: ({ plan, world }, node) => canReachWitness(plan, world, node),
  checkSchedule: shareWitnessCheckSchedule,
  votesFor: (context, node) =>
    every(
      canReachWitness(context.plan, context.world, node),
      not(isLockedByAnotherNode(context, node)),
      not(isWitnessResourceFailed(context, [node])),
    ),
  holder: ({ world }) => world.witnessHolder,
  arbitratesEachTime: false,
  beginArbitration: beginShareArbitration,
};
