import type { Locator } from '@playwright/test';
import { expectAccessible } from '../../support/accessibility.ts';
import { fitProblemsOf } from '../../support/pinned.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';
import { PINNED_PHONE } from '../../support/windows.ts';

const LCR = 'articles/local-continuous-replication/';
const SCC = 'articles/single-copy-clusters/';
const CUE = '.do[data-figure-id="checkpoint"]';

/** The places in which the drawing has an intact draft, at each step. */
const PLACES = {
  saved: ['memory', 'log'],
  written: ['log', 'file'],
  power: ['log'],
  replay: ['log', 'file'],
  'log-disk': [],
};

const placesOfDraft = (figure: Locator): Promise<(string | undefined)[]> =>
  figure
    .locator('[data-draft]:not(:has([data-colour="lost"]))')
    .evaluateAll((all) => all.map(({ dataset }) => dataset['place']));

for (const path of [LCR, SCC])
  test(`Each paragraph of ${path} shows where the draft is @desktop`, async ({ page }) => {
    await page.goto(path);
    const figure = page.locator('#checkpoint');
    await expect(page.locator(CUE).first()).toBeAttached();
    for (const cue of await page.locator(CUE).all()) {
      const state = (await cue.getAttribute('data-do')) ?? '';
      const { step } = JSON.parse(state) as { step: keyof typeof PLACES };
      await scrollToReadingLine(
        page.locator('p', { has: page.locator(`${CUE}[data-do='${state}']`) }).first(),
      );
      await expect.poll(() => placesOfDraft(figure), step).toEqual(PLACES[step]);
      await expect(figure.getByRole('img')).toBeInViewport({ ratio: 1 });
    }
  });

test('A reader fails the log disk at two times by keyboard @desktop', async ({ page }) => {
  await page.goto(`${LCR}#checkpoint`);
  const figure = page.locator('#checkpoint [data-ready="true"]');
  await figure.getByRole('button').last().press('Enter');
  await expect.poll(() => placesOfDraft(figure)).toEqual([]);
  await figure.getByRole('slider').press('End');
  await expect(figure.locator('[data-draft][data-place="file"]')).toBeVisible();
  await expect(figure.getByRole('status').locator('[data-tone="failed"]')).toBeVisible();
  await expectAccessible(page, '#checkpoint');
});

test('A pinned figure offers every failure', async ({ page }) => {
  await page.setViewportSize(PINNED_PHONE);
  await page.goto(LCR);
  await scrollToReadingLine(page.locator(CUE).first());
  const figure = page.locator('#checkpoint');
  const failures = figure.locator('[data-ready="true"] .segments button');
  for (const [index, step] of (['saved', 'power', 'replay', 'log-disk'] as const).entries()) {
    await expect(failures.nth(index)).toBeInViewport({ ratio: 0.9 });
    await failures.nth(index).click();
    await expect.poll(() => placesOfDraft(figure), step).toEqual(PLACES[step]);
    expect(await fitProblemsOf(figure)).toEqual([]);
  }
});

test.describe('Without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('a table has every step, on screen and in print', async ({ page }) => {
    await page.goto(LCR);
    for (const media of ['screen', 'print'] as const) {
      await page.emulateMedia({ media });
      const rows = page.locator('#checkpoint tbody tr:visible');
      await expect(rows).toHaveCount(Object.keys(PLACES).length);
      await expect(page.locator('#checkpoint .figure-settings')).toBeHidden();
    }
  });
});
