import { expect, test } from 'vitest';
import {
  anchorsMovedToOtherPages,
  addOldAnchorsToHtml,
} from '#components/site/anchors/moved-anchors.ts';
import { articleSource, problemsForFiles } from './support/content.ts';

/** Checks an article with one entry in `movedAnchors` (line 8) and a second article that links to it. */
const problemsWith = (entry: string, link = '/articles/a/') =>
  problemsForFiles({
    'content/articles/a.mdx': articleSource('## New heading', `movedAnchors:\n  ${entry}\n`),
    'content/articles/b.mdx': articleSource(`## Setup\n\n[A](${link})`),
  });

test.each(['old: new-heading', "'#old': '#new-heading'", 'old: /articles/b/#setup'])(
  'other articles can link to the old anchor of "%s"',
  (entry) => {
    expect(problemsWith(entry, '/articles/a/#old')).toEqual([]);
  },
);

test.each([
  ['old: new-headin', /^a\.mdx:8:8: .*"#new-headin".*new-heading/],
  ['old: old', /^a\.mdx:8:8: .*"#old"/],
  ['old: /articles/b/#set-up', /^a\.mdx:8:8: .*"#set-up".*setup/],
  ['old: /articles/missing/', /^a\.mdx:8:8: warning: .*"\/articles\/missing\/"/],
  ['old: #new-heading', /^a\.mdx:8:\d+: this anchor has no target/],
  ['new-heading: /articles/b/', /^a\.mdx:8:3: "new-heading" is listed as moved/],
  ['- old', /^a\.mdx:8:3: expected a mapping of old anchors to new anchors but found a list/],
])(
  'the invalid movedAnchors entry "%s" gets one problem with its file and line',
  (entry, message) => {
    expect(problemsWith(entry)).toEqual([expect.stringMatching(message)]);
  },
);

test('a renamed section keeps its old anchor in the rendered page', () => {
  const anchors = { one: '#größe', 'a"b': '#größe', gone: '/other/' };
  const html = '<p data-id="größe">id="größe"</p><h2 title="a > b" id="größe">Size</h2>';
  expect(addOldAnchorsToHtml(html, anchors)).toBe(
    '<p data-id="größe">id="größe"</p><h2 title="a > b" id="größe">' +
      '<span class="moved-anchor" id="one"></span><span class="moved-anchor" id="a&quot;b"></span>Size</h2>',
  );
  expect(anchorsMovedToOtherPages(anchors)).toEqual([['gone', '/other/']]);
});
