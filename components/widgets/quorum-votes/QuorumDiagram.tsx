import type { ComponentChildren, VNode } from 'preact';
import { remoteWitnessTypeOf } from '#model';
import {
  activeNodesOf,
  activeSitesOf,
  describeVoteStep,
  MAIN_SITES,
  QUORUM_PRODUCTS,
  quorumHeadline,
  quorumToneOf,
  SITE_NAMES,
  siteLockingWitness,
  siteStatusOf,
  siteToneOf,
  siteWritesOf,
  talliesOf,
  tallyNoteOf,
  voteHistoryOf,
  voteOf,
  type QuorumState,
  type SiteLocation,
  type QuorumProduct,
  type VoteStep,
} from '#widgets/quorum-votes/index.ts';
import { Padlock } from '../../shared/design-picture/Padlock.tsx';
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
import { SiteArrays } from './SiteArrays.tsx';
import { VoteHistory } from './VoteHistory.tsx';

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
  const lockingSite = siteLockingWitness(quorumState);
  const state = !cluster.isWitnessOn
    ? ({ tone: 'failed', statusText: 'no power' } as const)
    : vote
      ? ({
          tone: 'online',
          statusText: lockingSite ? `locked by the ${lockingSite} site` : 'running',
        } as const)
      : ({ tone: 'offline', statusText: 'dynamic witness' } as const);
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

function describeDiagram(quorumState: QuorumState, history: readonly VoteStep[]): string {
  const sites = [...MAIN_SITES, 'third' as const].flatMap((site) => {
    const servers = serversIn(quorumState, site).map(({ id, isOn }) => (isOn ? id : `${id} (off)`));
    const { witness } = QUORUM_PRODUCTS[quorumState.design.product];
    const members = quorumState.cluster.witness === site ? [...servers, witness] : servers;
    return members.length > 0
      ? `${SITE_NAMES[site]}: ${members.join(', ')}. ${siteStatusOf(quorumState, site)}`
      : [];
  });
  const lockingSite = siteLockingWitness(quorumState);
  const lock = lockingSite ? [`The ${lockingSite} site has locked the witness`] : [];
  const link = `The site link is ${quorumState.cluster.isCut ? 'down' : 'up'}.`;
  const steps = history.map(describeVoteStep);
  const writes = siteWritesOf(quorumState).map(
    ({ site, stack }) => `${SITE_NAMES[site]}’s array: ${stack.bracket?.text}`,
  );
  return [quorumHeadline(quorumState), ...sites, ...steps, ...lock, ...writes, link].join('. ');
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

/** Draws the third site, unless it is empty and nothing can be moved there. */
function Outpost(
  props: QuorumDiagramProps & { readonly server: (id: string) => VNode },
): VNode | null {
  const { quorumState, buttonsFor, server } = props;
  const { nodes, witness, footer } = mappedSiteOf(props, 'third');
  const { isThirdSiteCut } = quorumState.cluster;
  if (!buttonsFor && !witness && nodes.length === 0) return null;
  return (
    <ThirdSite isCut={isThirdSiteCut}>
      {nodes.map((id) => (
        <div key={id} class="server-slot">
          {server(id)}
        </div>
      ))}
      {witness}
      {siteLockingWitness(quorumState) && <Padlock />}
      {(nodes.length > 0 || isThirdSiteCut || !witness) && footer}
    </ThirdSite>
  );
}

/** Draws the tallies. After a split-brain, the simple diagram draws the sites' writes instead. */
function Result({ quorumState, buttonsFor }: QuorumDiagramProps): VNode {
  const writes = buttonsFor ? [] : siteWritesOf(quorumState);
  if (writes.length > 0) return <SiteArrays writes={writes} />;
  const sites = MAIN_SITES.map((site) => ({
    name: SITE_NAMES[site],
    nodes: serversIn(quorumState, site).map(({ id }) => id),
  }));
  return (
    <>
      <Tallies tallies={talliesOf(quorumState)} sites={sites} />
      <span class="tally-note">{tallyNoteOf(quorumState)}</span>
    </>
  );
}

const COLUMNS = { narrow: 4, medium: 4, wide: 4 };
const COLUMNS_WITH_BUTTONS = { narrow: 2, medium: 3, wide: 4 };

/** Draws the quorum widget's cluster in the sites layout. */
export function QuorumDiagram(props: QuorumDiagramProps): VNode {
  const { buttonsFor, hasTraffic = Boolean(buttonsFor) } = props;
  const history = buttonsFor ? [] : voteHistoryOf(props.quorumState);
  // The history has the earlier votes, so the voters show their present ones.
  const quorumState =
    history.length > 0
      ? { ...props.quorumState, assignment: props.quorumState.nextAssignment }
      : props.quorumState;
  const map = {
    sites: MAIN_SITES.map((site) => mappedSiteOf({ ...props, quorumState }, site)),
    isLinked: !quorumState.cluster.isCut,
  };
  const routes = hasTraffic ? quorumRoutesOf(quorumState) : [];
  const active = activeNodesOf(quorumState);
  const routed = active.filter((id) =>
    serversIn(quorumState, 'third').every((node) => node.id !== id),
  );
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
    <Canvas
      mode={buttonsFor ? 'live' : 'compact'}
      description={describeDiagram(quorumState, history)}
    >
      <div
        class="sites-layout quorum-sites"
        data-elastic
        data-locked-by={siteLockingWitness(quorumState)}
        data-entries={routed.map((id) => entrySiteOf(map, id)).join(' ')}
      >
        <div class="sites-summary">
          <QuorumUsers quorumState={quorumState} />
        </div>
        <SiteMap
          sites={withEntryRequests(map, routes)}
          isLinked={map.isLinked}
          maxColumns={buttonsFor ? COLUMNS_WITH_BUTTONS : COLUMNS}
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
        <Outpost {...props} quorumState={quorumState} server={server} />
        {history.length > 0 ? <VoteHistory steps={history} /> : <Result {...props} />}
      </div>
    </Canvas>
  );
}
