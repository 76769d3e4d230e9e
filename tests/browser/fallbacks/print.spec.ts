import type { Page } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { loadPlayer, SEVERAL_PLAYERS_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

/** The article's size, including its text, for each of its figures. */
const MAX_PER_FIGURE = { elements: 650, pages: 2.2 };

async function printedPageCount(page: Page): Promise<number> {
  const pdf = await page.pdf({ format: 'A4', preferCSSPageSize: true });
  return pdf.toString('latin1').match(/\/Type\s*\/Page\b/g)?.length ?? NaN;
}

test('An article can be printed @desktop', async ({ page }) => {
  const player = await loadPlayer(page, SEVERAL_PLAYERS_PATH);
  const fallback = page.locator(`.static-run:has(#${player.id}-story)`);
  await expect(fallback).toBeHidden();
  const figure = page.locator(`figure#${player.id}`);
  const interactionHint = figure.locator('[data-start]').first();
  await expect(interactionHint).toBeVisible();
  const figureCount = await page.locator('.scene-figure > figure').count();

  await test.step('the static runs stay out of the DOM until they are printed', async () => {
    await expect(page.locator('.static-run .transcript')).toHaveCount(0);
    expect(await page.locator('*').count()).toBeLessThan(figureCount * MAX_PER_FIGURE.elements);
  });

  await test.step('the article takes about two pages for each figure', async () => {
    expect(await printedPageCount(page)).toBeLessThanOrEqual(figureCount * MAX_PER_FIGURE.pages);
  });

  await page.emulateMedia({ media: 'print' });
  await test.step('the static fallback replaces the controls', async () => {
    await expect(fallback).toBeVisible();
    await expect(fallback.locator('.cluster-diagram')).toHaveCount(4);
    await expect(fallback.getByRole('list', { name: 'Transcript' })).toBeVisible();
    await expect(player.root.locator('.playback')).toBeHidden();
    await expect(player.root.locator('.time-line')).toBeHidden();
    await expect(page.locator('.static-run').filter({ visible: false })).toHaveCount(0);
  });

  await test.step('an unanswered quiz prints its answer', async () => {
    const answer = page.locator('.quiz-result').first();
    expect(await answer.evaluate((element) => element.checkVisibility())).toBe(true);
  });

  await test.step('captions omit interaction hints, and labels keep their background colour', async () => {
    await expect(interactionHint).toBeHidden();
    await expect(figure.locator('> figcaption')).toBeVisible();
    await expect(figure.locator('.static-run .name-tag').first()).toHaveCSS(
      'print-color-adjust',
      'exact',
    );
  });
});

test('The home page prints its static fallback and takes at most 3 pages @desktop', async ({
  page,
}) => {
  await page.goto('./');
  expect(await printedPageCount(page)).toBeLessThanOrEqual(3);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.static-run .cluster-diagram')).toHaveCount(4);
  // In a grid, Firefox moves everything after the first row to the next page.
  for (const selector of ['body', '.series-path'])
    await expect(page.locator(selector).first()).toHaveCSS('display', 'block');
});

test('A concept figure prints its static state, and keeps the reader’s on screen @desktop', async ({
  page,
}) => {
  await page.goto(fixture('standby-server'));
  const figure = page.locator('figure#replay-lag .picture-frame').filter({ visible: true });
  const staticText = await page.locator('figure#replay-lag .frame-verdicts').textContent();
  const verdicts = figure.locator('.frame-verdicts');
  const action = page.locator('.do[data-do*="4h"]:not([data-do*="24h"])');
  await expect(action).not.toHaveAttribute('href');
  // Hydration replaces the element, so the scroll must not wait for it to be stable.
  await action.evaluate((element) => element.scrollIntoView({ block: 'center' }));
  await expect(action).toHaveRole('button');
  await action.click();
  await expect(verdicts).not.toHaveText(staticText ?? '');
  const liveText = await verdicts.textContent();

  await page.emulateMedia({ media: 'print' });
  await expect(verdicts).toHaveText(staticText ?? '');
  await page.emulateMedia({ media: 'screen' });
  await expect(page.locator('figure#replay-lag .frame-verdicts')).toHaveText([liveText ?? '']);
});
