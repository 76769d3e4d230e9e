// pages/every-page.spec.ts runs axe on each article, and checks its width in print.
import { PUBLISHED_ARTICLES } from '../support/articles.ts';
import { expect, test } from '../support/test.ts';

// A browser with JavaScript disabled refuses the page's script preloads.
test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

for (const { slug } of PUBLISHED_ARTICLES)
  test(`${slug} can be read without JavaScript, and printed @desktop @deep`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 640 });
    await page.goto(`articles/${slug}/`);
    const problems = await page.evaluate(() => {
      for (const details of document.querySelectorAll('details')) details.open = true;
      const deadLinks = [...document.querySelectorAll<HTMLAnchorElement>('a[data-do][href]')]
        .filter(({ hash }) => !document.getElementById(hash.slice(1))?.checkVisibility())
        .map(({ textContent, hash }) => `“${textContent}” leads to ${hash}, which is hidden`);
      return { deadLinks, width: document.documentElement.scrollWidth };
    });
    expect(problems).toEqual({ deadLinks: [], width: 390 });
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.static-run').filter({ visible: false })).toHaveCount(0);
    await expect(page.locator('.playback').filter({ visible: true })).toHaveCount(0);
  });
