import { findLabelProblems } from '../support/diagram-labels.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

for (const [width, height, tags] of [
  [1280, 600, '@desktop'],
  [1440, 900, '@desktop @deep'],
  [390, 664, '@phone @deep'],
] as const)
  for (const product of ['keepalived', 'pacemaker', 'patroni', 'sentinel'])
    test(`The split-brain diagram of ${product} fits at ${width}×${height} ${tags}`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      await page.goto(`articles/two-masters/#${product}`);
      const widget = page.locator(`[data-widget="${product}"][data-ready="true"]`);
      const area = widget.locator('.diagram-area');
      const expectFit = async (): Promise<void> => {
        await expect(area).toBeVisible();
        expect(await findLabelProblems(area)).toEqual([]);
        const hidden = await area.evaluate((root) => root.scrollHeight - root.clientHeight);
        expect(hidden).toBeLessThanOrEqual(1);
      };
      await expectFit();
      await widget.locator('.guess').first().click();
      await expect(widget.locator('[data-repairs]')).toBeVisible();
      await expect(widget.locator('.headline + p')).toBeInViewport({ ratio: 0.99 });
      await expectFit();
      await expect(widget.locator('.controls')).toBeInViewport({ ratio: 0.99 });
    });
