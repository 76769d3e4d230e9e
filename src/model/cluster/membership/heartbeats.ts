import { canReachOnNetwork } from '../../hardware/reachability.ts';
import {
  INITIAL_EVENT_ID,
  type ValueWithCause,
  type EventId,
} from '../../core/kernel/value-with-cause.ts';
import {
  firstTickAtOrAfter,
  lastTickBeforeTime,
  TASK_PRIORITY,
  type PeriodicSchedule,
} from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  every,
  conditionResultFromEvent,
  checkStateHasValue,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { HeartbeatLink, HeartbeatPair, Plan } from '../../core/scenario/plan.ts';
import { isWindows2016OrLater } from '../../core/scenario/windows-versions.ts';
import type { Node, ReadContext, RunContext } from '../../subsystem.ts';
import {
  crossSubnetDelay,
  crossSubnetThreshold,
  sameSubnetDelay,
  sameSubnetThreshold,
} from '../properties/read.ts';
import {
  haveAllLinksTimedOut,
  heartbeatLinksBetweenNodes,
  heartbeatLinkStateOf,
  isMonitoringHeartbeats,
  heartbeatReceiverOf,
  heartbeatSenderOf,
} from './heartbeat-links.ts';
import { peerStateOf, otherNodesOf } from './members.ts';
import { scheduleInterfaceUpdate } from './network-states.ts';
import { canHeartbeatsPass } from './heartbeat-delivery.ts';

export function heartbeatPeriodFor(
  context: ReadContext,
  { acrossSubnets }: Pick<HeartbeatLink, 'acrossSubnets'>,
): ValueWithCause<number> {
  return acrossSubnets ? crossSubnetDelay(context) : sameSubnetDelay(context);
}

/** Returns the number of missed heartbeats at which a link is considered down (`silent`). */
export function heartbeatThresholdFor(
  context: ReadContext,
  { acrossSubnets }: Pick<HeartbeatLink, 'acrossSubnets'>,
): ValueWithCause<number> {
  return acrossSubnets ? crossSubnetThreshold(context) : sameSubnetThreshold(context);
}

/**
 * Returns how many heartbeat intervals pass between the last heartbeat and the point where `count`
 * are missed. Windows Server 2016 and later wait one more interval: recorded runs show 21 s for a
 * threshold of 20.
 */
export function intervalsUntilHeartbeatMiss({ scenario }: Plan, count: number): number {
  return isWindows2016OrLater(scenario.profile) ? count + 1 : count;
}

function heartbeatScheduleFor(context: RunContext, link: HeartbeatLink): PeriodicSchedule {
  const { heartbeatBases, crossSubnetHeartbeatBases } = heartbeatSenderOf(context, link);
  const base = (link.acrossSubnets ? crossSubnetHeartbeatBases : heartbeatBases)[
    link.networkIndex
  ] as number;
  return { base, period: heartbeatPeriodFor(context, link).value };
}

/** Holds if the node's network driver sends heartbeats. A hung cluster service does not stop it. */
function sendsHeartbeats({ service, system }: Node): ConditionResult {
  const serviceRunning = checkStateHasValue(service, 'running', 'hung');
  return serviceRunning.holds
    ? every(serviceRunning, checkStateHasValue(system, 'up', 'shutting-down'))
    : serviceRunning;
}

function isPathIntact(context: RunContext, link: HeartbeatLink): ConditionResult {
  const { plan, world } = context;
  const from = heartbeatSenderOf(context, link);
  const to = heartbeatReceiverOf(context, link);
  const intact = canReachOnNetwork(plan, world, from, to, link.network);
  return intact.holds ? every(intact, canHeartbeatsPass(context, from, to, link.network)) : intact;
}

/**
 * Holds if the sender sends heartbeats to the receiver. From Windows Server 2008, it sends none to
 * a node that it has declared down, unless that node was hung and has since resumed.
 */
function sendsHeartbeatsTo(
  context: RunContext,
  pair: Pick<HeartbeatPair, 'receiver' | 'sender'>,
): ConditionResult {
  const sending = sendsHeartbeats(heartbeatSenderOf(context, pair));
  if (!sending.holds || context.parameters.countedOutIsAvoided === 0) return sending;
  const receiver = heartbeatReceiverOf(context, pair);
  const peerState = peerStateOf(heartbeatSenderOf(context, pair), receiver);
  const { value, cause } = receiver.system;
  const hasResumed = value === 'up' && cause > peerState.cause;
  return every(
    sending,
    hasResumed ? conditionResultFromEvent(true, cause) : checkStateHasValue(peerState, 'up'),
  );
}

/** Holds if the sender is running and the network path to the receiver is intact. */
export function isSenderReachable(context: RunContext, link: HeartbeatLink): ConditionResult {
  const sending = sendsHeartbeats(heartbeatSenderOf(context, link));
  return sending.holds ? every(sending, isPathIntact(context, link)) : sending;
}

export function areHeartbeatsArriving(context: RunContext, link: HeartbeatLink): ConditionResult {
  const sending = sendsHeartbeatsTo(context, link);
  return sending.holds ? every(sending, isPathIntact(context, link)) : sending;
}

/**
 * Returns the arrival time of the last heartbeat on a link that fails now.
 *
 * If a heartbeat is due at this exact time, an action prevents it, but a later task does not. If
 * only the sender has failed, a heartbeat in transit still arrives, unless the receiver has only
 * just joined.
 */
function lastArrival(context: RunContext, link: HeartbeatLink): number {
  const schedule = heartbeatScheduleFor(context, link);
  const delay = context.parameters.nodeMessageDelay;
  const sentBefore = context.priority > TASK_PRIORITY.action ? context.at + 1 : context.at;
  const hasJustJoined = heartbeatLinkStateOf(context, link).lastHeard === context.at;
  const isInTransit = isPathIntact(context, link).holds && !hasJustJoined;
  return lastTickBeforeTime(schedule, isInTransit ? sentBefore : sentBefore - delay) + delay;
}

/** Reschedules the heartbeat arrivals and timeouts of all nodes after a change of state. */
export function recheckHeartbeats(context: RunContext): void {
  for (const pair of context.plan.pairs)
    if (isMonitoringHeartbeats(context, pair)) recheckPair(context, pair);
}

function recheckPair(context: RunContext, pair: HeartbeatPair): void {
  const sending = sendsHeartbeatsTo(context, pair);
  const isExcluded = sending.holds && hasSenderExcludedReceiver(context, pair);
  for (const link of pair.heartbeatLinks) {
    const intact = sending.holds ? isPathIntact(context, link) : sending;
    if (!intact.holds) startMissingHeartbeats(context, link, intact);
    else if (isExcluded || !heartbeatLinkStateOf(context, link).flowing.value)
      expectHeartbeat(context, link);
  }
  if (haveAllLinksTimedOut(context, pair.heartbeatLinks))
    context.schedule(context.at, 'peer-failure-check', heartbeatReceiverOf(context, pair));
}

function startMissingHeartbeats(
  context: RunContext,
  link: HeartbeatLink,
  arriving: ConditionResult,
): void {
  expectNoHeartbeat(context, link);
  if (!heartbeatLinkStateOf(context, link).flowing.value) return;
  const linkState = heartbeatLinkStateOf(context, link);
  linkState.flowing = { value: false, cause: arriving.causes[0] ?? INITIAL_EVENT_ID };
  linkState.interruptionCauses = arriving.causes;
  linkState.lastHeard = lastArrival(context, link);
  scheduleMissedHeartbeatCheck(context, link, 1);
}

/** True if the sender has declared the receiver down, which its next heartbeat will reveal. */
function hasSenderExcludedReceiver(
  context: RunContext,
  pair: Pick<HeartbeatPair, 'receiver' | 'sender'>,
): boolean {
  return heartbeatSenderOf(context, pair).peers[pair.receiver]?.value === 'down';
}

/** Returns the time at which the next heartbeat arrives, if nothing stops it. */
export function nextHeartbeatArrival(context: RunContext, link: HeartbeatLink): number {
  const sentAt = firstTickAtOrAfter(heartbeatScheduleFor(context, link), context.at);
  return sentAt + context.parameters.nodeMessageDelay;
}

function expectHeartbeat(context: RunContext, link: HeartbeatLink): void {
  // A heartbeat that is already in transit keeps its arrival time.
  if (heartbeatLinkStateOf(context, link).expectedAt >= context.at) return;
  const at = nextHeartbeatArrival(context, link);
  heartbeatLinkStateOf(context, link).expectedAt = at;
  context.schedule(at, 'heartbeat-arrives', link.senderInterface, link.index);
}

function expectNoHeartbeat(context: RunContext, link: HeartbeatLink): void {
  const { expectedAt } = heartbeatLinkStateOf(context, link);
  if (expectedAt >= context.at)
    context.cancel('heartbeat-arrives', link.senderInterface, link.index);
  if (expectedAt >= 0) heartbeatLinkStateOf(context, link).expectedAt = -1;
}

/** Schedules a check for the time at which `count` heartbeats will have been missed. */
function scheduleMissedHeartbeatCheck(
  context: RunContext,
  link: HeartbeatLink,
  count: number,
): void {
  const periods = intervalsUntilHeartbeatMiss(context.plan, count);
  const at =
    heartbeatLinkStateOf(context, link).lastHeard +
    periods * heartbeatPeriodFor(context, link).value;
  context.schedule(
    Math.max(at, context.at),
    'heartbeats-missing',
    link.senderInterface,
    link.index,
  );
}

/** Resets the links from a peer that has just joined, as if no heartbeat had ever been missed. */
export function startHeartbeatMonitoring(
  context: RunContext,
  node: Node,
  peer: Node,
  cause: EventId,
): void {
  const flowing = { value: true, cause };
  const level = { value: 'heard', cause } as const;
  for (const { index } of heartbeatLinksBetweenNodes(context, node, peer))
    context.world.heartbeatLinks[index] = {
      flowing,
      interruptionCauses: [],
      lastHeard: context.at,
      level,
      expectedAt: -1,
    };
}

/** Cancels the heartbeat tasks for a peer that is no longer a member. */
export function stopHeartbeatMonitoring(context: RunContext, node: Node, peer: Node): void {
  for (const link of heartbeatLinksBetweenNodes(context, node, peer)) {
    const linkState = heartbeatLinkStateOf(context, link);
    if (!linkState.flowing.value && linkState.level.value !== 'silent')
      context.cancel('heartbeats-missing', link.senderInterface, link.index);
    expectNoHeartbeat(context, link);
  }
}

export function stopAllHeartbeatMonitoring(context: RunContext, node: Node): void {
  for (const peer of otherNodesOf(context, node)) stopHeartbeatMonitoring(context, node, peer);
}

/** Restarts the heartbeat timeouts after a hang. Heartbeats sent during the hang are lost. */
export function restartHeartbeatMonitoring(context: RunContext, node: Node, cause: EventId): void {
  const pairs = context.plan.pairsByReceiver[node.index] as readonly HeartbeatPair[];
  for (const link of pairs.flatMap(({ heartbeatLinks }) => heartbeatLinks)) {
    const linkState = heartbeatLinkStateOf(context, link);
    linkState.lastHeard = context.at;
    linkState.flowing = { value: false, cause };
    linkState.expectedAt = -1;
    const arriving = areHeartbeatsArriving(context, link);
    linkState.interruptionCauses = arriving.holds ? [cause] : [cause, ...arriving.causes];
    if (!isMonitoringHeartbeats(context, link)) continue;
    if (arriving.holds) expectHeartbeat(context, link);
    // A link that failed before the hang may still be down, so keep counting its misses.
    if (linkState.level.value !== 'silent') scheduleMissedHeartbeatCheck(context, link, 1);
  }
}

/** Returns the heartbeat link with this index, unless its receiver has stopped monitoring it. */
function monitoredLinkAt(context: RunContext, index: number): HeartbeatLink | undefined {
  const link = context.plan.heartbeatLinks[index];
  return link && isMonitoringHeartbeats(context, link) ? link : undefined;
}

/**
 * Handles a heartbeat that arrives after some were missed. No event is recorded unless contact had
 * been lost. If the sender has declared the receiver down in the meantime, the receiver now finds
 * out.
 */
export function handleHeartbeatResumed(context: RunContext, _sender: number, index: number): void {
  const link = monitoredLinkAt(context, index);
  if (!link) return;
  const { senderInterface } = link;
  const node = heartbeatReceiverOf(context, link);
  const peer = heartbeatSenderOf(context, link);
  const linkState = heartbeatLinkStateOf(context, link);
  const arriving = areHeartbeatsArriving(context, link);
  const isLinkHealthy = linkState.flowing.value && linkState.level.value === 'heard';
  if (!arriving.holds || (isLinkHealthy && !hasSenderExcludedReceiver(context, link))) return;
  context.cancel('heartbeats-missing', senderInterface, index);
  const wasLost = linkState.level.value === 'lost' || linkState.level.value === 'silent';
  const cause = wasLost
    ? context.record(
        'contact-restored',
        senderInterface.id,
        { by: link.node, node: link.peer, network: link.network },
        { because: causeIdsOf(arriving, linkState.level), rule: 'hear-again' },
      )
    : peerStateOf(node, peer).cause;
  // Interface states are not updated while all links to a peer are down, so update them now.
  if (wasLost) scheduleInterfaceUpdate(context, heartbeatLinksBetweenNodes(context, node, peer));
  linkState.flowing = { value: true, cause };
  linkState.level = { value: 'heard', cause };
  if (hasSenderExcludedReceiver(context, link))
    context.schedule(context.at, 'peer-failure-check', node);
}

/** Handles a link's first missed heartbeat, its loss of contact, or reaching the threshold. */
export function handleMissedHeartbeats(context: RunContext, _sender: number, index: number): void {
  const link = monitoredLinkAt(context, index);
  if (!link || heartbeatLinkStateOf(context, link).flowing.value) return;
  const senderInterface = link.senderInterface.id;
  const threshold = heartbeatThresholdFor(context, link).value;
  const contactLostThreshold = Math.min(
    context.parameters.missedHeartbeatsUntilContactLost,
    threshold,
  );
  const linkState = heartbeatLinkStateOf(context, link);
  const period = heartbeatPeriodFor(context, link);
  const periods = Math.floor((context.at - linkState.lastHeard) / period.value);
  const missed = periods - intervalsUntilHeartbeatMiss(context.plan, 0);
  if (missed < 1) return;
  if (missed >= threshold) {
    linkState.level = { value: 'silent', cause: linkState.level.cause };
    const node = heartbeatReceiverOf(context, link);
    // A peer is declared down only if its heartbeats are missing on every network.
    if (
      haveAllLinksTimedOut(
        context,
        heartbeatLinksBetweenNodes(context, node, heartbeatSenderOf(context, link)),
      )
    )
      context.schedule(context.at, 'peer-failure-check', node);
    return;
  }
  // The threshold may have been raised since this task was scheduled.
  if (linkState.level.value === 'lost')
    return scheduleMissedHeartbeatCheck(context, link, threshold);
  if (linkState.level.value === 'missed' && missed < contactLostThreshold)
    return scheduleMissedHeartbeatCheck(context, link, contactLostThreshold);
  const values = { by: link.node, node: link.peer, network: link.network };
  const node = heartbeatReceiverOf(context, link);
  const because = causeIdsOf(
    linkState.interruptionCauses,
    linkState.level,
    node.service,
    peerStateOf(node, heartbeatSenderOf(context, link)),
    period,
  );
  if (missed < contactLostThreshold) {
    const reason = { because, rule: 'miss-a-heartbeat' };
    const cause = context.record('heartbeat-missed', senderInterface, values, reason);
    linkState.level = { value: 'missed', cause };
    scheduleMissedHeartbeatCheck(context, link, contactLostThreshold);
  } else {
    const silentMs = context.at - linkState.lastHeard;
    const reason = { because, rule: 'lose-contact' };
    const cause = context.record(
      'contact-lost',
      senderInterface,
      { ...values, missed, silentMs },
      reason,
    );
    linkState.level = { value: 'lost', cause };
    scheduleMissedHeartbeatCheck(context, link, threshold);
    scheduleInterfaceUpdate(context, [link]);
  }
}

interface HeartbeatIntervals {
  readonly sameSubnet: number;
  readonly crossSubnet: number;
}

export function heartbeatIntervalsOf(context: RunContext): HeartbeatIntervals {
  return {
    sameSubnet: sameSubnetDelay(context).value,
    crossSubnet: crossSubnetDelay(context).value,
  };
}

/**
 * Applies changed heartbeat settings. Each sender uses them from its next heartbeat. A link that is
 * already missing heartbeats uses them from its next missed heartbeat.
 */
export function applyHeartbeatSettings(
  context: RunContext,
  previousIntervals: HeartbeatIntervals,
): void {
  for (const node of context.world.nodes) {
    node.heartbeatBases = advanceHeartbeatBases(
      context,
      node.heartbeatBases,
      previousIntervals.sameSubnet,
    );
    node.crossSubnetHeartbeatBases = advanceHeartbeatBases(
      context,
      node.crossSubnetHeartbeatBases,
      previousIntervals.crossSubnet,
    );
  }
  for (const link of context.plan.heartbeatLinks)
    if (isMonitoringHeartbeats(context, link))
      rescheduleMissedHeartbeatCheck(context, link, previousIntervals);
}

function advanceHeartbeatBases(
  { at }: RunContext,
  bases: readonly number[],
  period: number,
): readonly number[] {
  return bases.map((base) => Math.max(base, firstTickAtOrAfter({ base, period }, at + 1)));
}

/** Reschedules a link's timeout, but no earlier than the next missed heartbeat. */
function rescheduleMissedHeartbeatCheck(
  context: RunContext,
  link: HeartbeatLink,
  previousIntervals: HeartbeatIntervals,
): void {
  const { flowing, level, lastHeard } = heartbeatLinkStateOf(context, link);
  if (flowing.value || (level.value !== 'missed' && level.value !== 'lost')) return;
  const period = link.acrossSubnets ? previousIntervals.crossSubnet : previousIntervals.sameSubnet;
  const nextMissAt = firstTickAtOrAfter({ base: lastHeard, period }, context.at);
  const threshold = heartbeatThresholdFor(context, link).value;
  const contactLostThreshold = Math.min(
    context.parameters.missedHeartbeatsUntilContactLost,
    threshold,
  );
  const count = level.value === 'lost' ? threshold : contactLostThreshold;
  const dueAt =
    lastHeard +
    intervalsUntilHeartbeatMiss(context.plan, count) * heartbeatPeriodFor(context, link).value;
  context.schedule(
    Math.max(nextMissAt, dueAt),
    'heartbeats-missing',
    link.senderInterface,
    link.index,
  );
}
