// A pinned picture covers half the window, which the browser's own ways of moving must allow for.
import type { Page } from '@playwright/test';
import { fixture } from '../../support/fixtures.ts';
import { expectUncovered } from '../../support/pinned.ts';
import { openStepsArticle } from '../../support/reading.ts';
import {
  scrollOffsetOf,
  scrollToReadingLine,
  scrollWithGesture,
  topOf,
} from '../../support/scrolling.ts';
import { sheetOf } from '../../support/sheet.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

const ARTICLE = fixture('several-figures');
const PAGE_TURNS = 5;

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

/** Numbers the pieces of text on each line of the article, and returns those that are legible. */
const legibleLinesOf = (page: Page): Promise<number[]> =>
  page.locator('.scene-text > p, .scene-text > * > li').evaluateAll((blocks) => {
    const range = new Range();
    const lines = blocks.flatMap((block) =>
      [...block.childNodes].flatMap((node) => {
        range.selectNode(node);
        const isText = node instanceof Text && node.data.trim() !== '';
        return isText ? [...range.getClientRects()].map((box) => ({ block, box })) : [];
      }),
    );
    return lines.flatMap(({ block, box: { x, width, top, bottom } }, index) => {
      const isOnTop = (y: number) => block.contains(document.elementFromPoint(x + width / 2, y));
      return isOnTop(top + 3) && isOnTop(bottom - 3) ? index : [];
    });
  });

for (const [width, height, keys, tag] of [
  [720, 790, ['PageDown', 'PageUp'], ''],
  [820, 1100, ['Space', 'Shift+Space'], '@deep'],
] as const)
  test(`${keys.join(' and ')} skip no text at ${width}×${height} @desktop ${tag}`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await openStepsArticle(page);
    await expect(page.locator('html')).toHaveAttribute('data-pinning');
    for (const key of keys) {
      const seen = await legibleLinesOf(page);
      for (let turn = 0; turn < PAGE_TURNS; turn += 1) {
        await scrollWithGesture(page, () => page.keyboard.press(key));
        seen.push(...(await legibleLinesOf(page)));
      }
      expect(new Set(seen).size, key).toBe(Math.max(...seen) - Math.min(...seen) + 1);
    }
  });

for (const device of ['@phone', '@desktop'])
  test(`Back returns to the reader’s place, and not to the anchor ${device}`, async ({ page }) => {
    for (const anchor of ['takeover', 'failover-steps']) {
      await page.goto('about:blank');
      await page.goto(`${ARTICLE}#${anchor}`);
      await expect(page.locator('[data-ready="true"]').first()).toBeAttached();
      const paragraph = page.locator('p:has(.do[data-figure-id="scc-storage"])').first();
      await scrollToReadingLine(paragraph);
      const top = await topOf(paragraph);
      // Chromium can restore the position of a page that it loads again one line too high or low.
      for (const [link, tolerance] of Object.entries({
        '.outline a': 5,
        '.adjacent-articles a': 35,
      })) {
        await page.locator(link).last().dispatchEvent('click');
        await page.waitForURL(({ hash }) => hash !== `#${anchor}`);
        await page.goBack();
        await expect(page.locator('#scc-storage')).toHaveAttribute('data-follows-text');
        const distance = Math.abs((await topOf(paragraph)) - top);
        expect(distance, `${anchor}, ${link}`).toBeLessThan(tolerance);
      }
    }
  });

test.describe('On a phone', () => {
  test.use({ viewport: PINNED_PHONE });

  test('links and the keyboard never land behind the picture @phone', async ({ page }) => {
    await page.goto(`${ARTICLE}#handoff`);
    await expect(page.locator('#steps [data-ready="true"]')).toBeAttached();
    await expectUncovered(page.locator(':target'));
    for (const [selector, limit] of [
      ['[data-pinned] h2:not([data-below-figure])', 100],
      [':is(h2, h3)[data-below-figure]', PINNED_PHONE.height - 200],
      ['.footnotes li', 100],
      ['.waterfall li:nth-child(4) sup a', PINNED_PHONE.height - 200],
    ] as const) {
      const target = page.locator(selector).first();
      await page.goto(`${ARTICLE}#${await target.getAttribute('id')}`);
      await expectUncovered(target);
      expect(await topOf(target), selector).toBeLessThan(limit);
    }
    await page.locator(':target').focus();
    for (let press = 0; press < 5; press += 1) {
      await page.keyboard.press('Shift+Tab');
      await expectUncovered(page.locator(':focus'));
    }
    await page.goto(`${ARTICLE}#takeover`);
    await expect(page.locator('#takeover')).toBeInViewport({ ratio: 1 });
    await page.goto(`${ARTICLE}#scc-storage-story`);
    await expectUncovered(page.locator('.static-run:has(:target)'));
    await page.goto(`${fixture('tall-figures')}#dag-two-sites`);
    const unpinned = page.locator('.scene:not([data-pinned]) figure:target');
    await expectUncovered(unpinned);
    await expect.poll(() => topOf(unpinned)).toBeLessThan(100);
  });

  test('a share link opens its run, and leads back to its figure @phone', async ({ page }) => {
    await page.goto(`${ARTICLE}#run=scc-storage@1;at=70000;do=60200:fail+array`);
    await expect(sheetOf(page)).toHaveAttribute('data-instant', '70000');
    await page.keyboard.press('Escape');
    await expect(sheetOf(page)).toHaveCount(0);
    const player = page.locator('[data-simulation="scc-storage"]');
    await expect(player).toBeInViewport({ ratio: 1 });
    await expect(player).toHaveAttribute('data-instant', '70000');
  });

  test('the focus scrolls to a pinned control only if it is off screen @phone', async ({
    page,
  }) => {
    await openStepsArticle(page);
    for (const id of ['scc-storage', 'takeover']) {
      await scrollToReadingLine(page.locator(`.scene:has(#${id}) p[data-below-figure]`).nth(1));
      await expect(page.locator(`#${id} [data-ready="true"]`)).toBeVisible();
      const position = await scrollOffsetOf(page);
      await page
        .locator(`:is(#${id}, .site-header) :is(a, button, [tabindex]):visible`)
        .evaluateAll((controls) => controls.forEach((control) => control.focus()));
      expect(await scrollOffsetOf(page), id).toBe(position);
    }
    for (const id of ['steps', 'two-of-each']) {
      await page.locator(`#${id} .open-sheet`).focus();
      await expect(page.locator(':focus')).toBeInViewport();
    }
  });
});
