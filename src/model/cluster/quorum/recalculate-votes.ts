import { causeIdsOf } from '../../core/kernel/rule.ts';
import { getQuorumConfig } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  isServiceResponsive,
  membershipViewCauseIds,
  membershipViewOfNode,
  canReachAllMembers,
} from '../membership/members.ts';
import { usesDynamicQuorum, dynamicQuorumVoters, nodesWithAssignedVote } from './dynamic-quorum.ts';
import { hasForcedQuorum } from './forced-quorum-state.ts';
import { needsWitnessVoteForMajority } from './vote-arithmetic.ts';
import { hasQuorumVotes } from './votes.ts';
import { partitionOf } from '../partition.ts';
import { ALTERNATE_WITNESS, usesAlternateWitness } from './alternate-witness.ts';

/**
 * Recalculates the votes (dynamic quorum) of a partition that has quorum and a stable membership.
 * `leaving` is a member that is about to leave cleanly and transfers its vote first.
 */
export function recalculateVotes(context: RunContext, node: Node, leaving?: Node): void {
  const { plan, world, at, parameters } = context;
  if (!usesDynamicQuorum(plan) || !isServiceResponsive(node)) return;
  const members = membershipViewOfNode(context, node);
  const isUnsettled = members.some(({ membershipStage }) => membershipStage.value !== 'settled');
  if (isUnsettled || hasForcedQuorum(members) || !hasQuorumVotes(context, members)) return;
  // The update must reach every member, so wait until an unreachable one returns or is removed.
  if (!canReachAllMembers(context, node)) {
    if (!leaving) context.schedule(at + parameters.joinDuration, 'votes-counted-again', node);
    return;
  }
  const staying = members.filter((member) => member !== leaving).map(({ id }) => id);
  const nodes = nodesWithAssignedVote(plan, staying);
  const partition = partitionOf(world, node.partition);
  const { voters, witnessState } = partition;
  // Members that depend on the witness's vote have just locked it, even if no check has noticed its return.
  const hasWitness =
    witnessState.value === 'there' || needsWitnessVoteForMajority(context, members);
  const ownWitness = hasWitness ? getQuorumConfig(plan).witness : null;
  const witness = usesAlternateWitness(world, members) ? ALTERNATE_WITNESS : ownWitness;
  // Keep the votes as they are if one node and a witness remain: they hold two of three votes.
  if (nodes.length === 0 || (nodes.length === 1 && witness !== null)) return;
  const newVoters = dynamicQuorumVoters(plan, nodes, witness);
  for (const member of members) member.knownVoters = newVoters;
  if (newVoters.join() === voters.value.join()) return;
  const leavingCause = leaving?.leaving.cause ?? [];
  const because = causeIdsOf(voters, membershipViewCauseIds(node), witnessState, leavingCause);
  const reason = { because, rule: 'count-again' };
  const recipient = leaving && newVoters.find((id) => !voters.value.includes(id));
  const cause = recipient
    ? context.record('vote-moved', recipient, { from: node.id, to: recipient }, reason)
    : context.record(
        'votes-counted-again',
        node.id,
        { nodes: nodes.join(' '), voters: newVoters.join(' ') },
        reason,
      );
  partition.voters = { value: newVoters, cause };
}
