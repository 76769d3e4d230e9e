// Takes the pages that the owner does not publish, and the links to them, out of a built site.
import { readdirSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EMBED_FOLDER } from './headers.ts';
import { parseHtmlPage, type HtmlPage } from './html-page.ts';
import { readSiteFiles, urlPathOfPage } from './site-files.ts';

export interface Omissions {
  /** The URL paths of the pages to leave out. */
  readonly omittedPaths?: readonly string[];
  /** If this is set, only these scenarios and those on published pages keep their embedded pages. */
  readonly embeddedScenarios?: readonly string[] | undefined;
}

/** Turns each link to an unpublished page into plain text. Call it before the page's URLs are made relative. */
export function unlinkUnpublished(page: HtmlPage, isUnpublished: (url: string) => boolean): void {
  for (const link of page.querySelectorAll('a[href]')) {
    if (!isUnpublished(link.getAttribute('href') ?? '')) continue;
    // The element stays, because it can be the target of another link.
    link.tagName = 'span';
    link.removeAttribute('href');
  }
}

/** Each attribute that can name an embedded page, and what precedes its value in that page's URL. */
const EMBED_REFERENCES = {
  href: '',
  src: '',
  'data-scenario': EMBED_FOLDER,
  // A simulation that keeps an old scenario's name as its ID sends old share links to that page.
  'data-simulation': EMBED_FOLDER,
  'data-exercise': `${EMBED_FOLDER}exercises/`,
};

/** Returns the URL paths that a page refers to, each with a trailing slash. */
const referencesOf = (page: HtmlPage): readonly string[] =>
  Object.entries(EMBED_REFERENCES).flatMap(([attribute, prefix]) =>
    page
      .querySelectorAll(`[${attribute}]`)
      .map((element) => `${prefix}${element.getAttribute(attribute)}`)
      .map((url) => url.replace(/\/?(?:index\.html)?(?:[?#].*)?$/, '/')),
  );

/** Deletes the omitted pages. Call it before the site is post-processed, so that nothing lists them. */
export function removeOmittedPages(
  folder: string,
  { omittedPaths = [], embeddedScenarios }: Omissions,
): void {
  for (const path of omittedPaths) removePage(join(folder, path, 'index.html'));
  if (embeddedScenarios) removeUnusedEmbeds(folder, embeddedScenarios);
}

function removeUnusedEmbeds(folder: string, keptScenarios: readonly string[]): void {
  const used = new Set(keptScenarios.map((name) => `${EMBED_FOLDER}${name}/`));
  const embeds = new Map<string, string>();
  for (const { path, bytes } of readSiteFiles(folder)) {
    const url = urlPathOfPage(path);
    if (url === undefined) continue;
    const page = parseHtmlPage(bytes.toString());
    if (url.startsWith(EMBED_FOLDER) && page.querySelector('[data-embedded]'))
      embeds.set(url, path);
    else for (const reference of referencesOf(page)) used.add(reference);
  }
  for (const [url, path] of embeds) if (!used.has(url)) removePage(join(folder, path));
}

/** Deletes a page, and the folders that this leaves empty. */
function removePage(file: string): void {
  rmSync(file);
  for (let folder = dirname(file); readdirSync(folder).length === 0; folder = dirname(folder))
    rmdirSync(folder);
}
