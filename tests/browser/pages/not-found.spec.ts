import { expect, test } from '../support/test.ts';

test('The 404 page still draws both nodes after the repair', async ({ page }) => {
  await page.goto('404.html');
  await page.locator('.power-on > summary').press('Enter');
  for (const name of ['NODE1', 'NODE2'])
    await expect(page.locator('.power-on').getByText(name, { exact: true }).first()).toBeVisible();
});
