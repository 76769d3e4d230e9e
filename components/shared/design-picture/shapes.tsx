// The server, disk and other parts of the cluster diagrams as SVG, for pictures that scale.
import type { ComponentChildren, VNode } from 'preact';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export const SERVER_TITLE_HEIGHT = 22;
const CORNER = 8;
/** Half the height of the ellipse at each end of a disk. */
const LID = 6;
const LINE_HEIGHT = 15;

interface DrawingProps {
  readonly width: number;
  readonly height: number;
  /** The text alternative. */
  readonly description: string;
  readonly children: ComponentChildren;
}

/** The surface for the other shapes. Text is 12 units high. */
export function Drawing({ width, height, description, children }: DrawingProps): VNode {
  return (
    <svg class="drawing" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={description}>
      {children}
    </svg>
  );
}

interface ServerShapeProps extends Box {
  readonly label: string;
  readonly isActive: boolean;
  readonly hasFailed?: boolean;
  readonly isOff?: boolean | undefined;
}

export function ServerShape({
  label,
  isActive,
  hasFailed,
  isOff,
  ...box
}: ServerShapeProps): VNode {
  const { x, y, width } = box;
  const variant = isActive ? 'active' : undefined;
  const side = SERVER_TITLE_HEIGHT - CORNER;
  const title = `M${x} ${y + SERVER_TITLE_HEIGHT}v-${side}q0-${CORNER} ${CORNER}-${CORNER}h${width - 2 * CORNER}q${CORNER} 0 ${CORNER} ${CORNER}v${side}z`;
  return (
    <g
      class="server-shape"
      data-variant={hasFailed ? 'failed' : variant}
      data-off={isOff || undefined}
    >
      <rect {...box} rx={CORNER} />
      <path d={title} />
      {hasFailed ? (
        <path class="server-cross" d={`M${x + 7} ${y + 7}l8 8m0-8-8 8`} />
      ) : (
        <circle cx={x + 11} cy={y + 11} r="3.5" />
      )}
      <text x={x + 20} y={y + 15}>
        {label}
      </text>
    </g>
  );
}

interface DiskShapeProps extends Box {
  readonly label: string;
  /** A second line, below the label. */
  readonly note?: string;
  readonly variant?: 'working' | 'failed' | 'offline';
  /** True if the label is at the top, to leave room for other shapes on the disk. */
  readonly hasContents?: boolean;
}

export function DiskShape({
  x,
  y,
  width,
  height,
  label,
  note,
  variant = 'working',
  hasContents,
}: DiskShapeProps): VNode {
  const arc = (sweep: 0 | 1, dx: number): string => `a${width / 2} ${LID} 0 0 ${sweep} ${dx} 0`;
  const side = height - 2 * LID;
  const body = `M${x} ${y + LID}v${side}${arc(0, width)}v-${side}${arc(0, -width)}${arc(0, width)}`;
  const middle = x + width / 2;
  const baseline = hasContents ? y + 2 * LID + LINE_HEIGHT : y + height / 2 + (note ? 1 : 9);
  return (
    <g class="disk-shape" data-variant={variant}>
      <path d={body} />
      <text x={middle} y={baseline}>
        {label}
      </text>
      {note && (
        <text x={middle} y={baseline + LINE_HEIGHT}>
          {note}
        </text>
      )}
    </g>
  );
}

const ARROWHEADS = {
  right: 'm-6-5 6 5-6 5',
  left: 'm6-5-6 5 6 5',
  up: 'm-5 6 5-6 5 6',
  down: 'm-5-6 5 6 5-6',
} as const;

interface LineProps {
  readonly path: string;
  /** The direction of the arrowhead at the end of the path, if there is one. */
  readonly arrow?: keyof typeof ARROWHEADS;
  readonly variant?: 'active' | 'failed' | undefined;
}

export function Line({ path, arrow, variant }: LineProps): VNode {
  return (
    <path class="line-shape" d={arrow ? path + ARROWHEADS[arrow] : path} data-variant={variant} />
  );
}

export const TAPE_SIZE = { width: 38, height: 24 } as const;

/** Draws a backup tape above its label. */
export function TapeShape({ x, y }: Pick<Box, 'x' | 'y'>): VNode {
  const { width, height } = TAPE_SIZE;
  return (
    <g class="tape-shape">
      <path
        d={`M${x} ${y}h${width}v${height}h-${width}zm11 6a4 4 0 1 0 .1 0h16a4 4 0 1 0 .1 0m-19 18 3-5h16l3 5`}
      />
      <text x={x + width / 2} y={y + height + LINE_HEIGHT}>
        Backup
      </text>
    </g>
  );
}
