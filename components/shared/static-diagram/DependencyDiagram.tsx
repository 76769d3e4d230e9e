import type { VNode } from 'preact';
import type { Frame } from '#presentation';
import type { ResourceHistory } from '#widgets/failover-steps/index.ts';
import { Canvas } from '../diagram/parts/Canvas.tsx';
import { Server } from '../diagram/parts/servers/Server.tsx';
import { nodeHeaderOf } from '../diagram/parts/servers/node-header.ts';
import { StateIcon } from '../controls/StateIcon.tsx';
import {
  countTo,
  dependencyGraphOf,
  describeDependencyGraph,
  type DependencyGraph,
} from './dependency-graph.ts';

/** A table can span rows and columns without the inline styles that a grid would need. */
function GraphTable({ resources, arrows }: DependencyGraph): VNode {
  const cells = [...resources, ...arrows];
  const rows = countTo(Math.max(0, ...resources.map(({ row }) => row + 1)));
  const columns = countTo(Math.max(0, ...resources.map(({ column, colSpan }) => column + colSpan)));
  const cellAt = (row: number, column: number): VNode | null => {
    const cell = cells.find(
      (candidate) =>
        candidate.row <= row &&
        row < candidate.row + candidate.rowSpan &&
        candidate.column <= column &&
        column < candidate.column + candidate.colSpan,
    );
    if (!cell) return <td key={column} aria-hidden="true" />;
    if (cell.row !== row || cell.column !== column) return null;
    const spans = { rowSpan: cell.rowSpan, colSpan: cell.colSpan };
    if ('from' in cell)
      return <td key={column} {...spans} class="dependency-arrow" data-tone={cell.from.tone} />;
    return (
      <td
        key={column}
        {...spans}
        class="dependency-box"
        data-part={cell.box.id}
        data-tone={cell.box.tone}
      >
        <b>{cell.box.label}</b> {cell.failure && <i class="dependency-failure">{cell.failure}</i>}
        <StateIcon tone={cell.box.tone} />
        {cell.state}
      </td>
    );
  };
  return (
    <table role="presentation">
      <tbody>
        {rows.map((row) => (
          <tr key={row}>{columns.map((column) => cellAt(row, column))}</tr>
        ))}
      </tbody>
    </table>
  );
}

interface DependencyDiagramProps {
  readonly frame: Frame;
  readonly histories?: ReadonlyMap<string, ResourceHistory>;
}

/** Draws the node that owns the resource group, with an arrow from each dependency. */
export function DependencyDiagram({ frame, histories }: DependencyDiagramProps): VNode | null {
  const { nodes, clusteredServer } = frame;
  const node = nodes[clusteredServer.ownerIndex];
  if (!node) return null;
  const graph = dependencyGraphOf(node.resources, histories);
  return (
    <div class="dependency-diagram">
      <Canvas
        mode="still"
        description={`Resources on ${node.name}: ${describeDependencyGraph(graph)}`}
      >
        <Server
          node={nodeHeaderOf(frame, node, clusteredServer.isOwnerRunning)}
          isOwner={clusteredServer.isOwnerRunning}
        >
          <GraphTable {...graph} />
        </Server>
      </Canvas>
    </div>
  );
}
