// A reader who pages through a core article must meet each of its main figures.
import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';

const PAGE_PX = 750;
/** A reader can start paging anywhere, so each of these offsets is tried. */
const OFFSETS_PX = [0, 150, 300, 450, 600];

const MAIN_FIGURES = {
  'high-availability-fundamentals': ['protection', 'years'],
  'local-continuous-replication': ['one-change'],
  'single-copy-clusters': ['takeover'],
};

test.use({ viewport: { width: 1440, height: 900 }, contextOptions: { reducedMotion: 'reduce' } });

/** Scrolls to a position, and returns the IDs of the figures that are wholly in view on a stage. */
const figuresAt = (page: Page, top: number): Promise<string[]> =>
  page.evaluate(async (position) => {
    scrollTo({ top: position, behavior: 'instant' });
    // The scroll event comes before the next frame.
    await new Promise(requestAnimationFrame);
    return [...document.querySelectorAll('[data-on-stage] > figure')].flatMap((figure) => {
      const box = figure.getBoundingClientRect();
      return box.top >= 0 && box.bottom <= innerHeight ? figure.id : [];
    });
  }, top);

for (const [slug, figures] of Object.entries(MAIN_FIGURES))
  test(`Paging through ${slug} shows its main figures @desktop`, async ({ page }) => {
    await page.goto(`articles/${slug}/`);
    await expect(page.locator('[data-ready="true"]').first()).toBeVisible();
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    for (const offset of OFFSETS_PX) {
      const missed = new Set(figures);
      for (let top = offset; top < height && missed.size > 0; top += PAGE_PX)
        for (const id of await figuresAt(page, top)) missed.delete(id);
      expect([...missed], `starting at ${offset} px`).toEqual([]);
    }
  });
