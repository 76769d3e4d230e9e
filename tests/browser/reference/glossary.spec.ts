import { paragraphWithTerm } from '../support/paragraphs.ts';
import { expect, test } from '../support/test.ts';

test('A glossary entry links to the article section that uses the term', async ({ page }) => {
  await page.goto('glossary/#arbitration');
  const term = page.locator('#arbitration');
  await term.getByRole('link', { name: /^Single copy clusters/ }).click();
  await expect(page).toHaveURL(/\/articles\/single-copy-clusters\/#./);
  const heading = paragraphWithTerm(page, 'arbitration').locator(
    'xpath=preceding::*[self::h2 or self::h3][1]',
  );
  await expect(heading).toHaveId(new URL(page.url()).hash.slice(1));
  await expect(heading).toBeInViewport();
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
});

test('The letters stay in view at the last entry @desktop', async ({ page }) => {
  await page.goto('glossary/#witness');
  await expect(page.locator('#witness')).toBeInViewport();
  await expect(page.locator('main .letters')).toBeInViewport({ ratio: 0.99 });
});
