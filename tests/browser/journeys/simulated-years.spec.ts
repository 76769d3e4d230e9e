import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/accessibility.ts';
import { expectNothingClipped } from '../support/layout.ts';
import { expect, test } from '../support/test.ts';
import { pressTool } from '../support/tools.ts';

async function openYears(page: Page): Promise<Locator> {
  await page.goto('articles/high-availability-fundamentals/#years');
  const years = page.getByRole('region', { name: 'Downtime in 1,000 simulated years' });
  await years.scrollIntoViewIfNeeded();
  await expect(years).toHaveAttribute('data-ready', 'true');
  return years;
}

test('Selecting a simulated year lists its faults, which link to a simulation', async ({
  page,
}) => {
  const years = await openYears(page);
  const slider = years.getByRole('slider', { name: /simulated years, sorted by downtime/ }).first();
  const yearDetails = years.locator('.selected-year');
  await test.step('Tab enters the year’s panel, and Escape returns to the plot', async () => {
    await slider.press('ArrowRight');
    await expect(yearDetails).toBeVisible();
    await page.keyboard.press('Tab');
    await expect(years.getByRole('button', { name: 'Close' })).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(yearDetails).toBeHidden();
    await expect(slider).toBeFocused();
  });

  await slider.press('PageUp');
  await expect(yearDetails).toHaveAttribute('aria-busy', 'false');
  const selectedText = await yearDetails.textContent();

  await expectAccessible(page, '#years');
  await yearDetails.getByRole('link').first().click();
  await expect(page).toHaveURL(/playground\/#design=/);
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-scenario', 'one-server');
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-ready', 'true');
  await expect(page.locator('[data-simulation]')).not.toHaveAttribute('data-instant', '60200');

  await test.step('Back restores the selected year', async () => {
    await page.goBack();
    await years.scrollIntoViewIfNeeded();
    await expect(yearDetails).toHaveText(selectedText ?? '', { timeout: 60_000 });
  });
});

test('Another 1,000 years can be simulated, and the worst year fits 320 and 1440 px @deep', async ({
  page,
}) => {
  const years = await openYears(page);
  await pressTool(years, 'Simulate another 1,000 years');
  await expect(years.locator('.previous-plot')).toHaveCount(2);
  await expect(years.locator('.frame-verdicts')).toHaveAttribute('aria-hidden', 'false');
  for (const width of [1440, 320]) {
    await page.setViewportSize({ width, height: 900 });
    await years.scrollIntoViewIfNeeded();
    await years.getByRole('slider').first().press('End');
    await expect(years.locator('.selected-year')).toHaveAttribute('aria-busy', 'false');
    await expectNothingClipped(page);
    await page.keyboard.press('Escape');
  }
});

test('A share link opens its year on a phone @phone', async ({ page }) => {
  await page.goto(
    'articles/high-availability-fundamentals/#years=crashes=2;repair=240m;seed=1;from=0;dot=1,135,0',
  );
  await expect(page.locator('.selected-year[aria-busy="false"] > p')).toBeInViewport();
});
