// In a single column, a player whose diagram is on screen plays where it is.
import type { Locator, Page } from '@playwright/test';
import { advanceClock } from '../../support/clock.ts';
import { openPlayerWithClockPaused, type PlayerDriver } from '../../support/player.ts';
import { playQuizRun } from '../../support/quiz.ts';
import { openArticle, openQuizArticle } from '../../support/reading.ts';
import { scrollOffsetOf, scrollWithGesture } from '../../support/scrolling.ts';
import { centre, sheetOf } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { LANDSCAPE_TABLET, NARROW_PHONE } from '../../support/windows.ts';

test.use({ viewport: NARROW_PHONE });

/** Expects a player to be in the page, wholly on screen, and not covered by the site's header. */
async function expectInPlace({ page, root }: PlayerDriver): Promise<void> {
  const hiddenHeight = (): Promise<number> =>
    root.evaluate((player) => {
      const { top, bottom } = player.getBoundingClientRect();
      const header = document.querySelector('.site-header')?.getBoundingClientRect();
      return Math.max(-top, (header?.bottom ?? 0) - top, bottom - innerHeight);
    });
  await expect.poll(hiddenHeight).toBeLessThanOrEqual(2);
  await expect(sheetOf(page)).toHaveCount(0);
}

/** Two taps that carry their own times, so that the machine's speed cannot separate them. */
async function doubleTap(control: Locator): Promise<void> {
  const { x = 0, y = 0 } = (await control.boundingBox()) ?? {};
  const session = await control.page().context().newCDPSession(control.page());
  const start = Date.now() / 1000;
  const types = ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'] as const;
  for (const [index, type] of types.entries())
    await session.send('Input.dispatchTouchEvent', {
      type,
      timestamp: start + index * 0.06,
      touchPoints: type === 'touchStart' ? [{ x: x + 30, y: y + 24 }] : [],
    });
}

async function startOpeningQuiz(page: Page, slug: string, id: string): Promise<PlayerDriver> {
  const player = await openPlayerWithClockPaused(page, () => openArticle(page, slug, id));
  const guess = page.locator('.guess').first();
  await guess.evaluate((element) => element.scrollIntoView({ block: 'nearest' }));
  await expect(guess).toBeInViewport();
  await scrollWithGesture(page, () => doubleTap(guess));
  await advanceClock(page, 1_000);
  // A pinned figure plays at once. Any other waits for the button in the explanation.
  for (const button of await page.locator('.quiz-run').all()) await button.press('Enter');
  await advanceClock(page, 500);
  await expectInPlace(player);
  await player.expectState({ playing: true });
  await expect(player.root.locator('.popover')).toHaveCount(0);
  return player;
}

for (const [slug, id, tag] of [
  ['opening-quiz', 'scc-two-nodes', ''],
  ['built-up-replication', 'lcr', '@deep'],
] as const) {
  test(`On a portrait tablet, a double tap on the quiz in ${slug} shows its verdict and its run @phone ${tag}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width: 768, height: 1024 });
    await startOpeningQuiz(page, slug, id);
    await expect(page.locator('.quiz-result')).toBeInViewport({ ratio: 0.99 });
  });

  for (const viewport of [NARROW_PHONE, LANDSCAPE_TABLET])
    test(`At ${viewport.width}×${viewport.height}, the quiz in ${slug} plays its run in place @phone ${tag}`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      const player = await startOpeningQuiz(page, slug, id);
      while ((await player.root.getAttribute('data-playing')) === 'true')
        await page.clock.fastForward(500);
      await player.expectEnding();
      await expectInPlace(player);
      await expect(page.getByRole('banner')).toBeInViewport();
      await expect(page.locator('.predict > p').first()).toBeInViewport({ ratio: 0.25 });
    });
}

test('Pause leaves the page where it is, and Play brings the diagram back @phone', async ({
  page,
}) => {
  const player = await openPlayerWithClockPaused(page, openQuizArticle);
  await playQuizRun(page.locator('.guess').first());
  await advanceClock(page, 1_000);
  await expectInPlace(player);
  const button = player.root.locator('.playback > .play');
  await centre(button);
  await advanceClock(page, 1_000);
  const offset = await scrollOffsetOf(page);
  // A smooth scroll starts too late for the offset to reveal it.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await player.expectState({ playing: true });
  await button.press('Enter');
  await player.expectState({ playing: false });
  expect(await scrollOffsetOf(page)).toBe(offset);

  await button.press('Enter');
  await expectInPlace(player);
  expect(await scrollOffsetOf(page)).toBeLessThan(offset);
});

test.describe('With reduced motion', () => {
  test.use({ reducedMotion: 'reduce' });

  test('a quiz’s run brings back a diagram that has scrolled away, and adds no history entry @phone', async ({
    page,
  }) => {
    const player = await openQuizArticle(page);
    const entries = await page.evaluate(() => history.length);
    const guess = page.locator('.guess').first();
    await guess.evaluate((element) => element.scrollIntoView());
    await expect(player.diagram).not.toBeInViewport();
    await playQuizRun(guess);
    await expectInPlace(player);
    await player.expectEnding();
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });

  test('the site header makes room in a low window, and returns when the reader scrolls on @phone', async ({
    page,
  }) => {
    await page.setViewportSize({ width: 360, height: 580 });
    const player = await openQuizArticle(page);
    await playQuizRun(page.locator('.guess').first());
    await expectInPlace(player);
    await expect(page.getByRole('banner')).not.toBeInViewport();
    await page.evaluate(() => scrollBy(0, 300));
    await expect(page.getByRole('banner')).toBeInViewport({ ratio: 1 });
  });

  test('a menu opens without moving the page, and its action shows the whole player @phone', async ({
    page,
  }) => {
    const player = await openQuizArticle(page);
    await centre(player.button('Break something'));
    const offset = await scrollOffsetOf(page);
    await player.openActions();
    expect(await scrollOffsetOf(page)).toBe(offset);
    await (await player.findAction('power-off NODE1')).press('Enter');
    await player.expectEnding('restored');
    await expectInPlace(player);
  });

  test('an inline action plays in place while the diagram is on screen, and otherwise in a sheet @phone', async ({
    page,
  }) => {
    await page.setViewportSize(LANDSCAPE_TABLET);
    const player = await openArticle(page, 'several-figures', 'two-of-each');
    const link = player.inlineAction('cut switch-1');
    await centre(player.diagram);
    await link.dispatchEvent('click');
    await player.expectEnding();
    await expectInPlace(player);
    await page.evaluate(() => scrollBy(0, innerHeight));
    await link.dispatchEvent('click');
    await expect(sheetOf(page)).toHaveCount(1);
  });
});
