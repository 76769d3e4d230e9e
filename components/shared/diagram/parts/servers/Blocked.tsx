import type { VNode } from 'preact';
import { capitalised } from '#helpers';
import type { BlockedView, NodeView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';

/** Says in one line why a running server cannot serve clients. */
export function BlockedLabel({ shortText }: BlockedView): VNode {
  return (
    <b class="blocked-note" data-term="blocked">
      <StateIcon tone="blocked" /> {capitalised(shortText)}
    </b>
  );
}

/** Explains, in place of its resources, why a running node is outside the cluster. */
export function BlockedNode({ node }: { readonly node: NodeView }): VNode {
  return (
    <span class="blocked-note" data-term="blocked">
      <b>
        <StateIcon tone="blocked" />{' '}
        {node.rows.length > 0 ? 'Cannot serve users' : 'Cannot take over'}
      </b>{' '}
      <span>{node.blocked?.reason}</span>{' '}
      {node.activity === 'stopped' && <span>Cluster service stopped</span>}
    </span>
  );
}
