import { loadPlayer, SEVERAL_PLAYERS_PATH } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use({ ...WITH_PANEL, contextOptions: { reducedMotion: 'reduce' } });

test('An outage with no automatic recovery continues after waiting a day and ends when the fault is fixed', async ({
  page,
}) => {
  await page.clock.install();
  const player = await loadPlayer(page, SEVERAL_PLAYERS_PATH, 'scc-storage');
  await player.actionLink('fail array').click();
  await player.expectEnding('down');
  await expect(player.mainButton).toHaveAttribute('data-suggests', 'repair array');
  await expect(player.root).toContainText('Until repaired');
  await expect(player.root).not.toContainText(/steady/i);

  // The recovery actions have buttons of their own, so the playback buttons do not change.
  await expect(player.button('Replay')).toBeVisible();
  // Clicks are ignored just after the page has scrolled to the player.
  await page.clock.fastForward(2_000);
  await player.openReasons();
  await player.button('Wait a day').dblclick();
  await expect(player.root).toContainText('24 h');
  await player.expectState({ service: 'down' });
  await player.openReasons();
  await expect(player.button('Wait a week')).toBeVisible();
  await page.keyboard.press('Escape');
  await player.mainButton.dblclick();
  await player.expectState({ service: 'online' });
  await player.openEvents();
  const actions = player.log.locator('[data-action="true"]');
  await expect(actions, 'a double click acts once').toHaveCount(2);
});
