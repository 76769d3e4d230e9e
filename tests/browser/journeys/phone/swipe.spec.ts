import type { Locator } from '@playwright/test';
import { scrollToAndMeasure, scrollWithGesture } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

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

for (const [slug, selector] of [
  ['high-availability-fundamentals', '#recovery-timeline'],
  ['high-availability-fundamentals', '#uptime-strip'],
  ['single-copy-clusters', '[data-figure="sequence"]'],
] as const) {
  test(`a vertical swipe over ${selector} scrolls, and a horizontal one drags @phone`, async ({
    page,
  }) => {
    await page.goto(`articles/${slug}/`);
    const figure = page.locator(selector);
    // From the bottom of the window, the swipe reaches no paragraph that would change the figure.
    await figure.evaluate((element) => element.scrollIntoView({ block: 'end' }));
    await expect(figure.locator('[data-ready="true"]')).toBeAttached();
    const slider = figure.getByRole('slider').first();
    const value = await slider.inputValue();
    const text = (await slider.getAttribute('aria-valuetext')) ?? '';
    const { y } = await scrollToAndMeasure(slider);
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await scrollWithGesture(page, () => swipe(slider, 12, -120));
    await expect.poll(async () => (await slider.boundingBox())?.y).toBeLessThan(y - 50);
    await expect(slider).toHaveValue(value);
    await swipe(slider, 90, 0);
    await expect(slider).not.toHaveAttribute('aria-valuetext', text);
  });
}
