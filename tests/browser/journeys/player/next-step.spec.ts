import { expect, test } from '../../support/test.ts';
import { PlayerDriver } from '../../support/player.ts';

test('After a fire, the main button starts again and the focus stays in the player @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('embed/scr-site-lost/');
  const player = new PlayerDriver(page, 'scr-site-lost');
  await player.expectState({ ready: true });
  await player.mainButton.press('Enter');
  await player.expectEnding('down');
  await player.mainButton.press('Enter');
  await player.expectState({ service: 'online', owner: 'STANDBY' });
  await player.mainButton.press('Enter');
  await player.expectState({ owner: 'SERVER1', phase: 'rest', playing: false });
  await expect(player.root.locator(':focus')).toHaveCount(1);
});
