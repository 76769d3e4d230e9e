import type { Locator } from '@playwright/test';
import { fitCheckOf } from '../../figures/fit.ts';
import { expectParts, openCase, readState } from '../../figures/open-case.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

/** Opens the More menu and returns its contents. */
async function openMenu(figure: Locator): Promise<Locator> {
  await figure.getByRole('button', { name: 'More' }).press('Enter');
  return figure.locator('.popover-body');
}

test('A reader tries the failures in the menu, watches one run and returns @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 600 });
  const figure = await openCase(page, 'three-designs');
  const expectFit = fitCheckOf(figure);
  await expectFit('loading');
  for (let index = 6; index >= 0; index -= 1) {
    await (await openMenu(figure)).getByRole('button').nth(index).press('Enter');
    await expectFit(`failure ${index} of the menu`);
  }
  const times = [/12\smin/, /4\sh\s40\smin/, /10\smin/];
  await expect(figure.locator('.case-verdict b:visible')).toHaveText(times);
  await (await openMenu(figure)).getByRole('link', { name: 'Watch LCR' }).click();
  await expect(page.locator('[data-scenario="all-faults-lcr"]')).toBeVisible();
  await page.locator('.back-to-article').click();
  await expect(figure).toBeInViewport();
  await expect(figure.locator('.case-verdict b:visible')).toHaveText(times);

  await test.step('a disputed verdict links to the note on its sources', async () => {
    await figure.locator('.segments button').nth(1).press('Enter');
    await figure.locator('[data-case="ccr"]').getByRole('link').press('Enter');
    await expect(page).toHaveURL(/which-one\/#./);
  });
});

test('The back button of a watched run returns to the article @phone', async ({ page }) => {
  await page.setViewportSize(PINNED_PHONE);
  const figure = await openCase(page, 'three-designs');
  await (await openMenu(figure)).getByRole('link', { name: 'Watch LCR' }).press('Enter');
  await page.locator('[data-scenario="all-faults-lcr"] .back-to-text').tap();
  await expect(figure).toBeInViewport();
});

test('Five designs fit a tall phone without labels, and every laptop @phone', async ({ page }) => {
  const figure = await openCase(page, 'five-designs', '');
  await readState(page, 1);
  await expectParts(figure, {
    '[data-disk="failed"] .fault-mark:visible': 5,
    '.cases text:visible': 0,
  });
  await expect(figure.getByRole('img').last()).toBeInViewport({ ratio: 0.99 });
  for (const [width, height] of [
    [1366, 650],
    [1366, 768],
    [1280, 800],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await readState(page, 2);
    await expectParts(figure, { '.cases': { setting: 'mailbox-purged' } });
    await fitCheckOf(figure)(`resizing to ${width}×${height}`);
  }
});
