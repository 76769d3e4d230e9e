import type { VNode } from 'preact';
import type { DetailLevel, NodeView, ResourceBoxView } from '#presentation';
import { StateIcon } from '../../../controls/StateIcon.tsx';
import { memo } from '../../../rendering/memo.ts';
import { Resource } from './Resource.tsx';

/**
 * Draws each resource on top of its dependencies. A table can span rows and columns without the
 * inline styles that a grid would need.
 */
function DependencyStack({ boxes }: { readonly boxes: readonly ResourceBoxView[] }): VNode {
  const linesUpTo = (edge: 2 | 3): readonly number[] =>
    Array.from(
      { length: Math.max(...boxes.map(({ gridArea }) => gridArea[edge])) - 1 },
      (_, index) => index + 1,
    );
  const columns = linesUpTo(2);
  const cellAt = (column: number, row: number): VNode | null => {
    const box = boxes.find(
      ({ gridArea: [left, top, right, bottom] }) =>
        left <= column && column < right && top <= row && row < bottom,
    );
    if (!box) return <td key={column} aria-hidden="true" />;
    const [left, top, right, bottom] = box.gridArea;
    if (left !== column || top !== row) return null;
    const isWide = (right - left) * 2 > columns.length;
    return (
      <td key={column} colSpan={right - left} rowSpan={bottom - top}>
        <Resource {...box} statusText={isWide && box.progress !== null ? box.statusText : ''} />
      </td>
    );
  };
  return (
    <table class="dependency-stack" role="presentation">
      <colgroup span={columns.length} />
      <tbody>
        {linesUpTo(3).map((row) => (
          <tr key={row}>{columns.map((column) => cellAt(column, row))}</tr>
        ))}
      </tbody>
    </table>
  );
}

interface ResourceGroupProps extends Pick<NodeView, 'resources' | 'rows' | 'groupSummary'> {
  readonly group: string;
  readonly detail: DetailLevel;
  /** True if there is room to show each resource with its dependencies. */
  readonly canExpand: boolean;
}

/** Draws the resources that fail over together: as one box, as four rows or individually. */
export const ResourceGroup = memo(
  ({ group, resources, rows, groupSummary, detail, canExpand }: ResourceGroupProps): VNode => {
    const role = groupSummary?.role ?? 'Mail service';
    if (groupSummary && detail === 'first')
      return (
        <div class="resource-rows whole-service">
          <Resource
            id={group}
            label={role}
            {...groupSummary}
            shortStatusText={groupSummary.statusText}
          />
        </div>
      );
    const isExpanded = canExpand && resources.length > 0 && detail === 'resources';
    return (
      <>
        {isExpanded && (
          <div class="if-wide">
            <DependencyStack boxes={resources} />
          </div>
        )}
        <div class={isExpanded ? 'resource-rows if-narrow' : 'resource-rows'}>
          {rows.map((row) => (
            <Resource key={row.kind} {...row} />
          ))}
        </div>
        {groupSummary && (
          <span class="plain-service" data-tone={groupSummary.tone} aria-hidden="true">
            <StateIcon tone={groupSummary.tone} /> {role}
            {groupSummary.tone !== 'online' && <i>{groupSummary.statusText}</i>}
          </span>
        )}
      </>
    );
  },
);
