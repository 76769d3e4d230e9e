// Places the users, servers and disks of one failure: downwards in a column, or to the right in a row.
import type { Box } from '../../shared/design-picture/shapes.tsx';

export interface OutcomeLayout {
  readonly direction: 'column' | 'row';
  readonly size: Pick<Box, 'width' | 'height'>;
  /** The box of each part if it has no spare. */
  readonly users: Box;
  readonly server: Box;
  readonly disk: Box;
  /** The distance between a part and its spare. */
  readonly pitch: number;
  /** The arrow from the database to its copy. */
  readonly replication: { readonly path: string; readonly arrow: 'right' | 'left' };
}

export const COLUMN_LAYOUT: OutcomeLayout = {
  direction: 'column',
  size: { width: 192, height: 264 },
  users: { x: 64, y: 2, width: 64, height: 27 },
  server: { x: 58, y: 77, width: 76, height: 60 },
  disk: { x: 58, y: 185, width: 76, height: 66 },
  pitch: 96,
  replication: { path: 'M89 220h13', arrow: 'right' },
};

/** A column that leaves room for a table below it, and for the outlines of two sites. */
export const COMPACT_LAYOUT: OutcomeLayout = {
  direction: 'column',
  size: { width: 184, height: 158 },
  users: { x: 68, y: 1, width: 48, height: 21 },
  server: { x: 53, y: 43, width: 78, height: 44 },
  disk: { x: 54, y: 104, width: 76, height: 49 },
  pitch: 92,
  replication: { path: 'M86 130h11', arrow: 'right' },
};

export const ROW_LAYOUT: OutcomeLayout = {
  direction: 'row',
  size: { width: 264, height: 108 },
  users: { x: 6, y: 45, width: 40, height: 16 },
  server: { x: 71, y: 30, width: 76, height: 46 },
  disk: { x: 174, y: 28.5, width: 72, height: 49 },
  pitch: 53,
  replication: { path: 'M249 27h11v53h-11', arrow: 'left' },
};

/** Returns the box of a part or its spare. `count` includes the spare. */
export function boxOf(
  layout: OutcomeLayout,
  part: 'server' | 'disk',
  index: number,
  count: number,
): Box {
  const box = layout[part];
  const offset = (index - (count - 1) / 2) * layout.pitch;
  return layout.direction === 'column'
    ? { ...box, x: box.x + offset }
    : { ...box, y: box.y + offset };
}

/** Divides a drawing between its sites. A label is in a column's outer corner, or at the end of a row. */
export function siteOf(
  { direction, size, server }: OutcomeLayout,
  index: number,
  count: number,
): { readonly box: Box; readonly labelTransform: string } {
  if (direction === 'row') {
    const [x, height] = [server.x - 7, size.height / count];
    return {
      box: { x, y: index * height, width: size.width - x, height: height - 1 },
      labelTransform: `translate(${size.width - 13} ${(index + 0.5) * height}) rotate(90)`,
    };
  }
  const [y, width] = [server.y - 19, size.width / count];
  return {
    box: { x: index * width + 2, y, width: width - 4, height: size.height - y - 1 },
    labelTransform: `translate(${index === 0 ? 23 : size.width - 23} ${y + 14})`,
  };
}

/** Returns the path of a wire. Its end is hidden behind the second box. */
export function wireBetween({ direction }: OutcomeLayout, from: Box, to: Box): string {
  const right = from.x + from.width;
  const bottom = from.y + from.height;
  const endX = to.x + to.width / 2;
  const endY = to.y + to.height / 2;
  return direction === 'column'
    ? `M${from.x + from.width / 2} ${bottom}V${(bottom + to.y) / 2}H${endX}V${endY}`
    : `M${right} ${from.y + from.height / 2}H${(right + to.x) / 2}V${endY}H${endX}`;
}

export type Point = Pick<Box, 'x' | 'y'>;

export const centreOf = ({ x, y, width, height }: Box): Point => ({
  x: x + width / 2,
  y: y + height / 2,
});

/** Returns the middle of the visible part of a wire. */
export function middleOfWire({ direction }: OutcomeLayout, from: Box, to: Box): Point {
  const start = centreOf(from);
  const end = centreOf(to);
  return direction === 'column'
    ? { x: (start.x + end.x) / 2, y: (from.y + from.height + to.y) / 2 }
    : { x: (from.x + from.width + to.x) / 2, y: (start.y + end.y) / 2 };
}
