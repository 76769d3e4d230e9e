import type { ComponentChildren, VNode } from 'preact';
import { remoteWitnessTypeOf } from '#model';
import {
  activeSitesOf,
  MAIN_SITES,
  QUORUM_PRODUCTS,
  quorumHeadline,
  SITE_NAMES,
  siteStatusOf,
  siteToneOf,
  talliesOf,
  tallyNoteOf,
  voteOf,
} from '#widgets/quorum-votes/index.ts';
import type { QuorumState, SiteLocation } from '#widgets/quorum-votes/index.ts';
import { Canvas } from '../simulation/diagram/parts/Canvas.tsx';
import { Server } from '../simulation/diagram/parts/Server.tsx';
import { Vote } from '../simulation/diagram/parts/Vote.tsx';
import { Witness } from '../simulation/diagram/parts/Witness.tsx';
import { networkLines } from '../simulation/diagram/sites/arrangement.ts';
import { Lines } from '../simulation/diagram/sites/Lines.tsx';
import { SiteMap, SiteTitle, ThirdSite } from '../simulation/diagram/sites/SiteMap.tsx';
import { Tallies } from '../simulation/diagram/sites/Tallies.tsx';

interface StateProps {
  readonly quorumState: QuorumState;
}

const serversIn = ({ cluster }: QuorumState, site: SiteLocation) =>
  cluster.servers.filter(({ place }) => place === site);

function VotingServer({ quorumState, id }: StateProps & { readonly id: string }): VNode {
  const { isOn = false, place = 'first' } =
    quorumState.cluster.servers.find((one) => one.id === id) ?? {};
  const tone = !isOn
    ? 'failed'
    : siteToneOf(quorumState, place) === 'online'
      ? 'online'
      : 'pending';
  return (
    <Server
      node={{ id, tone, word: '', short: '', hasPower: isOn, plug: Number(isOn) }}
      isOwner={false}
    >
      <span class="server-power">{isOn ? 'Running' : 'No power'}</span>
      <Vote state={voteOf(quorumState, id)} />
    </Server>
  );
}

function VotingWitness({ quorumState }: StateProps): VNode {
  const { cluster, design } = quorumState;
  const vote = voteOf(quorumState, 'witness');
  const state = !cluster.isWitnessOn
    ? ({ tone: 'failed', word: 'no power' } as const)
    : vote
      ? ({ tone: 'online', word: 'running' } as const)
      : ({ tone: 'offline', word: 'not voting (dynamic quorum)' } as const);
  const title = QUORUM_PRODUCTS[design.product].witness ?? '';
  const icon = title === 'Witness' ? remoteWitnessTypeOf().icon : SERVER_ICON;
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

interface QuorumDiagramProps extends StateProps {
  /** Returns the buttons for a site or the link. Without it, the diagram is compact and static. */
  readonly buttonsFor?: (part: SiteLocation | 'link') => ComponentChildren;
}

/** Draws the quorum widget's cluster in the sites layout. */
export function QuorumDiagram({ quorumState, buttonsFor }: QuorumDiagramProps): VNode {
  const { cluster, design } = quorumState;
  const witnessIn = (site: SiteLocation) =>
    cluster.witness === site && <VotingWitness quorumState={quorumState} />;
  const footerOf = (site: SiteLocation): VNode => (
    <div class="site-status" data-tone={siteToneOf(quorumState, site)}>
      <b>{siteStatusOf(quorumState, site)}</b>
      {activeSitesOf(quorumState).includes(site) && (
        <span class="service-badge">{QUORUM_PRODUCTS[design.product].serviceLabel}</span>
      )}
      {buttonsFor?.(site)}
    </div>
  );
  const sites = MAIN_SITES.map((site) => {
    const servers = serversIn(quorumState, site);
    const hasFailed =
      servers.length > 0 &&
      !servers.some(({ isOn }) => isOn) &&
      !(cluster.witness === site && cluster.isWitnessOn);
    return {
      id: site,
      nodes: servers.map(({ id }) => id),
      hasFailed,
      heading: <SiteTitle id={site} name={SITE_NAMES[site]} hasFailed={hasFailed} />,
      witness: witnessIn(site),
      footer: footerOf(site),
    };
  });
  const remoteServers = serversIn(quorumState, 'third');
  return (
    <Canvas mode={buttonsFor ? 'live' : 'compact'} description={describeDiagram(quorumState)}>
      <div class="quorum-sites">
        <Tallies tallies={talliesOf(quorumState)} />
        <span class="tally-note">{tallyNoteOf(quorumState)}</span>
        {buttonsFor?.('link')}
        <SiteMap
          sites={sites}
          isLinked={!cluster.isCut}
          renderServer={(id) => (
            <>
              <span class="slot-cables">
                <span class="wire-part" />
              </span>
              <VotingServer quorumState={quorumState} id={id} />
            </>
          )}
          renderWiring={(arrangement) => (
            <Lines kind="network" lines={networkLines(arrangement, 0.46)} />
          )}
        />
        {(buttonsFor || cluster.witness === 'third' || remoteServers.length > 0) && (
          <ThirdSite isCut={cluster.isThirdSiteCut}>
            {remoteServers.map(({ id }) => (
              <div key={id} class="server-slot">
                <VotingServer quorumState={quorumState} id={id} />
              </div>
            ))}
            {witnessIn('third')}
            {(remoteServers.length > 0 || cluster.isThirdSiteCut || cluster.witness !== 'third') &&
              footerOf('third')}
          </ThirdSite>
        )}
      </div>
    </Canvas>
  );
}
