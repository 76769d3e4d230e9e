import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { expect, test } from '../../support/test.ts';

const FUNDAMENTALS = 'articles/high-availability-fundamentals/';
const SCC = 'articles/single-copy-clusters/';

async function openFigure(page: Page): Promise<Locator> {
  await page.goto(`${SCC}#one-failure`);
  const figure = page.locator('#one-failure [data-ready="true"]');
  await expect(figure).toBeVisible();
  return figure;
}

/** Opens the More menu and returns its contents. */
async function openMenu(figure: Locator): Promise<Locator> {
  await figure.getByRole('button', { name: 'More' }).press('Enter');
  return figure.locator('.popover-body');
}

const overflowOf = (figure: Locator): Promise<number> =>
  figure.evaluate((root) =>
    Math.max(root.scrollHeight - root.clientHeight, root.scrollWidth - root.clientWidth),
  );

test('A reader fails both disks in every design, watches one run and returns @desktop', async ({
  page,
}) => {
  const figure = await openFigure(page);
  const times = [/12\smin/, /4\sh\s40\smin/, /10\smin/];
  await (await openMenu(figure)).getByRole('button').first().press('Enter');
  await expect(figure.getByRole('img')).toHaveCount(3);
  await expect(figure.locator('.case-verdict b:visible')).toHaveText(times);
  await expectAccessible(page, '#one-failure');
  await (await openMenu(figure)).getByRole('link', { name: 'Watch LCR' }).click();
  await expect(page.locator('[data-scenario="all-faults-lcr"]')).toBeVisible();
  await page.locator('.back-to-article').click();
  await expect(figure).toBeInViewport();
  await expect(figure.locator('.case-verdict b:visible')).toHaveText(times);
});

test('The back button of a watched run returns to the article @phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await openFigure(page);
  await (await openMenu(figure)).getByRole('link', { name: 'Watch LCR' }).press('Enter');
  await page.locator('[data-scenario="all-faults-lcr"] .back-to-text').tap();
  await expect(figure).toBeInViewport();
});

test('Every failure fits the smallest stage at the same height @desktop', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 600 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page);
  const box = await figure.boundingBox();
  for (let index = 0; index < 9; index += 1) {
    if (index < 2) await figure.getByRole('button').nth(index).click();
    else
      await (
        await openMenu(figure)
      )
        .getByRole('button')
        .nth(index - 2)
        .press('Enter');
    expect(await figure.boundingBox(), `failure ${index}`).toEqual(box);
    expect(await overflowOf(figure), `failure ${index}`).toBe(0);
  }
  await expect(figure.locator('[data-setting="damaged-page"]')).toBeVisible();
});

test('A link to the scenario that a figure used to show still opens its run @desktop', async ({
  page,
}) => {
  for (const name of ['run', 'one-server']) {
    await page.goto('about:blank');
    await page.goto(`${FUNDAMENTALS}#${name}=one-server@3;at=90000;do=60200:fail+E`, {
      waitUntil: 'commit',
    });
    const player = page.locator('[data-scenario="one-server"]');
    await expect(player).toHaveAttribute('data-instant', '90000');
    await expect(player).toHaveAttribute('data-service', 'down');
  }
});
