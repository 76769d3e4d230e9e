import type { VNode } from 'preact';
import type { NodeGroupView, NodeInventoryView } from '#presentation';
import { percent } from '../../rendering/percent.ts';
import { Resource } from '../parts/servers/Resource.tsx';

/** Draws an arrow from the first row to each disk that it depends on. */
function DependencyArrows({ rows, requiredDisks }: NodeGroupView): VNode {
  const middleOf = (row: number): string => percent((row + 0.5) / rows.length);
  const top = middleOf(0);
  const ends = requiredDisks.map((disk) => middleOf(rows.findIndex(({ id }) => id === disk)));
  return (
    <span class="dependency-arrows">
      <svg aria-hidden="true">
        <line x2="13" y1={top} y2={top} />
        {ends.map((end) => (
          <g key={end}>
            <line x1="13" x2="13" y1={top} y2={end} />
            <svg y={end}>
              <path d="M13 0H2m4-4L2 0l4 4" />
            </svg>
          </g>
        ))}
      </svg>
      <i data-part="dependencies">depends on</i>
    </span>
  );
}

/** Draws a node's settings, and each of its resource groups as a named box. An empty note draws its bays. */
export function NodeInventory({ notes, groups }: NodeInventoryView): VNode {
  return (
    <div class="node-contents node-inventory">
      {(notes.length > 0 || groups.length === 0) && (
        <span class="node-note">
          {notes.map(({ id, text }) => (
            <i key={id} data-part={id}>
              {text}
            </i>
          ))}
        </span>
      )}
      {groups.map((group) => (
        <div key={group.id} class="named-group" data-group={group.id}>
          <b data-part={`${group.id} group`}>{group.name}</b>
          <div class="resource-rows">
            {group.rows.map((row) => (
              <Resource key={row.id} {...row} />
            ))}
          </div>
          {group.requiredDisks.length > 0 && <DependencyArrows {...group} />}
        </div>
      ))}
    </div>
  );
}
