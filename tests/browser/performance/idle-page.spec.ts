import { countFramesAndTimers, expectIdle } from '../support/page-activity.ts';
import { loadPlayer, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { test } from '../support/test.ts';

test('The page is idle before the first action, while paused and after a run @desktop', async ({
  page,
}) => {
  await countFramesAndTimers(page);
  const player = await loadPlayer(page, SEVERAL_PLAYERS_PATH);
  await expectIdle(page);

  await player.actionLink('power-off NODE1').click();
  await player.setPlaybackSpeed(1);
  await player.button('Pause').click();
  await expectIdle(page);

  await player.setPlaybackSpeed(30);
  await player.button('Play').click();
  await player.expectPlaybackFinished();
  await expectIdle(page);
});
