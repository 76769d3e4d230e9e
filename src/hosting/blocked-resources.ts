// The dev server has no Content Security Policy, so the build stops at what the policy would block.
import { isUrlAllowed } from '#authoring/source-matching';
import { INLINE_SCRIPT_SELECTOR, UNSAFE_INLINE, type Policy } from './content-security-policy.ts';
import type { HtmlPage } from './html-page.ts';

/** A source that a directive lacks. */
export interface MissingSource {
  readonly directive: string;
  readonly source: string;
  /** The URL or code that needs the source. */
  readonly text: string;
}

const URL_ATTRIBUTES = [
  ['script-src', 'script', 'src'],
  ['style-src', 'link[rel=stylesheet]', 'href'],
  ['img-src', 'img', 'src'],
  ['img-src', 'video', 'poster'],
  ['media-src', 'audio, source, track, video', 'src'],
  ['frame-src', 'iframe', 'src'],
  // A static site has nowhere to receive a form, so a script handles any that is not sent elsewhere.
  ['form-action', 'form[action*="//"]', 'action'],
] as const;

/** Maps directives to patterns that capture the URLs they apply to. */
type UrlPatterns = Readonly<Record<string, RegExp>>;

const SCRIPT_URLS: UrlPatterns = {
  'script-src': /\b(?:from|import)\s*\(?\s*["'`](https?:\/\/[\w.-]+[^\s"'`]*)/g,
  'connect-src': /\b(?:fetch|sendBeacon|WebSocket)\(\s*["'`](\w+:\/\/[\w.-]+[^\s"'`]*)/g,
};
/** An analytics snippet creates a script element, and sets its source before it creates another element. */
const CREATED_SCRIPT_URLS: UrlPatterns = {
  'script-src':
    /createElement\(["'`]script["'`]\)(?:(?!createElement|\.src\b).){0,300}\.src\s*=\s*["'`]((?:https?:)?\/\/[\w.-]+[^\s"'`]*)/gs,
};
const SRCSET_URLS: UrlPatterns = { 'img-src': /(?:^|,)\s*((?:https?:)?\/\/[^\s,]+)/g };
const STYLE_URLS: UrlPatterns = {
  'style-src': /@import\s*(?:url\()?["']?(https?:[^\s"')]+)/g,
  'font-src': /@font-face\s*\{[^}]*?url\(["']?((?:https?|data):[^\s"')]+)/g,
  'img-src': /background(?:-image)?:[^;}]*?url\(["']?(https?:[^\s"')]+)/g,
};
/** Libraries such as Mermaid add styles as they run, so the build cannot hash them. */
const CREATES_STYLE = /createElement\(["'`]style["'`]\)|["'`]<style>/;

function checkUrl(directive: string, url: string | undefined, policy: Policy): MissingSource[] {
  if (!url || url === 'about:blank' || isUrlAllowed(url, policy[directive])) return [];
  const parsed = URL.parse(url.replace(/^\/\//, 'https://'));
  if (!parsed) return [{ directive, source: "'self'", text: url }];
  return [{ directive, source: parsed.host ? parsed.origin : `'${parsed.protocol}'`, text: url }];
}

const checkUrlsIn = (text: string, patterns: UrlPatterns, policy: Policy): MissingSource[] =>
  Object.entries(patterns).flatMap(([directive, pattern]) =>
    [...text.matchAll(pattern)].flatMap(([, url]) => checkUrl(directive, url, policy)),
  );

const checkInline = (
  directive: string,
  text: string | undefined,
  policy: Policy,
): MissingSource[] =>
  text === undefined || policy[directive]?.includes(UNSAFE_INLINE)
    ? []
    : [{ directive, source: UNSAFE_INLINE, text }];

/** Finds only the URLs that the script spells out, not those that it computes. */
export const missingSourcesOfScript = (script: string, policy: Policy): MissingSource[] => [
  ...checkUrlsIn(script, SCRIPT_URLS, policy),
  ...checkUrlsIn(script, CREATED_SCRIPT_URLS, policy),
  ...checkInline('style-src', CREATES_STYLE.exec(script)?.[0], policy),
];

export function missingSourcesOfPage(page: HtmlPage, policy: Policy): MissingSource[] {
  const textsOf = (selector: string): string[] =>
    page.querySelectorAll(selector).map(({ rawText }) => rawText);
  const valuesOf = (attribute: string): string[] =>
    page.querySelectorAll(`[${attribute}]`).map((element) => element.getAttribute(attribute) ?? '');
  const eventHandler = page
    .getElementsByTagName('*')
    .flatMap(({ rawAttributes }) => Object.keys(rawAttributes))
    .find((name) => /^on[a-z]+$/i.test(name));
  return [
    ...URL_ATTRIBUTES.flatMap(([directive, selector, attribute]) =>
      page
        .querySelectorAll(selector)
        .flatMap((element) => checkUrl(directive, element.getAttribute(attribute), policy)),
    ),
    ...textsOf(INLINE_SCRIPT_SELECTOR).flatMap((script) => missingSourcesOfScript(script, policy)),
    ...valuesOf('srcset').flatMap((srcset) => checkUrlsIn(srcset, SRCSET_URLS, policy)),
    ...[...textsOf('style'), ...valuesOf('style')].flatMap((css) =>
      checkUrlsIn(css, STYLE_URLS, policy),
    ),
    ...checkInline('script-src', eventHandler && `${eventHandler}=`, policy),
  ];
}

/**
 * Throws an error with one line for each missing source, however many files need it.
 * @param findInSources returns the `file:line` of the project that has a text
 */
export function rejectBlockedResources(
  missingByPath: ReadonlyMap<string, readonly MissingSource[]>,
  findInSources?: (text: string) => string | undefined,
): void {
  const uses = [...missingByPath].flatMap(([path, all]) => all.map((use) => ({ ...use, path })));
  const bySetting = Map.groupBy(uses, ({ directive, source }) => `${directive}: [${source}]`);
  const lines = [...bySetting].flatMap(([setting, [first]]) => {
    if (!first) return [];
    // A short piece of code, unlike a URL, may also be in a file that has nothing to do with it.
    const place = first.source === UNSAFE_INLINE ? undefined : findInSources?.(first.text);
    return `${place ?? `/${first.path}`}: the security policy would block ${first.text}; remove it, or add "${setting}" under "allowedSources" in content/site.yaml`;
  });
  // A stack trace is of no use to an author.
  if (lines.length > 0) throw Object.assign(new Error(lines.join('\n')), { stack: '' });
}
