import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import { Canvas } from '../simulation/diagram/parts/Canvas.tsx';
import { DependencyStack } from '../simulation/diagram/parts/ResourceGroup.tsx';
import { Server } from '../simulation/diagram/parts/Server.tsx';

/** Draws only the node that owns the resource group, with each resource above its dependencies. */
export function DependencyDiagram({ frame: { nodes, identity } }: { frame: Frame }): VNode | null {
  const node = nodes[identity.place];
  if (!node) return null;
  const states = node.resources.map(({ label, tone }) => `${label} ${tone}`);
  return (
    <div class="static-diagram dependency-diagram">
      <Canvas mode="still" description={`Resources on ${node.id}: ${states.join(', ')}.`}>
        <Server node={node} isOwner={identity.isHeld}>
          <div class="node-contents">
            <DependencyStack boxes={node.resources} />
          </div>
        </Server>
      </Canvas>
    </div>
  );
}
