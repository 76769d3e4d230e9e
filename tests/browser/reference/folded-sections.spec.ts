import type { Locator, Page } from '@playwright/test';
import { ARTICLE_PATH } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

const SECTION = 'modern-equivalents';

const textOfSection = (page: Page): Locator => page.locator(`.fold:has(#${SECTION}) p`).first();

test('Only folded rows follow the link to the next part, and the keyboard opens them', async ({
  page,
}) => {
  await page.goto(ARTICLE_PATH);
  await expect(page.locator('.article-end ~ * .prose :is(p, li):visible')).toHaveCount(0);
  await expect(page.locator('#requirements + p + .table')).toBeVisible();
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

    for (const anchor of [SECTION, 'where-the-idea-lives-now'])
      test(`#${anchor} opens its folded section`, async ({ page }) => {
        await page.goto(`${ARTICLE_PATH}#${anchor}`);
        await expect(textOfSection(page)).toBeInViewport();
      });

    test('folded sections are printed', async ({ page }) => {
      await page.goto(ARTICLE_PATH);
      await page.emulateMedia({ media: 'print' });
      await expect(textOfSection(page)).toBeVisible();
      await expect(page.locator('.sources li').last()).toBeVisible();
    });
  });

test('A search result opens its section, also after the reader has closed it', async ({ page }) => {
  await page.goto(ARTICLE_PATH);
  for (const visit of ['first', 'second']) {
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill('SCC modern equivalents');
    await page.locator(`dialog a[href$="${ARTICLE_PATH}#${SECTION}"]`).click();
    await expect(textOfSection(page), visit).toBeInViewport();
    await page.locator(`#${SECTION}`).click();
    await expect(textOfSection(page)).toBeHidden();
  }
});

test('The browser finds text in a folded section', async ({ page }) => {
  await page.goto(`${ARTICLE_PATH}#:~:text=Exchange%202010`);
  await expect(textOfSection(page)).toBeInViewport();
});

test('The Contents menu opens a procedure in a folded section, and marks it only while it is open', async ({
  page,
}) => {
  await page.goto('articles/cluster-continuous-replication/');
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
