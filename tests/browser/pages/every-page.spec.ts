import { expectAccessible } from '../support/accessibility.ts';
import { expect, test } from '../support/test.ts';
import { pagePaths, samplePagePaths } from './support/site.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The pages with forms and tables of their own. Other tests cover articles and embedded pages. */
const DEFAULT_PAGES = ['/', '/playground/', '/products/etcd/', '/symptoms/', '/which-one/'];

/** All embedded pages share a template, so only these get both themes and both viewports. */
const SAMPLE_EMBEDS = [
  'scc-two-nodes',
  'lcr',
  'ccr',
  'scr',
  'dag-two-sites',
  'ag-three-replicas',
].map((scenario) => `/embed/${scenario}/`);

for (const path of pagePaths) {
  const isCheckedOnce = path.startsWith('/embed/') && !SAMPLE_EMBEDS.includes(path);
  const deepTag = DEFAULT_PAGES.includes(path) ? '' : '@deep';
  const tags = isCheckedOnce ? '@desktop @deep' : deepTag;

  test(`${path} is accessible, fits 320 pixels and can be printed ${tags}`, async ({ page }) => {
    await page.goto(path);
    await expectAccessible(page);

    const width = (): Promise<number> => page.evaluate(() => document.documentElement.scrollWidth);
    // Equivalent to 400% zoom.
    await page.setViewportSize({ width: 320, height: 256 });
    expect(await width(), 'page width on a small screen').toBeLessThanOrEqual(320);

    // A4 less its margins, in CSS pixels.
    await page.setViewportSize({ width: 673, height: 976 });
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    const screenOnly = page.locator('.site-header nav, .site-footer nav, .theme');
    await expect(screenOnly.filter({ visible: true })).toHaveCount(0);
    expect(await width(), 'page width in print').toBeLessThanOrEqual(673);
  });

  if (isCheckedOnce) continue;
  test(`${path} is accessible in the dark theme @deep`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto(path);
    await expectAccessible(page);
  });
}

for (const path of samplePagePaths) {
  const deepTag = path === '/' ? '' : '@deep';
  test(`${path} can be read in forced colours @desktop ${deepTag}`, async ({ page }) => {
    await page.emulateMedia({ forcedColors: 'active' });
    await page.goto(path);
    await expectAccessible(page);
    const link = page.locator('main a, .site-footer a').first();
    const text = page.locator('main p').first();
    const colourOf = (element: Element): string => getComputedStyle(element).color;
    expect(await link.evaluate(colourOf)).not.toBe(await text.evaluate(colourOf));
  });
}
