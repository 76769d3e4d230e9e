import type { ComponentChildren, VNode } from 'preact';
import { remoteWitnessTypeOf } from '#model';
import {
  activeNodesOf,
  activeSitesOf,
  MAIN_SITES,
  QUORUM_PRODUCTS,
  quorumHeadline,
  quorumToneOf,
  SITE_NAMES,
  siteStatusOf,
  siteToneOf,
  talliesOf,
  tallyNoteOf,
  voteOf,
  type QuorumState,
  type SiteLocation,
  type QuorumProduct,
} from '#widgets/quorum-votes/index.ts';
import { Canvas } from '../../shared/diagram/parts/Canvas.tsx';
import { Server } from '../../shared/diagram/parts/servers/Server.tsx';
import { Users } from '../../shared/diagram/parts/network/Users.tsx';
import { Vote } from '../../shared/diagram/parts/quorum/Vote.tsx';
import { Witness } from '../../shared/diagram/parts/quorum/Witness.tsx';
import {
  clientTapOf,
  networkLines,
  routeBetween,
  type Arrangement,
} from '../../shared/diagram/sites/arrangement.ts';
import { entrySiteOf } from '../../shared/diagram/sites/frame-queries.ts';
import { Lines } from '../../shared/diagram/sites/Lines.tsx';
import {
  EntryRequests,
  NetworkRequests,
  type SiteRoute,
} from '../../shared/diagram/sites/NetworkRequests.tsx';
import { SiteMap, SiteTitle, ThirdSite } from '../../shared/diagram/sites/SiteMap.tsx';
import { Tallies } from '../../shared/diagram/sites/Tallies.tsx';
import { Refusals, Requests } from '../../shared/diagram/traffic/Traffic.tsx';
import { quorumRoutesOf } from './quorum-routes.ts';

interface StateProps {
  readonly quorumState: QuorumState;
}

const serversIn = ({ cluster }: QuorumState, site: SiteLocation) =>
  cluster.servers.filter((server) => server.site === site);

interface VotingServerProps extends StateProps {
  readonly id: string;
  readonly isActive: boolean;
}

function VotingServer({ quorumState, id, isActive }: VotingServerProps): VNode {
  const { cluster, design } = quorumState;
  const { isOn = false, site = 'first' } = cluster.servers.find((server) => server.id === id) ?? {};
  const siteTone = siteToneOf(quorumState, site);
  const hasQuorum = isActive || siteTone === 'online';
  const [tone, contents] = !isOn
    ? (['failed', 'No power'] as const)
    : hasQuorum
      ? (['online', 'Running'] as const)
      : (['pending', siteTone === 'failed' ? 'No quorum' : 'Running'] as const);
  const statusText = isActive ? 'active' : '';
  return (
    <Server
      node={{
        id,
        tone,
        statusText,
        shortStatusText: statusText,
        hasPower: isOn,
        plugPosition: Number(isOn),
      }}
      isOwner={isActive}
    >
      <span class="server-state">
        {isActive ? QUORUM_PRODUCTS[design.product].serviceLabel : contents}
      </span>
      <Vote state={voteOf(quorumState, id)} />
    </Server>
  );
}

function VotingWitness({ quorumState }: StateProps): VNode {
  const { cluster, design } = quorumState;
  const vote = voteOf(quorumState, 'witness');
  const state = !cluster.isWitnessOn
    ? ({ tone: 'failed', statusText: 'no power' } as const)
    : vote
      ? ({ tone: 'online', statusText: 'running' } as const)
      : ({ tone: 'offline', statusText: 'not voting (dynamic quorum)' } as const);
  const { witness, isWitnessAServer }: QuorumProduct = QUORUM_PRODUCTS[design.product];
  const title = witness ?? '';
  const icon = isWitnessAServer ? SERVER_ICON : remoteWitnessTypeOf().icon;
  return (
    <Witness
      witness={{ id: 'witness', icon, ...state }}
      title={title}
      shortTitle={title}
      vote={vote}
    />
  );
}

/** The icon of an arbiter or quorum device, which is a small server. */
const SERVER_ICON = 'M2 3h24v16H2zm0 8h24M6 7h3m-3 8h3';

function describeDiagram(quorumState: QuorumState): string {
  const sites = [...MAIN_SITES, 'third' as const].flatMap((site) => {
    const servers = serversIn(quorumState, site).map(({ id, isOn }) => (isOn ? id : `${id} (off)`));
    const { witness } = QUORUM_PRODUCTS[quorumState.design.product];
    const members = quorumState.cluster.witness === site ? [...servers, witness] : servers;
    return members.length > 0
      ? `${SITE_NAMES[site]}: ${members.join(', ')}. ${siteStatusOf(quorumState, site)}`
      : [];
  });
  const link = `The site link is ${quorumState.cluster.isCut ? 'down' : 'up'}.`;
  return [quorumHeadline(quorumState), ...sites, link].join('. ');
}

function QuorumUsers({ quorumState }: StateProps): VNode {
  const connected = Math.min(1, activeSitesOf(quorumState).length);
  const labels = { online: 'Users connected', pending: 'Users at risk', failed: 'Users offline' };
  const label = labels[connected ? 'online' : quorumToneOf(quorumState)];
  return <Users clients={{ count: 1, connected }} label={label} />;
}

interface QuorumDiagramProps extends StateProps {
  /** Returns the buttons for a site. Without it, the diagram is compact. */
  readonly buttonsFor?: (site: SiteLocation) => ComponentChildren;
  readonly hasTraffic?: boolean;
}

function SiteStatus(props: QuorumDiagramProps & { readonly site: SiteLocation }): VNode {
  const { quorumState, site, buttonsFor } = props;
  return (
    <div class="site-status" data-tone={siteToneOf(quorumState, site)}>
      <b>{siteStatusOf(quorumState, site)}</b>
      {buttonsFor?.(site)}
    </div>
  );
}

function mappedSiteOf(props: QuorumDiagramProps, site: SiteLocation) {
  const { quorumState } = props;
  const servers = serversIn(quorumState, site);
  const hasWitness = quorumState.cluster.witness === site;
  const hasFailed = quorumState.cluster.unpoweredSites.includes(site);
  return {
    id: site,
    nodes: servers.map(({ id }) => id),
    hasFailed,
    heading: <SiteTitle id={site} name={SITE_NAMES[site]} hasFailed={hasFailed} />,
    witness: hasWitness && <VotingWitness quorumState={quorumState} />,
    footer: <SiteStatus {...props} site={site} />,
  };
}

interface MappedSites {
  readonly sites: readonly ReturnType<typeof mappedSiteOf>[];
  readonly isLinked: boolean;
}

const withEntryRequests = (map: MappedSites, routes: readonly SiteRoute[]) =>
  map.sites.map((site, index) => ({
    ...site,
    heading: (
      <>
        <EntryRequests frame={map} routes={routes} site={index} />
        {site.heading}
      </>
    ),
  }));

function Uplink({ isUsed, route }: { isUsed: boolean; route: SiteRoute | undefined }): VNode {
  return (
    <span class="slot-cables">
      <span class="wire-part" data-state={isUsed ? 'used' : undefined}>
        {route && <Requests isFailing={route.failsAt !== null} />}
      </span>
      {route?.failsAt && <Refusals />}
    </span>
  );
}

/** Draws the quorum widget's cluster in the sites layout. */
export function QuorumDiagram(props: QuorumDiagramProps): VNode {
  const { quorumState, buttonsFor, hasTraffic = Boolean(buttonsFor) } = props;
  const { cluster } = quorumState;
  const map = {
    sites: MAIN_SITES.map((site) => mappedSiteOf(props, site)),
    isLinked: !cluster.isCut,
  };
  const routes = hasTraffic ? quorumRoutesOf(quorumState) : [];
  const third = mappedSiteOf(props, 'third');
  const active = activeNodesOf(quorumState);
  const routed = active.filter((id) => !third.nodes.includes(id));
  const server = (id: string): VNode => (
    <VotingServer quorumState={quorumState} id={id} isActive={active.includes(id)} />
  );
  const routesIn = (arrangement: Arrangement) =>
    routed.flatMap((id) => {
      const from = clientTapOf(arrangement, entrySiteOf(map, id));
      const to = arrangement.connectionPoints.get(id);
      return to ? [routeBetween(arrangement, from, to)] : [];
    });
  return (
    <Canvas mode={buttonsFor ? 'live' : 'compact'} description={describeDiagram(quorumState)}>
      <div
        class="sites-layout quorum-sites"
        data-elastic
        data-entries={routed.map((id) => entrySiteOf(map, id)).join(' ')}
      >
        <div class="sites-summary">
          <QuorumUsers quorumState={quorumState} />
        </div>
        <SiteMap
          sites={withEntryRequests(map, routes)}
          isLinked={map.isLinked}
          renderServer={(id) => (
            <>
              <Uplink isUsed={active.includes(id)} route={routes.find(({ node }) => node === id)} />
              {server(id)}
            </>
          )}
          renderWiring={(arrangement) => (
            <>
              <Lines kind="network" lines={networkLines(arrangement, 0.46)} />
              <Lines kind="route" lines={routesIn(arrangement)} />
              {hasTraffic && (
                <NetworkRequests frame={map} arrangement={arrangement} routes={routes} />
              )}
            </>
          )}
        />
        {(buttonsFor || third.witness || third.nodes.length > 0) && (
          <ThirdSite isCut={cluster.isThirdSiteCut}>
            {third.nodes.map((id) => (
              <div key={id} class="server-slot">
                {server(id)}
              </div>
            ))}
            {third.witness}
            {(third.nodes.length > 0 || cluster.isThirdSiteCut || !third.witness) && third.footer}
          </ThirdSite>
        )}
        <Tallies
          tallies={talliesOf(quorumState)}
          sites={map.sites.map(({ id, nodes }) => ({ name: SITE_NAMES[id], nodes }))}
        />
        <span class="tally-note">{tallyNoteOf(quorumState)}</span>
      </div>
    </Canvas>
  );
}
