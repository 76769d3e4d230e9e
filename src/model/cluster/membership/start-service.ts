import { getOrThrow } from '#helpers';
import { canReachDisk } from '../../hardware/reachability.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { firstTickAtOrAfter } from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  evaluateRule,
  eventReasonFromRule,
  combinedCauses,
} from '../../core/kernel/rule.ts';
import {
  networkInterfaceIdOf,
  getQuorumConfig,
  type HeartbeatPair,
  type Plan,
} from '../../core/scenario/plan.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import { canStart as canLogOn } from '../../hardware/startup-faults/state.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { getQuorumDiskState } from '../disks/reservations.ts';
import { describeFailback } from '../groups/failback.ts';
import { scheduleVoteRecalculation } from '../quorum/dynamic-quorum.ts';
import { endForcedQuorumIfMajority } from '../quorum/forced-quorum-state.ts';
import { getQuorumStrategy } from '../quorum/index.ts';
import { takeOverGroups } from '../quorum/complete-quorum-decision.ts';
import { hasVotesToFormCluster, isPeerFormingCluster } from '../quorum/form-cluster.ts';
import { startHeartbeatMonitoring } from './heartbeats.ts';
import {
  isNodeEvictedByPeer,
  isReadyToStart,
  cannotReachAnyMember,
  joinClusterRule,
  forcedQuorumNodeBlockingJoin,
  wouldPeerAdmitNode,
  checkConditionForAnyPeer,
} from './joining.ts';
import { hasLostAllNetworks, isStartBlockedByNetworkLoss } from './lost-networks.ts';
import {
  isServiceResponsive,
  setPeerState,
  membershipViewOfNode,
  canReachClusterService,
  otherNodesOf,
  scheduleMembershipStageEnd,
} from './members.ts';
import { scheduleInterfaceUpdate } from './network-states.ts';
import { stopClusterService } from './stop-service.ts';
import type { ServiceStartBlocker } from './stop-reasons.ts';

/** Schedules attempts to start cluster services. Repeats of a failed attempt are skipped. */
export function recheckClusterServiceStarts(context: RunContext): void {
  let isClusterRunning: boolean | undefined;
  for (const node of context.world.nodes) {
    const { service, system, autoRestart, restartBase } = node;
    if (service.value !== 'stopped' || !autoRestart.value) continue;
    isClusterRunning ??= context.world.nodes.some(isServiceResponsive);
    const isWaiting = hasFoundNoCluster(node) || node.quarantine.value;
    if (system.value === 'up' && (!isWaiting || canStart(context, node, isClusterRunning)))
      scheduleServiceStart(context, node, restartBase);
    else context.cancel('service-start-due', node);
  }
}

/** True if the node could form a cluster, or join one that is running (`isClusterRunning`). */
function canStart(context: RunContext, node: Node, isClusterRunning: boolean): boolean {
  const subject = { context, node };
  if (!canLogOn(context.world, node.id, node.id).holds) return false;
  return (
    (isClusterRunning && evaluateRule(joinClusterRule, subject).holds) ||
    evaluateRule(getQuorumStrategy(context).formRule, subject).holds
  );
}

function scheduleServiceStart(context: RunContext, node: Node, restartBase: number): void {
  const restartSchedule = {
    base: restartBase,
    period: context.parameters.clusterServiceRestartDelay,
  };
  const at = firstTickAtOrAfter(restartSchedule, Math.max(context.at, restartBase));
  context.schedule(at, 'service-start-due', node);
}

/**
 * Starts a cluster service, which joins a running member or else forms the cluster. It cannot start
 * without a required network (event 1553), or if a node with forced quorum does not admit it.
 */
export function startClusterService(context: RunContext, node: Node): void {
  const isBlocked =
    !canLogOn(context.world, node.id, node.id).holds || isStartBlockedByNetworkLoss(context, node);
  if (isBlocked || forcedQuorumNodeBlockingJoin(context, node) !== null)
    return context.schedule(context.at, 'cluster-search-ends', node);
  const subject = { context, node };
  const joinVerdict = evaluateRule(joinClusterRule, subject);
  const rule = joinVerdict.holds ? joinClusterRule : getQuorumStrategy(context).formRule;
  const verdict = joinVerdict.holds ? joinVerdict : evaluateRule(rule, subject);
  // A change on another node at this same time may still allow the service to start.
  if (!verdict.holds) return context.schedule(context.at, 'cluster-search-ends', node);
  const to = joinVerdict.holds ? 'join' : 'form';
  const cause = context.record(
    'cluster-service-started',
    node.id,
    { node: node.id, to },
    eventReasonFromRule(rule, verdict),
  );
  initialiseClusterService(context, node, joinVerdict.holds ? 'joining' : 'forming', cause);
  if (joinVerdict.holds)
    scheduleMembershipStageEnd(
      context,
      node,
      'join-ends',
      context.at + context.parameters.joinDuration,
    );
  else getQuorumStrategy(context).form(context, node, cause);
}

/** Initialises a cluster service that has just started and considers all its peers down. */
export function initialiseClusterService(
  context: RunContext,
  node: Node,
  service: 'joining' | 'forming' | 'running',
  cause: EventId,
): void {
  node.service = { value: service, cause };
  context.cancel('service-start-due', node);
  node.leader = node.id;
  for (const peer of otherNodesOf(context, node)) {
    setPeerState(node, peer, 'down', cause);
    // Discard the missed heartbeats from before the restart.
    startHeartbeatMonitoring(context, node, peer, cause);
  }
  node.peersAwaitingRemoval = [];
  const { plan } = context;
  node.heartbeatBases = plan.internalNetworks.map(
    (network) =>
      context.at +
      getOrThrow(plan.heartbeatOffsets, networkInterfaceIdOf(plan, node.index, network)),
  );
  node.crossSubnetHeartbeatBases = node.heartbeatBases;
}

/** Joins a node to the cluster. If no member admits the node, stops its cluster service. */
export function completeJoin(context: RunContext, node: Node): void {
  const admission = checkConditionForAnyPeer(context, node, wouldPeerAdmitNode);
  const admittingMember = otherNodesOf(context, node).find(
    (peer) => wouldPeerAdmitNode(context, node, peer).holds,
  );
  if (admittingMember === undefined) {
    stopClusterService(context, node, 'join-failed', [node.service.cause, ...admission.causes]);
    return;
  }
  const because = causeIdsOf(node.service, admission);
  const cause = context.record(
    'node-joined',
    node.id,
    { node: node.id },
    { because, rule: joinClusterRule.name, why: describeFailback(context, node) },
  );
  node.service = { value: 'running', cause };
  node.partition = admittingMember.partition;
  node.evicted = admittingMember.evicted;
  // The new node adopts the admitting member's view of the membership, including any hung nodes.
  for (const peer of membershipViewOfNode(context, admittingMember)) {
    setPeerState(node, peer, 'up', cause);
    setPeerState(peer, node, 'up', cause);
    peer.peersAwaitingRemoval = peer.peersAwaitingRemoval.filter((id) => id !== node.id);
    startHeartbeatMonitoring(context, node, peer, cause);
    startHeartbeatMonitoring(context, peer, node, cause);
  }
  const heartbeatPairs = context.plan.pairsByNode[node.index] as readonly HeartbeatPair[];
  scheduleInterfaceUpdate(
    context,
    heartbeatPairs.flatMap(({ heartbeatLinks }) => heartbeatLinks),
  );
  endForcedQuorumIfMajority(context, membershipViewOfNode(context, node));
  takeOverGroups(context, node);
  scheduleVoteRecalculation(context, node);
}

/** True if a node's last attempt to join or form a cluster failed and nothing changed since. */
function hasFoundNoCluster({ service, system, autoRestart, joinFailureEventId }: Node): boolean {
  return (
    service.value === 'stopped' &&
    joinFailureEventId > Math.max(service.cause, system.cause, autoRestart.cause)
  );
}

/**
 * True if the node's state is reported as Joining. From Windows Server 2008, this includes a node
 * that has found no cluster.
 */
export function isReportedAsJoining({ scenario }: Plan, node: Node): boolean {
  const { service, system } = node;
  const isWaitingForCluster = isWindows2008OrLater(scenario.profile) && hasFoundNoCluster(node);
  return service.value === 'joining' || (isWaitingForCluster && system.value === 'up');
}

const isEvicted = (context: RunContext, node: Node): boolean =>
  otherNodesOf(context, node).some(
    (peer) =>
      isNodeEvictedByPeer(node, peer).holds && canReachClusterService(context, node, peer).holds,
  );

function startBlockerOf(context: RunContext, node: Node): ServiceStartBlocker {
  const { plan, world } = context;
  if (!canLogOn(world, node.id, node.id).holds) return 'no-account';
  if (isStartBlockedByNetworkLoss(context, node)) return 'no-network';
  if (!cannotReachAnyMember({ context, node }).holds)
    return isEvicted(context, node) ? 'evicted' : 'not-let-in';
  if (getQuorumConfig(plan).model !== 'disk')
    return hasVotesToFormCluster(context, node).holds ? 'old-configuration' : 'too-few-votes';
  const isQuorumDiskReachable = canReachDisk(plan, world, node, getQuorumDiskState(context)).holds;
  return isQuorumDiskReachable ? 'quorum-disk-held' : 'no-quorum-disk';
}

/**
 * Records that a starting service can neither join a cluster nor get quorum (KB 266274). Later
 * attempts have the same result until something changes, so only the first is recorded.
 */
export function recordClusterNotFound(context: RunContext, node: Node): void {
  const subject = { context, node };
  const readyToStart = isReadyToStart(subject);
  // The quarantine event already explains why a quarantined node cannot join.
  if (!readyToStart.holds || hasFoundNoCluster(node) || node.quarantine.value) return;
  // With majority quorum, the node is admitted as soon as its peer has formed the cluster.
  if (getQuorumConfig(context.plan).model !== 'disk' && isPeerFormingCluster(context, node).holds)
    return;
  const formVerdict = evaluateRule(getQuorumStrategy(context).formRule, subject);
  const causes = [readyToStart, checkConditionForAnyPeer(context, node, wouldPeerAdmitNode)];
  if (!formVerdict.holds) causes.push(formVerdict.result);
  if (isStartBlockedByNetworkLoss(context, node)) causes.push(hasLostAllNetworks(context, node));
  const logOn = canLogOn(context.world, node.id, node.id);
  if (!logOn.holds) causes.push(logOn);
  const { service, system, autoRestart } = node;
  node.joinFailureEventId = context.record(
    'cluster-not-found',
    node.id,
    {
      node: node.id,
      obstacle: startBlockerOf(context, node),
      isRetry: service.cause > Math.max(system.cause, autoRestart.cause),
    },
    { because: causeIdsOf(combinedCauses(causes)), rule: 'seek-cluster' },
  );
}
