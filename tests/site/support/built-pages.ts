// Reads built pages, and finds their sections by anchor, wherever the text has moved them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert } from 'vitest';
import { parseHtmlPage, type HtmlPage } from '#hosting';
import { FIXTURE_SITE_FOLDER } from '../../browser/support/fixtures.ts';
import { allAddressesOf, currentAddressOf } from '../../support/moved-anchors.ts';

export const pageAt = (path: string) =>
  parseHtmlPage(readFileSync(`dist/${path}index.html`, 'utf8'));

export const fixturePage = (slug: string) =>
  parseHtmlPage(readFileSync(join(FIXTURE_SITE_FOLDER, 'articles', slug, 'index.html'), 'utf8'));

/** Returns the matching elements of the section at an address, such as `articles/votes/#summary`. */
export function findInSection(address: string, selector: string): HtmlPage[] {
  const [path = '', id] = currentAddressOf(address).split('#');
  const page = pageAt(path);
  const headings = page.querySelectorAll('h2, h3, h4');
  const heading = headings.find((candidate) => candidate.id === id);
  assert(heading, `${address} is not a heading`);
  const [start] = heading.range;
  const next = headings.find(
    ({ range, tagName }) => range[0] > start && tagName <= heading.tagName,
  );
  return page
    .querySelectorAll(selector)
    .filter(({ range: [at] }) => at > start && at < (next?.range[0] ?? Infinity));
}

/** True if a link leads to the section at an address. */
export function leadsTo(link: HtmlPage, address: string): boolean {
  const [, anchor] = link.getAttribute('href')?.split('#') ?? [];
  return allAddressesOf(currentAddressOf(address)).some((other) => other.endsWith(`#${anchor}`));
}

export const hasLinkTo = (element: HtmlPage, address: string): boolean =>
  element.querySelectorAll('a').some((link) => leadsTo(link, address));
