import type { Node, RunContext } from '../../subsystem.ts';
import { getGroupState, ownerOf } from '../partition.ts';
import { haveAllLinksTimedOut, heartbeatLinksBetweenNodes } from './heartbeat-links.ts';
import { peerStateOf } from './members.ts';

/** True if each node considers the other up and receives its heartbeats on at least one network. */
function areExchangingHeartbeats(context: RunContext, a: Node, b: Node): boolean {
  const receivesHeartbeats = (node: Node, peer: Node): boolean =>
    peerStateOf(node, peer).value === 'up' &&
    !haveAllLinksTimedOut(context, heartbeatLinksBetweenNodes(context, node, peer));
  return receivesHeartbeats(a, b) && receivesHeartbeats(b, a);
}

/** Returns the largest set of mutually connected nodes. In a tie, `winsTie` picks the winner. */
export function largestConnectedSet(
  nodes: readonly Node[],
  areLinked: (a: Node, b: Node) => boolean,
  winsTie: (node: Node) => boolean = () => false,
): readonly Node[] {
  const isFullyConnected = nodes.every((node, index) =>
    nodes.every((other, otherIndex) => otherIndex <= index || areLinked(node, other)),
  );
  if (isFullyConnected) return nodes;
  let best: readonly Node[] = [];
  const score = (set: readonly Node[]): number => set.length * 2 + (set.some(winsTie) ? 1 : 0);
  const grow = (set: readonly Node[], rest: readonly Node[]): void => {
    if (score(set) > score(best)) best = set;
    // Stop searching if adding all remaining nodes still could not beat the best set so far.
    if ((set.length + rest.length) * 2 + 1 <= score(best)) return;
    for (const [index, node] of rest.entries())
      if (set.every((member) => areLinked(member, node)))
        grow([...set, node], rest.slice(index + 1));
  };
  grow([], nodes);
  return best;
}

/**
 * Returns the largest set of members that all receive each other's heartbeats. In a tie, the set
 * with the quorum owner wins, and then the set with the first nodes in the scenario (assumption).
 */
export function largestFullyConnectedMembers(
  context: RunContext,
  members: readonly Node[],
): readonly Node[] {
  const { world, plan } = context;
  const group = plan.quorum?.group;
  const owner = group ? ownerOf(world, getGroupState(world, group)) : null;
  return largestConnectedSet(
    members,
    (a, b) => areExchangingHeartbeats(context, a, b),
    (node) => node === owner,
  );
}
