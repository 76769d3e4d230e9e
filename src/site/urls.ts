/** Prefixes a site path with a base path. Throws unless `path` starts with exactly one slash. */
export function joinBasePath(base: string, path: string): string {
  if (!path.startsWith('/') || path.startsWith('//')) {
    throw new Error(`A path within the site must start with exactly one slash: "${path}"`);
  }
  return base.replace(/\/+$/, '') + path;
}

/** Prefixes a site path with the base path that the site is built for. */
export function withBasePath(path: string): string {
  return joinBasePath(import.meta.env.BASE_URL, path);
}

/** Returns the path of an article, without the base path. */
export function articlePath(slug: string): string {
  return `/articles/${slug}/`;
}

export function articleHref(slug: string): string {
  return withBasePath(articlePath(slug));
}

/** Returns the path of a series, without the base path. */
export function seriesPath(slug: string): string {
  return `/series/${slug}/`;
}

/** Returns the path of a page in a paginated list. Page 1 has the path of the list itself. */
export function pagePath(listPath: string, pageNumber: number): string {
  return pageNumber === 1 ? listPath : `${listPath}${pageNumber}/`;
}

/**
 * Returns the relative URL from one site path to another, such as `../../archive/`. Anything after
 * the last slash of `from` is treated as a file name.
 */
export function relativeUrl(from: string, to: string): string {
  const [fromSegments, toSegments] = [from, to].map((path) =>
    joinBasePath('', path).split('/').slice(1),
  );
  const folders = (fromSegments ?? []).slice(0, -1);
  const target = toSegments ?? [];
  const firstDifference = folders.findIndex((folder, index) => folder !== target[index]);
  const commonDepth = Math.min(
    firstDifference === -1 ? folders.length : firstDifference,
    target.length - 1,
  );
  const relativePath =
    '../'.repeat(folders.length - commonDepth) + target.slice(commonDepth).join('/');
  return relativePath === '' ? './' : relativePath;
}

/** Returns the absolute URL of the home page with a trailing slash, if the site URL is known. */
export function homeUrlOf(site: URL | string | undefined): URL | undefined {
  return site === undefined ? undefined : new URL(joinBasePath(String(site), '/'));
}

/**
 * Returns a function that turns site paths into links for feeds and structured data. The links are
 * absolute if the site URL is known, and otherwise relative to `from`.
 */
export function createLinkResolver(from: string, site: URL | undefined): (path: string) => string {
  const home = homeUrlOf(site);
  return home
    ? (path) => new URL(joinBasePath('.', path), home).href
    : (path) => relativeUrl(from, path);
}
