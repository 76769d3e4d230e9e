// Prepares an article's HTML for `pinned.css`, which lays out a scene as a grid with a row for each block.
import type { HTMLElement } from 'node-html-parser';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { STAGE_FIGURE } from '../../article/scenes.ts';
import { markersIn, selectsState, type Marker } from '../markers.ts';
import { PinnedTools } from './PinnedTools.tsx';
import { findSequence, textBlocksOf, type Sequence } from './sequence.ts';

/** Leaves out a caption's links and folded details, which the figure's More menu has. */
const plainTextOf = ({ childNodes }: HTMLElement): string =>
  childNodes
    .map((node) => (['a', 'details'].includes(node.rawTagName) ? '' : node.text))
    .join('')
    .trim();

/** Returns the CSS rules that place the scene's blocks and its figure. */
function markScene(
  scene: HTMLElement,
  figure: HTMLElement,
  { start, end }: Sequence,
  markers: readonly Marker[],
): string[] {
  // Rows count from 1, and the figure has the row above its first block.
  const rowOf = (index: number): number => index + (index < start ? 1 : 2);
  const figureRow = rowOf(start) - 1;
  const endRow = rowOf(end);
  const rows = `${figureRow}-${endRow}`;
  scene.setAttribute('data-pinned', rows);
  // A player's caption is in its More menu.
  const isPlayer = figure.querySelector('.simulation') && !figure.querySelector('.widget-controls');
  const caption = isPlayer ? null : figure.querySelector('figcaption');
  if (caption) {
    // This copy scrolls with the text. It stays hidden in every other layout.
    const copy = h('p', { class: 'scene-caption', hidden: true }, plainTextOf(caption));
    figure.parentNode?.insertAdjacentHTML('afterend', renderToString(copy));
    scene.setAttribute('data-caption', '');
  }
  figure.insertAdjacentHTML('beforeend', renderToString(h(PinnedTools, {})));
  const rules = [`[data-pinned="${rows}"]{--figure-row:${figureRow};--end-row:${endRow}}`];
  for (const [index, block] of textBlocksOf(scene).entries()) {
    block.setAttribute('data-grid-row', String(rowOf(index)));
    // A table without cues needs the whole screen while the reader is at it.
    const covers = block.matches('.table') && !markersIn(block, markers).some(selectsState);
    if (index >= start && index < end)
      block.setAttribute('data-below-figure', covers ? 'covers' : '');
    rules.push(`[data-grid-row="${rowOf(index)}"]{grid-row:${rowOf(index)}}`);
  }
  return rules;
}

/**
 * Marks the scenes whose figures a phone pins, and returns the stylesheet with their rows. Each
 * `style` attribute would need its own hash in the page's security policy.
 */
export function markSequences(article: HTMLElement, markers: readonly Marker[]): string {
  const rules = article.querySelectorAll('.with-stage').flatMap((stage) => {
    const figures = stage.querySelectorAll(`${STAGE_FIGURE}[data-pinnable]`);
    const ids = new Set(figures.map(({ id }) => id));
    return figures.flatMap((figure) => {
      const scene = figure.closest('.scene');
      const sequence = scene && findSequence(scene, markersIn(scene, markers), ids);
      return sequence ? markScene(scene, figure, sequence, markers) : [];
    });
  });
  return rules.length > 0 ? `@layer components{${[...new Set(rules)].join('')}}` : '';
}
