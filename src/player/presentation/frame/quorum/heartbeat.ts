import { describeCount, getById } from '#helpers';
import {
  canReachOnNetwork,
  isConnectedToNetwork,
  canHeartbeatsPass,
  heartbeatPeriodFor,
  heartbeatThresholdFor,
  intervalsUntilHeartbeatMiss,
  describeDuration,
  type Instant,
  type Milliseconds,
  type Plan,
  type World,
} from '#model';
import { isNodeRunning } from '../../state/service-state.ts';
import { MAX_COLUMNS } from '../diagram-layout.ts';
import { diagramNameOf } from '../diagram-names.ts';
import { nodeConnectionViews } from '../traffic/node-connections.ts';
import type { HeartbeatView, OneWayHeartbeatView } from './heartbeat-view.ts';

interface ReceivedHeartbeats {
  readonly sender: number;
  readonly level: string;
  readonly lastHeard: Instant;
  readonly isFlowing: boolean;
  readonly acrossSubnets: boolean;
  /** True if the receiver considers the sender a cluster member. */
  readonly isMember: boolean;
}

function isListening(world: World, node: string): boolean {
  return getById(world.nodes, node).service.value === 'running' && isNodeRunning(world, node);
}

/** Returns the heartbeat status seen on a network by each node whose cluster service is running. */
function heartbeatsReceivedOn(
  plan: Plan,
  world: World,
  network: string,
): readonly ReceivedHeartbeats[] {
  return plan.heartbeatLinks
    .filter((link) => link.network === network && isListening(world, link.node))
    .flatMap(({ node, sender, index, acrossSubnets }) => {
      const link = world.heartbeatLinks[index];
      if (!link) return [];
      const { level, lastHeard, flowing } = link;
      const isMember = getById(world.nodes, node).peers[sender]?.value === 'up';
      return {
        sender,
        level: level.value,
        lastHeard,
        isFlowing: flowing.value,
        acrossSubnets,
        isMember,
      };
    });
}

/** Returns the heartbeat interval and threshold: the cross-subnet ones if every link needs them. */
function heartbeatSettingsOf(
  plan: Plan,
  world: World,
  links: readonly ReceivedHeartbeats[],
): { period: Milliseconds; limit: number } {
  const link = {
    acrossSubnets: links.length > 0 && links.every((heartbeatLink) => heartbeatLink.acrossSubnets),
  };
  return {
    period: heartbeatPeriodFor({ plan, world }, link).value,
    limit: heartbeatThresholdFor({ plan, world }, link).value,
  };
}

type Node = World['nodes'][number];

function laneBetween(
  plan: Plan,
  world: World,
  network: string,
  sender: Node,
  receiver: Node,
): OneWayHeartbeatView {
  if (!isListening(world, sender.id)) return { isLinkUp: false, delivery: null };
  const isLinkUp = canReachOnNetwork(plan, world, sender, receiver, network).holds;
  const isReceived =
    isLinkUp &&
    isListening(world, receiver.id) &&
    canHeartbeatsPass({ plan, world }, sender, receiver, network).holds;
  if (isReceived) return { isLinkUp, delivery: 'received' };
  const isOwnCableDown =
    world.networks[network]?.value === 'up' &&
    !isConnectedToNetwork(plan, world, sender, network).holds;
  const isSent = sender.peers[receiver.index]?.value === 'up' && !isOwnCableDown;
  return { isLinkUp, delivery: isSent ? 'lost' : null };
}

/** Returns the heartbeats in each gap between the nodes. A gap shows the best of those that cross it. */
function gapsOf(plan: Plan, world: World, network: string): HeartbeatView['gaps'] {
  const { nodes } = world;
  const across = (senders: readonly Node[], receivers: readonly Node[]): OneWayHeartbeatView => {
    const lanes = senders.flatMap((sender) =>
      receivers.map((receiver) => laneBetween(plan, world, network, sender, receiver)),
    );
    const deliveries = lanes.map(({ delivery }) => delivery);
    return {
      isLinkUp: lanes.some(({ isLinkUp }) => isLinkUp),
      delivery: (['received', 'lost'] as const).find((best) => deliveries.includes(best)) ?? null,
    };
  };
  return nodes.slice(1).map(({ index }) => {
    const [left, right] = [nodes.slice(0, index), nodes.slice(index)];
    return [across(left, right), across(right, left)];
  });
}

/** Returns the status label for a network whose nodes no longer see each other as members. */
function describeNetworkWithoutMembers(
  plan: Plan,
  received: readonly ReceivedHeartbeats[],
): string {
  if (received.some(({ isFlowing }) => isFlowing)) return 'Heartbeats not monitored';
  const [sender = '', ...others] = new Set(received.map((link) => plan.nodes[link.sender]));
  return others.length === 0
    ? `No heartbeat from ${diagramNameOf(plan, sender)}`
    : 'No heartbeats received';
}

/** Returns the heartbeat status of one network, as the cluster members on it see it. */
function heartbeatView(plan: Plan, world: World, network: string, at: Instant): HeartbeatView {
  const { name } = getById(plan.scenario.networks, network);
  const received = heartbeatsReceivedOn(plan, world, network);
  const members = received.filter(({ isMember }) => isMember);
  const silentMembers = members.filter(({ level }) => level !== 'heard');
  const { period, limit } = heartbeatSettingsOf(
    plan,
    world,
    silentMembers.length > 0 ? silentMembers : received,
  );
  const lastHeardAt = Math.min(at, ...silentMembers.map(({ lastHeard }) => lastHeard));
  const missedCount =
    Math.floor((at - lastHeardAt) / period) - intervalsUntilHeartbeatMiss(plan, 0);
  const view = {
    network,
    name,
    isConnected: world.networks[network]?.value === 'up',
    gaps: plan.nodes.length <= MAX_COLUMNS ? gapsOf(plan, world, network) : [],
    connections: nodeConnectionViews(plan, world, network),
    interval: period,
    missed: Math.min(limit, Math.max(0, missedCount)),
    limit,
  };
  if (received.length === 0)
    return { ...view, tone: 'offline', statusText: 'Heartbeats not checked' };
  if (members.length === 0)
    return { ...view, tone: 'offline', statusText: describeNetworkWithoutMembers(plan, received) };
  if (silentMembers.length === 0)
    return { ...view, tone: 'online', statusText: `Heartbeat every ${describeDuration(period)}` };
  const isLost = silentMembers.some(({ level }) => level !== 'missed');
  return {
    ...view,
    tone: isLost ? 'failed' : 'pending',
    statusText:
      missedCount > limit
        ? 'Heartbeats missed'
        : `${describeCount(view.missed, 'heartbeat')} missed`,
  };
}

/** Returns the networks that carry heartbeats, with private networks first. */
export function heartbeatViews(plan: Plan, world: World, at: Instant): readonly HeartbeatView[] {
  if (!plan.quorum) return [];
  const isInternal = (id: string): boolean =>
    getById(plan.scenario.networks, id).role === 'internal';
  return plan.internalNetworks
    .toSorted((a, b) => Number(isInternal(b)) - Number(isInternal(a)))
    .map((network) => heartbeatView(plan, world, network, at));
}
