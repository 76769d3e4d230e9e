import { expectAccessible } from '../support/accessibility.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

const LCR = 'articles/local-continuous-replication/';

for (const [width, height, colorScheme] of [
  [1024, 600, 'light'],
  [360, 740, 'dark'],
] as const)
  test.describe(`At ${width} px in the ${colorScheme} theme`, () => {
    test.use({ viewport: { width, height }, colorScheme });

    test('A reader follows one change by keyboard, on one screen', async ({ page }) => {
      await page.goto(`${LCR}#one-change`);
      const figure = page.locator('#one-change [data-ready="true"]');
      const slider = figure.getByRole('slider');
      await figure.getByRole('button').first().press('Enter');
      const before = await figure.evaluate((one) => one.scrollHeight);
      for (const [after, fate, drafts] of [
        ['close', 'lost', 1],
        ['copy', 'unchecked', 2],
        ['inspect', 'safe', 2],
        ['replay', 'safe', 4],
      ] as const) {
        await slider.press('ArrowRight');
        await expect(figure.locator(`[data-after="${after}"] .draft`)).toHaveCount(drafts);
        await expect(figure.getByRole('status')).toHaveAttribute('data-fate', fate);
        await expect(figure).toHaveJSProperty('clientHeight', before);
      }
      await expect(figure).toBeInViewport({ ratio: 0.99 });
      await expectAccessible(page, '#one-change');
    });

    test('A reader steps through both disk failures by keyboard', async ({ page }) => {
      await page.goto(`${LCR}#disk-failures`);
      const figure = page.locator('#disk-failures [data-ready="true"]');
      const heights = new Set<number>();
      for (const [step, failedDisks] of [0, 2, 2].entries()) {
        await figure.locator('.segments button').nth(step).press('Enter');
        await expect(figure.locator('.disk-drive[data-tone="failed"]')).toHaveCount(failedDisks);
        heights.add(await figure.evaluate((one) => one.clientHeight));
      }
      expect(heights.size).toBe(1);
      await expect(figure.locator('[data-case="database"] [data-state="missing"]')).toHaveCount(0);
      await expect(figure.locator('[data-case="log"] [data-state="missing"]')).toBeVisible();
      await expectAccessible(page, '#disk-failures');
    });

    test('A reader overflows the dumpster by keyboard and from the text', async ({ page }) => {
      await page.goto(`${LCR}#dumpster`);
      const figure = page.locator('#dumpster [data-ready="true"]');
      const lostMail = figure.locator('path[data-tone="failed"]');
      await figure.getByRole('slider').press('Home');
      await expect(lostMail).toHaveAttribute('d', '');
      const before = await figure.evaluate((one) => one.clientHeight);
      await figure.getByRole('slider').press('End');
      await expect(lostMail).toBeVisible();
      await expect(figure).toHaveJSProperty('clientHeight', before);
      await expectAccessible(page, '#dumpster');
      await figure.getByRole('slider').press('Home');
      await page.locator('.do[data-in="dumpster"]').press('Enter');
      await expect(figure.locator('.case-verdict b').first()).toContainText('7,437');
    });
  });

test('The text moves the draft, and adds the queues even after a drag @desktop', async ({
  page,
}) => {
  await page.goto(LCR);
  const figure = page.locator('#one-change [data-ready="true"]');
  const queues = figure.locator('[data-queue]');
  await scrollToReadingLine(page.locator('li:has([data-in="one-change"])').nth(2));
  await expect(figure.getByRole('status')).toHaveAttribute('data-fate', 'unchecked');
  await expect(queues).toHaveCount(0);
  await figure.getByRole('slider').fill('5.5');
  await expect(figure.locator('[data-after="inspect"]')).toHaveCSS('--progress', '0.5');
  await scrollToReadingLine(page.locator('.do[data-in="one-change"]').last());
  await expect(queues).toHaveText([/0$/, /0$/]);
  await expect(figure.getByRole('status')).toHaveAttribute('data-fate', 'lost');
});
