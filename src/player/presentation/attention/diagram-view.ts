// Decides what a diagram shows of a frame. Only its size is left to the stylesheets.
import type { Frame } from '../frame/types.ts';
import { layersOfDiagram, type DiagramLayer } from './layers.ts';
import type { DiagramParts } from './part-names.ts';
import { subjectOf, type Subject } from './subject.ts';

/**
 * `first` shows the mailbox server as one box, and `parts` as four rows. `resources` shows each
 * resource with its dependencies, and `networks` says what each network carries. `timeouts` adds
 * the most urgent timeout of an availability group.
 */
export type DetailLevel = (typeof DETAIL_LEVELS)[number];
export const DETAIL_LEVELS = ['first', 'parts', 'resources', 'networks', 'timeouts'] as const;

export interface DiagramView {
  readonly subject: Subject;
  readonly detail: DetailLevel;
  readonly withheld: readonly DiagramLayer[];
  /** True for the compact size of a still, which leaves out detail. */
  readonly isSmall: boolean;
  /** True if the author has chosen no focus, as in the playground. */
  readonly isUnguided: boolean;
  /** True if the page sets the sizes of the rows, which then do not stretch to fill their area. */
  readonly hasFixedRows?: boolean;
}

/** What a page asks of a diagram. */
export interface DiagramRequest extends Partial<
  Pick<DiagramView, 'detail' | 'withheld' | 'isSmall'>
> {
  /** The parts in the author's `focus`, the most important first. */
  readonly focus?: DiagramParts;
}

export function diagramViewOf(frame: Frame, request: DiagramRequest = {}): DiagramView {
  const { detail = 'parts', isSmall = false, focus = [] } = request;
  const withheld = layersOfDiagram(frame, request.withheld ?? []);
  const subject = subjectOf(frame, focus, {
    showsTimeouts: detail === 'timeouts',
    withheld,
    isSmall,
  });
  return { subject, detail, withheld, isSmall, isUnguided: focus.length === 0 };
}

/** Returns the layers that a diagram has, but that a view does not draw. */
export const undrawnLayersOf = (
  frame: Frame,
  { withheld, detail }: DiagramView,
): readonly DiagramLayer[] =>
  // The simplest diagram never has a healthy quorum disk.
  detail === 'first' ? layersOfDiagram(frame, [...withheld, 'quorum']) : withheld;
