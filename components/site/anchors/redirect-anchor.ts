import { urlFragment } from '../../browser/url-fragment.ts';

/** The footnotes heading is the fallback for a footnote that has been removed. */
const FOOTNOTES_ANCHOR = '#footnote-label';

/** Returns an anchor and its fallbacks, such as `#two-sites-story`, `#two-sites`, `#two`. */
export function fallbackAnchors(anchor: string): readonly string[] {
  const words = anchor.split('-');
  const prefixes = words.map((_, index) => words.slice(0, words.length - index).join('-'));
  return anchor.startsWith('#user-content-fn') ? [anchor, FOOTNOTES_ANCHOR] : prefixes;
}

/**
 * A simulation that changes its scenario keeps its ID. If a fragment links to a run of the old
 * scenario, returns that scenario's embedded page, which can still play the run.
 */
export function pageOfReplacedScenario(figure: Element, fragment: string): URL | null {
  const [, name, scenario, rest] =
    /^#(.+?)(?:=|%3D)([\w-][\w.-]*)((?:@|%40).*)$/i.exec(fragment) ?? [];
  // `#run=…` accepts any simulation of its scenario.
  const scope = name === 'run' ? document : figure;
  if (!scenario || scope.querySelector(`[data-scenario="${scenario}"]`)) return null;
  const embedLink = figure.querySelector<HTMLAnchorElement>('[data-embed-link]');
  return embedLink && new URL(`../${scenario}/#run=${scenario}${rest}`, embedLink.href);
}

/**
 * Redirects a URL whose anchor is outdated. If the section has moved to another page, opens that
 * page and keeps any shared simulation run in the URL. If the anchor no longer exists, scrolls to
 * the longest prefix of it that does.
 */
export function redirectOutdatedAnchor(): void {
  // The fragment selects a simulation by ID (`#two-sites=two-sites@1;…`) or by scenario
  // (`#run=two-sites@1;…`). Messaging apps may have percent-encoded the separators.
  const [, name, scenario] = /^#(.+?)(?:=|%3D)([^@;%]*)/i.exec(urlFragment()) ?? [];
  const isShareLink = name !== undefined;
  const candidateAnchors = isShareLink
    ? [`#${name === 'run' ? scenario : name}`]
    : fallbackAnchors(urlFragment());
  const elementsWithId = [...document.querySelectorAll('[id]')];
  for (const anchor of candidateAnchors) {
    const found = elementsWithId.find(({ id }) => new URL(`#${id}`, location.href).hash === anchor);
    if (!found) continue;
    const link = found.matches('.moved-section')
      ? found.querySelector('a')
      : found.closest<HTMLAnchorElement>('.prose a[href]');
    const replaced = pageOfReplacedScenario(found, urlFragment());
    if (replaced) location.replace(replaced);
    else if (link && link.pathname !== location.pathname) {
      const redirectUrl = new URL(link.href);
      if (isShareLink) redirectUrl.hash = urlFragment();
      location.replace(redirectUrl);
    } else if (!isShareLink && anchor !== urlFragment()) location.replace(anchor);
    return;
  }
}
