import type { VNode } from 'preact';
import { describeReplicationDiagram } from '#presentation';
import { DagDatabases } from './DagDatabases.tsx';
import { ReplicaDiagram } from './ReplicaDiagram.tsx';
import { LogStreamDiagram } from './LogStreamDiagram.tsx';
import { NodeRowDiagram, needsRowLayout } from './NodeRowDiagram.tsx';
import { LocalCopyDiagram } from './LocalCopyDiagram.tsx';
import { SharedStorageDiagram } from './SharedStorageDiagram.tsx';
import { ReplicatedPairDiagram } from './ReplicatedPairDiagram.tsx';
import type { DiagramLayoutProps } from './diagram-props.ts';
import { useFailoverAnimation } from './failover-animation.ts';

interface DiagramProps
  extends
    Pick<DiagramLayoutProps, 'frame' | 'detail'>,
    Partial<Pick<DiagramLayoutProps, 'isLive' | 'isSmall'>> {
  /** The ID of the node, disk or other diagram element that the reader selected, if any. */
  readonly selectedId?: string;
}

/**
 * Draws the cluster at one instant, in the layout that suits it. Screen readers treat the diagram
 * as one labelled image, so the available actions are listed outside it.
 */
export function Diagram(props: DiagramProps): VNode {
  const { frame, detail, isLive = false, isSmall = false, selectedId = '' } = props;
  const { nodes, moment, identity } = frame;
  const [first] = nodes;
  const layoutProps = { frame, detail, isLive, isSmall };
  const rootRef = useFailoverAnimation(frame);
  if (frame.databases) return <DagDatabases frame={frame} />;
  if (frame.replicas) return <ReplicaDiagram frame={frame} />;
  if (frame.copy && first) {
    const { copy } = frame;
    const { logStream, logShipping } = copy;
    const label = `${moment ? `${moment.text}. ` : ''}${describeReplicationDiagram(frame, copy)}`;
    const isLocal = nodes.length === 1;
    const layoutClass = isLocal
      ? 'local-copy'
      : `pair-of-copies${logStream ? ' with-log-stream' : ''}`;
    return (
      <div ref={rootRef} class={`diagram ${layoutClass}`} role="img" aria-label={label}>
        {logStream && <LogStreamDiagram {...layoutProps} logStream={logStream} />}
        {logShipping &&
          (isLocal ? (
            <LocalCopyDiagram copy={copy} logs={logShipping} node={first} />
          ) : (
            <ReplicatedPairDiagram {...layoutProps} copy={copy} logs={logShipping} />
          ))}
      </div>
    );
  }
  const isRowLayout = needsRowLayout(frame);
  return (
    <div
      ref={rootRef}
      class={isRowLayout ? 'diagram node-cards' : 'diagram'}
      role="img"
      aria-label={moment ? `${moment.text}.` : `${identity.name} is running on ${frame.owner}.`}
      data-nodes={nodes.length}
      data-tells={moment !== null}
      data-detail={detail}
    >
      {isRowLayout ? (
        <NodeRowDiagram {...layoutProps} selectedId={selectedId} />
      ) : (
        <SharedStorageDiagram {...layoutProps} />
      )}
    </div>
  );
}
