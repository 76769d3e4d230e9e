import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { scrollToAndMeasure, scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

const ARTICLE = 'articles/high-availability-fundamentals/';

async function openFigure(page: Page, anchor: string): Promise<Locator> {
  await page.goto(`${ARTICLE}#${anchor}`);
  const figure = page.locator('#protection [data-ready="true"]');
  await expect(figure).toBeInViewport();
  return figure;
}

const expectDesign = (figure: Locator, design: string): Promise<void> =>
  expect(figure.locator('.cases')).toHaveAttribute('data-setting', design);

test('The text and then the keyboard build each design @desktop', async ({ page }) => {
  const figure = await openFigure(page, 'spare-servers-copies-and-backups');
  for (const [index, design] of ['one-server', 'scc', 'lcr', 'ccr'].entries()) {
    await scrollToReadingLine(page.locator('p:has(.do[data-figure-id="protection"])').nth(index));
    await expectDesign(figure, design);
  }
  await figure.getByRole('switch', { checked: true }).first().press('Space');
  await expect(figure.locator('[data-case]:has(> [data-tone="pending"])')).toHaveAttribute(
    'data-case',
    'database-disk',
  );
  await expect(figure.getByRole('img')).toHaveCount(3);
  await expectAccessible(page, '#protection');
});

for (const [width, height, device] of [
  [1024, 600, '@desktop'],
  [1280, 600, '@desktop'],
  [390, 664, '@phone'],
] as const)
  test(`Every design fits ${width}×${height}, and a switch responds to every click on one spot ${device}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    // This is the anchor of the figure that the article used to have.
    const figure = await openFigure(page, 'one-failure');
    await scrollToAndMeasure(figure);
    for (const [index, designs] of [
      ['scc', 'one-server', 'scc'],
      ['ccr', 'scc', 'ccr'],
    ].entries()) {
      const control = figure.getByRole('switch').nth(index);
      await control.hover();
      const box = await control.boundingBox();
      for (const [click, design] of designs.entries()) {
        await page.mouse.down({ clickCount: click + 1 });
        await page.mouse.up({ clickCount: click + 1 });
        await expectDesign(figure, design);
        expect(await control.boundingBox()).toEqual(box);
        expect(await figure.evaluate((root) => root.scrollHeight - root.clientHeight)).toBe(0);
        await expect(figure).toBeInViewport({ ratio: 0.99 });
      }
    }
  });

test('The first start button applies the failure of the opening quiz @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(ARTICLE);
  const player = page.locator('[data-simulation="one-server"]');
  await player.locator('[data-start]').first().click();
  await expect(player.locator('[data-part="E"]')).toHaveAttribute('data-tone', 'failed');
  await expect(player.locator('[data-part="L"]')).toHaveAttribute('data-tone', 'online');
});
