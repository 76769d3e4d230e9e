// Derives the requests and the messages between the nodes from the nodes' states.
import { nodeStatesAtTime, type SplitBrainEvent } from './simulate.ts';
import type { LinkTraffic, NodePairState, SplitBrainNodeState } from './types.ts';

export interface NodeTraffic {
  /** The fate of the clients' requests, if any go to this node. */
  readonly requests: 'answered' | 'refused' | undefined;
  /** The fate of the node's messages to the other node, if it sends any. */
  readonly messages: 'received' | 'lost' | undefined;
}

export const isDown = (state: SplitBrainNodeState): boolean =>
  state === 'off' || state === 'restarting';

export const holdsAddress = (state: SplitBrainNodeState): boolean =>
  state === 'active' || state === 'no-traffic';

const isRunning = (state: SplitBrainNodeState): boolean => !isDown(state) && state !== 'frozen';

const hasActiveNode = (nodes: NodePairState): boolean => Object.values(nodes).includes('active');

/** While no node is active, clients try the last active node and any primary that is read-only. */
export function requestsTo(
  node: keyof NodePairState,
  past: readonly SplitBrainEvent[],
): NodeTraffic['requests'] {
  const nodes = nodeStatesAtTime(past, Infinity);
  if (hasActiveNode(nodes)) return nodes[node] === 'active' ? 'answered' : undefined;
  const served = past.filter((event) => hasActiveNode(event.nodes));
  const wasActive = nodeStatesAtTime(served, Infinity)[node] === 'active';
  return wasActive || nodes[node] === 'stopped' ? 'refused' : undefined;
}

export function messagesFrom(
  node: keyof NodePairState,
  nodes: NodePairState,
  kind: LinkTraffic,
  isLinked: boolean,
): NodeTraffic['messages'] {
  const sender = nodes[node];
  const receiver = nodes[node === 'first' ? 'second' : 'first'];
  const sends: Readonly<Record<LinkTraffic, boolean>> = {
    advertisements: holdsAddress(sender),
    heartbeats: isRunning(sender),
    replication: isLinked && sender === 'active' && receiver === 'passive',
  };
  if (!sends[kind]) return undefined;
  return isLinked && isRunning(receiver) ? 'received' : 'lost';
}
