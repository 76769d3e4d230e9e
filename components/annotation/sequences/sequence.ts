// Decides at build time which figures a phone pins, and above which text.
import type { HTMLElement } from 'node-html-parser';
import { figureOfScene, markersIn, selectsState, type Marker } from '../markers.ts';

/** The blocks of a scene that scroll below its figure, as indices. `end` is exclusive. */
export interface Sequence {
  readonly start: number;
  readonly end: number;
}

export const textBlocksOf = (scene: HTMLElement): readonly HTMLElement[] =>
  scene.querySelectorAll('.scene-text > :not(style, script)');

const drivesFigure = (marker: Marker): boolean =>
  selectsState(marker) || (marker.cue.kind === 'focus' && marker.cue.focus?.join() !== 'none');

/** Returns the index of the block below the figure. A single column shows a figure above its quiz. */
function figurePositionIn(scene: HTMLElement, blocks: readonly HTMLElement[]): number {
  const next = scene.querySelectorAll('.scene-quiz > *, .scene-figure ~ .scene-text > *');
  const index = blocks.findIndex((block) => next.includes(block));
  return index === -1 ? blocks.length : index;
}

/**
 * A sequence starts at the figure or at an earlier cue, and ends with the last cue before any
 * procedure, which is a list with code. Returns null if no text drives the scene's figure.
 * @param pinnableIds the figures that can appear above this text
 */
export function findSequence(
  scene: HTMLElement,
  markers: readonly Marker[],
  pinnableIds: ReadonlySet<string>,
): Sequence | null {
  const { id = '' } = figureOfScene(scene) ?? {};
  const blocks = textBlocksOf(scene);
  const cuedIds = blocks.map((block) =>
    markersIn(block, markers)
      .filter(drivesFigure)
      .map(({ cue }) => cue.figure || id),
  );
  const position = figurePositionIn(scene, blocks);
  // The text above the opening quiz introduces both the figure and the question.
  const earliest = scene.matches('.opening > .has-opening-quiz:first-child') ? position : 0;
  if (!pinnableIds.has(id) || !cuedIds.slice(earliest).flat().includes(id)) return null;
  const isPinnable = (ids: readonly string[]): boolean => ids.some((cued) => pinnableIds.has(cued));
  const firstCue = cuedIds.findIndex((ids, index) => index >= earliest && isPinnable(ids));
  const hasTableFirst = blocks.slice(position, firstCue).some((block) => block.matches('.table'));
  const start = hasTableFirst ? firstCue : Math.min(position, firstCue);
  const procedure = blocks.findIndex(
    (block, index) => index >= start && block.querySelector('.code'),
  );
  const lastCue = cuedIds
    .slice(0, procedure === -1 ? undefined : procedure)
    .findLastIndex(isPinnable);
  if (lastCue < firstCue) return null;
  // A marker on its own line describes the next block.
  const described = lastCue + Number(blocks[lastCue]?.matches('span'));
  const end = blocks.findIndex(
    (block, index) => index > described && !block.matches('.failure-frame, .build-up'),
  );
  return { start, end: end === -1 ? blocks.length : end };
}
