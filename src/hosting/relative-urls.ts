import { HASHED_ASSETS_FOLDER } from './headers.ts';
import { prependToHead, type HtmlPage } from './html-page.ts';

/**
 * Converts a root-relative URL to a page-relative one, so that the site works under any path. The
 * result starts with a dot, as module specifiers must, or is a fragment on the same page.
 * @param page the page's path with a trailing slash, such as `/articles/one/`
 * @param target such as `/assets/one.js` or `/#series`
 */
export function toPageRelativeUrl(page: string, target: string): string {
  const end = target.search(/[?#]|$/);
  const path = target.slice(0, end);
  const queryAndFragment = target.slice(end);
  if (path === page && queryAndFragment.startsWith('#')) return queryAndFragment;
  const from = page.split('/').slice(1, -1);
  const to = path.split('/').slice(1);
  const file = to.pop() ?? '';
  let commonDepth = 0;
  while (
    commonDepth < from.length &&
    commonDepth < to.length &&
    from[commonDepth] === to[commonDepth]
  )
    commonDepth += 1;
  const up = '../'.repeat(from.length - commonDepth) || './';
  const down = to.slice(commonDepth).map((folder) => `${folder}/`);
  return `${up}${down.join('')}${file}${queryAndFragment}`;
}

// A URL that starts with two slashes points to another host.
const SINGLE_URL = /^\/(?!\/).*/;
const SRCSET_URLS = /(?<=(?:^|,)\s*)\/(?!\/)\S*/g;
/** The URLs of imported files in an island's props, which are JSON with escaped quotes. */
const PROP_URLS = new RegExp(`(?<=&quot;|\\d[wx], )${HASHED_ASSETS_FOLDER}[^&\\s]+`, 'g');

/** The attributes that contain URLs, each with a pattern for its root-relative URLs. */
const URL_ATTRIBUTES: Readonly<Record<string, RegExp>> = {
  action: SINGLE_URL,
  'before-hydration-url': SINGLE_URL,
  'component-url': SINGLE_URL,
  'data-embed-script': SINGLE_URL,
  'data-index': SINGLE_URL,
  href: SINGLE_URL,
  imagesrcset: SRCSET_URLS,
  poster: SINGLE_URL,
  props: PROP_URLS,
  'renderer-url': SINGLE_URL,
  src: SINGLE_URL,
  srcset: SRCSET_URLS,
};
const META_REFRESH_URL = /(?<=url=)\/(?!\/).*/i;
const CSS_URLS = /(?<=url\(["']?)\/(?!\/)[^)"']*/g;

/** Rewrites every root-relative URL in a page's links, assets, islands, redirects and styles. */
export function rewriteRootRelativeUrls(page: HtmlPage, rewriteUrl: (url: string) => string): void {
  const rewriteMatches = (text: string, urlPattern: RegExp): string =>
    text.replace(urlPattern, (url) => rewriteUrl(url));
  for (const element of page.getElementsByTagName('*')) {
    for (const [name, value] of Object.entries(element.rawAttributes)) {
      const urlPattern = value && URL_ATTRIBUTES[name.toLowerCase()];
      if (urlPattern) element.setAttribute(name, rewriteMatches(value, urlPattern));
    }
  }
  for (const refresh of page.querySelectorAll('meta[http-equiv=refresh]')) {
    refresh.setAttribute(
      'content',
      rewriteMatches(refresh.rawAttributes['content'] ?? '', META_REFRESH_URL),
    );
  }
  for (const style of page.querySelectorAll('style')) {
    style.textContent = rewriteMatches(style.rawText, CSS_URLS);
  }
}

/**
 * Adds a missing trailing slash to the page URL. Some hosts serve `/articles/one/` at
 * `/articles/one`, which breaks relative URLs. The script does not reload the page, because that
 * would loop on hosts that strip the slash.
 */
const TRAILING_SLASH_SCRIPT = `/\\/(index(\\.html)?)?$/.test(location.pathname)||history.replaceState(null,'',location.href.replace(/[?#]|$/,'/$&'))`;

/** Inserts the trailing-slash script before any element that loads a file. */
export function addTrailingSlashScript(page: HtmlPage): void {
  prependToHead(page, `<script>${TRAILING_SLASH_SCRIPT}</script>`);
}
