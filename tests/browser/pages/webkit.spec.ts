// Checks, in Chromium, the CSS and markup that work around WebKit's rendering differences.
import { openSheetIfPinned } from '../support/pinned.ts';
import { FIRST_SIMULATION_ID } from '../support/player.ts';
import { waitForSimulation } from '../support/wait-for-simulation.ts';
import { playQuizRun } from '../support/quiz.ts';
import { expect, test } from '../support/test.ts';
import { PINNED_PHONE, WITH_PANEL } from '../support/windows.ts';

for (const [layout, options] of [
  ['With a panel', WITH_PANEL],
  ['With pinned figures @phone', { viewport: PINNED_PHONE }],
] as const)
  test.describe(layout, () => {
    test.use(options);

    test('The search results list is sized by its content', async ({ page }) => {
      await page.goto('./');
      await page.getByRole('button', { name: 'Search' }).click();
      const dialog = page.getByRole('dialog', { name: 'Search' });
      await dialog.getByRole('searchbox').fill('arbitration');
      const list = dialog.getByRole('list');
      await expect(list.getByRole('link').first()).toBeInViewport();
      // WebKit resolves a percentage of an indefinite height to zero, so the basis must be auto.
      await expect(list).toHaveCSS('flex-basis', 'auto');
    });

    test('Underlines use longhand CSS properties, and the timeline’s hatching is defined outside the figures', async ({
      page,
    }) => {
      const response = await page.goto('articles/single-copy-clusters/');
      for (const selector of ['.term', '.parameter']) {
        const first = page.locator(selector).first();
        await expect(first).toHaveCSS('text-decoration-line', 'underline');
        await expect(first).toHaveCSS('text-decoration-style', 'dotted');
      }
      // WebKit ignores the text-decoration shorthand if it also sets a style, colour or thickness.
      const shorthands = (await response?.text())?.match(/text-decoration:[^;}]+/g) ?? [];
      expect(shorthands.filter((declaration) => /\s\S/.test(declaration.slice(16).trim()))).toEqual(
        [],
      );

      await waitForSimulation(page, FIRST_SIMULATION_ID);
      await playQuizRun(page.locator('.guess').first());
      await openSheetIfPinned(page.locator(`[data-simulation="${FIRST_SIMULATION_ID}"]`));
      // A pattern that is defined in a hidden figure does not paint, even in another figure.
      await expect(page.locator('#hatched')).toHaveCount(1);
      await expect(page.locator('figure #hatched')).toHaveCount(0);
    });
  });
