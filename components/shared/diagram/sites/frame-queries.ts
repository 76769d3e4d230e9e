import type { Frame } from '#presentation';

/** True while the service's name travels to its new owner. */
export const isGroupMoving = ({ groupMove, databases }: Frame): boolean =>
  !databases && groupMove !== null && groupMove.from >= 0 && groupMove.progress < 1;

/** Returns the IDs of the servers that are answering clients. */
export const servingNodesOf = ({ traffic }: Frame): readonly string[] =>
  traffic.routes.flatMap(({ node, failsAt }) => (failsAt ? [] : node));

export interface LinkedSites {
  readonly sites: readonly Pick<Frame['sites'][number], 'nodes' | 'hasFailed'>[];
  readonly isLinked: boolean;
}

/**
 * Returns the index of the site at which clients enter to reach a server. They are in the first
 * site, but if the model serves them without that site or the link, they go directly to the second.
 */
export function entrySiteOf(
  { sites: [first, second], isLinked }: LinkedSites,
  node: string,
): number {
  return second?.nodes.includes(node) && (first?.hasFailed || !isLinked) ? 1 : 0;
}

/** True if the shared disks are drawn. A compact diagram omits them unless they vote or have a fault. */
export function showsDisks({ storage, nodes }: Frame, isSmall: boolean): boolean {
  if (!isSmall) return storage.disks.length > 0;
  return (
    storage.tone === 'failed' ||
    storage.disks.some(({ holds, tone }) => holds === 'quorum' || tone === 'failed') ||
    nodes.some(({ paths }) => paths.some(({ state }) => state === 'cut'))
  );
}
