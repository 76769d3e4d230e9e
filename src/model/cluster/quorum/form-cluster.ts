import {
  anyOf,
  every,
  conditionResult,
  checkStateHasValue,
  not,
  combinedCauses,
  type ConditionResult,
  type Rule,
} from '../../core/kernel/rule.ts';
import { canStart as canLogOn } from '../../hardware/startup-faults/state.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { largestConnectedSet } from '../membership/fully-connected-nodes.ts';
import {
  isNodeEvictedByPeer,
  mustJoinForcedCluster,
  noReachableMemberCondition,
  readyToStartCondition,
  type ServiceStartContext,
} from '../membership/joining.ts';
import { otherNodesOf } from '../membership/members.ts';
import { canServicesCommunicate } from '../membership/heartbeat-delivery.ts';
import { hasCurrentConfiguration } from './outdated-configuration.ts';
import { isMajority } from './vote-arithmetic.ts';
import { witnessProtocolOf } from './witnesses.ts';

/*
 * Nodes that are waiting to start their cluster service can form a cluster together. Their votes
 * never count towards a running partition until they have joined it.
 */

/**
 * Holds if `other` is waiting to start and could join a cluster formed by `node`. Counting any other
 * vote would form a cluster that loses quorum straight away, and does so again after every restart.
 */
function isReadyToFormWith(context: RunContext, node: Node, other: Node): ConditionResult {
  const { service, autoRestart } = other;
  return every(
    checkStateHasValue(other.system, 'up'),
    checkStateHasValue(service, 'stopped', 'forming'),
    checkStateHasValue(autoRestart, true),
    canServicesCommunicate(context, node, other),
    canLogOn(context.world, other.id, other.id),
    not(isNodeEvictedByPeer(other, node)),
    not(isNodeEvictedByPeer(node, other)),
    not(mustJoinForcedCluster(context, other)),
  );
}

/** Returns the largest fully connected set of peers that are ready to form a cluster. */
export function peersReadyToFormCluster(context: RunContext, node: Node): readonly Node[] {
  const ready = otherNodesOf(context, node).filter(
    (other) => isReadyToFormWith(context, node, other).holds,
  );
  return largestConnectedSet(ready, (a, b) => canServicesCommunicate(context, a, b).holds);
}

/** Holds if the node, the peers waiting to start and the witness together have a vote majority. */
export function hasVotesToFormCluster(context: RunContext, node: Node): ConditionResult {
  const peerChecks = otherNodesOf(context, node).map((other) =>
    isReadyToFormWith(context, node, other),
  );
  const witnessVote = witnessProtocolOf(context, [node])?.votesFor(context, node);
  const hasMajority = isMajority(
    context,
    [node, ...peersReadyToFormCluster(context, node)],
    witnessVote?.holds,
  );
  const allChecks = witnessVote ? [...peerChecks, witnessVote] : peerChecks;
  return conditionResult(hasMajority, combinedCauses(allChecks).causes);
}

/** Holds if a reachable peer is already forming the cluster. */
export function isPeerFormingCluster(context: RunContext, node: Node): ConditionResult {
  return anyOf(otherNodesOf(context, node), (peer) =>
    every(
      checkStateHasValue(peer.service, 'forming'),
      checkStateHasValue(peer.system, 'up'),
      canServicesCommunicate(context, node, peer),
    ),
  );
}

/** A node forms the cluster if enough votes are ready and no reachable peer is forming one. */
export const formMajorityClusterRule: Rule<ServiceStartContext> = {
  name: 'form-cluster',
  conditions: {
    ...readyToStartCondition,
    ...noReachableMemberCondition,
    'enough voters are ready': ({ context, node }) =>
      every(not(isPeerFormingCluster(context, node)), hasVotesToFormCluster(context, node)),
    'a ready node has the newest configuration': ({ context, node }) =>
      hasCurrentConfiguration(context, [node, ...peersReadyToFormCluster(context, node)]),
  },
};
