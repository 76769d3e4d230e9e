import type { Frame, NodeView } from '#presentation';

/** Returns the state in a node's header. The owner is not called active until its services are up. */
export function nodeHeaderOf(
  { displayedService, copy }: Frame,
  node: NodeView,
  isOwner: boolean,
): NodeView {
  const isStarting = isOwner && displayedService === 'coming-back' && node.activity === 'active';
  if (!isStarting) return node;
  return copy?.logShipping.link === 'running' && copy.copyQueueLength > 0
    ? { ...node, statusText: 'waiting for logs', shortStatusText: 'waiting' }
    : { ...node, statusText: 'starting services', shortStatusText: 'starting' };
}
