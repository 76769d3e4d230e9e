import type { VNode } from 'preact';
import type { WitnessView } from '#presentation';
import { Heartbeats } from './Heartbeats.tsx';
import { LogShipping } from './LogShipping.tsx';
import type { LogShippingProps } from './LogShipping.tsx';
import { TwoNodeLayout } from './TwoNodeLayout.tsx';
import type { DiagramLayoutProps } from './diagram-props.ts';
import { highlightedDiagramElementId } from './highlighted-component.ts';

interface WitnessFolderProps {
  readonly witness: WitnessView;
  /** The index of the node that holds or is requesting the lock on the file share witness. */
  readonly lockNodeIndex: number;
}

/** Draws the witness as a small icon, because it has a vote but runs no resources. */
function WitnessFolder({ witness, lockNodeIndex }: WitnessFolderProps): VNode {
  const { id, icon, tone } = witness;
  return (
    <span class="pair-witness" data-part={id} data-tone={tone} data-by={lockNodeIndex}>
      <svg viewBox="0 0 28 22" aria-hidden="true">
        <path d={icon} />
      </svg>
      <span>witness</span>
    </span>
  );
}

type ReplicatedPairDiagramProps = Omit<DiagramLayoutProps, 'detail'> & LogShippingProps;

/** Draws the two nodes of a CCR cluster side by side, each with its database copy. */
export function ReplicatedPairDiagram(props: ReplicatedPairDiagramProps): VNode {
  const { frame, copy, logs, isLive, isSmall } = props;
  const { nodes, heartbeats, publicNetwork, witness } = frame;
  const highlighted = highlightedDiagramElementId(frame, isLive);
  const [heartbeat] = heartbeats;
  return (
    <TwoNodeLayout frame={frame} highlightedId={highlighted} detail="beside" isSmall={isSmall}>
      <div class="between">
        {heartbeat && (
          <Heartbeats
            heartbeat={heartbeat}
            showsNetworkName={false}
            isPublic={heartbeat.network === publicNetwork.id}
            isHighlighted={highlighted === heartbeat.network}
          />
        )}
      </div>
      <LogShipping copy={copy} logs={logs}>
        {witness && (
          <WitnessFolder
            witness={witness}
            lockNodeIndex={nodes.findIndex(({ id }) => id === witness.by)}
          />
        )}
      </LogShipping>
    </TwoNodeLayout>
  );
}
