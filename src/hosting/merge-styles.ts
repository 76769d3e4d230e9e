import type { HtmlPage } from './html-page.ts';

/** Leaves out the sheets that apply only under a condition, or belong to the element around them. */
const mergeableSheetsOf = (page: HtmlPage): HtmlPage[] =>
  page
    .querySelectorAll('style')
    .filter((sheet) => !sheet.rawAttrs && !sheet.closest('noscript, template, svg, astro-island'));

/**
 * Merges each run of adjacent stylesheets into one. The page's Content Security Policy needs a hash
 * of every sheet, and hashes do not compress.
 */
export function mergeAdjacentStyles(page: HtmlPage): void {
  const sheets = mergeableSheetsOf(page);
  for (const [index, sheet] of sheets.entries()) {
    const previous = sheets[index - 1];
    if (!previous || previous !== sheet.previousSibling) continue;
    sheet.prepend(...previous.childNodes);
    previous.remove();
  }
}

/**
 * Merges the stylesheets that follow the first island into one, directly after it. That island adopts
 * a stylesheet as it hydrates, after which every `<style>` that is parsed restyles the whole page.
 */
export function mergeLaterStyles(page: HtmlPage): void {
  const island = page.querySelector('astro-island');
  if (!island) return;
  const sheets = mergeableSheetsOf(page).filter(({ range }) => range[0] >= island.range[1]);
  if (sheets.length === 0) return;
  const styles = sheets.map(({ rawText }) => rawText).join('');
  for (const sheet of sheets) sheet.remove();
  island.insertAdjacentHTML('afterend', `<style>${styles}</style>`);
}
