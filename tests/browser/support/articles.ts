import { existsSync, readFileSync } from 'node:fs';
import { articlePaths, locateProjectContent } from '#authoring';

const pageOf = (slug: string): string => `dist/articles/${slug}/index.html`;

/** Playwright loads every test file in every suite, so this list must work with any owner's content. */
export const PUBLISHED_ARTICLES = articlePaths(locateProjectContent())
  .filter(({ slug }) => existsSync(pageOf(slug)))
  .map(({ slug, path }) => ({
    slug,
    source: () => readFileSync(path, 'utf8'),
    html: () => readFileSync(pageOf(slug), 'utf8'),
  }));
