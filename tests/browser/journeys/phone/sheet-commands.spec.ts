// The commands of the browser and the site while a player is open as a sheet.
import type { Page } from '@playwright/test';
import {
  ARTICLE_PATH,
  PlayerDriver,
  openPlayer,
  openPlayerWithClockPaused,
} from '../../support/player.ts';
import { distantActionOf } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { SMALL_PHONE } from '../../support/windows.ts';

const SHEET = '[data-full-screen]';

test.use({ viewport: SMALL_PHONE });

test.beforeEach(async ({ page }) => {
  await page.goto('archive/');
  await openPlayer(page);
});

async function fillScreen(page: Page): Promise<PlayerDriver> {
  const player = new PlayerDriver(page);
  await distantActionOf(page).press('Space');
  await expect(page.locator(SHEET)).toBeVisible();
  return player;
}

test('Space plays and pauses @phone', async ({ page }) => {
  await openPlayerWithClockPaused(page);
  const player = await fillScreen(page);
  await player.expectState({ playing: true });
  for (const playing of [false, true]) {
    await page.keyboard.press('Space');
    await player.expectState({ playing });
  }
});

test('the player is printed in its place, and then fills the screen again @phone', async ({
  page,
}) => {
  const player = await fillScreen(page);
  const popoverCounts = await page.evaluateHandle(() => {
    const counts: number[] = [];
    addEventListener('beforeprint', () =>
      counts.push(document.querySelectorAll(':popover-open').length),
    );
    return counts;
  });
  await page.pdf({ pageRanges: '1' });
  expect(await popoverCounts.jsonValue()).toEqual([0]);
  await expect(page.locator(SHEET)).toBeVisible();
  await player.leaveSheet();
  await expect(distantActionOf(page)).toBeInViewport();
});

test('search works above the player after an earlier search @phone', async ({ page }) => {
  const field = page.getByRole('searchbox');
  const openAndCloseSearch = async (): Promise<void> => {
    await page.keyboard.press('/');
    await expect(field).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(field).toBeHidden();
  };
  await openAndCloseSearch();
  await fillScreen(page);
  await openAndCloseSearch();
  await expect(page.locator(SHEET)).toBeVisible();
  await page.keyboard.press('/');
  await field.fill('single copy cluster modern equivalents');
  await page.locator('dialog a[href$="single-copy-clusters/#modern-equivalents"]').tap();
  await expect(page.locator(SHEET)).toHaveCount(0);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await expect(page.locator('#modern-equivalents')).toBeInViewport();
});

test('after a reload, Back leaves the article @phone', async ({ page }) => {
  await fillScreen(page);
  await page.reload();
  await page.waitForFunction(() => history.state === null);
  await expect(distantActionOf(page)).toBeInViewport();
  await page.goBack();
  await expect(page).toHaveURL('archive/');
});

test('Share leaves the address unchanged, because closing the player goes back @phone', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const player = await fillScreen(page);
  await (await player.tool('Share')).press('Enter');
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/#run=/);
  await expect(page).toHaveURL(ARTICLE_PATH);
});
