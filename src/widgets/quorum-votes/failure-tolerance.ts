import type { Table } from '../widget.ts';
import { evenlySplitDesign, type SiteLocation } from './cluster.ts';
import { QUORUM_PRODUCTS, type QuorumProductId } from './products.ts';
import {
  applyQuorumAction,
  initialQuorumState,
  evaluatedPartitionsOf,
  type QuorumState,
} from './quorum-state.ts';

export interface FailureToleranceQuery {
  readonly servers: number;
  readonly hasWitness: boolean;
  readonly product: QuorumProductId;
}

const hasQuorum = (quorumState: QuorumState): boolean =>
  evaluatedPartitionsOf(quorumState).some(({ verdict }) => verdict === 'quorate');

/**
 * Returns how many nodes can fail one at a time while the cluster is certain to keep quorum. The
 * lowest-numbered nodes fail first, because they have the votes if a product limits its voters.
 */
export function maxSequentialFailures({
  servers,
  hasWitness,
  product,
}: FailureToleranceQuery): number {
  let quorumState = initialQuorumState(
    evenlySplitDesign(servers, hasWitness ? 'third' : null, product),
  );
  for (let failedCount = 0; failedCount < servers; failedCount += 1) {
    quorumState = applyQuorumAction(quorumState, {
      kind: 'power',
      server: `NODE${failedCount + 1}`,
      isOn: false,
    });
    if (!hasQuorum(quorumState)) return failedCount;
  }
  return servers;
}

/** Returns how many nodes can fail simultaneously while the cluster keeps quorum. */
export function maxSimultaneousFailures({
  servers,
  hasWitness,
  product,
}: FailureToleranceQuery): number {
  const survives = (failedCount: number): boolean => {
    const sites = Array.from({ length: servers }, (_, index): SiteLocation =>
      index < failedCount ? 'second' : 'first',
    );
    const healthyState = initialQuorumState({
      servers: sites,
      witness: hasWitness ? 'third' : null,
      product,
    });
    return hasQuorum(
      applyQuorumAction(healthyState, { kind: 'site', site: 'second', isOn: false }),
    );
  };
  return Math.max(
    0,
    ...Array.from({ length: servers }, (_, failedCount) =>
      survives(failedCount) ? failedCount : 0,
    ),
  );
}

/** Builds the static fallback's table of tolerated failures for clusters of one to eight nodes. */
export function failureToleranceTable(
  product: QuorumProductId,
): Table & { readonly caption: string } {
  const queryFor = (servers: number, hasWitness: boolean): FailureToleranceQuery => ({
    servers,
    hasWitness,
    product,
  });
  const witnessOptions = QUORUM_PRODUCTS[product].witness === null ? [false] : [false, true];
  return {
    caption: [
      `For ${QUORUM_PRODUCTS[product].name}, the table shows how many node failures a cluster can survive.`,
      product === 'windows-today' &&
        'Windows Server 2008 has no dynamic quorum, so only the columns for simultaneous failures apply to that version.',
      QUORUM_PRODUCTS[product].hasTwoNodeMode &&
        'Without a quorum device, a two-node cluster needs Corosync’s “two_node” option to survive a node failure.',
    ]
      .filter(Boolean)
      .join(' '),
    headings: [
      'Nodes',
      ...['sequential', 'simultaneous'].flatMap((kind) =>
        witnessOptions.map(
          (hasWitness) =>
            `Number of ${kind} failures tolerated${hasWitness ? ' (with a witness)' : ''}`,
        ),
      ),
    ],
    rows: [1, 2, 3, 4, 5, 6, 7, 8].map((servers) => [
      servers,
      ...[maxSequentialFailures, maxSimultaneousFailures].flatMap((maxFailures) =>
        witnessOptions.map((hasWitness) => maxFailures(queryFor(servers, hasWitness))),
      ),
    ]),
  };
}
