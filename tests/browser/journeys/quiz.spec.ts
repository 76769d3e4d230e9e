import type { Locator, Page } from '@playwright/test';
import { openPlayer, openPlayerWithClockPaused, PlayerDriver } from '../support/player.ts';
import { expect, test } from '../support/test.ts';
import { SMALL_PHONE } from '../support/windows.ts';

const heightOf = (element: Locator): Promise<number> =>
  element.evaluate(({ clientHeight }) => clientHeight);

const WRONG_ANSWER = 'It takes the disks';

/** Answers the first quiz question of the article and plays the first second of its run. */
async function answerFirstQuiz(page: Page, answer: string) {
  const player = await openPlayerWithClockPaused(page);
  const question = page.locator('.predict').first();
  await question.getByRole('button', { name: answer, exact: true }).press('Enter');
  await page.clock.runFor(1_000);
  const result = question.locator('[data-correct]');
  await expect(question).toHaveAttribute('data-answered', 'true');
  await expect(result).toBeHidden();
  return { player, question, result };
}

test('The run of a quiz ends with one verdict, beside the question @desktop', async ({ page }) => {
  const { player, question, result } = await answerFirstQuiz(page, WRONG_ANSWER);
  const height = await heightOf(player.root);

  // fastForward paints one frame per 250 ms, whereas runFor would paint about fifteen.
  let elapsed = 1_000;
  for (; elapsed < 15_000 && !(await result.isVisible()); elapsed += 250)
    await page.clock.fastForward(250);
  expect(elapsed).toBeGreaterThan(6_000);
  expect(elapsed).toBeLessThan(15_000);
  await page.clock.runFor(100);
  await player.expectState({ service: 'online', owner: 'NODE2' });
  await expect(result).toHaveText('It waits');
  await expect(player.ending.locator('.quiz-answer')).toHaveCount(0);
  await expect(question.locator('.quiz-verdict')).toContainText(WRONG_ANSWER);
  await expect(question.locator('.quiz-result')).toBeVisible();
  const reasons = await player.openReasons();
  await expect(reasons.getByLabel('Downtime: 45 s').getByRole('listitem')).toHaveText([
    '7 s to detect the fault',
    '3 s to regroup',
    '10 s to check quorum',
    '25 s to start resources',
  ]);
  expect(await heightOf(player.root)).toBe(height);
});

test('Beside a quiz, the player asks no question, and one click still starts a failure @desktop', async ({
  page,
}) => {
  const player = await openPlayer(page);
  await expect(player.narration.locator('.custom-question')).toBeHidden();
  await player.narration.locator('[data-start]').first().click();
  await player.expectState({ playing: true });
  await expect(player.root.locator('.status .cost')).toHaveCount(2);
});

test('The player offers to skip to the result @desktop', async ({ page }) => {
  const { player, result } = await answerFirstQuiz(page, WRONG_ANSWER);
  await player.button('Skip to the result').press('Enter');
  await expect(result).toBeVisible();
});

test('Pausing keeps the result hidden, and Reset reveals it @desktop', async ({ page }) => {
  const { player, result } = await answerFirstQuiz(page, WRONG_ANSWER);
  await player.button('Pause').press('Enter');
  await page.clock.runFor(100);
  await player.expectState({ playing: false });
  await expect(result).toBeHidden();
  await player.button('Reset').press('Enter');
  await page.clock.runFor(100);
  await expect(result).toBeVisible();
});

test('Scrolling down while the run is paused reveals the result @desktop', async ({ page }) => {
  const { player, result } = await answerFirstQuiz(page, WRONG_ANSWER);
  await player.button('Pause').press('Enter');
  await page.evaluate(() => window.scrollBy({ top: 300 }));
  await expect(result).toBeVisible();
});

for (const slug of [
  'cluster-continuous-replication',
  'standby-continuous-replication',
  'database-availability-groups',
])
  test(`In a low laptop window, ${slug} opens with all its quiz answers in view @desktop`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 1366, height: 650 });
    await page.goto(`articles/${slug}/`);
    await expect(page.locator('.guesses').first()).toBeInViewport({ ratio: 1 });
  });

test('In half a laptop window, the opening figure stands beside its quiz @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 960, height: 700 });
  const player = await openPlayer(page);
  for (const part of [player.root, page.locator('.guesses').first()])
    await expect(part).toBeInViewport({ ratio: 1 });
});

test('An inline action that replays a quiz’s run does not repeat the guess @phone', async ({
  page,
}) => {
  await page.setViewportSize(SMALL_PHONE);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('articles/high-availability-fundamentals/');
  const player = new PlayerDriver(page, 'one-server');
  await page.locator('.predict .guess:visible').first().press('Enter');
  await expect(player.ending.locator('.quiz-answer')).toBeVisible();
  await player.leaveSheet();
  await page.locator('.do[data-do="fail E"]').first().press('Enter');
  await expect(player.ending).toBeVisible();
  await expect(player.ending.locator('.quiz-answer')).toHaveCount(0);
});
