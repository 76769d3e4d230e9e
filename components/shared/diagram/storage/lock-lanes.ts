import type { Frame } from '#presentation';

/**
 * Returns the lane on top of the array in which a node's cables lead to the locks, if it has any.
 * One node has the back lane, so that the cables of a failover do not cover those of the old owner.
 */
export function laneOf({ nodes, storage }: Frame, node: string): 'back' | 'front' | undefined {
  const { quorum, data } = storage.locks ?? {};
  if (![quorum?.holder, quorum?.challenge?.node, data?.holder].includes(node)) return undefined;
  // The first of two nodes has no other node's paths to pass.
  return node === (nodes.length === 2 ? nodes[0]?.id : data?.holder) ? 'back' : 'front';
}
