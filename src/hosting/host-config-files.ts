// Configuration files that some hosts read from the published folder. Other hosts serve them as
// ordinary files, which is harmless.
import type { HtmlPage } from './html-page.ts';
import {
  cacheRules,
  SECURITY_HEADERS,
  HASHED_ASSETS_FOLDER,
  TEXT_CONTENT_TYPES,
} from './headers.ts';

/** Returns the trimmed lines of a `_headers` or `_redirects` file, without blanks and comments. */
const ruleLinesOf = (text: string): string[] =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

const headerNameOf = (line: string): string => line.replace(/\s*:.*/, '').toLowerCase();

/** Maps each URL pattern in a `_headers` file to its header lines. */
function parseHeaderRules(text: string): Map<string, string[]> {
  const rules = new Map<string, string[]>();
  let headers: string[] = [];
  for (const line of ruleLinesOf(text)) {
    if (/^(?:\/|https?:\/\/)/.test(line)) headers = rules.getOrInsert(line, []);
    else headers.push(line);
  }
  return rules;
}

/**
 * Returns the `_headers` file for Netlify and Cloudflare. Both merge all rules that match a URL, so
 * each header is set by only one rule. Files without a hash use the host's default caching.
 * @param authorFile the text of `public/_headers`. Its headers replace generated ones that have the
 *   same name and URL pattern.
 */
export function renderHeadersFile(authorFile = ''): string {
  const rules = new Map<string, string[]>([
    ['/*', Object.entries(SECURITY_HEADERS).map(([name, value]) => `${name}: ${value}`)],
    [`${HASHED_ASSETS_FOLDER}*`, [`Cache-Control: ${cacheRules.immutable}`]],
  ]);
  for (const [extension, type] of Object.entries(TEXT_CONTENT_TYPES))
    rules.set(`/*.${extension}`, [`Content-Type: ${type}`]);
  for (const [pattern, headers] of parseHeaderRules(authorFile)) {
    const names = new Set(headers.map(headerNameOf));
    const kept = (rules.get(pattern) ?? []).filter((line) => !names.has(headerNameOf(line)));
    rules.set(pattern, [...kept, ...headers]);
  }
  return [...rules].map(([pattern, headers]) => `${[pattern, ...headers].join('\n  ')}\n`).join('');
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

const sourceOf = (rule: string): string => rule.replace(/\s.*/, '');

/** Matches a wildcard or a placeholder such as `:year`. */
const VARIABLE_PART = /\*|:[A-Za-z]\w*/;

/** Returns a pattern for the paths that a rule matches. Netlify ignores a trailing slash. */
function patternOf(rule: string): RegExp {
  const source = sourceOf(rule)
    .replace(/\/$/, '')
    .replaceAll(/[.+?^${}()|[\]\\]/g, '\\$&')
    .replace(/\/\*$/, '(?:/*)?')
    .replaceAll(new RegExp(VARIABLE_PART, 'g'), (part) => (part === '*' ? '.*' : '[^/]+'));
  return new RegExp(`^${source}/?$`);
}

/**
 * Moves the rules with wildcards to the end, because Cloudflare reads only 100 rules from the first
 * wildcard onwards. A rule that an earlier wildcard matches stays behind it, so no URL changes its target.
 */
function withWildcardsLast(rules: readonly string[]): string[] {
  const first: string[] = [];
  const last: { rule: string; pattern: RegExp }[] = [];
  for (const rule of rules) {
    const source = sourceOf(rule);
    if (VARIABLE_PART.test(source) || last.some(({ pattern }) => pattern.test(source)))
      last.push({ rule, pattern: patternOf(rule) });
    else first.push(rule);
  }
  return [...first, ...last.map(({ rule }) => rule)];
}

/**
 * Returns `_redirects` for Netlify and Cloudflare. Each old URL also has a meta refresh page, which
 * covers any redirects beyond the limit. Netlify serves that page in preference to the rule.
 * @param authorFile the text of `public/_redirects`. Hosts use the first rule that matches, so these
 *   rules come last, where a wildcard cannot hide a generated rule. A rule for the same path replaces
 *   the generated one.
 */
export function renderRedirectsFile(redirects: readonly Redirect[], authorFile = ''): string {
  const authorRules = ruleLinesOf(authorFile);
  const authorPaths = new Set(authorRules.map(sourceOf));
  const generatedRules = redirects
    .filter(({ from }) => !authorPaths.has(encodePath(from)))
    .slice(0, Math.max(0, MAX_REDIRECTS - authorRules.length))
    .map(({ from, to }) => `${encodePath(from)} ${encodePath(to)} 301`);
  return withWildcardsLast([...generatedRules, ...authorRules])
    .map((rule) => `${rule}\n`)
    .join('');
}
