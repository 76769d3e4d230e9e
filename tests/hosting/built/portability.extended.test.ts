// Checks the properties that the built site needs to work on any host and under any path.
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { IndexedPage } from '#search';
import { parseHtmlPage } from '../../../src/hosting/html-page.ts';
import { urlPathOfPage, readSiteFiles } from '../../../src/hosting/site-files.ts';
import { dist } from '../support/dist.ts';

const files = readSiteFiles(dist);
const paths = new Set(files.map(({ path }) => path));
const readText = (path: string): string =>
  files.find((file) => file.path === path)?.bytes.toString() ?? '';
const pages = files
  .filter(({ path }) => path.endsWith('.html'))
  .map(({ path, bytes }) => ({ path, page: parseHtmlPage(bytes.toString()) }));
const pagesExcept404 = pages.filter(({ path }) => path !== '404.html');

/** All attributes of a page's elements, as `name="value"`. */
function attributesOf({ page }: (typeof pages)[number]): string[] {
  return page
    .querySelectorAll('*')
    .flatMap(({ attributes }) =>
      Object.entries(attributes).map(([name, value]) => `${name}="${value}"`),
    );
}

test('the dist folder contains a built site with several pages', () => {
  expect(pagesExcept404.length, 'pages in dist; build the site first').toBeGreaterThan(3);
});

test('no page except the 404 page has a root-relative URL', () => {
  const found = pagesExcept404.flatMap((page) =>
    attributesOf(page)
      .filter((attribute) => attribute !== 'aria-keyshortcuts="/"')
      .filter((attribute) => /="\/(?!\/)/.test(attribute) || /url\(["']?\//.test(attribute))
      .map((attribute) => `${page.path}: ${attribute}`),
  );
  expect(found).toEqual([]);
  const texts = pagesExcept404.flatMap(({ page }) => page.querySelectorAll('script, style, title'));
  expect(texts.filter(({ rawText }) => /url\(["']?\/(?!\/)/.test(rawText))).toEqual([]);
});

test('no script refers to an asset by a root-relative URL', () => {
  const scripts = files.filter(({ path }) => path.endsWith('.js'));
  const inline = pages.flatMap(({ path, page }) =>
    page.querySelectorAll('script').map(({ rawText }) => ({ path, bytes: Buffer.from(rawText) })),
  );
  const found = [...scripts, ...inline].filter(({ bytes }) =>
    /["'`]\/assets\//.test(bytes.toString()),
  );
  expect(found.map(({ path }) => path)).toEqual([]);
});

test('every file that a page loads exists', () => {
  const missing = pagesExcept404.flatMap(({ path, page }) => {
    const pageUrl = new URL(urlPathOfPage(path) ?? '', 'http://site');
    return page.querySelectorAll('*').flatMap((element) => {
      const names = ['src', 'component-url', 'renderer-url', 'data-index', 'data-embed-script'];
      if (element.localName === 'link') names.push('href');
      return names
        .map((name) => element.getAttribute(name))
        .filter((address) => address !== undefined && !/^[a-z]+:/.test(address))
        .map((address) => decodeURI(new URL(address ?? '', pageUrl).pathname))
        .filter((file) => !existsSync(join(dist, file)))
        .map((file) => `${path}: ${file}`);
    });
  });
  expect(missing).toEqual([]);
});

test('no element has a style attribute or an inline event handler', () => {
  const found = pages.flatMap((page) =>
    attributesOf(page)
      .filter((attribute) => /^(?:style|on[a-z]+)=/i.test(attribute))
      .map((attribute) => `${page.path}: ${attribute}`),
  );
  expect(found).toEqual([]);
});

test('every page has a strict Content Security Policy with exactly its own inline hashes', () => {
  for (const { path, page } of pages) {
    const metas = page.querySelectorAll('[http-equiv=Content-Security-Policy]');
    expect(metas, path).toHaveLength(1);
    const policy = metas[0]?.getAttribute('content') ?? '';
    expect(policy, path).toMatch(/^default-src 'none';/);
    expect(policy, path).toMatch(/;base-uri 'none';form-action 'none'$/);
    expect(policy, path).not.toMatch(/unsafe|\*|https?:/);
    const hashes = page
      .querySelectorAll('script:not([src]), style')
      .filter(({ rawAttrs }) => !/application\/(?:ld\+)?json/.test(rawAttrs))
      .map(({ rawText }) => `sha256-${createHash('sha256').update(rawText).digest('base64')}`);
    expect(new Set(policy.match(/sha256-[^']+/g)), path).toEqual(new Set(hashes));
  }
});

test('the 404 page loads no files and includes a search control', () => {
  const page = parseHtmlPage(readText('404.html'));
  expect(page.querySelector('a')).not.toBeNull();
  expect(page.querySelectorAll('[src], [srcset]')).toEqual([]);
  expect(page.querySelector('.search[data-index]')).not.toBeNull();
  expect(page.querySelectorAll('img, astro-island, iframe')).toEqual([]);
  const icons = page.querySelectorAll('link');
  expect(icons.map((icon) => icon.getAttribute('href'))).toEqual(['data:,']);
});

test('every section in the search index exists on its page', () => {
  const { pages: indexedPages } = JSON.parse(readText('search.json')) as { pages: IndexedPage[] };
  expect(indexedPages.map(({ address }) => address)).toContain('glossary/');
  expect(indexedPages.map(({ address }) => address)).toContain('parameters/');
  expect(indexedPages.filter(({ address }) => address.startsWith('articles/'))).not.toEqual([]);
  for (const { address, sections } of indexedPages) {
    const html = readText(`${address}index.html`);
    const missingSections = sections.filter(([id]) => id !== '' && !html.includes(`id="${id}"`));
    expect(missingSections, address).toEqual([]);
    expect(new Set(sections.map(([id]) => id)).size, address).toBe(sections.length);
  }
});

test('the site and every tag and category have a feed whose links resolve', () => {
  const listPages = [...paths].filter((path) =>
    /^(?:tags|categories)\/[^/]+\/index\.html$/.test(path),
  );
  const feeds = ['index.html', ...listPages].map((path) => path.replace('index.html', 'feed.xml'));
  expect([...paths].filter((path) => /(?:^|\/)feed\.xml$/.test(path)).sort()).toEqual(feeds.sort());
  for (const path of feeds) {
    const feed = parseHtmlPage(readText(path));
    const base = feed.querySelector('feed')?.getAttribute('xml:base') ?? '';
    const baseUrl = new URL(base, `http://site/${path}`);
    const links = feed.querySelectorAll('link').map((link) => link.getAttribute('href') ?? '');
    expect(links.length, path).toBeGreaterThan(2);
    const brokenLinks = links.filter((link) => {
      const file = new URL(link, baseUrl).pathname.slice(1).replace(/(?:^|(?<=\/))$/, 'index.html');
      return !paths.has(decodeURI(file));
    });
    expect(brokenLinks, path).toEqual([]);
  }
});

test('an article has JSON-LD metadata with its series, and links to its Markdown export', () => {
  const article = parseHtmlPage(readText('articles/single-copy-clusters/index.html'));
  const data = article.querySelector('[type="application/ld+json"]')?.rawText ?? '';
  expect(JSON.parse(data)).toMatchObject({
    '@graph': [{ '@type': 'BlogPosting', isPartOf: {} }, { '@type': 'BreadcrumbList' }],
  });
  expect(article.querySelector('link[type="text/markdown"]')).not.toBeNull();
  expect(readText('articles/single-copy-clusters/index.md')).toContain('> **Simulation.**');
});

test('the host configuration files exist, and no other file name starts with a dot or an underscore', () => {
  for (const path of ['_headers', '_redirects', '.nojekyll', 'sw.js'])
    expect(paths).toContain(path);
  const specialFiles = [...paths].filter((path) => /(?:^|\/)[._]/.test(path));
  expect(specialFiles).toEqual(['.nojekyll', '.published-files', '_headers', '_redirects']);
});

test('no file contains the path of the build folder', () => {
  const projectRoot = join(dist, '..');
  expect(files.filter(({ bytes }) => bytes.includes(projectRoot)).map(({ path }) => path)).toEqual(
    [],
  );
});

test('an embed page loads only the shared script and registers no service worker', () => {
  const html = readText('embed/scc-two-nodes/index.html');
  expect(html).toMatch(/data-embed-script="\.\.\/\.\.\/assets\/embed\.\w+\.js"/);
  expect(parseHtmlPage(html).querySelectorAll('[src], [srcset], [component-url]')).toEqual([]);
  expect(html).not.toContain('serviceWorker');
});

test('every redirect points to an existing page', () => {
  const lines = readText('_redirects')
    .trim()
    .split('\n')
    .filter((line) => !line.startsWith('#'));
  expect(lines).toContain('/tag/scc/ /tags/scc/ 301');
  const missingTargets = lines
    .map((line) => line.split(' ')[1] ?? '')
    .filter((to) => !paths.has(`${to.slice(1)}index.html`));
  expect(missingTargets).toEqual([]);
});
