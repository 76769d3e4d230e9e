import { recordAnnouncements } from '../support/page-activity.ts';
import { ExpectedRun } from '../support/expected-run.ts';
import { FIRST_SIMULATION_ID, openPlayer } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

const POWER_OFF_NODE1 = 'power-off NODE1';

test('The polite live region announces headlines and the last explanation, but not clock ticks or log events @desktop', async ({
  page,
}) => {
  const player = await openPlayer(page);
  await recordAnnouncements(page, FIRST_SIMULATION_ID);
  await expect(player.status).toBeEmpty();
  await player.mainButton.click();
  await player.setPlaybackSpeed(30);
  await player.expectPlaybackFinished();
  const { moments } = ExpectedRun.of(FIRST_SIMULATION_ID, POWER_OFF_NODE1).narratedRun.timeline;
  const sentences = moments.map(({ text, why }) => `${text}. ${why}`);
  await expect(player.status).toContainText(sentences.at(-1) ?? '');

  const announcements = await page.evaluate(() => window.announced);
  expect(announcements.length).toBeGreaterThan(1);
  const headlines = moments.map(({ text }) => `${text}.`);
  for (const text of announcements)
    expect([...headlines, sentences.at(-1)]).toContain(text.replace(/^\d+:\d\d\. /, ''));
  await expect(page.locator('[aria-live="assertive"], [role="alert"]')).toHaveCount(0);
  await player.openEvents();
  await expect(player.log.locator('[aria-live="polite"], [role="log"]')).toHaveCount(0);
});

test('A simulation that leaves the screen pauses and falls silent @desktop', async ({ page }) => {
  const player = await openPlayer(page);
  await player.narration.locator('[data-start]').first().click();
  await expect(player.status).not.toBeEmpty();
  await page.evaluate(() => window.scrollTo(0, document.body.scrollHeight));
  await player.expectState({ playing: false });
  await expect(player.root.locator('[role="status"]')).toBeEmpty();
});
