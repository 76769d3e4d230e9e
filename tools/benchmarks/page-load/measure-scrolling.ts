// Measures the main thread's CPU time to scroll from the top of a page to its end.
import { setTimeout } from 'node:timers/promises';
import type { CDPSession, Page } from '@playwright/test';
import { cpuTimeDuring } from './measure-cpu.ts';

const STEP = { pixels: 200, pauseMs: 50 };
/** A swipe starts in the text below a pinned figure. */
const SWIPE = { x: 195, fromY: 580, toY: 80, pixelsPerMove: 100, pauseMs: 100 };

/** Scrolls with a script, which fires `scrollend` after every step. */
export function measureScrolling(page: Page, session: CDPSession): Promise<number> {
  return cpuTimeDuring(session, () =>
    page.evaluate(async ({ pixels, pauseMs }) => {
      const end = document.documentElement.scrollHeight - innerHeight;
      for (let top = 0; top < end; top += pixels) {
        scrollBy({ top: pixels, behavior: 'instant' });
        await new Promise((resolve) => void window.setTimeout(resolve, pauseMs));
        await new Promise(requestAnimationFrame);
      }
    }, STEP),
  );
}

async function swipe(session: CDPSession): Promise<void> {
  const { x, fromY, toY, pixelsPerMove, pauseMs } = SWIPE;
  for (let y = fromY; y >= toY; y -= pixelsPerMove) {
    const type = y === fromY ? 'touchStart' : 'touchMove';
    await session.send('Input.dispatchTouchEvent', { type, touchPoints: [{ x, y }] });
  }
  // Resting the finger prevents a fling, whose length would depend on the machine.
  await setTimeout(pauseMs);
  await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

/** Scrolls with touch gestures, which fire `scrollend` once each. */
export function measureSwiping(page: Page, session: CDPSession): Promise<number> {
  const distanceLeft = (): Promise<number> =>
    page.evaluate(() => document.documentElement.scrollHeight - innerHeight - scrollY);
  return cpuTimeDuring(session, async () => {
    let left = await distanceLeft();
    while (left > 1) {
      const before = left;
      await swipe(session);
      left = await distanceLeft();
      if (left === before) throw new Error(`A swipe did not scroll, ${left} px from the end.`);
    }
  });
}
