import type { VNode } from 'preact';
import {
  activeSitesOf,
  MAIN_SITES,
  QUORUM_PRODUCTS,
  SITE_NAMES,
  siteToneOf,
  siteStatusOf,
} from '#widgets/quorum-votes/index.ts';
import type { QuorumState, SiteLocation } from '#widgets/quorum-votes/index.ts';
import { StateIcon } from '../simulation/diagram/StateIcon.tsx';

/** Lists the nodes in a site, and the witness if the site hosts it. */
function membersOf({ cluster, design }: QuorumState, site: SiteLocation): string {
  const memberLabel = (text: string, isOn: boolean): string => (isOn ? text : `${text}\u00A0(off)`);
  const nodes = cluster.servers.filter(({ place }) => place === site);
  const witness = QUORUM_PRODUCTS[design.product].witness ?? '';
  return [
    ...nodes.map(({ id, isOn }) => memberLabel(id, isOn)),
    ...(cluster.witness === site ? [memberLabel(witness, cluster.isWitnessOn)] : []),
  ].join(', ');
}

/** The simple diagram: the two main sites and their link, without any controls. */
export function SimpleSitesDiagram({ quorumState }: { readonly quorumState: QuorumState }): VNode {
  const { cluster, design } = quorumState;
  const thirdSiteMembers = membersOf(quorumState, 'third');
  return (
    <div class="sites">
      {MAIN_SITES.map((site) => (
        <div key={site} class="site-summary" data-tone={siteToneOf(quorumState, site)}>
          <p class="heading">
            <StateIcon tone={siteToneOf(quorumState, site)} /> {SITE_NAMES[site]}
          </p>
          <p class="members">{membersOf(quorumState, site)}</p>
          <p class="site-status">{siteStatusOf(quorumState, site)}</p>
          {activeSitesOf(quorumState).includes(site) && (
            <p class="service-badge">{QUORUM_PRODUCTS[design.product].serviceLabel}</p>
          )}
        </div>
      ))}
      <div class="link" data-cut={cluster.isCut}>
        <p>{cluster.isCut ? 'Link is down' : 'Link is up'}</p>
      </div>
      <p class="third-summary">{thirdSiteMembers && `${SITE_NAMES.third}: ${thirdSiteMembers}`}</p>
    </div>
  );
}
