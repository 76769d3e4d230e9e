import type { VNode } from 'preact';
import type { Frame, HeartbeatView, VoteView } from '#presentation';
import { NodeCard } from './NodeCard.tsx';
import type { NodePositionOnFailoverPath } from './NodeCard.tsx';
import { resourceGroupStatusOnNode } from './ResourceGroupOutline.tsx';
import { MissedHeartbeatCounter } from './Heartbeats.tsx';
import { SiteOutline, InterSiteNetworkLink } from './SiteOutline.tsx';
import { SharedDisks } from './SharedDisks.tsx';
import { WitnessCard } from './WitnessCard.tsx';
import { highlightedDiagramElementId } from './highlighted-component.ts';
import type { DiagramLayoutProps } from './diagram-props.ts';

/** True if the cluster needs the row layout: it has more than two nodes, a witness or sites. */
export function needsRowLayout({ nodes, witness, sites, copy }: Frame): boolean {
  return !copy && (nodes.length > 2 || witness !== null || sites.length > 0);
}

/** Shows the private network's name and heartbeat status. */
function PrivateNetworkLabel({ heartbeat }: { readonly heartbeat: HeartbeatView }): VNode {
  const { network, name, tone, word, whole, missed, limit } = heartbeat;
  return (
    <span class="bus-name" data-part={network} data-tone={tone}>
      <span class={whole ? 'wide' : undefined}>
        {name}
        {whole && ' heartbeats'}:{' '}
      </span>
      {whole && <span class="narrow">Heartbeats: </span>}
      <b>{whole ? (missed > 0 ? `${missed} of ${limit} missed` : word) : 'down'}</b>
      {whole && missed > 0 && limit <= 9 && (
        <MissedHeartbeatCounter missed={missed} limit={limit} perRow={limit} />
      )}
    </span>
  );
}

interface NetworkLinesProps {
  readonly publicNetwork: Frame['publicNetwork'];
  /** The heartbeat state of the private network, if the cluster has one. */
  readonly privateNetwork: HeartbeatView | undefined;
}

function NetworkLines({ publicNetwork, privateNetwork }: NetworkLinesProps): VNode {
  return (
    <>
      <p class="bus-names">
        <span class="bus-name" data-part={publicNetwork.id}>
          {publicNetwork.name} {!publicNetwork.whole && <b>down</b>}
        </span>
        {privateNetwork && <PrivateNetworkLabel heartbeat={privateNetwork} />}
      </p>
      <i class="bus public" data-part={publicNetwork.id} data-whole={publicNetwork.whole} />
      {privateNetwork && (
        <i class="bus" data-part={privateNetwork.network} data-whole={privateNetwork.whole} />
      )}
    </>
  );
}

/** Returns a node's position along the line from the old owner to the new one, if it is on it. */
function failoverPositionOf(
  { identity, handover }: Frame,
  index: number,
): NodePositionOnFailoverPath | undefined {
  if (!handover || handover.done < 1) return undefined;
  const ends = [handover.from, identity.place].toSorted((one, other) => one - other);
  const [first = 0, last = 0] = ends;
  if (index < first || index > last) return undefined;
  return index === first ? 'first' : index === last ? 'last' : 'between';
}

interface NodeRowDiagramProps extends DiagramLayoutProps {
  /** The ID of the selected diagram element, if any. A selected node's card is expanded. */
  readonly selectedId: string;
}

/** Draws any number of nodes as a row of cards, with the active or selected node expanded. */
export function NodeRowDiagram(props: NodeRowDiagramProps): VNode {
  const { frame, detail, selectedId, isLive, isSmall } = props;
  const { nodes, sites, heartbeats, publicNetwork, storage } = frame;
  const { witness, votes, identity } = frame;
  const hasSelectedNode = nodes.some(({ id }) => id === selectedId);
  const privateNetwork = heartbeats.find(({ network }) => network !== publicNetwork.id);
  const highlighted = highlightedDiagramElementId(frame, isLive);
  const voteOf = (id: string): VoteView['state'] | undefined =>
    votes?.voters.find((voter) => voter.id === id)?.state;
  const witnessCard = witness && (
    <WitnessCard
      witness={witness}
      vote={voteOf(witness.id)}
      isHighlighted={highlighted === witness.id}
    />
  );
  const nodeCards = nodes.map((node, index) => (
    <NodeCard
      key={node.id}
      node={node}
      index={index}
      detail={detail}
      isExpanded={
        nodes.length < 3 || (hasSelectedNode ? node.id === selectedId : node.bricks.length > 0)
      }
      isHighlighted={highlighted === node.id}
      groupStatus={resourceGroupStatusOnNode(frame, index)}
      failoverPosition={failoverPositionOf(frame, index)}
      isSmall={isSmall}
      isInSite={sites.length > 0}
      connection={privateNetwork?.taps[index]}
      vote={voteOf(node.id)}
      identity={identity.place === index ? identity : null}
      isSuggested={isLive && node.id === frame.beginning?.unplugs}
    />
  ));
  const [firstSite, secondSite] = sites.map(({ id, name, nodes: siteNodes, hasWitness }) => (
    <SiteOutline key={id} name={name}>
      {nodeCards.filter((_, index) => siteNodes.includes(nodes[index]?.id ?? ''))}
      {hasWitness && witnessCard}
    </SiteOutline>
  ));
  return (
    <>
      <NetworkLines publicNetwork={publicNetwork} privateNetwork={privateNetwork} />
      <div class="row">
        {firstSite ? (
          <>
            {firstSite}
            <InterSiteNetworkLink isConnected={frame.isLinked} isLive={isLive} />
            {secondSite}
          </>
        ) : (
          nodeCards
        )}
      </div>
      {!sites.some(({ hasWitness }) => hasWitness) && witnessCard}
      <div class="storage-row">
        <SharedDisks
          storage={storage}
          nodes={nodes}
          detail={detail}
          isHighlighted={highlighted === storage.id}
          hasPaths={false}
        />
      </div>
    </>
  );
}
