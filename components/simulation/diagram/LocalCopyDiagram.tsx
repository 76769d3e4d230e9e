import type { VNode } from 'preact';
import type { NodeView } from '#presentation';
import { LogShipping } from './LogShipping.tsx';
import type { LogShippingProps } from './LogShipping.tsx';
import { StateIcon } from './StateIcon.tsx';

/** Draws an LCR server, with its active and passive database copies side by side. */
export function LocalCopyDiagram({ node, ...props }: LogShippingProps & { node: NodeView }): VNode {
  return (
    <div class="server" data-activity={node.activity}>
      <p class="server-head" data-part={node.id} data-tone={node.tone}>
        <StateIcon tone={node.tone} />
        <b>{node.id}</b>
        {node.tone !== 'online' && node.word}
        <span data-term="transaction log">●&nbsp;message ■&nbsp;other&nbsp;change</span>
      </p>
      <p class="copy-names">
        <b data-term="active copy">Active copy</b>
        <b data-term="passive copy">Passive copy</b>
      </p>
      <LogShipping {...props} />
    </div>
  );
}
