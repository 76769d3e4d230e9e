import { locateProjectContent, type ContentFolder } from './content-files.ts';
import { articlePaths, articleSlugs, readTexts } from './articles/files.ts';
import { readArticleFrontMatter } from './articles/front-matter-schema.ts';
import { articleSlugOfUrl, staticPagePaths } from './articles/links/links.ts';
import { readSiteSettings } from './site-settings.ts';
import { findWithheldContent } from './withheld/index.ts';

/** Returns the URL paths of the author guide if the settings omit it. The owner's own files are not among them. */
export function omittedPagePaths(
  content: ContentFolder = locateProjectContent(),
): readonly string[] {
  const { omit = [] } = readSiteSettings(content).settings;
  return omit.includes('author-guide')
    ? staticPagePaths().filter((path) => path.startsWith('/authors/'))
    : [];
}

/** Returns a function that tells whether a URL from the site root leads to a page that only the preview has. */
export function unpublishedLinkMatcher(
  content: ContentFolder = locateProjectContent(),
): (url: string) => boolean {
  const drafts = new Set(
    [...readTexts(content, articlePaths(content))]
      .filter(([, file]) => readArticleFrontMatter(file).data.draft)
      .map(([slug]) => slug),
  );
  const omitted = new Set([
    ...omittedPagePaths(content),
    ...findWithheldContent(content).series.map((slug) => `/series/${slug}/`),
  ]);
  return (url) =>
    drafts.has(articleSlugOfUrl(url)) || omitted.has(url.replace(/\/?(?:[?#].*)?$/, '/'));
}

/** True if a URL from the site root leads to the page of an article that does not exist. */
export function isMissingArticleLink(
  url: string,
  content: ContentFolder = locateProjectContent(),
): boolean {
  const isArticlePage = /^\/articles\/[^/]+\/(?:[?#]|$)/.test(url);
  return isArticlePage && !articleSlugs(content).includes(articleSlugOfUrl(url));
}
