import { ARTICLE_PATH, PlayerDriver } from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

for (const viewport of [
  { width: 1366, height: 680 },
  { width: 1440, height: 900 },
])
  test(`At ${viewport.width} px, a shared run offers to follow the text without moving the player @desktop`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(`${ARTICLE_PATH}#run=scc-two-nodes@1;at=61000;do=60201:power-off+NODE2`);
    const player = new PlayerDriver(page);
    await player.expectState({ ready: true, instant: 61_000 });
    await scrollToReadingLine(page.locator('.waterfall > li').nth(3));
    const notice = page.locator(`figure#${player.id} + .follow-text`);
    await expect(notice).toBeInViewport({ ratio: 0.99 });
    await player.expectState({ instant: 61_000 });
    const status = player.root.locator('.status');
    const box = await status.boundingBox();
    await notice.getByRole('button').press('Enter');
    await player.expectState({ owner: 'NODE2' });
    await expect(notice).toBeHidden();
    await expect.poll(() => status.boundingBox()).toEqual(box);
  });
