// Checks the links in every built page and every Markdown export.
import { expect, test } from 'vitest';
import { readSiteSettings } from '#authoring';
import { brokenLinks, createLinkChecker } from '../support/links.ts';
import { files, pages, site } from '../support/pages.ts';

const siteUrl = process.env['SITE_URL'] || readSiteSettings().settings.url;
const basePath = siteUrl ? new URL(siteUrl).pathname.replace(/\/?$/, '/') : '/';
const checkLink = createLinkChecker(site, basePath);

test('every link, fragment and file that a page refers to exists', () => {
  expect(pages.length).toBeGreaterThan(10);
  expect(brokenLinks(site, basePath)).toEqual([]);
});

const markdownExports = [...files].filter(([path]) => path.endsWith('.md'));

test('the site has Markdown exports to check', { tags: 'content' }, () => {
  expect(markdownExports.length).toBeGreaterThan(0);
});

test('every link in a Markdown export resolves', () => {
  const broken = markdownExports.flatMap(([path, text]) => {
    const links = text.replace(/```[\s\S]*?```/g, '').matchAll(/\]\(<?([^\s>)]+)/g);
    return [...links]
      .map(([, link = '']) => link)
      .filter((link) => !link.startsWith('#'))
      .flatMap((link) => checkLink(link, path) ?? []);
  });
  expect(broken).toEqual([]);
});

test('no Markdown export contains an MDX component', () => {
  const leftoverTags = markdownExports.flatMap(([path, text]) =>
    [...text.replace(/```.*?```|`[^`]*`/gs, '').matchAll(/<\/?[A-Z]\w*/g)].map(
      ([tag]) => `${path}: ${tag}`,
    ),
  );
  expect(leftoverTags).toEqual([]);
});
