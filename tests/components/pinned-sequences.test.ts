import { expect, test } from 'vitest';
import { markSequences } from '#components/annotation/sequences/mark-sequences.ts';
import { fitsOneRow } from '#presentation';
import { marker, parseWithMarkers } from '../site/support/markers.ts';
import { frameOf } from './support/diagram-frames.ts';

const BLOCKS: Record<string, string> = {
  text: '<p></p>',
  cue: `<p><span ${marker({ figure: 'own', state: '{}' })}></span></p>`,
  unknown: `<p><span ${marker({ figure: 'elsewhere', state: '{}' })}></span></p>`,
  marker: `<span ${marker({ figure: 'own', state: '{}' })}></span>`,
  still: '<figure class="failure-frame"></figure>',
  table: '<div class="table"></div>',
  code: '<div class="code"></div>',
  procedure: '<ol><li><div class="code"></div></li></ol>',
};

/** Returns the positions of the blocks that scroll below the figure, which stands at the bar. */
function pinnedBlocksOf(outline: string, attributes = 'data-pinnable'): number[] {
  const [before, after] = outline.split('|').map((names) => {
    const blocks = names.replaceAll(/\w+/g, (name) => BLOCKS[name] ?? '');
    return `<div class="scene-text">${blocks}</div>`;
  });
  const figure = `<div class="scene-figure"><figure id="own" ${attributes}></figure></div>`;
  const { article, markers } = parseWithMarkers(
    `<section class="with-stage"><div class="scene">${before}${figure}${after}</div></section>`,
  );
  markSequences(article, markers);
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
  ['continues past a command', '| cue code cue', [0, 1, 2]],
  ['ends before a procedure', '| cue text procedure cue', [0]],
  ['ignores a cue for a figure that is not pinned', '| cue unknown', [0]],
  ['does not exist without a cue', 'text | text', []],
])('a sequence %s', (_, outline, expected) => {
  expect(pinnedBlocksOf(outline)).toEqual(expected);
});

test('a sequence starts at a cue for another pinned figure', () => {
  const figure = (id: string): string =>
    `<div class="scene-figure"><figure id="${id}" data-pinnable></figure></div>`;
  const text = `<div class="scene-text">${BLOCKS['unknown']}${BLOCKS['cue']}</div>`;
  const { article, markers } = parseWithMarkers(
    `<section class="with-stage"><div class="scene">${figure('elsewhere')}</div><div class="scene">${text}${figure('own')}</div></section>`,
  );
  markSequences(article, markers);
  expect(article.querySelectorAll('[data-below-figure]')).toHaveLength(2);
});

test('a pinned caption leaves out links and folded details', () => {
  const caption = '<figcaption>Text. <a>Table</a><details><p>Rates</p></details></figcaption>';
  const figure = `<div class="scene-figure"><figure id="own" data-pinnable>${caption}</figure></div>`;
  const { article, markers } = parseWithMarkers(
    `<section class="with-stage"><div class="scene">${figure}<div class="scene-text">${BLOCKS['cue']}</div></div></section>`,
  );
  markSequences(article, markers);
  expect(article.querySelector('.scene-caption')?.text).toBe('Text.');
});

test('a figure is not pinned unless it says that it fits', () => {
  expect(pinnedBlocksOf('| cue', '')).toEqual([]);
});

test.each(['scc-four-nodes', 'lcr', 'three-nodes', 'two-sites', 'dag-two-sites'])(
  'the diagram of %s can be pinned, but not with five nodes',
  (scenario) => {
    const frame = frameOf(scenario);
    const nodes = Array.from({ length: 5 }, () => frame.nodes.slice(0, 1)).flat();
    expect([frame, { ...frame, nodes }].map(fitsOneRow)).toEqual([true, false]);
  },
);
