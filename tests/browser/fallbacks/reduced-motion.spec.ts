import { FAILOVER } from '../support/expected-run.ts';
import { loadPlayer } from '../support/player.ts';
import { openPinnedPlayer } from '../support/pinned.ts';
import { expect, test } from '../support/test.ts';
import { WITH_PANEL } from '../support/windows.ts';

test.use({ ...WITH_PANEL, contextOptions: { reducedMotion: 'reduce' } });

test('With reduced motion the player shows all key moments and the ending at once, and steps without animation', async ({
  page,
}) => {
  const player = await loadPlayer(page);
  await player.revealControls();
  await player.mainButton.click();
  expect(await player.playbackPosition()).toBe(FAILOVER.end);
  await player.expectEnding('restored');
  await expect(player.moments).toContainText(FAILOVER.keyMoments.map(({ headline }) => headline));
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);

  const { captions } = FAILOVER.narratedRun.timeline;
  for (const [index, { text }] of captions.entries()) {
    await player.button(index === 0 ? 'Replay' : 'Next step').press('Enter');
    await expect(player.sentence).toHaveText(`${text} Why?`);
    await player.expectState({ playing: false });
  }
  await player.expectState({ phase: 'done', service: 'online', owner: 'NODE2' });
});

test('With reduced motion a pinned player shows the ending at once @phone', async ({ page }) => {
  const { player, action } = await openPinnedPlayer(page);
  await action.tap();
  expect(await player.playbackPosition()).toBe(FAILOVER.end);
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});
