import { getOrThrow } from '#helpers';
import { finishDiskCheck } from '../../hardware/disk-checks/chkdsk.ts';
import { canReachStorageArray, canReachDisk } from '../../hardware/reachability.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  every,
  checkStateHasValue,
  evaluateRule,
  not,
  combinedCauses,
  type Conditions,
  type Rule,
} from '../../core/kernel/rule.ts';
import { quorumDiskOf, getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { startChkdskIfNeeded } from '../disks/chkdsk.ts';
import {
  hasPersistentReservations,
  isReservationRenewedByOtherNode,
  scheduleReservationRenewal,
  getQuorumDiskState,
  resetScsiBus,
  takeReservation,
} from '../disks/reservations.ts';
import { rankClusterGroupOwners } from '../groups/owners.ts';
import {
  noReachableMemberCondition,
  readyToStartCondition,
  type ServiceStartContext,
} from '../membership/joining.ts';
import { isUnreachableByClients } from '../membership/lost-networks.ts';
import { takeoverDelayOf } from '../membership/takeover-delay.ts';
import {
  checkServiceResponsive,
  setMembershipProtocolStage,
  regroupParticipantsOf,
  scheduleMembershipStageEnd,
} from '../membership/members.ts';
import { stopClusterServices } from '../membership/stop-service.ts';
import { getGroupState } from '../partition.ts';
import { otherAvailableMembers, type QuorumStrategy, type WitnessProtocol } from './strategy.ts';
import {
  assignQuorumDisk,
  completeQuorumDecision,
  cancelQuorumGroupMove,
} from './complete-quorum-decision.ts';
import { adoptPartition } from './forced-quorum-partitions.ts';

const REACHES_DISK_CONDITION = 'the node can reach the quorum disk';

const reachesQuorumDisk: Conditions<ServiceStartContext> = {
  [REACHES_DISK_CONDITION]: ({ context, node }) =>
    canReachDisk(context.plan, context.world, node, getQuorumDiskState(context)),
};

/** A challenger reserves the disk 7 s after its bus reset, if the disk is free (KB 309186). */
export const reserveQuorumDiskRule: Rule<ServiceStartContext> = {
  name: 'reserve-quorum',
  conditions: {
    ...reachesQuorumDisk,
    'no other node has renewed the reservation': ({ context, node }) =>
      checkStateHasValue(getQuorumDiskState(context).reservation, null, node.id),
  },
};

/** A challenging node takes the disk if the owner has not removed its SCSI-3 reservation key. */
const preemptRule: Rule<ServiceStartContext> = {
  name: 'pre-empt-quorum',
  conditions: {
    ...reachesQuorumDisk,
    'the node’s key is still registered, or the node now owns the disk'(startContext) {
      const { context, node } = startContext;
      const ownsDisk = checkStateHasValue(getQuorumDiskState(context).renewer, node.id);
      return ownsDisk.holds ? ownsDisk : checkStateHasValue(node.reservationKey, 'registered');
    },
  },
};

function reserveRuleFor(context: RunContext): Rule<ServiceStartContext> {
  return hasPersistentReservations(context.plan) ? preemptRule : reserveQuorumDiskRule;
}

/** The node that wins arbitration has the quorum disk online 10 s after its reset (KB 309186). */
const takeQuorumDiskRule: Rule<ServiceStartContext> = {
  name: 'take-quorum',
  conditions: {
    ...reachesQuorumDisk,
    'no other node holds the reservation': ({ context, node }) =>
      checkStateHasValue(getQuorumDiskState(context).reservation, node.id, null),
    'the node renews the reservation': ({ context, node }) =>
      checkStateHasValue(getQuorumDiskState(context).renewer, node.id),
  },
};

/**
 * Starts arbitration for the quorum disk. The partition that contains the disk's owner defends it,
 * and the others challenge. On Windows Server 2003, a challenger resets the bus, which clears every
 * reservation. On Windows Server 2008, it registers a key alongside the owner's.
 */
function beginArbitration(
  context: RunContext,
  leader: Node,
  members: readonly Node[],
  because: readonly EventId[],
): void {
  const { renewer } = getQuorumDiskState(context);
  const { group } = getQuorumConfig(context.plan);
  const ownerCauses = group ? [getGroupState(context.world, group).owner.cause] : [];
  const causes = causeIdsOf(because, renewer, ownerCauses);
  const defender = members.find(
    (node) => node.id === renewer.value && checkServiceResponsive(node).holds,
  );
  if (defender === undefined) challenge(context, leader, members, causes);
  else defend(context, defender, members, causes);
}

function describeDefence(context: RunContext, node: Node): string {
  if (hasPersistentReservations(context.plan))
    return `To keep the disk, ${node.id} removes any reservation key that another node registers.`;
  if (!isUnreachableByClients(context, node).holds)
    return `${node.id} repeatedly renews its SCSI reservation on the disk.`;
  return context.parameters.disconnectedOwnerGivesWay === 1
    ? `Clients cannot reach ${node.id}, so it keeps the disk only if clients cannot reach a challenger either.`
    : `Clients cannot reach ${node.id}, but it keeps renewing its SCSI reservation during the arbitration. Windows 2000 behaves this way.`;
}

function defend(
  context: RunContext,
  node: Node,
  members: readonly Node[],
  because: readonly EventId[],
): void {
  const disk = getQuorumDiskState(context);
  const waitMs = context.parameters.arbitrationReserveDelay + takeoverDelayOf(context, members);
  const reason = { because, rule: 'defend-quorum', why: describeDefence(context, node) };
  const cause = context.record(
    'quorum-defence-started',
    node.id,
    { node: node.id, disk: disk.id, waitMs },
    reason,
  );
  setMembershipProtocolStage(members, node, 'defending', cause);
  cancelQuorumGroupMove(context, node, cause);
  node.membershipStageSince = context.at;
  scheduleMembershipStageEnd(context, node, 'disk-arbitration-ends', context.at + waitMs);
}

/**
 * Starts a challenge for the quorum disk. The first candidate that can reach the disk acts for its
 * whole partition (assumption).
 */
function challenge(
  context: RunContext,
  leader: Node,
  members: readonly Node[],
  because: readonly EventId[],
): void {
  const { plan, world, parameters } = context;
  const disk = getQuorumDiskState(context);
  const group = getGroupState(world, getOrThrow(plan.resourceOfDisk, disk.id).group);
  const ranking = rankClusterGroupOwners(context, group, members);
  const storageChecks = ranking.nodes.map((node) => canReachStorageArray(plan, world, node));
  const challengerIndex = Math.max(
    0,
    storageChecks.findIndex(({ holds }) => holds),
  );
  const node = ranking.nodes[challengerIndex] ?? leader;
  const storageCauses = combinedCauses(storageChecks.slice(0, challengerIndex + 1));
  const waitMs = parameters.arbitrationReserveDelay;
  const isPersistent = hasPersistentReservations(context.plan);
  const by = isPersistent ? 'registration' : 'reset';
  const reason = {
    because: causeIdsOf(because, ranking.causes, storageCauses),
    rule: 'challenge-quorum',
  };
  const cause = context.record(
    'quorum-challenged',
    node.id,
    { node: node.id, disk: disk.id, waitMs, by },
    reason,
  );
  setMembershipProtocolStage(members, node, 'challenging', cause);
  node.membershipStageSince = context.at;
  if (isPersistent) registerKey(context, node, cause);
  else resetScsiBus(context, node, cause);
  scheduleMembershipStageEnd(context, node, 'disk-reserve-due', context.at + waitMs);
}

/** Registers a challenger's reservation key, which a running owner removes at its next check. */
function registerKey(context: RunContext, node: Node, cause: EventId): void {
  const disk = getQuorumDiskState(context);
  if (!canReachDisk(context.plan, context.world, node, disk).holds) return;
  node.reservationKey = { value: 'registered', cause };
  if (disk.renewer.value !== null) scheduleReservationRenewal(context, disk, context.at + 1);
}

/** Makes a node try to reserve the quorum disk. On failure, its side of the cluster stops. */
export function tryToReserveQuorumDisk(context: RunContext, node: Node): void {
  const disk = getQuorumDiskState(context);
  const rule = reserveRuleFor(context);
  const verdict = evaluateRule(rule, { context, node });
  if (!verdict.holds) {
    const reason = verdict.condition === REACHES_DISK_CONDITION ? 'unreachable' : 'held';
    return loseArbitration(context, node, reason, verdict.result.causes);
  }
  if (hasArbitrationTimedOut(context, node)) return loseArbitration(context, node, 'too-late', []);
  const reason = { because: causeIdsOf(node.membershipStage, verdict.because), rule: rule.name };
  const values = { node: node.id, disk: disk.id };
  const cause = context.record('quorum-reserved', node.id, values, reason);
  takeReservation(context, node, disk, cause);
  setMembershipProtocolStage(regroupParticipantsOf(context, node), node, 'reserved', cause);
  const { arbitrationReserveDelay, arbitrationTimeMax, arbitrationOnlineDelay } =
    context.parameters;
  const margin = takeoverDelayOf(context, regroupParticipantsOf(context, node));
  const requiredWaitMs = Math.max(arbitrationOnlineDelay, arbitrationReserveDelay + margin);
  const waitMs = Math.min(requiredWaitMs, arbitrationTimeMax);
  const chkdskMs = startChkdskIfNeeded(context, disk, node, cause);
  const endsAt = Math.max(context.at, node.membershipStageSince + waitMs) + chkdskMs;
  scheduleMembershipStageEnd(context, node, 'disk-arbitration-ends', endsAt);
}

/** True if the challenger has not brought the disk online within QuorumArbitrationTimeMax. */
function hasArbitrationTimedOut(context: RunContext, node: Node): boolean {
  const { arbitrationOnlineDelay, arbitrationTimeMax } = context.parameters;
  const { membershipStage, membershipStageSince } = node;
  const isChallenger = membershipStage.value !== 'defending';
  const tookMs = context.at - membershipStageSince;
  return isChallenger && tookMs >= arbitrationTimeMax && tookMs < arbitrationOnlineDelay;
}

function describeLostChallenge(context: RunContext, node: Node): string {
  const holder = getQuorumDiskState(context).renewer.value ?? 'Another node';
  if (!hasPersistentReservations(context.plan))
    return `${holder} reserved the disk before ${node.id} could claim it.`;
  switch (node.reservationKey.value) {
    case 'removed-by-owner':
      return `The node that owns the disk was still running, so it removed ${node.id}’s reservation key.`;
    case 'removed-by-winner':
      return `${holder} reserved the disk first and removed the reservation keys of all other nodes.`;
    default:
      return `${node.id} has no reservation key registered on the disk.`;
  }
}

function loseArbitration(
  context: RunContext,
  node: Node,
  reason: 'held' | 'unreachable' | 'too-late',
  because: readonly EventId[],
): void {
  const disk = getQuorumDiskState(context);
  const holder = reason === 'held' ? disk.renewer.value : null;
  const cause = context.record(
    'quorum-reserve-refused',
    node.id,
    { node: node.id, disk: disk.id, reason, holder },
    {
      because: causeIdsOf(node.membershipStage, because),
      rule: reserveRuleFor(context).name,
      why: reason === 'held' ? describeLostChallenge(context, node) : '',
    },
  );
  const isForming = node.service.value === 'forming';
  const stopReason = isForming ? 'form-failed' : 'arbitration-lost';
  const stopTrigger = isForming && reason === 'unreachable' ? 'no-quorum-disk' : undefined;
  stopClusterServices(
    context,
    regroupParticipantsOf(context, node),
    stopReason,
    [cause],
    stopTrigger,
  );
}

/** Ends arbitration. The node gains quorum if it still holds the reservation. */
export function endDiskArbitration(context: RunContext, node: Node): void {
  if (hasArbitrationTimedOut(context, node)) return loseArbitration(context, node, 'too-late', []);
  const members = regroupParticipantsOf(context, node);
  const disk = getQuorumDiskState(context);
  const verdict = evaluateRule(takeQuorumDiskRule, { context, node });
  if (!verdict.holds) {
    const because = causeIdsOf(node.membershipStage, verdict.result);
    stopClusterServices(context, members, 'quorum-lost', because);
    return;
  }
  finishDiskCheck(context, disk);
  const kind = node.membershipStage.value === 'defending' ? 'quorum-defended' : 'quorum-taken';
  const values = { node: node.id, disk: disk.id, tookMs: context.at - node.membershipStageSince };
  const because = causeIdsOf(node.membershipStage, verdict.because, disk.check);
  const cause = context.record(kind, node.id, values, { because, rule: takeQuorumDiskRule.name });
  completeQuorumDecision(context, node, members, cause);
  assignQuorumDisk(context, node, cause);
}

/** A node that finds no members forms the cluster if it can get the quorum disk. */
const formRule: Rule<ServiceStartContext> = {
  name: 'form-cluster',
  conditions: {
    ...readyToStartCondition,
    ...reachesQuorumDisk,
    'no node owns the disk': ({ context }) =>
      checkStateHasValue(getQuorumDiskState(context).renewer, null),
    ...noReachableMemberCondition,
  },
};

/** Disk-only quorum: the nodes that hold the quorum disk stay online, however few they are. */
export const diskOnlyQuorum: QuorumStrategy = {
  beginDecision: beginArbitration,
  formRule,
  form(context, node, cause) {
    // The quorum disk has the main configuration, unless a node with forced quorum is using it.
    const isForced = context.world.nodes.some(({ forced, partition }) => forced && partition === 0);
    adoptPartition(context, node, isForced ? node.partition : 0, cause);
    beginArbitration(context, node, [node], [cause]);
  },
  memberLeft(context, left, cause) {
    const members = otherAvailableMembers(context, left);
    const [leader] = members;
    if (leader) completeQuorumDecision(context, leader, members, cause);
  },
  memberResumed: () => undefined,
  nodesToStopOnDiskLoss: ({ parameters }, node) =>
    parameters.lostQuorumReservationStopsService === 1 ? [node] : null,
};

/** The arbitration protocol for a disk witness (Windows Server 2008), which a node reserves. */
export const diskWitnessProtocol: WitnessProtocol = {
  witnessId: ({ plan }) => quorumDiskOf(plan),
  isReachable: (context, node) =>
    canReachDisk(context.plan, context.world, node, getQuorumDiskState(context)),
  checkSchedule: ({ plan, parameters }) => ({
    base: getOrThrow(plan.renewalOffsets, quorumDiskOf(plan)),
    period: parameters.reservationRenewalPeriod,
  }),
  votesFor(context, node) {
    const disk = getQuorumDiskState(context);
    const reach = canReachDisk(context.plan, context.world, node, disk);
    return every(reach, not(isReservationRenewedByOtherNode(context, node, disk)));
  },
  holder: (context) => getQuorumDiskState(context).renewer,
  arbitratesEachTime: true,
  beginArbitration: (context, leader, members, cause) =>
    beginArbitration(context, leader, members, [cause]),
};
