import type { Locator, Page } from '@playwright/test';
import {
  caseUrl,
  openCase,
  paragraphOfState,
  readState,
  readToEnd,
} from '../../figures/open-case.ts';
import { expectAccessible } from '../../support/accessibility.ts';
import { expectNothingClipped } from '../../support/layout.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';

test.use({ reducedMotion: 'reduce', fullFrameRate: true });

async function openYears(page: Page): Promise<Locator> {
  const years = await openCase(page, 'years');
  await expect(years).toHaveAccessibleName('Downtime in 1,000 simulated years');
  await expect(years.locator('.cluster-years')).toHaveCount(2);
  return years;
}

test('Selecting a simulated year lists its faults, which link to a simulation', async ({
  page,
}) => {
  const years = await openYears(page);
  const slider = years.getByRole('slider', { name: /simulated years, sorted by downtime/ }).first();
  const yearDetails = years.locator('.selected-year');
  await slider.press('PageUp');
  await expect(yearDetails).toHaveAttribute('aria-busy', 'false');
  const selectedText = await yearDetails.textContent();

  await expectAccessible(page, '#years');
  await yearDetails.getByRole('link').first().press('Enter');
  await expect(page).toHaveURL(/playground\/#design=/);
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-scenario', 'one-server');
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-ready', 'true');
  await expect(page.locator('[data-simulation]')).not.toHaveAttribute('data-instant', '60200');

  await test.step('Back restores the selected year', async () => {
    await page.goBack();
    await expect(years).toBeInViewport();
    await expect(yearDetails).toHaveText(selectedText ?? '', { timeout: 60_000 });
  });
});

test('Selecting a dot neither moves nor covers its chart, and the year can be closed', async ({
  page,
}) => {
  const years = await openYears(page);
  const year = years.locator('.selected-year');
  for (const dots of await years.locator('.dots').all()) {
    await expect(year).toBeHidden();
    await dots.getByRole('slider').focus();
    const before = await dots.boundingBox();
    await page.keyboard.press('PageUp');
    await expect(year).toBeVisible();
    expect(await dots.boundingBox()).toEqual(before);
    await expect(years.locator('.cluster-years:has(.selected-dot) .selected-year')).toHaveCount(0);
    await year.getByRole('button').press('Enter');
    await expect(dots.getByRole('slider')).toBeFocused();
  }
});

test('Another 1,000 years can be simulated, and the worst year fits 320 and 1440 px @deep', async ({
  page,
}) => {
  const years = await openYears(page);
  await openSheetIfPinned(years);
  await pressTool(years, 'Simulate another 1,000 years');
  await expect(years.locator('.previous-plot')).toHaveCount(2);
  await expect(years.locator('.frame-verdicts')).toHaveAttribute('aria-hidden', 'false');
  for (const width of [1440, 320]) {
    await page.setViewportSize({ width, height: 900 });
    await years.scrollIntoViewIfNeeded();
    await years.getByRole('slider').first().press('End');
    await expect(years.locator('.selected-year')).toHaveAttribute('aria-busy', 'false');
    await expectNothingClipped(page);
  }
});

test('A share link opens its year on a phone @phone', async ({ page }) => {
  await page.goto(`${caseUrl('years')}#years=crashes=2;repair=240m;seed=1;from=0;dot=1,135,0`);
  await expect(page.locator('.selected-year[aria-busy="false"] > p')).toBeInViewport();
});

test('A paragraph about the default years takes the chart back from the reader @desktop', async ({
  page,
}) => {
  const years = await openCase(page, 'years', '');
  const slider = years.getByRole('slider', { name: 'Average hardware repair time' });
  await readState(page, 0);
  const initial = await slider.inputValue();
  await slider.press('Home');
  await expect(years.locator('.previous-plot')).toHaveCount(2);
  await expect(years.locator('.frame-verdicts')).toHaveAttribute('aria-hidden', 'false');

  await readToEnd(page);
  await readState(page, 3);
  await expect(paragraphOfState(page, 3)).toHaveAttribute('data-now');
  await expect(slider).toHaveValue(initial);
  await page.locator('[data-offers=run]').press('Enter');
  await expect(slider).toHaveValue('0');
});
