// Configuration files that some hosts read from the published folder. Other hosts serve them as
// ordinary files, which is harmless.
import type { HtmlPage } from './html-page.ts';
import {
  cacheRules,
  SECURITY_HEADERS,
  HASHED_ASSETS_FOLDER,
  TEXT_CONTENT_TYPES,
} from './headers.ts';

/**
 * Returns the `_headers` file for Netlify and Cloudflare. Both merge all rules that match a URL, so
 * each header is set by only one rule. Files without a hash use the host's default caching.
 */
export function renderHeadersFile(): string {
  const securityHeaderLines = Object.entries(SECURITY_HEADERS).map(
    ([name, value]) => `  ${name}: ${value}`,
  );
  return [
    '/*',
    ...securityHeaderLines,
    `${HASHED_ASSETS_FOLDER}*`,
    `  Cache-Control: ${cacheRules.immutable}`,
    ...Object.entries(TEXT_CONTENT_TYPES).flatMap(([extension, type]) => [
      `/*.${extension}`,
      `  Content-Type: ${type}`,
    ]),
    '',
  ].join('\n');
}

/** A redirect within the site. Both paths start at the site root. */
export interface Redirect {
  readonly from: string;
  readonly to: string;
}

/**
 * Returns the redirect that a meta refresh page performs. Such pages exist for hosts that have no
 * redirect rules. Deriving the rules from them keeps the two consistent.
 * @param page the page before its URLs are made relative
 * @param url the page's path from the site root
 */
export function parseMetaRefreshRedirect(page: HtmlPage, url: string): Redirect | undefined {
  const refresh = page.querySelector('meta[http-equiv=refresh]');
  const to = /url=(\/.*)$/i.exec(refresh?.rawAttributes['content'] ?? '')?.[1];
  return to === undefined ? undefined : { from: url, to };
}

/** Cloudflare's limit on redirect rules. Exceeding it fails the whole deployment. */
const MAX_REDIRECTS = 2000;

/** Percent-encodes a path as browsers do, because spaces separate the fields in `_redirects`. */
const encodePath = (url: string): string => new URL(url, 'https://site.invalid').pathname;

/**
 * Returns `_redirects` for Netlify and Cloudflare. Each old URL also has a meta refresh page, which
 * covers any redirects beyond the limit. Netlify serves that page in preference to the rule.
 */
export function renderRedirectsFile(redirects: readonly Redirect[]): string {
  return redirects
    .slice(0, MAX_REDIRECTS)
    .map(({ from, to }) => `${encodePath(from)} ${encodePath(to)} 301\n`)
    .join('');
}
