import {
  INITIAL_EVENT_ID,
  type ValueWithCause,
  type EventId,
} from '../../core/kernel/value-with-cause.ts';
import type { Instant } from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  every,
  checkConditionForEveryItem,
  CONDITION_NOT_MET,
  not,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import {
  networkInterfaceIdOf,
  type HeartbeatLink,
  type HeartbeatPair,
} from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { canReachOnNetwork, isInterfaceHealthy } from '../../hardware/reachability.ts';
import type { InterfaceState, NetworkState } from '../state.ts';
import { canHeartbeatsPass } from './heartbeat-delivery.ts';
import {
  heartbeatLinksBetweenNodes,
  heartbeatLinkStateOf,
  heartbeatReceiverOf,
  heartbeatSenderOf,
} from './heartbeat-links.ts';
import {
  checkServiceResponsive,
  isServiceResponsive,
  membershipViewCauseIds,
  peerStateOf,
} from './members.ts';

/**
 * Schedules an update of the network interface states after contact is lost or restored, or a node
 * joins. The delay lets the members agree on the result (assumption: it takes as long as a
 * regroup).
 */
export function scheduleInterfaceUpdate(
  context: RunContext,
  heartbeatLinks: readonly HeartbeatLink[],
): void {
  const { world, parameters } = context;
  const at = context.at + parameters.regroupDuration;
  for (const { index } of heartbeatLinks) world.interfaceUpdateTimes[index] = at;
  // The delay is constant, so an update that is already scheduled is always the earliest.
  if (world.nextInterfaceUpdateAt < 0) scheduleInterfaceUpdateTask(context, at);
}

function scheduleInterfaceUpdateTask(context: RunContext, at: Instant): void {
  context.world.nextInterfaceUpdateAt = at;
  // Scheduling the task on the last interface makes it run after any regroups and missed heartbeats
  // that are due at the same time.
  context.schedule(
    at,
    'interface-update-due',
    (context.plan.heartbeatLinks.at(-1) as HeartbeatLink).senderInterface,
  );
}

/** Updates the network interface states for every heartbeat link whose update is now due. */
export function applyScheduledInterfaceUpdates(context: RunContext): void {
  const { world, plan } = context;
  let next = -1;
  for (const link of plan.heartbeatLinks) {
    const at = world.interfaceUpdateTimes[link.index] as Instant;
    if (at > context.at) next = next < 0 ? at : Math.min(next, at);
    else if (at === context.at) updateLinkInterfaceStates(context, link, INITIAL_EVENT_ID);
  }
  if (next < 0) world.nextInterfaceUpdateAt = next;
  else scheduleInterfaceUpdateTask(context, next);
}

function interfaceStateOf(
  { interfaces }: Node,
  networkIndex: number,
): ValueWithCause<InterfaceState> {
  return interfaces[networkIndex] as ValueWithCause<InterfaceState>;
}

/**
 * Updates the interface states for a heartbeat link (KB 892422):
 *
 * - The receiver's interface is failed if it has no connection (event 1127).
 * - Otherwise, the peer's interface is unreachable if its heartbeats are missing (event 1126).
 * - Either interface can return to up (event 1125).
 *
 * If a peer's heartbeats are missing on all networks, the update waits until a regroup removes it.
 */
export function updateLinkInterfaceStates(
  context: RunContext,
  link: HeartbeatLink,
  regroupEndEvent: EventId,
): void {
  const { plan, world } = context;
  const { network, networkIndex } = link;
  const node = heartbeatReceiverOf(context, link);
  if (!isServiceResponsive(node)) return;
  const peer = heartbeatSenderOf(context, link);
  const receiverInterfaceHealthy = isInterfaceHealthy(plan, world, node, network);
  const { level } = heartbeatLinkStateOf(context, link);
  // Regaining contact on one network makes the node check all of them.
  const heartbeatLinks = heartbeatLinksBetweenNodes(context, node, peer);
  const contactCauses = heartbeatLevelCauses(
    context,
    heartbeatLinks.filter((heartbeatLink) => !isContactLost(context, heartbeatLink)),
  );
  const hasFailed = interfaceStateOf(node, networkIndex).value === 'failed';
  if (receiverInterfaceHealthy.holds === hasFailed)
    setInterfaceState(context, node, link, receiverInterfaceHealthy.holds ? 'up' : 'failed', [
      ...receiverInterfaceHealthy.causes,
      level.cause,
      ...interfaceCheckCauses(context, node, networkIndex),
    ]);
  if (!isContactLost(context, link)) {
    const isMember = peerStateOf(node, peer).value === 'up';
    const isUp = interfaceStateOf(peer, networkIndex).value === 'up';
    const receivedByOthers =
      isMember && !isUp ? doOthersReceiveHeartbeats(context, link) : CONDITION_NOT_MET;
    if (receivedByOthers.holds)
      setInterfaceState(context, peer, link, 'up', [
        ...receiverInterfaceHealthy.causes,
        ...contactCauses,
        ...receivedByOthers.causes,
      ]);
  } else if (
    receiverInterfaceHealthy.holds &&
    interfaceStateOf(peer, networkIndex).value !== 'unreachable'
  ) {
    if (
      regroupEndEvent !== INITIAL_EVENT_ID ||
      !heartbeatLinks.every((heartbeatLink) => isContactLost(context, heartbeatLink))
    )
      markPeerUnreachable(context, link, [
        ...receiverInterfaceHealthy.causes,
        ...heartbeatLevelCauses(context, heartbeatLinks),
        regroupEndEvent,
      ]);
  }
  // The set of running nodes may have changed, which affects the state of the whole network.
  updateNetworkState(context, link, [level.cause, ...contactCauses, regroupEndEvent]);
}

function heartbeatLevelCauses(
  context: RunContext,
  heartbeatLinks: readonly HeartbeatLink[],
): readonly EventId[] {
  return heartbeatLinks.map((link) => heartbeatLinkStateOf(context, link).level.cause);
}

/** Marks a peer's interface as unreachable, unless the peer has already marked it as failed. */
function markPeerUnreachable(
  context: RunContext,
  link: HeartbeatLink,
  because: readonly EventId[],
): void {
  const peer = heartbeatSenderOf(context, link);
  const responsive = checkServiceResponsive(peer);
  const peerInterfaceHealthy = responsive.holds
    ? isInterfaceHealthy(context.plan, context.world, peer, link.network)
    : responsive;
  if (peerInterfaceHealthy.holds || !responsive.holds)
    setInterfaceState(context, peer, link, 'unreachable', [
      ...because,
      ...peerInterfaceHealthy.causes,
    ]);
}

/** Returns the IDs of the events that caused a node to test its own network interface. */
function interfaceCheckCauses(
  context: RunContext,
  node: Node,
  networkIndex: number,
): readonly number[] {
  const causes = membershipViewCauseIds(node);
  for (const { heartbeatLinks } of context.plan.pairsByReceiver[
    node.index
  ] as readonly HeartbeatPair[])
    causes.push(
      heartbeatLinkStateOf(context, heartbeatLinks[networkIndex] as HeartbeatLink).level.cause,
    );
  return causes;
}

function isContactLost(context: RunContext, link: HeartbeatLink): boolean {
  const { level } = heartbeatLinkStateOf(context, link);
  return level.value === 'lost' || level.value === 'silent';
}

/** Holds if all other running, connected nodes also receive the sender's heartbeats. */
function doOthersReceiveHeartbeats(
  context: RunContext,
  { receiver, sender, networkIndex, network }: HeartbeatLink,
): ConditionResult {
  const { plan, world } = context;
  return checkConditionForEveryItem(
    plan.pairsBySender[sender] as readonly HeartbeatPair[],
    (pair) => {
      const link = pair.heartbeatLinks[networkIndex] as HeartbeatLink;
      if (pair.receiver === receiver || !isContactLost(context, link)) return CONDITION_MET;
      const node = heartbeatReceiverOf(context, pair);
      return not(
        every(checkServiceResponsive(node), isInterfaceHealthy(plan, world, node, network)),
      );
    },
  );
}

function setInterfaceState(
  context: RunContext,
  node: Node,
  { network, networkIndex }: HeartbeatLink,
  state: InterfaceState,
  because: readonly EventId[],
): void {
  const before = interfaceStateOf(node, networkIndex);
  if (before.value === state) return;
  const reason = { because: causeIdsOf(before, because), rule: 'assess-network' };
  const values = { node: node.id, network, state };
  const cable = networkInterfaceIdOf(context.plan, node.index, network);
  const cause = context.record('interface-state-changed', cable, values, reason);
  node.interfaces = node.interfaces.with(networkIndex, { value: state, cause });
  updateNetworkState(context, { network, networkIndex });
}

/**
 * Holds if heartbeats could pass between every pair of nodes with a healthy interface on the
 * network.
 */
function isNetworkFullyConnected(context: RunContext, network: string): ConditionResult {
  const { plan, world } = context;
  const linked = world.nodes.filter((node) => isInterfaceHealthy(plan, world, node, network).holds);
  return checkConditionForEveryItem(linked, (from) =>
    checkConditionForEveryItem(linked, (to) =>
      from === to
        ? CONDITION_MET
        : every(
            canReachOnNetwork(plan, world, from, to, network),
            canHeartbeatsPass(context, from, to, network),
          ),
    ),
  );
}

/**
 * A network is up if it has a working interface on a running node, down if all those interfaces
 * have failed, and partitioned if all are unreachable. Returns null if they show none of these.
 */
function deriveNetworkState({ world }: RunContext, networkIndex: number): NetworkState | null {
  let failed = 0;
  let unreachable = 0;
  for (const node of world.nodes) {
    if (!isServiceResponsive(node)) continue;
    const { value } = interfaceStateOf(node, networkIndex);
    if (value === 'up') return 'up';
    if (value === 'failed') failed += 1;
    else unreachable += 1;
  }
  if (unreachable === 0) return 'down';
  return failed === 0 && unreachable > 1 ? 'partitioned' : null;
}

/** Updates the state of the network as a whole (events 1129 and 1130). */
function updateNetworkState(
  context: RunContext,
  { network, networkIndex }: Pick<HeartbeatLink, 'network' | 'networkIndex'>,
  contactCauses: readonly EventId[] = [],
): void {
  const { world } = context;
  const state = deriveNetworkState(context, networkIndex);
  const before = world.networkStates[networkIndex] as ValueWithCause<NetworkState>;
  if (state === null || state === before.value) return;
  // A partitioned network is not repaired just because two nodes on one side are in contact.
  const repaired =
    state === 'up' && before.value === 'partitioned'
      ? isNetworkFullyConnected(context, network)
      : CONDITION_MET;
  if (!repaired.holds) return;
  const causesOf = (node: Node): readonly EventId[] =>
    isServiceResponsive(node)
      ? [interfaceStateOf(node, networkIndex).cause]
      : checkServiceResponsive(node).causes;
  const because = causeIdsOf(before, world.nodes.flatMap(causesOf), contactCauses, repaired);
  const reason = { because, rule: 'assess-network' };
  const cause = context.record('network-state-changed', network, { network, state }, reason);
  world.networkStates = world.networkStates.with(networkIndex, { value: state, cause });
}
