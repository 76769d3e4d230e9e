import type { VNode } from 'preact';
import { capitalised } from '#helpers';
import type { DetailLevel, NodeView } from '#presentation';
import { BlockedLabel, BlockedNode } from './Blocked.tsx';
import { Checklist } from './Checklist.tsx';
import { ResourceGroup } from './ResourceGroup.tsx';
import { isNoteInTitle } from './Server.tsx';

interface NodeContentsProps {
  readonly node: NodeView;
  /** The ID of the resource group that serves clients. */
  readonly group: string;
  readonly detail: DetailLevel;
  readonly canExpand: boolean;
  /** True if a blocked node has room for only a few words. */
  readonly isNarrow?: boolean;
  /** The style that offsets the group while it moves to this node. */
  readonly offset?: Record<string, number> | undefined;
}

/** Draws a cluster node's resources. A node with none shows its failover checklist or a note. */
export function NodeContents({ node, offset, isNarrow, ...options }: NodeContentsProps): VNode {
  const { resources, rows, groupSummary, conditions, note, strayDisks } = node;
  const idleContents =
    conditions.length > 0 ? (
      <>
        <Checklist
          conditions={
            options.detail === 'first'
              ? conditions.filter((_, index) => index % 2 === 0)
              : conditions
          }
        />
        <span class="node-note">
          {conditions[0]?.state === 'pending'
            ? 'Waiting for heartbeats'
            : 'Checking whether it can take over'}
        </span>
      </>
    ) : (
      <span class="node-note" data-slot={node.isStandby || undefined}>
        <span class={isNoteInTitle(node) ? 'visually-hidden' : undefined}>{capitalised(note)}</span>
      </span>
    );
  return (
    <div class="node-contents">
      {node.blocked ? (
        isNarrow ? (
          <BlockedLabel {...node.blocked} />
        ) : (
          <BlockedNode node={node} />
        )
      ) : rows.length > 0 ? (
        <div class="resource-group" style={offset} data-moving={offset && true}>
          <ResourceGroup
            resources={resources}
            rows={rows}
            groupSummary={groupSummary}
            {...options}
          />
        </div>
      ) : (
        idleContents
      )}
      {strayDisks && (
        <span class="other-group" data-apart={strayDisks.isServerOnOtherNode}>
          {strayDisks.name}: <b>{strayDisks.disks.map(({ letter }) => letter).join(' ')}</b>
        </span>
      )}
    </div>
  );
}
