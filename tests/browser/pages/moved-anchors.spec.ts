// Links to an article's old anchors keep working through content/moved-anchors.yaml.
import { setTimeout } from 'node:timers/promises';
import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

const RENAMED = `${fixture('mixed-blocks')}#renamed`;
const ON_ANOTHER_PAGE = `${fixture('mixed-blocks')}#moved`;
const NEAR_THE_END = `${fixture('mixed-blocks')}#a-command`;
const FONT_DELAY_MS = 900;

for (const javaScriptEnabled of [true, false]) {
  test.describe(javaScriptEnabled ? 'With JavaScript' : 'Without JavaScript', () => {
    // A browser without JavaScript refuses to preload the simulation scripts.
    test.use({
      javaScriptEnabled,
      expectedErrors: javaScriptEnabled ? [] : [/^failed: \S+\.js csp$/],
    });

    test('an old anchor scrolls to its renamed section, below the site header and any pinned figure', async ({
      page,
    }) => {
      await page.goto(RENAMED);
      const heading = page.getByRole('heading', { name: 'Second simulation' });
      await expect(heading).toBeInViewport({ ratio: 1 });
      // On a phone, the pinned figure covers more of the window than the header does.
      const covers = page.locator('.site-header, [data-pinning] [data-pinned] #scc-storage');
      const gap = async (): Promise<number> => {
        const boxes = await covers.evaluateAll((all) =>
          all
            .map((element) => element.getBoundingClientRect())
            .map(({ top, bottom }) => ({ top, bottom })),
        );
        const { y = NaN, height = 0 } = (await heading.boundingBox()) ?? {};
        // A figure that starts below the heading covers nothing.
        const above = boxes.filter(({ top }) => top < y + height);
        return y - Math.max(...above.map(({ bottom }) => bottom));
      };
      await expect.poll(gap).toBeLessThan(150);
      expect(await gap()).toBeGreaterThanOrEqual(0);
    });

    test('an anchor near the end of an article is in view after the fonts load late', async ({
      page,
    }) => {
      await page.route('**/*.woff2', async (route) => {
        await setTimeout(FONT_DELAY_MS);
        await route.continue();
      });
      await page.goto(NEAR_THE_END);
      await page.evaluate(async () => {
        await document.fonts.ready;
      });
      const heading = page.locator('#a-command');
      await expect(heading).toBeInViewport({ ratio: 1 });
      await expect.poll(async () => (await heading.boundingBox())?.y).toBeLessThan(100);
    });

    test('an old anchor leads to its section on another page', async ({ page }) => {
      await page.goto(ON_ANOTHER_PAGE);
      if (!javaScriptEnabled) {
        const link = page.getByRole('link', { name: 'Go to the section' });
        await expect(link).toBeInViewport();
        await link.click();
      }
      await expect(page).toHaveURL(/\/articles\/long-text\/#third-section$/);
      await expect(page.locator('#third-section')).toBeInViewport();
    });
  });
}
