import type { BrowserContext } from '@playwright/test';

/** Ten frames per second, as on a slow device. */
const FRAME_INTERVAL_MS = 100;

/**
 * Limits the rate of animation frames. Without a GPU, playback at 60 frames per second occupies a
 * whole CPU core. Simulation time still advances at the same speed.
 */
export async function limitFrameRate(
  context: BrowserContext,
  frameInterval = FRAME_INTERVAL_MS,
): Promise<void> {
  await context.addInitScript((interval) => {
    // Keep the original functions, in case a test replaces them to count the page's own timers.
    const setTimeout = window.setTimeout.bind(window);
    const clearTimeout = window.clearTimeout.bind(window);
    window.requestAnimationFrame = (callback) =>
      setTimeout(() => callback(performance.now()), interval);
    window.cancelAnimationFrame = (handle) => clearTimeout(handle);
  }, frameInterval);
}
