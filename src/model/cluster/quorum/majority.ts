import { canReachDisk } from '../../hardware/reachability.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { getQuorumDiskState } from '../disks/reservations.ts';
import {
  getResponsiveMembers,
  membershipViewOfNode,
  regroupParticipantsOf,
} from '../membership/members.ts';
import { takeoverDelayOf } from '../membership/takeover-delay.ts';
import { hasForcedQuorum } from './forced-quorum-state.ts';
import { adoptPartition } from './forced-quorum-partitions.ts';
import { otherAvailableMembers, type QuorumStrategy } from './strategy.ts';
import { completeQuorumDecision } from './complete-quorum-decision.ts';
import { recheckShareAfterHang } from './share-witness-check.ts';
import {
  hasVotesToFormCluster,
  formMajorityClusterRule,
  peersReadyToFormCluster,
} from './form-cluster.ts';
import { isMajority, needsWitnessVoteForMajority } from './vote-arithmetic.ts';
import {
  countVotes,
  hasQuorumVotes,
  recordVoteCount,
  causeEventsOfAbsentNodes,
  waitForMinorityToStop,
} from './votes.ts';
import { witnessProtocolOf } from './witnesses.ts';
import { nodeWithNewestPartition } from '../partition.ts';
import { canServicesCommunicate } from '../membership/heartbeat-delivery.ts';

/** True if the node leads a quorum decision that has counted the votes but is not yet final. */
function isSettlingVotes({ membershipStage, leader, id }: Node): boolean {
  return (
    leader === id && membershipStage.value !== 'settled' && membershipStage.value !== 'regrouping'
  );
}

/** Recounts the votes if a member whose vote was needed leaves before quorum is confirmed. */
function recountAfterDeparture(context: RunContext, departedNode: Node, cause: EventId): void {
  for (const leader of getResponsiveMembers(context, departedNode.partition).filter(
    isSettlingVotes,
  )) {
    if (!canServicesCommunicate(context, departedNode, leader).holds) continue;
    const members = regroupParticipantsOf(context, leader);
    const isArbitrating = leader.membershipStage.value !== 'counting';
    const hasMajority = isMajority(context, members, isArbitrating);
    if (hasMajority || hasForcedQuorum(members)) continue;
    context.cancel(leader.stageTask, leader);
    countVotes(context, leader, members, [cause, ...causeEventsOfAbsentNodes(context, members)]);
  }
}

/** Forms the cluster, after arbitrating for a disk witness or for a needed file share vote. */
function formMajorityCluster(context: RunContext, node: Node, cause: EventId): void {
  const { plan, world } = context;
  const formingNodes = [node, ...peersReadyToFormCluster(context, node)];
  const { partition, evicted } = nodeWithNewestPartition(world, formingNodes) ?? node;
  node.evicted = evicted;
  adoptPartition(context, node, partition, cause);
  const hasMajority = isMajority(context, formingNodes);
  const because = causeIdsOf(cause, hasVotesToFormCluster(context, node));
  const countEventId = recordVoteCount(
    context,
    node,
    formingNodes,
    hasMajority ? 'not-needed' : 'needed',
    because,
  );
  const witness = witnessProtocolOf(context, [node]);
  if (witness?.arbitratesEachTime) {
    const disk = getQuorumDiskState(context);
    if (canReachDisk(plan, world, node, disk).holds)
      return witness.beginArbitration(context, node, [node], cause);
  }
  if (witness && !hasMajority) return witness.beginArbitration(context, node, [node], countEventId);
  if (plan.scenario.witness && witness?.votesFor(context, node).holds)
    world.witnessHolder = { value: node.id, cause: countEventId };
  // After a quick restart, an unreachable part of the cluster may still count these nodes' votes.
  if (getResponsiveMembers(context, node.partition).length > 0)
    return waitForMinorityToStop(
      context,
      node,
      [node],
      countEventId,
      takeoverDelayOf(context, formingNodes),
    );
  node.membershipStage = { value: 'counting', cause: countEventId };
  completeQuorumDecision(context, node, [node], countEventId);
}

/** Majority quorum: each node has one vote, as does a disk or file share witness. */
export const majorityQuorum: QuorumStrategy = {
  beginDecision: countVotes,
  formRule: formMajorityClusterRule,
  form: formMajorityCluster,
  memberLeft(context, departedNode, cause) {
    recountAfterDeparture(context, departedNode, cause);
    const members = otherAvailableMembers(context, departedNode);
    const [leader] = members;
    if (!leader) return;
    const lacksMajority = !isMajority(context, members);
    const mustArbitrate = lacksMajority && witnessProtocolOf(context, members)?.arbitratesEachTime;
    if (!mustArbitrate && hasQuorumVotes(context, members))
      completeQuorumDecision(context, leader, members, cause);
    else
      countVotes(context, leader, members, [cause, ...causeEventsOfAbsentNodes(context, members)]);
  },
  memberResumed(context, node) {
    recheckShareAfterHang(context, node);
    context.schedule(context.at + context.parameters.joinDuration, 'voter-join-check', node);
  },
  nodesToStopOnDiskLoss(context, node) {
    const members = membershipViewOfNode(context, node);
    return needsWitnessVoteForMajority(context, members) && !hasForcedQuorum(members)
      ? members
      : null;
  },
};
