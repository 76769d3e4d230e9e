import { getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  checkConditionForEveryItem,
  conditionResultFromEvent,
  checkStateHasValue,
  evaluateRule,
  CONDITION_NOT_MET,
  eventReasonFromRule,
  type Conditions,
  type Rule,
} from '../../core/kernel/rule.ts';
import type { HeartbeatPair } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { canReachOnNetwork } from '../../hardware/reachability.ts';
import {
  haveAllLinksTimedOut,
  heartbeatLinksBetweenNodes,
  heartbeatLinkStateOf,
  heartbeatSenderOf,
  heartbeatThresholdReached,
} from './heartbeat-links.ts';
import {
  heartbeatPeriodFor,
  stopHeartbeatMonitoring,
  heartbeatThresholdFor,
} from './heartbeats.ts';
import { checkServiceResponsive, setPeerState, peerStateOf } from './members.ts';
import { beginRegroup, isConnectedToLeader } from './regroup.ts';

interface PeerContext {
  readonly context: RunContext;
  readonly node: Node;
  readonly peer: Node;
}

const observerIsActive: Conditions<PeerContext> = {
  'the node’s cluster service is responsive': ({ node }) => checkServiceResponsive(node),
};

const peerIsMember: Conditions<PeerContext> = {
  'the peer is a member': ({ node, peer }) => checkStateHasValue(peerStateOf(node, peer), 'up'),
};

/**
 * A node is declared down when it reaches the missed heartbeat threshold on every network that the
 * cluster can use between nodes (KB 892422). Missed heartbeats on only one of two networks are not
 * enough.
 */
const declareDownRule: Rule<PeerContext> = {
  name: 'declare-node-down',
  conditions: {
    ...observerIsActive,
    ...peerIsMember,
    'the heartbeat threshold is reached on every network': ({ context, node, peer }) =>
      checkConditionForEveryItem(heartbeatLinksBetweenNodes(context, node, peer), (link) =>
        heartbeatThresholdReached(context, link),
      ),
  },
};

/**
 * A node regroups when it hears from a peer that has declared it down. Arbitration continues even
 * if heartbeats return, and only one of the two nodes wins it.
 */
const regroupIfExcludedRule: Rule<PeerContext> = {
  name: 'heed-exclusion',
  conditions: {
    ...observerIsActive,
    ...peerIsMember,
    'the peer has declared the node down': ({ node, peer }) =>
      checkStateHasValue(peerStateOf(peer, node), 'down'),
    'the node receives heartbeats from the peer': ({ context, node, peer }) => {
      const { plan, world } = context;
      const activeLink = heartbeatLinksBetweenNodes(context, node, peer)
        .filter(({ network }) => canReachOnNetwork(plan, world, peer, node, network).holds)
        .map((link) => heartbeatLinkStateOf(context, link))
        .find(({ flowing }) => flowing.value);
      return activeLink
        ? conditionResultFromEvent(true, activeLink.level.cause)
        : CONDITION_NOT_MET;
    },
  },
};

/** Starts a new regroup if a node went down while the members were still agreeing on quorum. */
const repeatRegroupRule: Rule<PeerContext> = {
  name: 'regroup',
  conditions: {
    ...observerIsActive,
    'the node’s membership is stable': ({ node }) =>
      checkStateHasValue(node.membershipStage, 'settled'),
    'the peer is declared down': ({ node, peer }) =>
      checkStateHasValue(peerStateOf(node, peer), 'down'),
  },
};

/** Declares peers down at the missed heartbeat threshold, and starts a regroup if needed. */
export function declareUnreachablePeersDown(context: RunContext, node: Node): void {
  for (const pair of context.plan.pairsByReceiver[node.index] as readonly HeartbeatPair[]) {
    const peer = heartbeatSenderOf(context, pair);
    if (peerStateOf(node, peer).value === 'down') continue;
    // For speed, evaluate the rule only for peers that have reached the heartbeat threshold.
    const verdict =
      haveAllLinksTimedOut(context, pair.heartbeatLinks) &&
      evaluateRule(declareDownRule, { context, node, peer });
    if (verdict && verdict.holds) declareDown(context, node, peer, verdict.because);
    else regroupIfExcluded(context, node, peer);
  }
  for (const missingId of node.peersAwaitingRemoval) {
    const peer = getById(context.world.nodes, missingId);
    const verdict = evaluateRule(repeatRegroupRule, { context, node, peer });
    if (verdict.holds) beginRegroup(context, node, eventReasonFromRule(repeatRegroupRule, verdict));
  }
}

/**
 * True if a node that has lost a peer may start a regroup. If another node is already leading a
 * regroup or quorum decision, the node waits until that leader finishes or fails. It waits even if
 * the leader is reachable only through other nodes.
 */
function canStartRegroup(context: RunContext, node: Node, lostPeer: Node): boolean {
  if (node.membershipStage.value === 'settled') return true;
  const leader = getById(context.world.nodes, node.leader);
  const hasLeader =
    leader !== lostPeer && (leader === node || peerStateOf(node, leader).value === 'up');
  return !hasLeader && !isConnectedToLeader(context, node);
}

function declareDown(
  context: RunContext,
  node: Node,
  peer: Node,
  because: readonly EventId[],
): void {
  const heartbeatLinks = heartbeatLinksBetweenNodes(context, node, peer);
  const lastHeartbeatTimes = heartbeatLinks.map(
    (heartbeatLink) => heartbeatLinkStateOf(context, heartbeatLink).lastHeard,
  );
  const [link] = heartbeatLinks;
  if (!link) return;
  const threshold = heartbeatThresholdFor(context, link);
  const silentMs = context.at - Math.max(...lastHeartbeatTimes);
  const hasReachedThreshold = heartbeatLinks.every(
    (heartbeatLink) => heartbeatLinkStateOf(context, heartbeatLink).level.value === 'silent',
  );
  const missed = hasReachedThreshold ? threshold.value : 0;
  const values = { by: node.id, node: peer.id, missed, silentMs };
  const causeIds = causeIdsOf(because, threshold, heartbeatPeriodFor(context, link));
  const reason = { because: causeIds, rule: declareDownRule.name };
  const cause = context.record('node-declared-down', peer.id, values, reason);
  markPeerMissing(context, node, peer, cause);
  if (canStartRegroup(context, node, peer))
    beginRegroup(context, node, { because: [cause], rule: 'regroup' });
}

function regroupIfExcluded(context: RunContext, node: Node, peer: Node): void {
  if (peerStateOf(peer, node).value === 'up' || !canStartRegroup(context, node, peer)) return;
  const verdict = evaluateRule(regroupIfExcludedRule, { context, node, peer });
  if (!verdict.holds) return;
  const cause = beginRegroup(context, node, eventReasonFromRule(regroupIfExcludedRule, verdict));
  markPeerMissing(context, node, peer, cause);
}

/** Marks a peer as down. Only this node knows that until a regroup confirms it. */
function markPeerMissing(context: RunContext, node: Node, peer: Node, cause: EventId): void {
  setPeerState(node, peer, 'down', cause);
  node.peersAwaitingRemoval = [...node.peersAwaitingRemoval, peer.id];
  stopHeartbeatMonitoring(context, node, peer);
}
