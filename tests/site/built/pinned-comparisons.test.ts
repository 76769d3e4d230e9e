/** @module-tag content */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseHtmlPage } from '#hosting';

test('a comparison is pinnable only with two or five designs', () => {
  const figures = globSync('dist/articles/*/index.html').flatMap((path) =>
    parseHtmlPage(readFileSync(path, 'utf8')).querySelectorAll('[data-figure="designs"]'),
  );
  expect(figures).not.toEqual([]);
  for (const figure of figures) {
    const count = figure.querySelectorAll('[data-case]').length;
    expect(figure.hasAttribute('data-pinnable'), `${count} designs`).toBe([2, 5].includes(count));
  }
});
