// Clicking an action link must show the simulation without losing the reader's place in the text.
import type { Locator, Page } from '@playwright/test';
import { installClock } from '../support/clock.ts';
import { locate } from '../support/light-dom.ts';
import { scrollToAndMeasure } from '../support/scrolling.ts';
import { waitForSimulation } from '../support/wait-for-simulation.ts';
import { expect, test } from '../support/test.ts';
import { LANDSCAPE_TABLET, SMALL_PHONE } from '../support/windows.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const WIDE = [
  [1440, 900],
  [1024, 768],
] as const;
const NARROW = [
  [SMALL_PHONE.width, SMALL_PHONE.height],
  [LANDSCAPE_TABLET.width, LANDSCAPE_TABLET.height],
  [1366, 550],
] as const;
const ARTICLES = [
  'single-copy-clusters',
  'high-availability-fundamentals',
  'local-continuous-replication',
  'cluster-continuous-replication',
  'standby-continuous-replication',
  'why-did-my-availability-group-fail-over',
  'database-availability-groups',
];

/** Outside the deep suite, one article is tested at a desktop size and another at a phone size. */
const DEFAULT_WIDTHS: Readonly<Record<string, number>> = {
  'single-copy-clusters': 1440,
  'local-continuous-replication': SMALL_PHONE.width,
};

/** Outside the deep suite, only this many action links of each simulation are clicked. */
const LINKS_PER_SIMULATION = process.env['DEEP'] ? Infinity : 2;

/** Returns the element's distance from the top of the viewport. */
const topOf = (element: Locator): Promise<number> =>
  element.evaluate((node) => node.getBoundingClientRect().top);

const isInView = (top: number, page: Page): boolean =>
  top >= 0 && top < (page.viewportSize()?.height ?? 0);

/** Passes the time and the frames for which the page ignores clicks after a scroll or a click on the same spot. */
const skipClickGuard = (page: Page): Promise<void> => page.clock.runFor(2_000);

interface InlineActionClick {
  readonly link: Locator;
  /** The action link's vertical position before and after the click. */
  readonly topBefore: number;
  readonly topAfter: number;
  readonly back: Locator;
}

/** Clicks an action link until its run has started. */
async function startRunWith(link: Locator, player: Locator): Promise<void> {
  // With reduced motion, a run goes straight to its ending.
  const hasStarted = (): Promise<boolean> =>
    player.locator('[data-ending], .outcome-row [data-current-zone="true"]').first().isVisible();
  await expect(async () => {
    if (!(await player.getAttribute('popover'))) await link.click();
    await expect.poll(hasStarted, { timeout: 2_000 }).toBe(true);
  }).toPass();
}

/** Centres each action link of an article in the viewport and clicks it. */
async function* clickInlineActions(page: Page, article: string): AsyncGenerator<InlineActionClick> {
  await installClock(page);
  await page.goto(`articles/${article}/`);
  const inlineActions = locate(page, '.scene-text [data-do]:not(.predict *)');
  const ids = await inlineActions.evaluateAll((all) =>
    all.map((link) => link.dataset['figureId'] ?? ''),
  );
  for (const [index, id] of ids.entries()) {
    if (index - ids.indexOf(id) >= LINKS_PER_SIMULATION) continue;
    // A link that adjusts a concept figure starts no run.
    if ((await locate(page, `[data-simulation="${id}"]`).count()) === 0) continue;
    const link = inlineActions.nth(index);
    // Only a single column has failure frames.
    if (
      await link.evaluate(
        (element) => element.closest('.failure-frame')?.checkVisibility() === false,
      )
    )
      continue;
    if (id !== ids[index - 1]) await waitForSimulation(page, id);
    await skipClickGuard(page);
    const { y: topBefore } = await scrollToAndMeasure(link);
    const status = locate(page, `[data-simulation="${id}"] .status`).first();
    const heightOfStatus = (): Promise<number> => status.evaluate((bar) => bar.clientHeight);
    const heightBefore = await heightOfStatus();
    await startRunWith(link, locate(page, `[data-simulation="${id}"]`));
    await expect.poll(async () => isInView(await topOf(status), page)).toBe(true);
    // In the side-by-side layout, a simulation that is not on the stage has no height.
    if (heightBefore > 0)
      expect(await heightOfStatus(), 'the height of the status bar').toBe(heightBefore);
    yield {
      link,
      topBefore,
      topAfter: await topOf(link),
      back: locate(page, '.back-to-text').first(),
    };
  }
}

for (const article of ARTICLES) {
  const deepTagFor = (width: number): string => (DEFAULT_WIDTHS[article] === width ? '' : ' @deep');
  for (const [width, height] of WIDE) {
    test(`${article} at ${width}×${height}: clicked links move at most 80 px on average${deepTagFor(width)} @desktop`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      const shifts: number[] = [];
      for await (const { topBefore, topAfter } of clickInlineActions(page, article))
        shifts.push(Math.abs(topAfter - topBefore));
      expect(shifts).not.toEqual([]);
      expect(shifts.reduce((sum, shift) => sum + shift, 0) / shifts.length).toBeLessThanOrEqual(80);
    });
  }
  for (const [width, height] of NARROW) {
    test(`${article} at ${width}×${height}: closing the player returns to the action link${deepTagFor(width)} @desktop`, async ({
      page,
    }) => {
      await page.setViewportSize({ width, height });
      let backClicks = 0;
      for await (const { link, topBefore, back } of clickInlineActions(page, article)) {
        if (!(await back.isVisible())) continue;
        backClicks += 1;
        await skipClickGuard(page);
        await expect(async () => {
          if (await back.isVisible()) await back.click();
          await expect(back).toBeHidden({ timeout: 2_000 });
          expect(Math.abs((await topOf(link)) - topBefore)).toBeLessThanOrEqual(24);
        }).toPass();
      }
      // The default case must exercise the Back button.
      if (!deepTagFor(width)) expect(backClicks).toBeGreaterThan(0);
    });
  }
}
