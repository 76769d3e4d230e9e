// A pinned picture covers half the window, which the browser's own ways of moving must allow for.
import type { Locator, Page } from '@playwright/test';
import { expectUncovered } from '../../support/pinned.ts';
import { scrollToReadingLine, scrollWithGesture } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

const SCC = 'articles/single-copy-clusters/';
const LCR = 'articles/local-continuous-replication/';
const PHONE = { width: 390, height: 664 };
const PAGE_TURNS = 7;

test.use({ reducedMotion: 'reduce' });

const scrollYOf = (page: Page) => page.evaluate(() => scrollY);
const topOf = (element: Locator) => element.evaluate((node) => node.getBoundingClientRect().top);
const nextFrame = (page: Page) => page.evaluate(() => new Promise(requestAnimationFrame));

async function open(page: Page, path: string): Promise<void> {
  await page.goto(path);
  await expect(page.locator('[data-ready="true"]').first()).toBeAttached();
}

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

for (const { path, keys, ...size } of [
  { path: SCC, width: 720, height: 790, keys: ['PageDown', 'PageUp'] },
  { path: LCR, width: 820, height: 1100, keys: ['Space', 'Shift+Space'] },
])
  test(`${keys.join(' and ')} skip no text at ${size.width}×${size.height} @desktop`, async ({
    page,
  }) => {
    await page.setViewportSize(size);
    await open(page, path);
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
    for (const anchor of ['takeover', 'failover-step-by-step']) {
      await page.goto('about:blank');
      await open(page, `${SCC}#${anchor}`);
      const paragraph = page.locator('p:has(.do[data-figure-id="scc-storage"])').first();
      await scrollToReadingLine(paragraph);
      const top = await topOf(paragraph);
      for (const link of ['.outline a', '.eyebrow a']) {
        await page.locator(link).first().dispatchEvent('click');
        await page.waitForURL(({ hash }) => hash !== `#${anchor}`);
        await page.goBack();
        await expect(paragraph).toHaveAttribute('data-now');
        expect(await topOf(paragraph), `${anchor}, ${link}`).toBeCloseTo(top, -1);
      }
    }
  });

test.describe('On a phone', () => {
  test.use({ viewport: PHONE });

  test('an anchor lands below the picture, or at the top where there is none @phone', async ({
    page,
  }) => {
    await open(page, SCC);
    for (const [selector, limit] of [
      [':is(h2, h3)[data-below-figure]', PHONE.height - 200],
      ['[data-pinned] h2:not([data-below-figure])', 100],
      ['.scene:not([data-pinned]) > .scene-figure > figure', 100],
      ['.footnotes li', 100],
    ] as const) {
      const target = page.locator(selector).first();
      await page.goto(`${SCC}#${await target.getAttribute('id')}`);
      await expectUncovered(target);
      expect(await topOf(target), selector).toBeLessThan(limit);
    }
  });

  test('the focus scrolls to a pinned control only if it is off screen @phone', async ({
    page,
  }) => {
    await open(page, SCC);
    for (const id of ['scc-two-nodes', 'takeover']) {
      await scrollToReadingLine(page.locator(`.scene:has(#${id}) p[data-below-figure]`).nth(2));
      await expect(page.locator(`#${id} [data-ready="true"]`)).toBeVisible();
      const position = await scrollYOf(page);
      const controls = page.locator(`:is(#${id}, .site-header) :is(a, button, [tabindex]):visible`);
      for (const control of await controls.all()) await control.focus();
      expect(await scrollYOf(page), id).toBe(position);
    }
    for (const id of ['heartbeats', 'scc-storage']) {
      await page.locator(`#${id} .open-sheet`).focus();
      await expect(page.locator(':focus')).toBeInViewport();
    }
  });

  test('a widget’s caption is ordinary text, shown once @phone', async ({ page }) => {
    await page.goto(LCR);
    const caption = page.getByText('The oldest mail is lost first').filter({ visible: true });
    await expect(caption).toHaveCount(1);
    await caption.evaluate((element) => element.scrollIntoView());
    await expectUncovered(caption);
    await page.emulateMedia({ media: 'print' });
    await expect(caption).toHaveCount(1);
  });

  test('split screen unpins the figures, but the keyboard does not @phone', async ({ page }) => {
    await open(page, SCC);
    const root = page.locator('html');
    const half = { ...PHONE, height: PHONE.height / 2 };
    await page.setViewportSize(half);
    await expect(root).not.toHaveAttribute('data-pinning');
    await page.setViewportSize(PHONE);
    await expect(root).toHaveAttribute('data-pinning');
    await page.locator('.search').tap();
    await expect(page.getByRole('searchbox')).toBeFocused();
    await page.setViewportSize(half);
    await nextFrame(page);
    await expect(root).toHaveAttribute('data-pinning');
  });
});
