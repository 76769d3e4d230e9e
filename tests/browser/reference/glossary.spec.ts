import { FIXTURE_SITE_PATH } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

test('A glossary entry links to the article section that uses the term', async ({ page }) => {
  await page.goto(`${FIXTURE_SITE_PATH}glossary/#ballast`);
  await page
    .locator('#ballast')
    .getByRole('link', { name: /^Reference sections/ })
    .click();
  await expect(page).toHaveURL(/\/reference-sections\/#quorum-disk$/);
  await expect(page.locator('#quorum-disk')).toBeInViewport();
});

test('The letters stay in view, and list the terms of the current letter @desktop', async ({
  page,
}) => {
  await page.goto('glossary/');
  const letters = page.locator('main .letters');
  await letters.locator('[href="#letter-q"]').press('Enter');
  await expect(letters.locator('[aria-current]')).toHaveText('Q');
  await expect(letters).toBeInViewport();
  await letters.locator('[href="#quorum-disk"]').press('Enter');
  await expect(page.locator('#quorum-disk')).toBeInViewport();
  await page.goto('glossary/#witness');
  await expect(page.locator('#witness')).toBeInViewport();
  await expect(letters, 'at the last entry').toBeInViewport({ ratio: 0.99 });
});
