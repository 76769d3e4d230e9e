import {
  diagramLayoutOf,
  fitsOneRow,
  type DiagramLayer,
  type DiagramLayoutName,
} from '#presentation';
import type { DiagramLayoutProps } from './diagram-props.ts';
import { showsDisks } from './sites/frame-queries.ts';

type Diagram = Pick<DiagramLayoutProps, 'frame' | 'detail'> & {
  /** The layers that the figure leaves out. */
  readonly hidden?: readonly DiagramLayer[];
};

const FITS: Readonly<Record<DiagramLayoutName, (diagram: Diagram) => boolean>> = {
  replication: () => true,
  sites: ({ frame, hidden = [] }) =>
    fitsOneRow(frame) &&
    (hidden.includes('storage') || !showsDisks(frame, false)) &&
    frame.feeds.length === 0,
  storage: () => true,
};

/** True if a diagram is low enough to be pinned above its text on a phone. */
export const isPinnable = (diagram: Diagram): boolean =>
  FITS[diagramLayoutOf(diagram.frame)](diagram);
