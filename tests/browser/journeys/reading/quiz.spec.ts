import { downtimeShownIn, secondsIn } from '../../support/durations.ts';
import { fixture } from '../../support/fixtures.ts';
import { expectUncovered } from '../../support/pinned.ts';
import { openPlayerWithClockPaused } from '../../support/player.ts';
import { markedTextOf, openArticle, openQuizArticle } from '../../support/reading.ts';
import { scrollToReadingLine, waitUntilStill } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE, SMALL_PHONE } from '../../support/windows.ts';

const WRONG_ANSWER = 'It takes the disks';

test('A quiz is marked at once, and its run then plays as the evidence @desktop @quick', async ({
  page,
}) => {
  const player = await openPlayerWithClockPaused(page, openQuizArticle);
  const quiz = page.locator('.predict');
  await quiz.getByRole('button', { name: WRONG_ANSWER }).press('Enter');
  await page.clock.runFor(1_000);
  const height = (await player.root.boundingBox())?.height;
  await expect(quiz.locator('[data-correct]')).toHaveText('It waits');
  await expect(quiz.locator('.quiz-verdict')).toContainText(WRONG_ANSWER);
  await expect(quiz.locator('.quiz-result')).toBeInViewport({ ratio: 1 });
  await player.expectState({ playing: true, service: 'down' });

  await player.button('Skip to the result').press('Enter');
  await page.clock.runFor(100);
  await player.expectState({ service: 'online', owner: 'NODE2' });
  await expect(player.root).not.toContainText(WRONG_ANSWER);
  const reasons = await player.openReasons();
  const downtime = await downtimeShownIn(player.root);
  const phases = reasons.getByLabel(`Downtime: ${downtime}`).getByRole('listitem');
  await expect(phases).toContainText(['detect', 'regroup', 'quorum', 'resources']);
  const lengths = (await phases.allTextContents()).map(secondsIn);
  expect(lengths.reduce((sum, length) => sum + length)).toBe(secondsIn(downtime));
  expect((await player.root.boundingBox())?.height).toBe(height);

  await test.step('the wrong guess stands after the correct answer, and after Reset', async () => {
    await quiz.locator('[data-correct]').press('Enter');
    await expect(quiz.locator('[aria-live]')).toContainText('first guess');
    await expect(quiz.locator('.quiz-verdict')).toContainText(WRONG_ANSWER);
    await expect(quiz.getByRole('button', { pressed: true })).toHaveText(WRONG_ANSWER);
    await player.button('Reset').press('Enter');
    await page.clock.runFor(100);
    await player.expectState({ service: 'online', owner: 'NODE1' });
    await expect(quiz.locator('.quiz-result')).toBeVisible();
  });
});

test('In half a laptop window, the player stands beside its quiz, and one click starts a failure @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 960, height: 700 });
  const player = await openQuizArticle(page);
  for (const part of [player.root, page.locator('.guesses')])
    await expect(part).toBeInViewport({ ratio: 1 });
  await expect(player.narration.locator('.custom-question')).toBeHidden();
  await player.narration.locator('[data-start]').first().click();
  await player.expectState({ playing: true });
  await expect(player.root.locator('.status .cost')).toHaveCount(2);
});

test('In a low laptop window, all the answers are in view below a long introduction @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(fixture('hidden-layers'));
  await expect(page.locator('.guesses')).toBeInViewport({ ratio: 1 });
});

test('An answered quiz returns to the moment that proves it, but its link reveals nothing @desktop', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openQuizArticle(page);
  const quiz = page.locator('.predict');
  await scrollToReadingLine(quiz);
  await quiz.getByRole('button', { name: WRONG_ANSWER }).click();
  await player.expectState({ owner: 'NODE2', service: 'online' });
  await expect(markedTextOf(page)).toHaveCount(0);
  await scrollToReadingLine(page.locator('[data-reading]'));
  await scrollToReadingLine(quiz);
  await expect(quiz).toHaveAttribute('data-now');
  await player.expectState({ owner: 'NODE1', service: 'down' });

  await quiz.getByRole('link', { name: 'Copy a link to this question' }).press('Enter');
  await expect(quiz).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await page.goto('about:blank');
  await page.goto(link);
  await expect(quiz).toBeInViewport();
  await player.expectState({ ready: true, service: 'online' });
  await expect(quiz.locator('.quiz-result')).toBeHidden();
});

for (const viewport of [PINNED_PHONE, SMALL_PHONE])
  test(`At ${viewport.width}×${viewport.height}, nothing covers the verdict of a first or a later quiz @phone`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    for (const slug of ['built-up-replication', 'manual-recovery']) {
      await page.goto(fixture(slug));
      const guess = page.locator('.guess').first();
      await guess.evaluate((element) => element.scrollIntoView({ block: 'end' }));
      await guess.press('Enter');
      await expect(page.locator('.quiz-result')).toBeInViewport({ ratio: 0.99 });
      await expectUncovered(page.locator('.quiz-verdict'));
      if (viewport === PINNED_PHONE) await expectUncovered(page.locator('.predict > p'));
      await expect(page.locator('.quiz-run')).toHaveCount(viewport === SMALL_PHONE ? 1 : 0);
    }
  });

test('A pinned question has an edge, and leaves most of the room to its explanation @phone', async ({
  page,
}) => {
  await page.setViewportSize(PINNED_PHONE);
  await page.goto(fixture('built-up-replication'));
  const question = page.locator('.predict > p').first();
  await page.locator('.guess').first().press('Enter');
  await expect(question).toHaveCSS('position', 'sticky');
  await expect(question).toHaveCSS('border-bottom-width', '1px');
  const share = await question.evaluate((element) => {
    element.textContent = 'This question is as long as any. '.repeat(6);
    return element.clientHeight / (innerHeight - Number.parseFloat(getComputedStyle(element).top));
  });
  expect(share).toBeLessThan(0.4);
});

test('A guess is marked on the timeline of its quiz’s run, but not of an inline action @phone', async ({
  page,
}) => {
  await page.setViewportSize(SMALL_PHONE);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openArticle(page, 'hidden-layers', 'one-server');
  const pin = player.root.locator('.time-line').getByText(/4.hours/);
  for (const index of [0, 1]) await page.locator('.predict .guess').nth(index).press('Enter');
  await page.locator('.quiz-run').press('Enter');
  await expect(pin).toBeVisible();
  await player.leaveSheet();
  await page.locator('.do[data-do="fail E"]:not(.predict *)').press('Enter');
  await expect(player.ending).toBeVisible();
  await expect(pin).toHaveCount(0);
});

for (const device of ['@desktop', '@phone'])
  test(`"See why" leads to the paragraph that its figure shows ${device}`, async ({ page }) => {
    await openArticle(page, 'built-up-replication', 'lcr');
    await page.locator('.guess').first().click();
    await expect(page.locator('.quiz-result')).toBeInViewport({ ratio: 1 });
    await waitUntilStill(page);
    await page.locator('.quiz-result > a').press('Enter');
    const paragraph = page.locator('p:has([data-cue][data-figure-id="one-change"])').first();
    await expect(paragraph).toHaveAttribute('data-now');
    await expectUncovered(paragraph);
    await expect(page.locator('#one-change[data-follows-text]')).toBeInViewport();
  });
