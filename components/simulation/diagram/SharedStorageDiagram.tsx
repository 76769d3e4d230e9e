import type { VNode } from 'preact';
import { Heartbeats } from './Heartbeats.tsx';
import { PowerPlug } from './PowerPlug.tsx';
import { SharedDisks } from './SharedDisks.tsx';
import { TwoNodeLayout } from './TwoNodeLayout.tsx';
import { highlightedDiagramElementId } from './highlighted-component.ts';
import type { DiagramLayoutProps } from './diagram-props.ts';

/** Draws one or two nodes with the public network, their heartbeats and their shared storage. */
export function SharedStorageDiagram({
  frame,
  detail,
  isLive,
  isSmall,
}: DiagramLayoutProps): VNode {
  const { nodes, heartbeats, storage, publicNetwork } = frame;
  const highlighted = highlightedDiagramElementId(frame, isLive);
  const networks = detail === 'networks' ? heartbeats : heartbeats.slice(0, 1);
  return (
    <TwoNodeLayout frame={frame} highlightedId={highlighted} detail={detail} isSmall={isSmall}>
      {networks.length > 0 && (
        <div class="between">
          {networks.map((heartbeat) => (
            <Heartbeats
              key={heartbeat.network}
              heartbeat={heartbeat}
              showsNetworkName={networks.length > 1}
              isPublic={heartbeat.network === publicNetwork.id}
              isHighlighted={highlighted === heartbeat.network}
            />
          ))}
        </div>
      )}
      <div class="storage-row">
        {nodes.map(({ id, plug, tone }) => (
          <PowerPlug
            key={id}
            node={id}
            insertion={plug}
            isFailed={tone === 'failed'}
            isSuggested={isLive && id === frame.beginning?.unplugs}
          />
        ))}
        <SharedDisks
          storage={storage}
          nodes={nodes}
          detail={detail}
          isHighlighted={highlighted === storage.id}
          hasPaths
        />
      </div>
    </TwoNodeLayout>
  );
}
