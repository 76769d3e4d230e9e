import { advanceClock } from '../support/clock.ts';
import { recordAnnouncements } from '../support/page-activity.ts';
import { ExpectedRun, FAILOVER } from '../support/expected-run.ts';
import {
  loadPausedPlayer,
  loadPlayer,
  SEVERAL_PLAYERS_PATH,
  type PlayerDriver,
} from '../support/player.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

const { keyMoments, ending } = FAILOVER;
const headlines = [...keyMoments, ending].map(({ headline }) => headline);

/** Plays the failover, and returns every announcement until well after its ending. */
async function announcementsOfFailover(player: PlayerDriver): Promise<readonly string[]> {
  await recordAnnouncements(player.page, player.id);
  await expect(player.status).toBeEmpty();
  await player.mainButton.click();
  await advanceClock(player.page, 20_000);
  return player.page.evaluate(() => window.announced);
}

const headlinesIn = (text: string): readonly string[] =>
  headlines.filter((headline) => text.includes(headline));

test('With reduced motion, the key moments and the ending are announced together, once @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const announcements = await announcementsOfFailover(await loadPausedPlayer(page));
  expect(announcements.map(headlinesIn)).toEqual([headlines]);
});

test('The polite live region announces each key moment once and then the ending, but not clock ticks or log events @desktop', async ({
  page,
}) => {
  const player = await loadPausedPlayer(page);
  const announcements = await announcementsOfFailover(player);
  expect(announcements.map(headlinesIn)).toEqual(headlines.map((headline) => [headline]));
  expect(announcements.at(-1)).toContain(ending.warning);
  expect(announcements.at(-1)).toContain(ending.next?.label);
  await page.clock.resume();
  await expect(page.locator('[aria-live="assertive"], [role="alert"]')).toHaveCount(0);
  await player.openEvents();
  await expect(player.log.locator('[aria-live="polite"], [role="log"]')).toHaveCount(0);
});

test('A simulation that leaves the screen pauses and falls silent @desktop', async ({ page }) => {
  const player = await loadPlayer(page, SEVERAL_PLAYERS_PATH);
  await player.narration.locator('[data-start]').first().click();
  await expect(player.status).not.toBeEmpty();
  await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight));
  await player.expectState({ playing: false });
  await expect(player.root.locator('[role="status"]')).toBeEmpty();
});

test('A failure that is added to the text’s run is announced first, without the earlier events @desktop', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await loadPlayer(page, SEVERAL_PLAYERS_PATH, 'steps');
  await scrollToReadingLine(page.locator('.waterfall > li').nth(1));
  await player.expectState({ service: 'down' });
  await recordAnnouncements(page, player.id);
  await player.openTray();
  await expect(player.actions.locator('button:enabled').first()).toBeFocused();
  await player.tile('fail array').press('Enter');
  await player.expectEnding();
  await expect(player.status).not.toBeEmpty();
  const [first = ''] = await page.evaluate(() => window.announced);
  expect(first).toContain(ExpectedRun.of('scc-two-nodes', 'fail array').keyMoments[0]?.headline);
  expect(headlinesIn(first)).toEqual([]);
});
