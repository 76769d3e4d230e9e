import { getById } from '#helpers';
import { canReachWitness } from '../../hardware/witness-reachability.ts';
import { firstTickAtOrAfter } from '../../core/kernel/instant.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  canReachAllMembers,
  isServiceResponsive,
  membershipViewCauseIds,
  membershipViewOfNode,
} from '../membership/members.ts';
import { stopClusterServices } from '../membership/stop-service.ts';
import { usesRemoteWitness } from '../../core/witnesses/index.ts';
import { scheduleVoteRecalculation } from './dynamic-quorum.ts';
import { isWitnessAClusterResource } from './failed-share-witness.ts';
import { hasForcedQuorum } from './forced-quorum-state.ts';
import {
  lockShare,
  shareWitnessCheckSchedule,
  shareWitnessProtocol,
} from './file-share-witness.ts';
import { needsWitnessVoteForMajority } from './vote-arithmetic.ts';
import { nodesJoining } from '../membership/joining.ts';
import { partitionOf } from '../partition.ts';

/** Schedules the check that detects the loss or return of a file share witness whose vote is needed. */
export function recheckShareWitness(context: RunContext): void {
  const { plan, world } = context;
  if (!usesRemoteWitness(getQuorumConfig(plan).model)) return;
  const { value } = world.witnessHolder;
  const holder = value === null ? null : getById(world.nodes, value);
  if (holder && lacksRequiredShare(context, holder)) scheduleShareCheck(context, holder);
  if (!hasForcedQuorum(world.nodes)) return;
  const node = world.nodes.find((candidate) => canEndForcedQuorum(context, candidate));
  if (node) scheduleShareCheck(context, node);
}

/**
 * Schedules a check for a node that was hung while another node locked the file share witness. The
 * model assumes that the node then stops, as it would after losing the quorum disk.
 */
export function recheckShareAfterHang(context: RunContext, node: Node): void {
  const { plan, world } = context;
  if (!usesRemoteWitness(plan.quorum?.model)) return;
  const holdsWitness = world.witnessHolder.value === node.id;
  if (holdsWitness || !lacksRequiredShare(context, node)) return;
  scheduleShareCheck(context, node);
}

function scheduleShareCheck(context: RunContext, node: Node): void {
  context.schedule(
    firstTickAtOrAfter(shareWitnessCheckSchedule(context), context.at),
    'share-check-due',
    node,
  );
}

function lacksRequiredShare(context: RunContext, node: Node): boolean {
  const { membershipStage } = node;
  const members = membershipViewOfNode(context, node);
  const { value: holder } = context.world.witnessHolder;
  const joining = nodesJoining(context, node);
  const isHeldByMember = members.some(({ id }) => id === holder);
  return (
    isServiceResponsive(node) &&
    membershipStage.value === 'settled' &&
    !hasForcedQuorum(members) &&
    needsWitnessVoteForMajority(context, [...members, ...joining]) &&
    !(isHeldByMember && canReachWitness(context.plan, context.world, node).holds)
  );
}

/**
 * True if the share's vote would give the node's forced cluster a majority, which ends forced quorum
 * from Windows Server 2008 (dd197500).
 */
function canEndForcedQuorum(context: RunContext, node: Node): boolean {
  const { plan, world } = context;
  const members = membershipViewOfNode(context, node);
  return (
    isWitnessAClusterResource(plan) &&
    isServiceResponsive(node) &&
    hasForcedQuorum(members) &&
    needsWitnessVoteForMajority(context, members) &&
    partitionOf(world, node.partition).witnessState.value === 'there' &&
    shareWitnessProtocol.votesFor(context, node).holds &&
    canReachAllMembers(context, node) &&
    members.every(({ membershipStage }) => membershipStage.value === 'settled')
  );
}

/** Ends forced quorum if the share restores a majority, or stops the members if the share is lost. */
export function checkShareWitness(context: RunContext, node: Node): void {
  if (!canEndForcedQuorum(context, node)) return stopIfRequiredShareLost(context, node);
  const { plan, world } = context;
  const members = membershipViewOfNode(context, node);
  const because = causeIdsOf(
    canReachWitness(plan, world, node),
    partitionOf(world, node.partition).witnessState,
    membershipViewCauseIds(node),
    node.system,
    world.nodes.map(({ service }) => service.cause),
  );
  for (const member of members) member.forced = false;
  lockShare(context, node, members, because);
  scheduleVoteRecalculation(context, node);
}

/** Stops all members if the share is lost while its vote is needed. */
function stopIfRequiredShareLost(context: RunContext, node: Node): void {
  if (!lacksRequiredShare(context, node)) return;
  const reach = canReachWitness(context.plan, context.world, node);
  const { cause } = context.world.witnessHolder;
  const because = causeIdsOf(reach, membershipViewCauseIds(node), cause, node.system);
  stopClusterServices(context, membershipViewOfNode(context, node), 'quorum-lost', because);
}
