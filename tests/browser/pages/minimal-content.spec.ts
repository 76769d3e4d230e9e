import { expect, test } from '../support/test.ts';
import { brokenLinks } from '../../hosting/support/links.ts';
import { readBuiltSite } from '../../hosting/support/site.ts';
import { buildSiteWith, BUILD_TIMEOUT_MS } from '../support/build.ts';

/**
 * Minimal content, as in the authors' guide: one article and a scenario that extends a built-in
 * one.
 */
const minimalContent = {
  'content/site.yaml': 'url: https://example.org/blog/',
  'content/scenarios/my-scenario.yaml': `title: My scenario
version: 1
extends: scc-base
try:
  - id: cut-the-heartbeat
    label: Cut the heartbeat
    do: [0s cut private]
    expect: [{ at: 1m, service: online, owner: NODE1 }, { never: two-owners }]
`,
  'content/articles/my-article.mdx': `---
title: My article
description: The only one.
date: 2001-12-01
---

Before you read on, <Do action="cut private">cut the heartbeat</Do>.

<Simulation scenario="my-scenario" caption="Two nodes, one cable." />
`,
};

// Outside the deep suite, owner-site.spec.ts checks that the site builds without the supplied content.
test('Every page builds with only one article and one scenario @desktop @deep', async () => {
  test.setTimeout(BUILD_TIMEOUT_MS);
  const { folder, remove } = await buildSiteWith(minimalContent);
  const site = readBuiltSite(folder);
  remove();
  expect(brokenLinks(site, '/blog/')).toEqual([]);
  const articles = [...site.files.keys()].filter((path) => /^\/articles\/.*\.html$/.test(path));
  expect(articles).toEqual(['/articles/index.html', '/articles/my-article/index.html']);
  expect([...site.files.keys()].filter((path) => path.startsWith('/products/'))).toEqual([]);
  const pageText = (address: string): string | undefined =>
    site.pages.find((page) => page.address === address)?.tree.structuredText;
  expect(pageText('/')).toContain('My article');
  const home = site.pages.find(({ address }) => address === '/');
  expect(home?.tree.querySelector('[rel=canonical]')?.getAttribute('href')).toBe(
    'https://example.org/blog/',
  );
  expect(home?.tree.querySelector('.series-path'), 'there is no series').toBeNull();
  expect(pageText('/archive/')).toContain('1 article');
  expect(pageText('/glossary/')).toContain('The glossary has no entries yet.');
  expect(pageText('/symptoms/')).toContain('No symptoms have been documented yet.');
  expect(pageText('/which-one/'), 'links to missing articles').not.toContain('Read about');
  for (const address of ['/which-one/', '/authors/', '/parameters/', '/accessibility/']) {
    expect(pageText(address), address).toContain('Pull the Plug');
  }
});
