// On a phone, a figure stays at the top of the window while its text scrolls below it.
import type { Page } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { installClock } from '../../support/clock.ts';
import { paragraphWithCue } from '../../support/cues.ts';
import { fixture } from '../../support/fixtures.ts';
import { expectUncovered } from '../../support/pinned.ts';
import { PlayerDriver } from '../../support/player.ts';
import { openQuizArticle, openStepsArticle, stepOf } from '../../support/reading.ts';
import { nextFrame, scrollOffsetOf, scrollToReadingLine, topOf } from '../../support/scrolling.ts';
import { leaveSheet, sheetOf } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { setTextSize } from '../../support/text-size.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

test.use({ viewport: PINNED_PHONE });

async function openAtStep(page: Page, step: number): Promise<PlayerDriver> {
  const player = await openStepsArticle(page);
  await scrollToReadingLine(stepOf(page, step));
  await expect(stepOf(page, step)).toHaveAttribute('data-now');
  await expect.poll(() => topOf(player.root)).toBe(0);
  return player;
}

test('Scrolling shows the outage and the recovery, and an action plays in place @phone @quick', async ({
  page,
}) => {
  const player = await openAtStep(page, 3);
  await player.expectState({ phase: 'arbitration' });
  await expectUncovered(stepOf(page, 3));
  await scrollToReadingLine(stepOf(page, 7));
  await player.expectState({ service: 'online', owner: 'NODE2' });

  const action = player.inlineAction('move EXMBX NODE2');
  await scrollToReadingLine(action);
  const position = await scrollOffsetOf(page);
  await action.tap();
  await expect(player.root.locator('.pinned-caption')).toBeInViewport({ ratio: 1 });
  await expectUncovered(action);
  expect(await scrollOffsetOf(page)).toBe(position);

  await scrollToReadingLine(page.locator('.footnotes'));
  for (const figure of await page.locator('[data-pinned] .simulation-figure').all())
    await expect(figure).not.toBeInViewport();
});

test('A quiz gives its verdict at once, and its run can be paused and skipped @phone', async ({
  page,
}) => {
  await installClock(page);
  const player = await openQuizArticle(page);
  await scrollToReadingLine(page.locator('.predict'));
  await page.clock.pauseAt(Date.now() + 600_000);
  await page.locator('.guess').first().tap();
  await page.clock.runFor(500);
  await player.expectState({ service: 'down' });
  await expect(page.locator('.quiz-result')).toBeInViewport({ ratio: 1 });
  await expectUncovered(page.locator('.quiz-verdict'));
  await expectUncovered(page.locator('.predict > p'));

  await player.button('Pause').press('Enter');
  await page.clock.resume();
  await player.expectState({ playing: false });
  await expect(player.root.getByRole('progressbar')).toBeVisible();
  await expectAccessible(page, '.scene');
  await player.button('Skip').press('Enter');
  await player.expectState({ service: 'online' });
});

test('The question of an answered quiz covers all of its answers, or none @phone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  for (const height of [640, 664, 700, 740]) {
    await page.setViewportSize({ ...PINNED_PHONE, height });
    await page.goto('about:blank');
    await openQuizArticle(page);
    await scrollToReadingLine(page.locator('.predict'));
    await page.locator('.guess').first().tap();
    await expect(page.locator('.quiz-result')).toBeInViewport({ ratio: 1 });
    const boxOf = (selector: string) =>
      page.locator(selector).evaluate((element) => element.getBoundingClientRect());
    const answers = await boxOf('.guesses');
    const covered = (await boxOf('.predict > p')).bottom - answers.top;
    expect(covered < 0 || covered > answers.height, `${covered} px at ${height} px`).toBe(true);
  }
});

test('The tools open the sheet and fold the picture without moving the text @phone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openAtStep(page, 7);
  const figure = page.locator('#steps');
  const top = await topOf(stepOf(page, 7));

  await figure.locator('[data-opens="actions"]').tap();
  await figure.locator('[data-action="fail array"]').press('Enter');
  await player.expectState({ service: 'down' });
  await expect(sheetOf(page)).toHaveCount(0);
  await figure.getByRole('button', { name: 'Open all controls' }).press('Enter');
  await expect(sheetOf(page).getByRole('slider')).toBeVisible();
  await leaveSheet(page);
  expect(Math.abs((await topOf(stepOf(page, 7))) - top)).toBeLessThan(2);

  const fold = figure.getByRole('button', { name: 'Picture', exact: true });
  await fold.press('Enter');
  await expect(fold).toHaveAttribute('aria-expanded', 'false');
  await expect(figure.locator('.simulation > .diagram-area')).toBeHidden();
  await expect(figure.locator('.simulation > .status')).toBeInViewport();
  expect(Math.abs((await topOf(stepOf(page, 7))) - top)).toBeLessThan(2);
  await fold.press('Enter');

  await test.step('the text takes over at the next paragraph', async () => {
    await scrollToReadingLine(stepOf(page, 3));
    await player.expectState({ phase: 'arbitration' });
  });
  await test.step('only a long scroll upwards brings the header back', async () => {
    await scrollToReadingLine(page.locator('#storage'));
    await expect(page.locator('.site-header')).toHaveCSS('opacity', '0');
    for (const [steps, opacity] of [
      [2, '0'],
      [3, '1'],
    ] as const) {
      for (let step = 0; step < steps; step += 1) {
        await page.evaluate(() => scrollBy(0, -150));
        await nextFrame(page);
      }
      await expect(page.locator('.site-header')).toHaveCSS('opacity', opacity);
    }
  });
});

test('A widget takes over from a simulation and keeps its control, and the page is accessible @phone', async ({
  page,
}) => {
  const player = await openAtStep(page, 1);
  const paragraph = paragraphWithCue(page, { figure: 'takeover', state: 'quorum-disk' });
  await scrollToReadingLine(paragraph);
  await expect(paragraph).toHaveAttribute('data-now');
  await expect(player.root.locator('.pinned-controls')).toHaveAttribute('data-mode', 'following');
  const cases = page.locator('#takeover .cases');
  await expect(cases).toHaveAttribute('data-setting', 'quorum-disk');
  const control = page.locator('#takeover .segments button').first();
  await expect(control).toBeInViewport({ ratio: 1 });
  await control.tap();
  await expect(cases).toHaveAttribute('data-setting', 'wait');
  await page.evaluate(() => scrollTo(0, 0));
  await expectAccessible(page);

  await test.step('the widget’s caption is ordinary text, shown once', async () => {
    const caption = page.getByText('The caption of a widget').filter({ visible: true });
    await expect(caption).toHaveCount(1);
    await caption.evaluate((element) => element.scrollIntoView());
    await expectUncovered(caption);
    await page.emulateMedia({ media: 'print' });
    await expect(caption).toHaveCount(1);
  });
});

test('Another scene’s figure takes the place of the pinned one for its paragraph @phone', async ({
  page,
}) => {
  await page.goto(fixture('built-up-replication'));
  const scene = page.locator('.scene:has(#one-change)');
  await scrollToReadingLine(scene.locator('p:has([data-cue][data-figure-id="lcr"])').first());
  await expect(page.locator('#lcr')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('#one-change')).toBeHidden();
  await scrollToReadingLine(scene.locator('.do[data-figure-id="one-change"]'));
  await expect(page.locator('#one-change')).toBeVisible();
  await expect(page.locator('#lcr')).not.toBeInViewport();
});

test('A starting service shows in place of its copy’s name, even in a withheld layer @phone', async ({
  page,
}) => {
  await installClock(page);
  await page.goto(fixture('hidden-layers'));
  const player = new PlayerDriver(page, 'ccr-handoff');
  const action = player.inlineAction('move EXMBX NODE2');
  await scrollToReadingLine(action);
  await player.expectState({ ready: true });
  await expect(player.root).toHaveAttribute('data-withheld', /cluster/);
  await page.clock.pauseAt(Date.now() + 600_000);
  await action.tap();
  const starting = player.nodeBox('NODE2').locator('.resource-bar[data-tone="pending"]');
  while ((await starting.count()) === 0) await page.clock.fastForward(100);
  await expect(starting).toBeVisible();
  await expect(starting).toHaveCSS('opacity', '1');
});

test('Rotation, split screen and large text unpin the figures, but a toolbar or a keyboard does not @phone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openAtStep(page, 4);
  const { width, height } = PINNED_PHONE;
  const root = page.locator('html');
  const expectPinnedAtHeight = async (newHeight: number) => {
    await page.setViewportSize({ width, height: newHeight });
    await nextFrame(page);
    await expect(root).toHaveAttribute('data-pinning');
    await page.setViewportSize(PINNED_PHONE);
    await nextFrame(page);
  };
  await expectPinnedAtHeight(600);
  for (const size of [
    { width: height, height: width },
    { width, height: height / 2 },
  ]) {
    await page.setViewportSize(size);
    await expect(root).not.toHaveAttribute('data-pinning');
    await expect(stepOf(page, 4)).toBeInViewport();
    await expect(player.narration).toBeVisible();
    await page.setViewportSize(PINNED_PHONE);
    await expect(player.root).toBeInViewport({ ratio: 1 });
    await expectUncovered(stepOf(page, 4));
  }
  await page.keyboard.press('/');
  await expect(page.getByRole('searchbox')).toBeFocused();
  await expectPinnedAtHeight(height / 2);
  await page.keyboard.press('Escape');
  await setTextSize(page, '200%');
  await expect(root).not.toHaveAttribute('data-pinning');
});

test('A laptop loads the script only when its window becomes narrow @desktop', async ({ page }) => {
  let isLoaded = false;
  page.on('request', (request) => (isLoaded ||= request.url().includes('connect-pinned')));
  await page.setViewportSize({ width: 1440, height: 900 });
  await openQuizArticle(page);
  expect(isLoaded).toBe(false);
  await page.setViewportSize(PINNED_PHONE);
  await expect.poll(() => isLoaded).toBe(true);
});
