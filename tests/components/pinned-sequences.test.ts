import { parse } from 'node-html-parser';
import { expect, test } from 'vitest';
import { markSequences } from '#components/annotation/sequences/mark-sequences.ts';

const BLOCKS: Record<string, string> = {
  text: '<p></p>',
  cue: '<p><span data-selects-state="own"></span></p>',
  unknown: '<p><span data-selects-state="elsewhere"></span></p>',
  marker: '<span data-selects-state="own"></span>',
  still: '<figure class="failure-frame"></figure>',
  table: '<div class="table"></div>',
  procedure: '<ol><li><div class="code"></div></li></ol>',
};

/** Returns the positions of the blocks that scroll below the figure, which stands at the bar. */
function pinnedBlocksOf(outline: string, picture = '<div class="case-frame"></div>'): number[] {
  const [before, after] = outline.split('|').map((names) => {
    const blocks = names.replaceAll(/\w+/g, (name) => BLOCKS[name] ?? '');
    return `<div class="scene-text">${blocks}</div>`;
  });
  const figure = `<div class="scene-figure"><figure id="own" data-figure="designs">${picture}</figure></div>`;
  const article = parse(
    `<section class="with-stage"><div class="scene">${before}${figure}${after}</div></section>`,
  );
  markSequences(article);
  return article
    .querySelectorAll('.scene-text > *')
    .flatMap((block, index) => (block.hasAttribute('data-below-figure') ? index : []));
}

test.each([
  ['starts at the figure, and ends at the last cue', 'text | text cue text', [1, 2]],
  ['starts at a cue above the figure', 'text cue text | cue', [1, 2, 3]],
  ['includes the still that the picture replaces', '| cue still text', [0, 1]],
  ['includes the block that a lone marker describes', '| marker text text', [0, 1]],
  ['leaves out a table at either end', '| table cue table', [1]],
  ['ends before a procedure', '| cue text procedure cue', [0]],
  ['ignores a cue for a figure that is not pinned', '| cue unknown', [0]],
  ['does not exist without a cue', 'text | text', []],
])('a sequence %s', (_, outline, expected) => {
  expect(pinnedBlocksOf(outline)).toEqual(expected);
});

test('a pinned caption leaves out links and folded details', () => {
  const caption = '<figcaption>Text. <a>Table</a><details><p>Rates</p></details></figcaption>';
  const figure = `<div class="scene-figure"><figure id="own"><div class="case-frame"></div>${caption}</figure></div>`;
  const article = parse(
    `<section class="with-stage"><div class="scene">${figure}<div class="scene-text">${BLOCKS['cue']}</div></div></section>`,
  );
  markSequences(article);
  expect(article.querySelector('.scene')?.getAttribute('data-caption')).toBe('Text.');
});

test('a comparison is pinned only with two or five designs', () => {
  const pinned = [2, 3, 4, 5].filter((count) => {
    const picture = `<div class="case-frame"><div class="cases" data-count="${count}"></div></div>`;
    return pinnedBlocksOf('| cue', picture).length > 0;
  });
  expect(pinned).toEqual([2, 5]);
});

test('an author’s own island is not pinned, because its size is unknown', () => {
  expect(pinnedBlocksOf('| cue', '<div class="own-figure"></div>')).toEqual([]);
});
