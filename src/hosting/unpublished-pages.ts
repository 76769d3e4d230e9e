// Takes the pages that the owner does not publish, and the links to them, out of a built site.
import { readdirSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EMBED_FOLDER, isHashedAsset } from './headers.ts';
import { parseHtmlPage, type HtmlPage } from './html-page.ts';
import { createFileFinder } from './offline/page-files.ts';
import { readSiteFiles, urlPathOfPage } from './site-files.ts';

export interface Omissions {
  /** The URL paths of the pages to leave out. */
  readonly omittedPaths?: readonly string[];
  /** If this is set, only these scenarios and those on published pages keep their embedded pages. */
  readonly embeddedScenarios?: readonly string[] | undefined;
}

export interface LinkRules {
  /** True for a URL from the site root whose page only the preview has. */
  readonly isUnpublished?: (url: string) => boolean;
  /** True for a URL from the site root that the site does not point readers to. */
  readonly isHidden?: (url: string) => boolean;
}

/**
 * Removes each `see-also` element that links to an unpublished or hidden page, and turns the other
 * links to unpublished pages into plain text. Call it before the page's URLs are made relative.
 */
export function unlinkUnpublished(page: HtmlPage, { isUnpublished, isHidden }: LinkRules): void {
  for (const pointer of page.querySelectorAll('.see-also')) {
    const urls = pointer.querySelectorAll('a').map((link) => link.getAttribute('href') ?? '');
    if (!urls.some((url) => isUnpublished?.(url) || isHidden?.(url))) continue;
    const { parentNode } = pointer;
    pointer.remove();
    if (parentNode?.matches('p, li') && parentNode.innerHTML.trim() === '') parentNode.remove();
  }
  for (const link of page.querySelectorAll('a[href]')) {
    if (!isUnpublished?.(link.getAttribute('href') ?? '')) continue;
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
  const used = new Set([EMBED_FOLDER, ...keptScenarios.map((name) => `${EMBED_FOLDER}${name}/`)]);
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

/** The extensions by which `createFileFinder` recognises a bundled file. */
const BUNDLED_TYPE = /\.[a-z]\w{1,4}$/;
const TEXT_TYPE = /\.(?:css|html|json|m?js|md|txt|webmanifest|xml)$/;

/** Deletes the bundled files that nothing uses, such as an omitted page's script, or an image that is only imported. */
export function removeUnusedAssets(folder: string, publicFiles: readonly string[]): void {
  const files = readSiteFiles(folder);
  const assets = files.filter(
    ({ path }) => isHashedAsset(path) && BUNDLED_TYPE.test(path) && !publicFiles.includes(path),
  );
  const used = new Set(
    files
      .filter((file) => TEXT_TYPE.test(file.path) && !assets.includes(file))
      .flatMap(createFileFinder(assets)),
  );
  for (const asset of assets) if (!used.has(asset)) rmSync(join(folder, asset.path));
}

/** Deletes a page, and the folders that this leaves empty. */
function removePage(file: string): void {
  rmSync(file);
  for (let folder = dirname(file); readdirSync(folder).length === 0; folder = dirname(folder))
    rmdirSync(folder);
}
