import type { Locator, Page } from '@playwright/test';
import { fixture } from '../support/fixtures.ts';
import { expect, test } from '../support/test.ts';

const PATH = fixture('reference-sections');
const SECTION = 'zeppelins';

const textOfSection = (page: Page): Locator => page.locator(`.fold:has(#${SECTION}) p`).first();

test('Only folded rows follow the link to the next part, and the keyboard opens them', async ({
  page,
}) => {
  await page.goto(PATH);
  await expect(page.locator('.article-end ~ * .prose :is(p, li):visible')).toHaveCount(0);
  await expect(page.locator('#requirements + p')).toBeVisible();
  await page.locator(`summary:has(#${SECTION})`).press('Enter');
  await expect(textOfSection(page)).toBeVisible();
  await page.reload();
  await expect(textOfSection(page)).toBeInViewport();
});

for (const javaScriptEnabled of [true, false])
  test.describe(javaScriptEnabled ? 'With JavaScript' : 'Without JavaScript', () => {
    test.use({
      javaScriptEnabled,
      expectedErrors: javaScriptEnabled ? [] : [/^failed: \S+\.js csp$/],
    });

    test('a link opens a folded section, and printing opens them all', async ({ page }) => {
      // The second anchor is the section's old name.
      for (const anchor of [SECTION, 'airships']) {
        await page.goto('about:blank');
        await page.goto(`${PATH}#${anchor}`);
        await expect(textOfSection(page), anchor).toBeInViewport();
      }
      await page.emulateMedia({ media: 'print' });
      await expect(page.locator('.fold:has(h3) p').first()).toBeVisible();
      await expect(page.locator('.sources li').last()).toBeVisible();
    });
  });

test('A search result opens its section, also after the reader has closed it', async ({ page }) => {
  await page.goto(PATH);
  for (const visit of ['first', 'second']) {
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill('zeppelins');
    await page.locator(`dialog a[href$="#${SECTION}"]`).click();
    await expect(textOfSection(page), visit).toBeInViewport();
    await page.locator(`#${SECTION}`).click();
    await expect(textOfSection(page)).toBeHidden();
  }
});

test('The browser finds text in a folded section', async ({ page }) => {
  await page.goto(`${PATH}#:~:text=airship%20appears`);
  await expect(textOfSection(page)).toBeInViewport();
});

test('The Contents menu opens a procedure in a folded section, and marks it only while it is open', async ({
  page,
}) => {
  // In a higher window, the page would end before the procedure reached the top.
  await page.setViewportSize({ width: page.viewportSize()?.width ?? 0, height: 400 });
  await page.goto(PATH);
  const menu = page.locator('#article-contents');
  const section = page.locator('.fold:has(h3)').first();
  const procedure = section.locator('h3').first();
  const link = menu.locator(`a[href="#${await procedure.getAttribute('id')}"]`);
  await page.getByRole('button', { name: 'Contents' }).press('Enter');
  await link.click();
  await expect(procedure).toBeInViewport();
  await expect(link).toHaveAttribute('aria-current', 'location');
  await section.locator('summary').first().click();
  await page.keyboard.press('End');
  await expect(menu.locator('.outline .secondary [aria-current]')).toHaveCount(0);
});
