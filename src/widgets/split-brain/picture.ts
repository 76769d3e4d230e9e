import type { ConnectionView, DisplayStatus } from '#presentation';
import { describeServingNodes, NODE_STATE_DISPLAY, SERVING_NODE_LABELS } from './labels.ts';
import { leaseCountdownAt, type LeaseCountdown } from './lease.ts';
import { SPLIT_BRAIN_PRODUCTS } from './products.ts';
import {
  isLinkedAtTime,
  nodesServingClients,
  nodeStatesAtTime,
  simulateSplitBrain,
  splitBrainDurationOf,
  faultAtTime,
  type NodesServingClients,
  type SplitBrainEvent,
  type SplitBrainRun,
} from './simulate.ts';
import { holdsAddress, isDown, messagesFrom, requestsTo, type NodeTraffic } from './traffic.ts';
import type { LinkTraffic, NodePairState, SplitBrainNodeState } from './types.ts';
import { describeWrites, unreplicatedWritesOf, type UnreplicatedWrites } from './writes.ts';

type NodeKey = keyof NodePairState;
type CableState = ConnectionView['state'] | undefined;

interface PartState {
  readonly tone: DisplayStatus;
  readonly statusText: string;
}

interface PictureNode extends PartState {
  readonly id: string;
  readonly shortStatusText: string;
  readonly hasPower: boolean;
  readonly plugPosition: number;
  readonly isActive: boolean;
  readonly hasAddress: boolean;
  /** The cable to the clients. It is `requesting` if it carries requests that the node does not answer. */
  readonly cable: CableState;
  readonly resources: readonly (PartState & { readonly label: string })[];
}

interface Arbiter extends PartState {
  readonly name: string;
  /** One cable for a node's own fence device, and two for a service that both nodes use. */
  readonly cables: readonly CableState[];
  readonly lease?: LeaseCountdown | undefined;
}

interface NodeData {
  /** Undefined if the product does not replicate data. */
  readonly writes: UnreplicatedWrites | undefined;
}

/** Everything that the diagram shows at one time. */
export interface SplitBrainPicture {
  readonly serving: NodesServingClients;
  readonly nodes: readonly (PictureNode & NodeTraffic & NodeData)[];
  readonly address: string;
  /** The problem with the address, or an empty string. */
  readonly warning: string;
  readonly link: LinkTraffic;
  readonly isLinked: boolean;
  readonly arbiters: readonly Arbiter[];
  readonly fencing: readonly { target: NodeKey; text: string; tone: DisplayStatus }[];
}

const NODES: readonly NodeKey[] = ['first', 'second'];

function cableOf(nodes: NodePairState, node: NodeKey): CableState {
  if (nodes[node] === 'active') return 'used';
  if (node === 'second' && nodes.first === 'no-traffic') return 'requesting';
  return isDown(nodes[node]) ? 'no-link' : undefined;
}

function resourcesOf(
  { product, fault }: SplitBrainRun,
  node: NodeKey,
  state: SplitBrainNodeState,
): PictureNode['resources'] {
  const { resource, activeLabel, passiveLabel, manager } =
    SPLIT_BRAIN_PRODUCTS[product].diagramLabels;
  const states: Readonly<Record<SplitBrainNodeState, PartState>> = {
    active: { tone: 'online', statusText: activeLabel },
    'no-traffic': { tone: 'online', statusText: activeLabel },
    passive: { tone: 'offline', statusText: passiveLabel },
    stopped: { tone: 'pending', statusText: 'read-only' },
    frozen: { tone: 'failed', statusText: 'frozen' },
    restarting: { tone: 'offline', statusText: 'stopped' },
    off: { tone: 'offline', statusText: 'stopped' },
  };
  const service = { label: resource, ...states[state] };
  if (!manager) return [service];
  const isFrozen = fault === 'hang' && node === 'first';
  const running: PartState = isFrozen ? states.frozen : { tone: 'online', statusText: 'running' };
  return [service, { label: manager, ...(isDown(state) ? states.off : running) }];
}

function pictureNodeOf(run: SplitBrainRun, nodes: NodePairState, node: NodeKey): PictureNode {
  const state = nodes[node];
  const { tone, text } = NODE_STATE_DISPLAY[state];
  return {
    id: SERVING_NODE_LABELS[node],
    tone: tone === 'owner' || tone === 'offline' ? 'online' : tone,
    statusText: text,
    shortStatusText: text,
    hasPower: state !== 'off',
    plugPosition: 1,
    isActive: state === 'active',
    hasAddress: holdsAddress(state),
    cable: cableOf(nodes, node),
    resources: resourcesOf(run, node, state),
  };
}

/** Returns Pacemaker's fence devices, and the requests that they have received. */
function fenceDevicesOf(
  { choices: [, fenceDevice] }: SplitBrainRun,
  past: readonly SplitBrainEvent[],
): Pick<SplitBrainPicture, 'arbiters' | 'fencing'> {
  const isSilent = fenceDevice === 1;
  const nodes = nodeStatesAtTime(past, Infinity);
  // A request is no longer drawn once its target has rejoined.
  const targets = past
    .flatMap(({ fences }) => fences ?? [])
    .filter((node) => isSilent || isDown(nodes[node]));
  const arbiters = NODES.map((node): Arbiter => {
    const device = { name: 'Fence device', cables: [undefined] };
    if (fenceDevice === 2)
      return { ...device, tone: 'offline', statusText: 'none', cables: ['no-link'] };
    if (isSilent) return { ...device, tone: 'failed', statusText: 'unavailable' };
    return targets.includes(node)
      ? { ...device, tone: 'pending', statusText: 'used' }
      : { ...device, tone: 'online', statusText: 'ready' };
  });
  const fencing = targets.map((target) => {
    const sender = SERVING_NODE_LABELS[target === 'first' ? 'second' : 'first'];
    return isSilent
      ? { target, tone: 'failed' as const, text: `No reply to ${sender}` }
      : {
          target,
          tone: 'pending' as const,
          text: `${sender} fences ${SERVING_NODE_LABELS[target]}`,
        };
  });
  return { arbiters, fencing };
}

/** Returns etcd or the Sentinels, if the product has either. */
function sharedArbitersOf(
  { product, fault }: SplitBrainRun,
  past: readonly SplitBrainEvent[],
  isLinked: boolean,
  lease: LeaseCountdown | undefined,
): readonly Arbiter[] {
  const { arbiter } = SPLIT_BRAIN_PRODUCTS[product].diagramLabels;
  if (!arbiter) return [];
  const { name } = arbiter;
  if (fault === 'stop-etcd')
    return [{ name, tone: 'failed', statusText: 'not responding', cables: ['no-link', 'no-link'] }];
  const status = past.findLast((event) => event.arbiter)?.arbiter ?? arbiter.statusText;
  const statusText = lease ? `${status}: ${Math.ceil(lease.secondsLeft)} s left` : status;
  const firstCable = fault === 'hang' ? 'no-link' : undefined;
  const cables = [isLinked ? firstCable : 'cut', undefined] as const;
  return [{ name, statusText, tone: lease?.isOverdue ? 'pending' : 'online', cables, lease }];
}

/** Returns the picture at a number of seconds since the fault, or at the run's end if that is earlier. */
export function splitBrainPictureAt(run: SplitBrainRun, time: number): SplitBrainPicture {
  const seconds = run.fault ? Math.min(time, splitBrainDurationOf(run)) : 0;
  const { address, duplicateAddressWarning, link, hasFenceDevices } =
    SPLIT_BRAIN_PRODUCTS[run.product].diagramLabels;
  const past = simulateSplitBrain(run).filter(({ at }) => at <= seconds);
  const nodes = nodeStatesAtTime(past, seconds);
  const serving = nodesServingClients(nodes);
  const isLinked = isLinkedAtTime(run, seconds);
  const present = { ...run, fault: faultAtTime(run, seconds) };
  const lease = leaseCountdownAt(run, past, seconds);
  const misdirected = nodes.first === 'no-traffic' ? 'Traffic still goes to NODE2' : '';
  return {
    serving,
    nodes: NODES.map((node) => ({
      ...pictureNodeOf(present, nodes, node),
      requests: requestsTo(node, past),
      messages: messagesFrom(node, nodes, link, isLinked),
      writes: link === 'replication' ? unreplicatedWritesOf(node, run, past, seconds) : undefined,
    })),
    address,
    warning: serving === 'both' ? duplicateAddressWarning : misdirected,
    link,
    isLinked,
    ...(hasFenceDevices
      ? fenceDevicesOf(run, past)
      : { arbiters: sharedArbitersOf(present, past, isLinked, lease), fencing: [] }),
  };
}

/** Returns the text alternative of the diagram. */
export function describeSplitBrainPicture(picture: SplitBrainPicture): string {
  const { serving, nodes, warning, isLinked, arbiters, fencing } = picture;
  const sentences = [
    describeServingNodes(serving),
    warning,
    ...nodes.map(({ id, statusText }) => `${id}: ${statusText}`),
    ...nodes.map(({ id, writes }) =>
      writes?.seconds
        ? `${id} has ${writes.isLost ? 'lost' : 'not replicated'} ${describeWrites(writes)}`
        : '',
    ),
    `The link between the nodes is ${isLinked ? 'up' : 'down'}`,
    ...arbiters.map(({ name, statusText }) => `${name}: ${statusText}`),
    ...fencing.map(({ text }) => text),
  ];
  return `${sentences.filter(Boolean).join('. ')}.`;
}
