import type { Frame, NodeView } from '#presentation';

/** Returns the state in a node's header. The owner is not called active until its services are up. */
export function nodeHeaderOf(
  { displayedService }: Frame,
  node: NodeView,
  isOwner: boolean,
): NodeView {
  const isStarting = isOwner && displayedService === 'coming-back' && node.activity === 'active';
  return isStarting
    ? { ...node, statusText: 'starting services', shortStatusText: 'starting' }
    : node;
}
