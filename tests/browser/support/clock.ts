import type { Page } from '@playwright/test';

/** Twenty frames per second. The fake clock would otherwise render sixty. */
const FRAME_INTERVAL_MS = 50;

/** The size of each clock jump. Playback counts at most 500 ms for one frame. */
const JUMP_MS = 250;

/** Gives the page a fake clock, which runs until it is paused. Call this before opening the page. */
export async function installClock(page: Page): Promise<void> {
  await page.clock.install();
  // Unlike in `limitFrameRate`, a frame is a single timer, so that each clock jump renders one.
  await page.context().addInitScript((interval) => {
    // Keep the clock's functions, in case a test replaces them to count the page's own timers.
    const setTimeout = window.setTimeout.bind(window);
    window.requestAnimationFrame = (callback) =>
      setTimeout(() => callback(performance.now()), interval);
    window.cancelAnimationFrame = window.clearTimeout.bind(window);
  }, FRAME_INTERVAL_MS);
}

/**
 * Advances the page's fake clock at four frames per second, as on a slow device. For long durations,
 * this is much faster than `page.clock.runFor`.
 */
export async function advanceClock(page: Page, duration: number): Promise<void> {
  for (let remaining = duration; remaining > 0; remaining -= JUMP_MS)
    await page.clock.fastForward(Math.min(remaining, JUMP_MS));
}
