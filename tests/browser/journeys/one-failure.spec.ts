import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/accessibility.ts';
import { expect, test } from '../support/test.ts';

const FUNDAMENTALS = 'articles/high-availability-fundamentals/';
const SCC = 'articles/single-copy-clusters/';

async function openFigure(page: Page, id: string, article = SCC): Promise<Locator> {
  await page.goto(`${article}#${id}`);
  const figure = page.locator(`#${id} [data-ready="true"]`);
  await expect(figure).toBeVisible();
  return figure;
}

const overflowOf = (figure: Locator): Promise<number> =>
  figure.evaluate((root) =>
    Math.max(root.scrollHeight - root.clientHeight, root.scrollWidth - root.clientWidth),
  );

test('A reader fails both disks in every design, watches one run and returns @desktop', async ({
  page,
}) => {
  const figure = await openFigure(page, 'one-failure');
  const times = [/12 min/, /4 h 40 min/, /10 min/];
  await figure.getByRole('button').nth(2).press('Enter');
  await expect(figure.locator('.outcome-time')).toHaveText(times);
  await expectAccessible(page, '#one-failure');
  await figure.locator('[data-design="lcr"] .outcome-watch').click();
  await expect(page.locator('[data-scenario="all-faults-lcr"]')).toBeVisible();
  await page.locator('.back-to-article').click();
  await expect(figure).toBeInViewport();
  await expect(figure.locator('.outcome-time')).toHaveText(times);
});

test('The back button of a watched run returns to the article @phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await openFigure(page, 'one-failure');
  await figure.locator('[data-design="lcr"] .outcome-watch').press('Enter');
  await page.locator('[data-scenario="all-faults-lcr"] .back-to-text').tap();
  await expect(figure).toBeInViewport();
});

test('Every failure and the yearly downtime chart fit the smallest stage @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 600 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'one-failure');
  for (let index = 0; index < 9; index += 1) {
    if (index < 3) await figure.getByRole('button').nth(index).click();
    else await figure.getByRole('combobox').selectOption({ index: index - 2 });
    expect(await overflowOf(figure), `failure ${index}`).toBe(0);
  }
  await expect(figure.locator('[data-fault="damaged-page"]')).toBeVisible();
  const years = await openFigure(page, 'years', FUNDAMENTALS);
  await expect(years.locator('.year-groups text')).toHaveCount(2);
  expect(await overflowOf(years)).toBeLessThanOrEqual(1);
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
