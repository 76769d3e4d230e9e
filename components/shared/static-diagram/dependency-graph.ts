import { describeList } from '#helpers';
import type { ResourceBoxView } from '#presentation';
import type { ResourceHistory } from '#widgets/failover-steps/index.ts';

/** A cell of the graph's table. Rows of resources alternate with rows of arrows. */
interface Cell {
  readonly row: number;
  readonly column: number;
  readonly rowSpan: number;
  readonly colSpan: number;
}

export interface GraphResource extends Cell {
  readonly box: ResourceBoxView;
  readonly dependencies: readonly ResourceBoxView[];
  /** The resource's state, or the dependencies that it is waiting for. */
  readonly state: string;
  readonly failure: ResourceHistory['failure'];
}

export interface GraphArrow extends Cell {
  readonly from: ResourceBoxView;
  readonly to: ResourceBoxView;
}

export interface DependencyGraph {
  readonly resources: readonly GraphResource[];
  readonly arrows: readonly GraphArrow[];
}

const rowOf = ({ gridArea }: ResourceBoxView): number => 2 * (gridArea[3] - 2);

export const countTo = (length: number): number[] => Array.from({ length }, (_, index) => index);

/** In the stack of resources, each column is a chain of dependencies, read from the bottom up. */
function arrowsOf(boxes: readonly ResourceBoxView[]): GraphArrow[] {
  const columnCount = Math.max(0, ...boxes.map(({ gridArea }) => gridArea[2] - 1));
  const arrows: GraphArrow[] = [];
  for (const column of countTo(columnCount)) {
    const chain = boxes
      .filter(({ gridArea: [left, , right] }) => left <= column + 1 && column + 1 < right)
      .toSorted((a, b) => rowOf(a) - rowOf(b));
    for (const [index, to] of chain.entries()) {
      const from = chain[index + 1];
      if (!from) continue;
      const found = arrows.findIndex((arrow) => arrow.from === from && arrow.to === to);
      const arrow = arrows[found];
      const row = rowOf(to) + 1;
      if (!arrow) arrows.push({ from, to, row, column, rowSpan: rowOf(from) - row, colSpan: 1 });
      else if (arrow.column + arrow.colSpan === column)
        arrows[found] = { ...arrow, colSpan: arrow.colSpan + 1 };
    }
  }
  return arrows;
}

/** Turns a node's stack of resources into boxes and arrows. */
export function dependencyGraphOf(
  boxes: readonly ResourceBoxView[],
  histories?: ReadonlyMap<string, ResourceHistory>,
): DependencyGraph {
  const arrows = arrowsOf(boxes);
  const isStarting = boxes.some(({ tone, isStopping }) => tone === 'pending' && !isStopping);
  const resources = boxes.map((box) => {
    const dependencies = arrows.filter(({ to }) => to === box).map(({ from }) => from);
    const awaited = dependencies.filter(({ tone }) => tone !== 'online').map(({ label }) => label);
    const isWaiting = isStarting && box.tone === 'offline' && awaited.length > 0;
    const { onlineAt, failure } = histories?.get(box.id) ?? {};
    const online = onlineAt ? `online at\u00a0${onlineAt.replace(' ', '\u00a0')}` : 'online';
    const status = box.tone === 'online' ? online : box.statusText;
    const [left, , right] = box.gridArea;
    return {
      box,
      dependencies,
      state: isWaiting ? `waits for ${describeList(awaited).replaceAll(':', '')}` : status,
      failure,
      row: rowOf(box),
      column: left - 1,
      rowSpan: 1,
      colSpan: right - left,
    };
  });
  return { resources, arrows };
}

/** Returns the text alternative of the graph, in the order in which the resources start. */
export function describeDependencyGraph({ resources }: DependencyGraph): string {
  return resources
    .toSorted((a, b) => b.row - a.row || a.column - b.column)
    .map(({ box, dependencies, state, failure }) => {
      const needs = describeList(dependencies.map(({ label }) => label));
      return `${box.label} (${failure ? `${failure}, then ` : ''}${state})${needs && ` depends on ${needs}`}.`;
    })
    .join(' ');
}
