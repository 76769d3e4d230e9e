import { openPlayer } from '../../support/player.ts';
import { expect, test } from '../../support/test.ts';
import { WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);
test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('An outage with no automatic recovery continues after waiting a day and ends when the fault is fixed', async ({
  page,
}) => {
  await page.clock.install();
  const player = await openPlayer(page, 'scc-storage');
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
  await expect(player.log.locator('[data-action="true"]'), 'a double click acts once').toHaveCount(
    2,
  );
});
