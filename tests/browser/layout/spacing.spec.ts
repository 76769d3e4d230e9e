import type { Page } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

// The Content Security Policy would block the injected user stylesheet.
test.use({ bypassCSP: true, contextOptions: { reducedMotion: 'reduce' } });

/** The text spacing that a page must support under WCAG 2.2 (1.4.12). */
const WCAG_TEXT_SPACING =
  '* { line-height: 1.5 !important; letter-spacing: 0.12em !important; word-spacing: 0.16em !important }' +
  'p { margin-bottom: 2em !important }';

/** Returns text outside simulations that overflows the viewport or is clipped. */
function findClippedText(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const hidesOverflow = (element: Element): boolean =>
      /hidden|clip/.test(getComputedStyle(element).overflowX);
    const clipped: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { textContent, parentElement: parent } = walker.currentNode;
      const text = textContent?.trim() ?? '';
      if (!text || !parent?.checkVisibility({ visibilityProperty: true })) continue;
      if (parent.closest('.simulation, .static-run, .visually-hidden, pre, .table, script, style'))
        continue;
      // Like `.visually-hidden` text, the labels of the header's icon buttons are for screen readers only.
      if (getComputedStyle(parent).clipPath === 'inset(50%)') continue;
      const range = document.createRange();
      range.selectNodeContents(walker.currentNode);
      const { left, right } = range.getBoundingClientRect();
      const box = parent.closest('a, p, li, figure, button');
      const edge = box && hidesOverflow(box) ? box.getBoundingClientRect().right : innerWidth;
      if (right - left > 1 && (left < 1 || right > edge + 1)) clipped.push(text);
    }
    return clipped;
  });
}

async function expectNoClippedText(page: Page): Promise<void> {
  await page.setViewportSize({ width: 320, height: 800 });
  expect(await findClippedText(page), 'clipped text').toEqual([]);
  await page.addStyleTag({ content: WCAG_TEXT_SPACING });
  expect(await findClippedText(page), 'clipped text with increased spacing').toEqual([]);
}

async function expectTallLinks(page: Page): Promise<void> {
  const shortLinks = await page.locator('main :is(p, li, dd, h3) > a').evaluateAll((links) =>
    links
      .filter((link) => link.checkVisibility() && !link.closest('.static-run, .visually-hidden'))
      // Ignore a heading's link to its own anchor.
      .filter((link) => !link.matches(':is(h2, h3) > [href^="#"]'))
      .filter((link) => link.textContent.trim() === link.parentElement?.textContent.trim())
      // Ignore links that CSS stretches over their container, because the whole container is
      // clickable.
      .filter((link) => {
        const isStretched = getComputedStyle(link, '::after').position === 'absolute';
        const target = isStretched && link instanceof HTMLElement ? link.offsetParent : link;
        return (target ?? link).getBoundingClientRect().height < 43.5;
      })
      .map(({ textContent }) => textContent.trim()),
  );
  expect(shortLinks, 'links under 44 px high').toEqual([]);
}

async function expectNumbersNextToUnits(page: Page): Promise<void> {
  for (const width of [320, 333, 347, 360, 375, 390]) {
    await page.setViewportSize({ width, height: 800 });
    const wrappedValues = await page
      .locator('.reading, .reading-fixed, .parameter')
      .evaluateAll((values) =>
        values
          .filter((value) => /^[\d.,]+\s\S+$/.test(value.textContent.trim()))
          .filter((value) => {
            const range = document.createRange();
            range.selectNodeContents(value);
            return new Set([...range.getClientRects()].map(({ top }) => Math.round(top))).size > 1;
          })
          .map(({ textContent }) => textContent),
      );
    expect(wrappedValues).toEqual([]);
  }
}

const TALL_LINKS = ['standalone links are at least 44 px high', expectTallLinks] as const;
const UNITS = ['no line ends between a number and its unit', expectNumbersNextToUnits] as const;
/** This check changes the text spacing, so it must come last. */
const NO_CLIPPING = [
  'no text is clipped at 320 px, with or without increased spacing',
  expectNoClippedText,
] as const;

for (const [path, ...checks] of [
  ['./', TALL_LINKS, NO_CLIPPING],
  ['symptoms/', TALL_LINKS, NO_CLIPPING],
  [fixture('mixed-blocks'), UNITS, NO_CLIPPING],
  ['parameters/', NO_CLIPPING],
  ['which-one/', TALL_LINKS],
  ['series/exchange-2007-high-availability/', TALL_LINKS],
] as const) {
  test(`On ${path} ${checks.map(([title]) => title).join(', and ')} @phone`, async ({ page }) => {
    await page.goto(path);
    for (const [title, check] of checks) await test.step(title, () => check(page));
  });
}
