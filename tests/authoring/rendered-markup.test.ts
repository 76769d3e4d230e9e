// Checks that the preprocessing and the content check agree with the site's Markdown renderer.
import { expect, test } from 'vitest';
import { preprocessArticle } from '../../src/authoring/articles/files.ts';
import { headingAnchors } from '../../src/authoring/articles/html.ts';
import { parseMdx } from '../../src/authoring/articles/mdx.ts';
import { htmlOf, moduleOf } from '../site/support/render-markdown.ts';

test.each([':::note\none  \ntwo\n:::', '!!! note\n    one  \n    two'])(
  'the note %j keeps its line break',
  async (text) => {
    expect(await htmlOf(preprocessArticle({ path: 'a.md', text }, 'a').text)).toContain('one<br>');
  },
);

test.each([
  ['Quorum -- basics', 'quorum--basics'],
  ['Use `--force` --- or not', 'use---force--or-not'],
  ['Old <a id="o"></a>', 'old-'],
  ['![i](/a.png) Pic', '-pic'],
  ['A  B', 'a--b'],
])('the check and the page both give the heading "%s" the anchor #%s', async (heading, anchor) => {
  const text = `## ${heading}`;
  expect(await htmlOf(text)).toContain(`<h2 id="${anchor}"`);
  expect(await moduleOf(text)).toContain(`id: "${anchor}"`);
  for (const path of ['a.md', 'a.mdx']) {
    const { tree } = parseMdx(preprocessArticle({ path, text }, 'a'));
    expect(tree && headingAnchors(tree)).toEqual([anchor]);
  }
});
