import type { ComponentChildren, VNode } from 'preact';
import type { Frame } from '#presentation';
import { ResourceGroupOutline, resourceGroupStatusOnNode } from './ResourceGroupOutline.tsx';
import { NodeBox } from './NodeBox.tsx';
import { PublicNetworkLine } from './PublicNetworkLine.tsx';
import type { NodeDetailLevel } from './diagram-props.ts';

interface TwoNodeLayoutProps {
  readonly frame: Frame;
  /** The ID of the node, disk or other diagram element to highlight, if any. */
  readonly highlightedId: string | null;
  readonly detail: NodeDetailLevel;
  readonly isSmall: boolean;
  /** The content between and below the servers. */
  readonly children: ComponentChildren;
}

/** Draws the public network, one or two nodes, and an outline around the resource group's owner. */
export function TwoNodeLayout({
  frame,
  highlightedId,
  detail,
  isSmall,
  children,
}: TwoNodeLayoutProps): VNode {
  const { nodes, identity, handover, publicNetwork } = frame;
  const host = nodes[identity.place];
  return (
    <>
      <PublicNetworkLine publicNetwork={publicNetwork} handover={handover} nodes={nodes} />
      {nodes.map((node, index) => (
        <NodeBox
          key={node.id}
          node={node}
          index={index}
          detail={detail}
          isHighlighted={highlightedId === node.id}
          groupStatus={resourceGroupStatusOnNode(frame, index)}
          isSmall={isSmall}
        />
      ))}
      {children}
      {host && (
        <ResourceGroupOutline
          identity={identity}
          node={host}
          isMoving={resourceGroupStatusOnNode(frame, identity.place) === 'coming'}
          detail={detail}
          isSmall={isSmall}
        />
      )}
    </>
  );
}
