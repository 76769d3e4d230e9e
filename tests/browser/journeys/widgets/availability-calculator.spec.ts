import type { Locator } from '@playwright/test';
import { expectParts, openCase } from '../../figures/open-case.ts';
import { expectAccessible } from '../../support/accessibility.ts';
import { openSheetIfPinned } from '../../support/pinned.ts';
import { expect, test } from '../../support/test.ts';
import { pressTool } from '../../support/tools.ts';
import { NARROW_PHONE, WITH_PANEL } from '../../support/windows.ts';

test.use(WITH_PANEL);
test.use({ reducedMotion: 'reduce', fullFrameRate: true });

test('A reader compares series and parallel availability, corrects a value, and adds and removes components', async ({
  page,
}) => {
  const calculator = await openCase(page, 'calculator', 'calculator=series;999:1,999:1');
  const totals = calculator.locator('.case-verdict');
  const field = (component: number, label: string): Locator =>
    calculator.getByRole('group', { name: `Component ${component}` }).getByLabel(label);
  await expect(totals).toHaveText(/99\.8001%.+17\.5 hours.+2 nines/);

  await pressTool(calculator, 'Enter exact values');
  await calculator.getByLabel('In parallel').press('Space');
  await expect(totals).toHaveText(/99\.9999%.+31\.5 seconds.+6 nines/);

  await field(2, 'MTBF').fill('often');
  await expect(field(2, 'MTBF')).toHaveAccessibleDescription(/^Enter the MTBF as a number/);
  await expect(calculator.getByRole('alert')).toBeVisible();
  await expect(calculator.getByRole('alert')).not.toHaveCSS('padding-left', '0px');
  await expect(totals).toHaveText(/99\.9999%.+31\.5 seconds.+6 nines/);
  await expectAccessible(page, '#calculator');
  await field(2, 'MTBF').fill('99');
  await expect(calculator).toContainText('100% − (0.1% × 1%) = 99.999%');

  await calculator.getByRole('button', { name: 'Add a component' }).click();
  await expect(field(3, 'MTBF')).toBeFocused();
  await calculator.getByRole('button', { name: 'Remove component 1' }).click();
  await expect(field(1, 'MTBF')).toBeFocused();
  await expect(field(1, 'MTBF')).toHaveValue('99');
  await expect(totals).toHaveText(/99\.999%.+5\.26 minutes.+5 nines/);

  await page.keyboard.press('Escape');
  await expect(calculator.getByRole('button', { name: 'More' })).toBeFocused();

  await page.setViewportSize(NARROW_PHONE);
  await calculator.scrollIntoViewIfNeeded();
  await pressTool(calculator, 'Enter exact values');
  expect(await calculator.evaluate((root) => root.scrollWidth - root.clientWidth)).toBe(0);
  await field(1, 'MTBF').fill('10,000,000');
  expect(await field(1, 'MTBF').evaluate((input) => input.scrollWidth - input.clientWidth)).toBe(0);

  await page.emulateMedia({ media: 'print' });
  // Of the controls, only the selected value is printed.
  await expect(page.locator('#calculator button:not([data-block]):visible')).toHaveText(['99.9%']);
});

test('The form shows a spare, and accepts percentages', async ({ page }) => {
  const calculator = await openCase(page, 'calculator', 'calculator=parallel;999:1,999:1x2');
  const totals = calculator.locator('.case-verdict');
  await expect(totals).toContainText('9 nines');
  await pressTool(calculator, 'Enter exact values');
  await calculator.getByRole('checkbox', { checked: true }).press('Space');
  await expect(totals).toContainText('6 nines');

  await calculator.getByRole('radio', { name: '%' }).press('Space');
  await calculator.locator('[name=percent]').first().fill('99,95');
  await calculator.locator('[name=percent]').last().fill('99.95 %');
  await expect(totals).toContainText('99.999975%');
});

test('A figure without numbers shows those of a link, and shares what its reader sees', async ({
  page,
}) => {
  const figure = await openCase(page, 'block-diagram', 'block-diagram=series;999:1,999:1');
  const verdict = figure.locator('.case-verdict');
  await expect(verdict).toContainText('99.8001%');
  await pressTool(figure, 'Reset');
  await expect(verdict).not.toContainText('%');

  await test.step('a spare restores the path past a failed component', async () => {
    await figure.getByRole('button', { name: 'Fail Power' }).click();
    await expect(verdict).toHaveAttribute('data-tone', 'failed');
    await figure.getByRole('button', { name: 'Add a spare for Power' }).click();
    await expect(verdict).toHaveAttribute('data-tone', 'online');
    await expectParts(figure, { '[data-block="2-spare"] g': { variant: 'working' } });
    await figure.getByRole('button', { name: 'None' }).press('Enter');
    await expectParts(figure, { '[data-block="2-spare"] g': { variant: 'passive' } });
    await expect(figure).not.toContainText('%');
  });

  await figure.locator('.segments button').last().press('Enter');
  await expect(verdict).toHaveAttribute('data-tone', 'failed');
  const picture = await figure.locator('.frame-picture').textContent();
  await pressTool(figure, 'Share');
  await expect(page).not.toHaveURL(/=series;999:1,999:1$/);
  await page.reload();
  await expect(figure.locator('.segments button').last()).toHaveAttribute('aria-pressed', 'true');
  await expect(figure.locator('.frame-picture')).toHaveText(picture ?? '');
});

test('The numbers of overlapping outages follow the control', async ({ page }) => {
  const calculator = await openCase(page, 'calculator');
  const rows = calculator.locator('.outage-row');
  await page.locator('[data-do*="outages"]').press('Enter');
  await expect(rows).toHaveText([/ 0\.1%/, / 0\.1%/, / 0\.0001%/]);
  expect((await rows.last().locator('rect').boundingBox())?.width).toBeGreaterThan(8);
  await expectAccessible(page, '#calculator');
  await calculator.getByRole('button', { name: '99%', exact: true }).press('Enter');
  await expect(rows).toHaveText([/ 1%/, / 1%/, / 0\.01%/]);
});

test('A reader taps a component, and opens the form in the sheet @phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const figure = await openCase(page, 'calculator');
  await figure.getByRole('button', { name: 'Fail Disk array' }).tap();
  await expectParts(figure, { '.case-verdict': { tone: 'failed' } });
  await openSheetIfPinned(figure);
  await figure.getByRole('button', { name: 'More' }).tap();
  await figure.getByRole('button', { name: 'Enter exact values' }).tap();
  await expect(figure.getByRole('radio').first()).toBeInViewport();
});
