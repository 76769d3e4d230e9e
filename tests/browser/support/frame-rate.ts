import type { BrowserContext } from '@playwright/test';

/** About ten frames per second, as on a slow device. */
const FRAME_INTERVAL_MS = 100;

/**
 * Limits the rate of animation frames. Without a GPU, playback at 60 frames per second occupies a
 * whole CPU core. Simulation time still advances at the same speed.
 */
export async function limitFrameRate(context: BrowserContext): Promise<void> {
  await context.addInitScript((interval) => {
    // Keep the original functions, in case a test replaces them to count the page's own timers.
    const setTimeout = window.setTimeout.bind(window);
    const requestFrame = window.requestAnimationFrame.bind(window);
    const pending = new Set<number>();
    window.requestAnimationFrame = (callback) => {
      const runUnlessCancelled = (): void => {
        if (pending.delete(handle)) callback(performance.now());
      };
      // Only a real frame is certain to follow the pending scroll and resize events.
      const handle = setTimeout(() => requestFrame(runUnlessCancelled), interval);
      pending.add(handle);
      return handle;
    };
    window.cancelAnimationFrame = (handle) => void pending.delete(handle);
  }, FRAME_INTERVAL_MS);
}
