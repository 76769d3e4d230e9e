// The commands of the browser and the site while a player is open as a sheet.
import type { Page } from '@playwright/test';
import { fixture, FIXTURE_SITE_PATH } from '../../support/fixtures.ts';
import { openPlayerWithClockPaused } from '../../support/player.ts';
import { openQuizArticle } from '../../support/reading.ts';
import { nextFrame } from '../../support/scrolling.ts';
import { backButtonOf, distantActionOf, sheetOf } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { SMALL_PHONE } from '../../support/windows.ts';

test.use({ viewport: SMALL_PHONE, reducedMotion: 'reduce' });

async function openSheet(page: Page): Promise<void> {
  await distantActionOf(page).press('Space');
  await expect(sheetOf(page)).toBeVisible();
}

test('Space plays and pauses @phone', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const player = await openPlayerWithClockPaused(page, openQuizArticle);
  await openSheet(page);
  await player.expectState({ playing: true });
  for (const playing of [false, true]) {
    await page.keyboard.press('Space');
    await player.expectState({ playing });
  }
});

test('Sharing, printing and reloading leave the history and the reader’s place intact @phone', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const previousPage = `${FIXTURE_SITE_PATH}glossary/`;
  await page.goto(previousPage);
  const player = await openQuizArticle(page);
  await openSheet(page);

  await test.step('Share leaves the address unchanged, because closing the player goes back', async () => {
    await (await player.tool('Share')).press('Enter');
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/#run=/);
    await expect(page).toHaveURL(fixture('opening-quiz'));
    await player.leaveSheet();
  });

  await test.step('the player is printed in its place, and then fills the screen again', async () => {
    await openSheet(page);
    const popoverCounts = await page.evaluateHandle(() => {
      const counts: number[] = [];
      const count = () => counts.push(document.querySelectorAll(':popover-open').length);
      addEventListener('beforeprint', count);
      return counts;
    });
    await page.pdf({ pageRanges: '1' });
    expect(await popoverCounts.jsonValue()).toEqual([0]);
    await expect(sheetOf(page)).toBeVisible();
    await player.leaveSheet();
    await expect(distantActionOf(page)).toBeInViewport();
  });

  await test.step('after a reload, Back leaves the article', async () => {
    await openSheet(page);
    await page.reload();
    await page.waitForFunction(() => history.state === null);
    await expect(distantActionOf(page)).toBeInViewport();
    await page.goBack();
    await expect(page).toHaveURL(previousPage);
  });
});

test('Search works above the player after an earlier search @phone', async ({ page }) => {
  await openQuizArticle(page);
  const field = page.getByRole('searchbox');
  const openAndCloseSearch = async (): Promise<void> => {
    await page.keyboard.press('/');
    await expect(field).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(field).toBeHidden();
  };
  await openAndCloseSearch();
  await openSheet(page);
  await openAndCloseSearch();
  await expect(sheetOf(page)).toBeVisible();
  await page.keyboard.press('/');
  await field.fill('closing remarks room to scroll');
  await page.locator('dialog a[href$="opening-quiz/#closing-remarks"]').tap();
  await expect(sheetOf(page)).toHaveCount(0);
  await nextFrame(page);
  await expect(page.locator('#closing-remarks')).toBeInViewport();
});

// WCAG 1.4.10 requires that no control is lost at up to 400% zoom.
const ZOOMED_WINDOWS = {
  'full HD at 300%': { width: 640, height: 313 },
  'full HD at 400%': { width: 480, height: 235 },
  'a small laptop at 400%': { width: 341, height: 162 },
  'a small phone': SMALL_PHONE,
};

test('A sheet’s close button has room of its own at every zoom level @desktop', async ({
  page,
}) => {
  await openQuizArticle(page);
  await openSheet(page);
  for (const [name, size] of Object.entries(ZOOMED_WINDOWS)) {
    await page.setViewportSize(size);
    await sheetOf(page).evaluate((sheet) => sheet.scrollTo(0, sheet.scrollHeight));
    const layout = () =>
      backButtonOf(page).evaluate((button) => {
        const own = button.getBoundingClientRect();
        const others = button.parentElement?.querySelectorAll('.player-tools > *, .playback > *');
        const overlapping = [...(others ?? [])].filter((other) => {
          const { left, right, top, bottom } = other.getBoundingClientRect();
          const width = Math.min(right, own.right) - Math.max(left, own.left);
          return width > 1 && Math.min(bottom, own.bottom) - Math.max(top, own.top) > 1;
        });
        return {
          overlapping: overlapping.length,
          isCutOff: button.scrollWidth > button.clientWidth,
        };
      });
    await expect.poll(layout, name).toEqual({ overlapping: 0, isCutOff: false });
    await expect(backButtonOf(page), name).toBeInViewport({ ratio: 0.99 });
  }
});
