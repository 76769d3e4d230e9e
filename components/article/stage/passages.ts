// Reads what the build has recorded about each paragraph: its names, and the layers that it reveals.
import { READING_LINE } from './stage-rules.ts';

const follows = (element: Element, other: Element): boolean =>
  (other.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;

/**
 * Returns the paragraph that is being read: the last one with names above the reading line, or the
 * block of the current cue if no such paragraph follows it.
 */
export function measurePassage(cueBlock: Element): Element {
  let passage = cueBlock;
  for (const block of cueBlock.closest('.scene')?.querySelectorAll('[data-about]') ?? []) {
    if (!follows(block, cueBlock)) continue;
    if (block.getBoundingClientRect().top > READING_LINE * window.innerHeight) break;
    passage = block;
  }
  return passage;
}

export const namesIn = (block: Element | null): readonly string[] =>
  block?.getAttribute('data-about')?.split(',') ?? [];

export const valuesIn = (block: Element | null): readonly string[] =>
  block?.getAttribute('data-named-values')?.split(',') ?? [];

export const subjectsOf = (block: Element | null): readonly string[] =>
  block?.getAttribute('data-subjects')?.split(',') ?? [];

/** Returns the layers that the text has revealed up to and including a block. */
export function layersRevealedBy(block: Element | null): readonly string[] {
  if (!block) return [];
  // A scene's own cue is at its start, so the markers inside it are still ahead.
  const isReached = (marker: Element): boolean =>
    block.contains(marker) ? !block.matches('.scene') : follows(block, marker);
  return [...document.querySelectorAll('[data-reveals]')]
    .filter(isReached)
    .flatMap((marker) => marker.getAttribute('data-reveals')?.split(' ') ?? []);
}
