import { countDomMutations } from '../support/page-activity.ts';
import { countRestyledElements } from '../support/restyled-elements.ts';
import { loadPausedPlayer, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

/** Re-rendering the whole player would cause well over 1,000 mutations. */
const MAX_AVERAGE_MUTATIONS = 25;
const MAX_MUTATIONS_PER_FRAME = 250;
/** A selector such as `.a:has(.b) span` or `.a:has(.b) > *` raises the count to hundreds. */
const MAX_RESTYLED_ELEMENTS = 80;

test('Playback causes few DOM mutations, and each restyles few elements @desktop', async ({
  page,
}) => {
  // A fake clock makes the number of frames independent of the machine's load.
  const player = await loadPausedPlayer(page, SEVERAL_PLAYERS_PATH);
  await countDomMutations(page, `[data-simulation="${player.id}"]`);
  await player.actionLink('power-off NODE1').click();
  await player.setPlaybackSpeed(5);
  await page.clock.runFor(15_000);
  await player.expectPlaybackFinished();

  const mutationCounts = await page.evaluate(() => window.mutationsPerFrame);
  const average = mutationCounts.reduce((sum, count) => sum + count, 0) / mutationCounts.length;
  const peak = Math.max(...mutationCounts);
  const summary = `${mutationCounts.length} frames, ${average.toFixed(1)} mutations each, peak ${peak}`;
  expect(mutationCounts.length).toBeGreaterThan(200);
  expect(average, summary).toBeLessThan(MAX_AVERAGE_MUTATIONS);
  expect(peak, summary).toBeLessThan(MAX_MUTATIONS_PER_FRAME);

  const restyled = await countRestyledElements(player.root.locator('.player-panel'));
  expect(restyled, 'elements restyled').toBeGreaterThan(0);
  expect(restyled, 'elements restyled').toBeLessThan(MAX_RESTYLED_ELEMENTS);
});
