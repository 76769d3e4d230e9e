import type { HtmlPage } from './html-page.ts';

/**
 * Merges the stylesheets that follow the first island into one, directly after it. That island adopts
 * a stylesheet as it hydrates, after which every `<style>` that is parsed restyles the whole page.
 */
export function mergeLaterStyles(page: HtmlPage): void {
  const island = page.querySelector('astro-island');
  if (!island) return;
  const sheets = page
    .querySelectorAll('style')
    .filter(({ range }) => range[0] >= island.range[1])
    // These sheets apply only under a condition, or belong to the element around them.
    .filter((sheet) => !sheet.rawAttrs && !sheet.closest('noscript, template, svg, astro-island'));
  if (sheets.length === 0) return;
  const styles = sheets.map(({ rawText }) => rawText).join('');
  for (const sheet of sheets) sheet.remove();
  island.insertAdjacentHTML('afterend', `<style>${styles}</style>`);
}
