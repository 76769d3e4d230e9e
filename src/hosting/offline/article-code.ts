import { posix } from 'node:path';
import type { SiteFile } from '../site-files.ts';

/** Matches the names of scripts, style sheets and fonts. */
export const CODE_FILE = /\.(?:js|css|woff2)$/;

const ARTICLE_PAGE = /^articles\/[^/]+\/index\.html$/;
/** Bundled files have unique names, so a name identifies a file in an import, a URL or a tag. */
const CODE_FILE_NAMES = /(?<=[/"'`(])[^\s/"'`()]{1,200}\.(?:js|css|woff2)\b/g;

/** Maps the path of each article to the code that it can load and that only articles use. */
export function codeFilesByArticle(files: readonly SiteFile[]): Map<string, SiteFile[]> {
  const code = files.filter(({ path }) => CODE_FILE.test(path));
  const pages = files.filter(({ path }) => path.endsWith('.html'));
  const codeByName = new Map(code.map((file) => [posix.basename(file.path), file]));
  const references = new Map(
    [...pages, ...code].map((file) => [
      file,
      (file.bytes.toString().match(CODE_FILE_NAMES) ?? []).flatMap(
        (name) => codeByName.get(name) ?? [],
      ),
    ]),
  );
  const codeOf = (page: SiteFile): SiteFile[] => {
    const found = new Set(references.get(page));
    // The set grows during the loop.
    for (const file of found) for (const next of references.get(file) ?? []) found.add(next);
    return [...found];
  };
  const shared = new Set(pages.filter(({ path }) => !ARTICLE_PAGE.test(path)).flatMap(codeOf));
  return new Map(
    pages
      .filter(({ path }) => ARTICLE_PAGE.test(path))
      .map((page) => [page.path, codeOf(page).filter((file) => !shared.has(file))]),
  );
}
