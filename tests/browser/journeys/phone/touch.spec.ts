import type { Locator } from '@playwright/test';
import { ExpectedRun } from '../../support/expected-run.ts';
import { fixture } from '../../support/fixtures.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { openArticle, openQuizArticle } from '../../support/reading.ts';
import { nextFrame, scrollToAndMeasure, scrollWithGesture } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { thumbPositionAt } from '../../support/timeline.ts';

/** Moves a finger from a point that is away from the slider's handle. */
async function swipe(slider: Locator, dx: number, dy: number): Promise<void> {
  const { x, y, width, height } = await scrollToAndMeasure(slider);
  const session = await slider.page().context().newCDPSession(slider.page());
  // The events carry their own times, in seconds, so the machine's speed cannot cause a fling.
  const end = Date.now() / 1000;
  for (let step = 0; step <= 5; step += 1)
    await session.send('Input.dispatchTouchEvent', {
      type: step === 0 ? 'touchStart' : 'touchMove',
      timestamp: end - 0.3 + step / 50,
      touchPoints: [{ x: x + 0.3 * width + (dx * step) / 5, y: y + height / 2 + (dy * step) / 5 }],
    });
  await session.send('Input.dispatchTouchEvent', {
    type: 'touchEnd',
    timestamp: end,
    touchPoints: [],
  });
}

for (const selector of ['#recovery-timeline', '#uptime-strip', '[data-figure="sequence"]'])
  test(`A vertical swipe over ${selector} scrolls, and a horizontal one drags @phone`, async ({
    page,
  }) => {
    await page.goto(fixture('adjusted-figures'));
    const figure = page.locator(selector);
    // From the bottom of the window, the swipe reaches no paragraph that would change the figure.
    await figure.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    await expect(figure.locator('[data-ready="true"]')).toBeAttached();
    const slider = figure.getByRole('slider').first();
    const value = await slider.inputValue();
    const text = (await slider.getAttribute('aria-valuetext')) ?? '';
    const { y } = await scrollToAndMeasure(slider);
    await nextFrame(page);
    await scrollWithGesture(page, () => swipe(slider, 12, -120));
    await expect.poll(async () => (await slider.boundingBox())?.y).toBeLessThan(y - 50);
    await expect(slider).toHaveValue(value);
    await swipe(slider, 90, 0);
    await expect(slider).not.toHaveAttribute('aria-valuetext', text);
  });

test('In a player that is wholly in view, tapping the plug powers off the node, and tapping the node offers to power it on @phone', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openArticle(page, 'several-figures', 'two-of-each');
  await player.root.evaluate((root) => root.scrollIntoView({ block: 'center' }));
  await player.plug.tap();
  await expect(player.part('NODE1')).toContainText('off');
  await player.root.locator('[data-opens="actions"]:visible').tap();
  await expect(player.actions).toBeVisible();
  await player.actions.getByRole('button', { name: 'Close' }).tap();
  const powerOn = player.partMenu.getByRole('button', { name: 'Power on NODE1' });
  await expect(async () => {
    await player.part('NODE1').tap();
    await expect(powerOn).toBeVisible({ timeout: 1_000 });
  }).toPass();
  await powerOn.tap();
  await expect(player.nodeBox('NODE1')).toHaveAttribute('data-power', 'true');
});

test('Tapping the timeline seeks to that time @phone', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const player = await openQuizArticle(page);
  await player.inlineAction('power-off NODE1').tap();
  await openSheetIfPinned(player.root);
  await player.slider.press('End');
  const expected = ExpectedRun.of(player.id, 'power-off NODE1');
  const { at } = expected.first('quorum-taken');
  const { x, y } = await thumbPositionAt(player, expected.narratedRun, at + 1_500);
  await page.touchscreen.tap(x, y);
  await expect.poll(() => player.playbackPosition()).toBeLessThan(expected.end);
  expect(await player.playbackPosition()).toBeGreaterThan(at);
  await player.expectState({ owner: 'NODE2', service: 'coming-back' });
});
