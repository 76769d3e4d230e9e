import type { Scenario } from './types.ts';

/** The ID of the link between two sites, which exists without being declared. */
export const SITE_LINK_ID = 'link';

/** The location of each node and the witness. Clients are in the first site (assumption). */
export interface SiteTopology {
  /** The site index of each node. Empty if the scenario has no sites. */
  readonly siteOf: readonly number[];
  /** The site index of the file share witness, or -1 for a location that every node can reach. */
  readonly witnessSite: number;
}

export function buildSiteTopology({ sites, nodes, witness }: Scenario): SiteTopology {
  const siteWith = (part: string): number => sites.findIndex(({ parts }) => parts.includes(part));
  return {
    siteOf: sites.length > 0 ? nodes.map(({ id }) => siteWith(id)) : [],
    witnessSite: witness ? siteWith(witness.id) : -1,
  };
}
