// Checks the structure and metadata that screen readers, feeds and old links rely on.
import { readGlossary, readSiteSettings } from '#authoring';
import { expect, test } from 'vitest';
import { PLACEHOLDER_ORIGIN, redirects, pages } from '../support/pages.ts';

const { name = 'Pull the Plug' } = readSiteSettings().settings;

test('every page has one h1 and skips no heading level', () => {
  for (const { address, tree } of pages) {
    const headings = tree.querySelectorAll('h1, h2, h3, h4, h5, h6');
    const levels = headings.map(({ localName }) => Number(localName[1]));
    expect(
      levels.filter((level) => level === 1),
      address,
    ).toHaveLength(1);
    const jumps = levels.filter((level, index) => level > (levels[index - 1] ?? 0) + 1);
    expect(jumps, address).toEqual([]);
  }
});

test('every page has a title, a description, Open Graph tags and a feed link', () => {
  for (const { address, tree } of pages.filter((page) => page.address !== '/404.html')) {
    expect(tree.querySelector('title')?.text, address).toContain(name);
    const metaContent = (key: string): string | undefined =>
      tree.querySelector(`[name="${key}"], [property="${key}"]`)?.getAttribute('content');
    for (const key of ['description', 'og:title', 'og:type']) {
      expect(metaContent(key), `${key} of ${address}`).toMatch(/\S/);
    }
    expect(tree.querySelector('link[type="application/atom+xml"]'), address).not.toBeNull();
  }
});

test('without a site URL, no page has an absolute URL', { tags: 'content' }, () => {
  for (const { address, tree } of pages)
    expect(
      tree.querySelector('link[rel=canonical], [property="og:image"], [name="og:image"]'),
      address,
    ).toBeNull();
});

test('the singular form of a tag’s URL redirects', { tags: 'content' }, () => {
  expect(redirects.find(({ address }) => address === '/tag/scc/')?.redirectTarget).toBe(
    '/tags/scc/',
  );
});

test('every redirect page has a fallback link to its target', () => {
  for (const { address, redirectTarget, tree } of redirects) {
    const links = tree.querySelectorAll('a').map((link) => link.getAttribute('href') ?? '');
    const linkTargets = links.map((link) => new URL(link, PLACEHOLDER_ORIGIN + address).pathname);
    expect(linkTargets, address).toEqual([redirectTarget]);
  }
});

test('every glossary term has an entry with an anchor', () => {
  const glossary = pages.find(({ address }) => address === '/glossary/');
  const entries = glossary?.tree.querySelectorAll('.entry');
  expect(entries?.map(({ id }) => id)).toEqual(readGlossary().terms.map(({ slug }) => slug));
});
