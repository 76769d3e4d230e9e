import { expect, test } from '../support/test.ts';

test('A symptom replaces the groups and plays its own run, and Back returns to its link', async ({
  page,
}) => {
  await page.goto('symptoms/');
  const link = page.locator('.symptom-groups a[href="#unreachable-after-failover"]');
  const player = page.locator('[data-simulation]');
  await link.press('Enter');
  await expect(page.locator('.symptom:visible h2')).toBeFocused();
  await expect(link).toBeHidden();
  await expect(player).toHaveAttribute('data-scenario', 'stale-arp');
  await expect(player).toHaveAttribute('data-service', /down|coming-back/);
  await page.goBack();
  await expect(link).toBeFocused();
  await expect(player).toHaveCount(0);
});

test('A log gets a simulation only after the reader picks a cause', async ({ page }) => {
  await page.goto('symptoms/');
  await page.getByRole('link', { name: 'Try a sample log' }).click();
  const cause = page.locator('.cause a').first();
  await expect(cause).toHaveAttribute('href', '#witness-gone-then-a-node');
  await expect(page.locator('[data-simulation]')).toHaveCount(0);
  await cause.click();
  await expect(page.locator('[data-simulation="witness-gone-then-a-node"]')).toBeVisible();
  await page.locator('.back-link').click();
  await expect(cause).toBeFocused();
  await page.locator('.back-link').click();
  await expect(page.locator('.symptom-groups')).toBeInViewport();
  await expect(page.getByRole('textbox')).toHaveValue('');
});

test('A logged event links to its moment in the example', async ({ page }) => {
  await page.goto('symptoms/#failed-over-by-itself');
  await page.locator('[data-chosen]').getByRole('link', { name: '1135', exact: true }).click();
  const [, instant = ''] = /at=(\d+)/.exec(page.url()) ?? [];
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-instant', instant);
  await page.reload();
  await expect(page.locator('[data-simulation]')).toHaveAttribute('data-instant', instant);
});

test('Typed words lead to an answer whose next step is in view on a small laptop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('symptoms/');
  await page.getByRole('textbox').fill("my database won't mount");
  await page.getByRole('textbox').press('Enter');
  await page.locator('.search-results a').first().click();
  await expect(page.locator('#moved-and-not-mounted .do-now')).toBeInViewport({ ratio: 1 });
  await page.goBack();
  await page.goBack();
  await expect(page.locator('.symptom-groups')).toBeVisible();
});

test('Every answer is printed', async ({ page }) => {
  await page.goto('symptoms/');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.symptom:visible')).toHaveCount(
    await page.locator('.symptom-groups a').count(),
  );
});
