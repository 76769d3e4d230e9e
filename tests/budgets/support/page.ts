import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseHtmlPage, type HtmlPage } from '#hosting';

export const distFolder: string = join(import.meta.dirname, '../../../dist/');

/** A built page with its linked style sheets. */
export interface MeasuredPage {
  /** The path from the site root, such as `/articles/single-copy-clusters/`. */
  readonly address: string;
  readonly html: string;
  readonly tree: HtmlPage;
  readonly sheets: readonly string[];
}

/** Returns the home page, articles and product overview, or nothing if the site is not built. */
export function measuredPages(): MeasuredPage[] {
  const articles = join(distFolder, 'articles');
  if (!existsSync(distFolder)) return [];
  const entries = existsSync(articles) ? readdirSync(articles, { withFileTypes: true }) : [];
  const addresses = entries
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `/articles/${name}/`);
  const products = existsSync(join(distFolder, 'products')) ? ['/products/'] : [];
  return ['/', ...addresses, ...products].map(readPage);
}

export function readPage(address: string): MeasuredPage {
  const html = readFileSync(join(distFolder, address, 'index.html'), 'utf8');
  const tree = parseHtmlPage(html);
  const sheets = attributeValuesOf(tree, 'link[rel=stylesheet]', 'href').map((target) =>
    readFileSync(resolveBuiltFile(target, address), 'utf8'),
  );
  return { address, html, tree, sheets };
}

/** Resolves a relative or root-relative URL to a file in the built site. */
export function resolveBuiltFile(reference: string, from: string): string {
  return join(distFolder, decodeURIComponent(new URL(reference, `http://site${from}`).pathname));
}

/** Returns an attribute's value from each matching element that has it. */
export function attributeValuesOf(tree: HtmlPage, selector: string, attribute: string): string[] {
  return tree
    .querySelectorAll(selector)
    .flatMap((element) => element.getAttribute(attribute) ?? []);
}

/**
 * Returns the HTML up to and including the first simulation frame, whose end is marked with
 * `data-first-frame-end`. Returns undefined if there is no marker.
 */
export function htmlUpToFirstFrame(html: string): string | undefined {
  const marker = parseHtmlPage(html).querySelector('[data-first-frame-end]');
  return marker ? html.slice(0, marker.range[1]) : undefined;
}
