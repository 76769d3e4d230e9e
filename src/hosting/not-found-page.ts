import { appendInlineScript, type HtmlPage } from './html-page.ts';
import { rewriteRootRelativeUrls } from './relative-urls.ts';

/**
 * Points the 404 page's links, search and scripts at the site root. The page can be served at any
 * path, so this probes each ancestor folder for the search index, outermost first. The function is
 * serialised into the page, so it must not use anything else in this module.
 */
async function resolveSiteRoot(basePath: string, markerFile: string): Promise<void> {
  const urlAttributes = ['href', 'data-index', 'data-src'].flatMap((name) =>
    [...document.querySelectorAll(`[${name}^="/"]`)].map((element) => ({
      element,
      name,
      target: element.getAttribute(name)?.slice(basePath.length) ?? '',
    })),
  );
  const folders = location.pathname.split('/').slice(0, -1);
  for (let depth = 1; depth <= folders.length; depth += 1) {
    const root = `${folders.slice(0, depth).join('/')}/`;
    const response = await fetch(root + markerFile, { method: 'HEAD' }).catch(() => undefined);
    if (!response?.ok || !/json/.test(response.headers.get('content-type') ?? '')) continue;
    for (const { element, name, target } of urlAttributes) {
      element.setAttribute(name, root + target);
      if (name === 'data-src') void import(root + target);
    }
    return;
  }
}

/** The file that the 404 page looks for to find the site root. */
export const SITE_ROOT_MARKER_FILE = 'search.json';

/**
 * Makes the 404 page work at any depth. Without JavaScript, its links use the expected base path:
 * the root of the host, or the path of the site URL that the build was given.
 * @param basePath the expected base path, with a slash at both ends
 */
export function prepareNotFoundPage(page: HtmlPage, basePath: string): void {
  rewriteRootRelativeUrls(page, (url) => basePath + url.slice(1));
  for (const script of page.querySelectorAll('script[src^="/"]:not([src^="//"])')) {
    script.setAttribute('data-src', script.getAttribute('src') ?? '');
    script.removeAttribute('src');
  }
  appendInlineScript(
    page,
    `(${resolveSiteRoot.toString()})(${JSON.stringify(basePath)},${JSON.stringify(SITE_ROOT_MARKER_FILE)})`,
  );
}
