import type { Locator } from '@playwright/test';
import { SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

const isRendered = (target: Locator): Promise<boolean> =>
  target.evaluate((element) => element.checkVisibility({ contentVisibilityAuto: true }));

test('A distant pinned picture is not rendered until it is printed or reached @phone', async ({
  page,
}) => {
  await page.goto(SEVERAL_PLAYERS_PATH);
  const picture = page.locator('[data-pinned] .diagram-area > .cluster-diagram').last();
  await expect.poll(() => isRendered(picture)).toBe(false);

  await page.emulateMedia({ media: 'print' });
  await expect(picture.locator('..')).toHaveCSS('content-visibility', 'visible');

  await page.emulateMedia({ media: 'screen' });
  await picture.evaluate((element) => element.scrollIntoView());
  await expect.poll(() => isRendered(picture)).toBe(true);
});

test('A widget pauses its dots while it is off screen @phone', async ({ page }) => {
  await page.goto(`${SEVERAL_PLAYERS_PATH}#one-failure`);
  const dots = page.locator('#one-failure [data-animates="true"] .request-dots').first();
  await expect(dots).toHaveCSS('animation-play-state', 'running');
  await page.evaluate(() => window.scrollTo(0, 0));
  await expect(dots).toHaveCSS('animation-play-state', 'paused');
});
