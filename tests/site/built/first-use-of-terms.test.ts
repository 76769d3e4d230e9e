/** @module-tag content */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseHtmlPage } from '#hosting';

test('the caption of the first diagram introduces the quorum disk', () => {
  const page = parseHtmlPage(readFileSync('dist/articles/single-copy-clusters/index.html', 'utf8'));
  const textOf = (selector: string): string | undefined =>
    page.querySelector('figure')?.querySelector(selector)?.text.replaceAll(/\s+/g, ' ');
  expect(textOf('.cluster-diagram')).toContain('Quorum');
  expect(textOf('figcaption')).toMatch(/quorum disk/i);
});
