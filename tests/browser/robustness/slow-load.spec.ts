import type { Page } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { PlayerDriver, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { waitUntilStill } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

/** Holds back the `load` event with an image, until the returned function is called. */
async function delayLoadEvent(page: Page): Promise<() => Promise<void>> {
  const image = Promise.withResolvers<void>();
  await page.route('**/slow.png', async (route) => {
    await image.promise;
    await route.fulfill({ status: 204 });
  });
  await page.addInitScript(() =>
    addEventListener('DOMContentLoaded', () =>
      document.body.append(Object.assign(new Image(), { src: 'slow.png', hidden: true })),
    ),
  );
  return async () => {
    image.resolve();
    await page.waitForLoadState('load');
    await waitUntilStill(page);
  };
}

test('A reader who finds some text while a link to a figure loads stays there @desktop', async ({
  page,
}) => {
  // The text must be more than two windows away from the figure.
  await page.setViewportSize({ width: 1280, height: 600 });
  const finishLoading = await delayLoadEvent(page);
  await page.goto(`${SEVERAL_PLAYERS_PATH}#scc-storage`, { waitUntil: 'domcontentloaded' });
  await new PlayerDriver(page, 'scc-storage').expectState({ ready: true });

  // Like find-in-page, this scrolls without an input event.
  const found = page.locator('.predict');
  await found.evaluate((quiz) => quiz.scrollIntoView({ block: 'center' }));
  await expect(page.locator('#scc-storage')).toBeHidden();
  await finishLoading();
  await expect(found).toBeInViewport();
});

test('A linked figure keeps its quiz after the browser’s last jump to it @desktop', async ({
  page,
}) => {
  const finishLoading = await delayLoadEvent(page);
  await page.goto(`${fixture('split-brain-runs')}#sentinel`, { waitUntil: 'domcontentloaded' });
  const answer = page.locator('[data-widget="sentinel"][data-ready="true"] .guess').first();
  await expect(answer).toBeVisible();
  // If the fonts arrive late, this jump is long enough to count as reading on.
  await page.locator('.scene:has(#sentinel)').evaluate((scene) => {
    scrollBy({ top: scene.getBoundingClientRect().top - 200 });
    addEventListener('load', () => scrollBy({ top: 350 }));
  });
  await waitUntilStill(page);
  await finishLoading();
  await expect(answer).toBeVisible();
});
