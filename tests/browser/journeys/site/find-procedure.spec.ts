import { expect, test } from '../../support/test.ts';

const PROCEDURES = [
  ['my availability group is resolving', 'Recovering a group in the Resolving state'],
  ['etcd lost quorum', 'etcd lost quorum'],
] as const;

for (const [index, [problem, heading]] of PROCEDURES.entries()) {
  const deepTag = index === 0 ? '' : '@deep';
  test(`“${problem}” leads from the home page to its procedure in two clicks @desktop ${deepTag}`, async ({
    page,
  }) => {
    await page.goto('./');
    await page.locator('.log-field input').fill(problem);
    await page.getByRole('button', { name: 'Look up' }).click();
    await page.locator('.search-results').getByRole('link').first().click();
    await expect(page.getByRole('heading', { name: heading, exact: true })).toBeInViewport();
  });
}

test('An old link to a DAG procedure opens it in the companion article', async ({ page }) => {
  await page.goto('articles/database-availability-groups/#enable-dac-mode');
  await expect(page).toHaveURL(/\/managing-database-availability-groups\//);
  await expect(page.locator('h2#enable-dac-mode')).toBeInViewport();
});

test('The patching article starts with links to its procedures', async ({ page }) => {
  await page.goto('articles/patch-night/');
  const link = page.locator('.prose p a[href="#patching-an-exchange-dag-member"]').first();
  await expect(link).toBeInViewport();
  await link.click();
  await expect(page.locator('h2#patching-an-exchange-dag-member')).toBeInViewport();
});
