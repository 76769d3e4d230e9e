import type { Locator, Page } from '@playwright/test';
import { expectNothingClipped } from '../support/layout.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { expect, test } from '../support/test.ts';

async function openYears(page: Page): Promise<Locator> {
  await page.goto('articles/high-availability-fundamentals/#years');
  const years = page.getByRole('region', { name: 'Downtime in 1,000 simulated years' });
  await years.scrollIntoViewIfNeeded();
  return years;
}

test('Selecting a simulated year lists its faults, which link to a simulation', async ({
  page,
}) => {
  const years = await openYears(page);
  const slider = years.getByRole('slider', { name: /simulated years, sorted by downtime/ }).first();
  const yearDetails = years.locator('.selected-year');
  const before = await yearDetails.textContent();
  // The first key press may arrive before the script has loaded.
  await expect(async () => {
    await slider.press('PageUp');
    await expect(yearDetails).not.toHaveText(before ?? '', { timeout: 10_000 });
  }).toPass();
  await expect(yearDetails).toHaveAttribute('aria-busy', 'false');
  const selectedText = await yearDetails.textContent();

  await expect(yearDetails.getByRole('link')).toHaveCount(0);
  await yearDetails.getByText('Show this year’s failures').press('Enter');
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
  const finishedMessage = years.getByText(/^Finished simulating 1,000 years/);
  const progress = years.getByRole('button', { name: 'Simulating 1,000 years' });
  // A click before hydration has no effect.
  await expect(async () => {
    await years.getByRole('button', { name: 'Simulate another 1,000 years' }).click();
    await expect(progress.or(finishedMessage).first()).toBeAttached({ timeout: 5_000 });
  }).toPass();
  await expect(finishedMessage).toBeAttached({ timeout: 120_000 });
  const yearDetails = years.locator('.selected-year');
  const before = await yearDetails.textContent();
  await years
    .getByRole('slider', { name: /simulated years, sorted by downtime/ })
    .first()
    .press('End');
  await expect(yearDetails).not.toHaveText(before ?? '');
  await yearDetails.getByText('Show this year’s failures').press('Enter');
  for (const width of [320, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expectNothingClipped(page);
  }
});

test('The chart takes the stage after its quiz, or as soon as the quiz is answered @desktop', async ({
  page,
}) => {
  await page.goto('articles/high-availability-fundamentals/');
  const chart = page.locator('[data-widget="years"]');
  const quiz = page.locator('.years-quiz');
  await scrollToReadingLine(page.locator('.scene:has(#years) > .scene-text > p').first());
  await expect(chart).toBeVisible();
  await scrollToReadingLine(quiz);
  await expect(chart).toBeHidden();
  await quiz.getByRole('radio').first().press('Space');
  await expect(chart).toBeVisible();
  await scrollToReadingLine(quiz.locator('[data-feedback]:visible'));
  await expect(chart).toBeVisible();
});
