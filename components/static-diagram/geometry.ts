/** The diagram's width on a laptop, in pixels. On a phone, positions scale but text does not. */
export const STATIC_DIAGRAM_WIDTH = 400;

/** The diagram's width on the smallest phone. */
const MIN_DIAGRAM_WIDTH = 286;

/** The side margin that keeps the outline around a node from being clipped. */
export const SIDE_MARGIN = 7;
const MAX_NODE_WIDTH = 168;

/** Returns the width of a node and the left edge of each node. */
export function layOutNodes(nodeCount: number): {
  readonly width: number;
  readonly left: number[];
} {
  const minGap = nodeCount > 4 ? 6 : 12;
  const availableWidth = STATIC_DIAGRAM_WIDTH - 2 * SIDE_MARGIN;
  const width = Math.min(
    MAX_NODE_WIDTH,
    Math.floor((availableWidth - (nodeCount - 1) * minGap) / nodeCount),
  );
  const step = nodeCount > 1 ? (availableWidth - width) / (nodeCount - 1) : 0;
  const firstLeft = nodeCount > 1 ? SIDE_MARGIN : (STATIC_DIAGRAM_WIDTH - width) / 2;
  return {
    width,
    left: Array.from({ length: nodeCount }, (_, index) => Math.round(firstLeft + index * step)),
  };
}

/** Converts a position or length to a percentage of the diagram's width. */
export function percentOfWidth(length: number): string {
  return `${length / (STATIC_DIAGRAM_WIDTH / 100)}%`;
}

/** The estimated character width, used to decide whether a label fits. */
export const CHARACTER_WIDTH = 8;

/** Returns the first label that fits in a node box on a laptop (`wide`) and a phone (`narrow`). */
export function chooseLabelsThatFitNode(
  labels: readonly string[],
  width: number,
): { wide: string; narrow: string } {
  const firstThatFits = (availableWidth: number): string =>
    labels.find(({ length }) => 30 + length * CHARACTER_WIDTH <= availableWidth) ?? '';
  return {
    wide: firstThatFits(width),
    narrow: firstThatFits((width * MIN_DIAGRAM_WIDTH) / STATIC_DIAGRAM_WIDTH),
  };
}
