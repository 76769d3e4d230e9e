// The keyboard, fit and print tests of each figure, generated from `cases.ts`.
import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/accessibility.ts';
import { findLabelProblems } from '../support/diagram-labels.ts';
import { fixture } from '../support/fixtures.ts';
import { findHiddenLabels } from '../support/hidden-labels.ts';
import { expectNothingClipped } from '../support/layout.ts';
import { openSheetIfPinned } from '../support/pinned.ts';
import { expect, test } from '../support/test.ts';
import { PINNED_PHONE } from '../support/windows.ts';
import { STATIC_FIGURES_SLUG, definitionOf } from './case-article.ts';
import { FIGURE_CASES, STATIC_FIGURES, type FigureCase } from './cases.ts';
import { expectControlsReachable, operateControls, pictureOf } from './controls.ts';
import { PICTURE, fitCheckOf } from './fit.ts';
import { caseUrl, expectParts, openCase, readState } from './open-case.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

const SMALLEST_STAGE = { width: 1024, height: 600 };
/** Less its margins, in CSS pixels. */
const A4 = { width: 673, height: 976 };
const WINDOWS = [
  { viewport: SMALLEST_STAGE, colorScheme: 'light', tags: '@desktop' },
  { viewport: PINNED_PHONE, colorScheme: 'dark', tags: '@phone' },
  { viewport: { width: 1366, height: 768 }, colorScheme: 'dark', tags: '@desktop @deep' },
  { viewport: { width: 360, height: 740 }, colorScheme: 'light', tags: '@phone @deep' },
] as const;

async function expectStaticVersion(page: Page, id: string, figure: FigureCase): Promise<void> {
  await expectParts(page.locator(`#${id}`), figure.printed);
  await expect(page.locator(`#${id}`).getByRole('slider')).toHaveCount(0);
  await expect(page.locator(`#${id}`).getByRole('switch')).toHaveCount(0);
  // A concept figure is drawn in the state of the paragraph above it.
  if (!definitionOf(figure.tag).settings) return;
  const drawn = page.locator(`#${id} [data-widget]:visible`);
  await expect(drawn.locator(PICTURE).first()).toBeVisible();
  await expectParts(drawn, figure.states?.[0]?.[1]);
}

/** Returns to the first state, which the keyboard test starts from. */
async function readEachState(
  root: Locator,
  { states = [] }: FigureCase,
  expectFit: (state: string) => Promise<void>,
): Promise<void> {
  for (const [index, [attributes, parts]] of [...states.entries()].toReversed()) {
    const before = index < states.length - 1 && (await pictureOf(root));
    await readState(root.page(), index);
    await expect.poll(async () => (await pictureOf(root)) !== before, attributes).toBe(true);
    await expectParts(root, parts);
    await expectFit(`the paragraph for ${attributes}`);
  }
}

for (const { tags, ...options } of WINDOWS)
  test.describe(`At ${options.viewport.width}×${options.viewport.height} ${tags}`, () => {
    test.use(options);

    for (const [id, figure] of Object.entries(FIGURE_CASES)) {
      // On a phone, stills replace a walkthrough. `walkthrough.spec.ts` opens its sheet.
      if (figure.tag.startsWith('Walkthrough') && tags.includes('@phone')) continue;

      test(`the ${id} figure fits, works by keyboard and can be printed`, async ({
        page,
        isMobile,
      }) => {
        if (options.viewport === SMALLEST_STAGE && figure.smallestStage)
          await page.setViewportSize(figure.smallestStage);
        const root = await openCase(page, id, figure.states ? '' : id);
        const wraps = options.viewport.width < (figure.minPhoneWidth ?? 0);
        const expectFit = fitCheckOf(root, figure.canGrow, wraps);
        const isPinned =
          isMobile && (await page.locator('[data-pinning] [data-pinned]').count()) > 0;
        // On a phone, only a pinned figure follows the text.
        if (isPinned || !isMobile)
          await test.step('it follows the text', () => readEachState(root, figure, expectFit));
        if (isPinned) await openSheetIfPinned(root);
        await test.step('Tab reaches each control', () => expectControlsReachable(root));
        await test.step('each control works', async () => {
          await operateControls(root, (key) => expectFit(key, true), figure.leftToJourney);
          await expectFit('the last control');
        });
        await expectAccessible(page, `#${id}`);
        if (!isMobile)
          await test.step('print shows the static version', async () => {
            await page.setViewportSize(A4);
            await page.emulateMedia({ media: 'print' });
            await expectStaticVersion(page, id, figure);
          });
      });
    }

    test('the static figures fit, work by keyboard and can be printed', async ({ page }) => {
      await page.goto(fixture(STATIC_FIGURES_SLUG));
      const figures = page.locator('.prose :is(figure, form, .table:not(figure *)):visible');
      await expect(figures).toHaveCount(STATIC_FIGURES.length);
      // A table scrolls sideways in its own box.
      for (const figure of await figures.filter({ hasNot: page.locator('table') }).all()) {
        await figure.scrollIntoViewIfNeeded();
        expect([...(await findLabelProblems(figure)), ...(await findHiddenLabels(figure))]).toEqual(
          [],
        );
      }
      await expectNothingClipped(page);
      const quiz = page.locator('.years-quiz');
      await quiz.getByRole('radio').first().press('Space');
      await expect(quiz.locator('[data-feedback]:visible')).toHaveAttribute('data-feedback', '0');
      await expectAccessible(page, '.prose');
      await page.emulateMedia({ media: 'print' });
      await expect(figures).toHaveCount(STATIC_FIGURES.length);
      await expect(quiz.locator('.printed-answer')).toBeVisible();
    });
  });

test.describe('Without JavaScript', () => {
  // A browser with JavaScript disabled refuses the page's script preloads.
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('each figure has its static version', async ({ page }) => {
    for (const [id, figure] of Object.entries(FIGURE_CASES))
      await test.step(id, async () => {
        await page.goto(caseUrl(id));
        await expectStaticVersion(page, id, figure);
      });
  });
});
