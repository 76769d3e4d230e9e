import type { ComponentChildren, VNode } from 'preact';
import {
  describeFrame,
  diagramLayoutOf,
  diagramViewOf,
  type DiagramParts,
  type DiagramView,
  type Frame,
} from '#presentation';
import { Canvas } from './parts/Canvas.tsx';
import { ReplicationLayout } from './replication/ReplicationLayout.tsx';
import { SitesLayout } from './sites/SitesLayout.tsx';
import { StorageLayout } from './storage/StorageLayout.tsx';

interface DiagramProps {
  readonly frame: Frame;
  /** What to show of the frame. By default, the run decides. */
  readonly view?: DiagramView;
  /** True in a player, where the parts are buttons and mail moves. */
  readonly isLive?: boolean;
  /** The text alternative, if it is not the state of the cluster. */
  readonly description?: string | undefined;
  /** The parts that a static diagram emphasises. */
  readonly highlight?: DiagramParts | undefined;
  /** True if a live diagram has traffic, but no buttons or plugs. */
  readonly isReadOnly?: boolean;
  /** A widget's own parts, drawn below the cluster. */
  readonly children?: ComponentChildren;
}

/** Draws the cluster at one instant, in the layout that follows from its structure. */
export function Diagram(props: DiagramProps): VNode {
  const { frame, view = diagramViewOf(frame), isLive = false } = props;
  const { description = describeFrame(frame) } = props;
  const { copy } = frame;
  const layoutProps = { ...view, frame, isLive };
  const liveMode = props.isReadOnly ? 'animated' : 'live';
  const Layout = diagramLayoutOf(frame) === 'sites' ? SitesLayout : StorageLayout;
  const layout = copy ? (
    <ReplicationLayout {...layoutProps} copy={copy} />
  ) : (
    <Layout {...layoutProps} />
  );
  return (
    <Canvas
      mode={isLive ? liveMode : view.isSmall ? 'compact' : 'still'}
      description={description}
      focus={props.highlight}
      withheld={view.withheld}
    >
      {layout}
      {props.children}
    </Canvas>
  );
}
