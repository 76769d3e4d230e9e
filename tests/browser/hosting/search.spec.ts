import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../support/accessibility.ts';
import { fixture } from '../support/fixtures.ts';
import { loadPlayer } from '../support/player.ts';
import { expect, test } from '../support/test.ts';

/** A short page, for tests that do not depend on the content of the page. */
const SHORT_PAGE = 'accessibility/';

const dialogOf = (page: Page): Locator => page.getByRole('dialog', { name: 'Search' });
const resultLinks = (page: Page): Locator => dialogOf(page).getByRole('link');

test('search can be operated entirely by keyboard @desktop', async ({ page }) => {
  await page.goto(SHORT_PAGE);
  const field = dialogOf(page).getByRole('searchbox');
  const button = page.getByRole('button', { name: 'Search' });
  await button.focus();
  await page.keyboard.press('Enter');
  await expect(field).toBeFocused();
  await page.keyboard.type('disk');
  await page.keyboard.press('Escape');
  await expect(dialogOf(page)).toBeHidden();
  await expect(button).toBeFocused();

  await page.keyboard.press('/');
  await expect(field).toBeFocused();
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.type('quorum');
  await expect(resultLinks(page).first()).toContainText('Quorum');

  await page.keyboard.press('ArrowDown');
  await expect(resultLinks(page).nth(0)).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(resultLinks(page).nth(1)).toBeFocused();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await expect(field).toBeFocused();

  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/glossary\/#quorum$/);
});

test('a reader searches from an article', async ({ page }) => {
  await test.step('search loads on first use and announces the number of results', async () => {
    const requestedUrls: string[] = [];
    page.on('request', (request) => requestedUrls.push(request.url()));
    await loadPlayer(page, fixture('mixed-blocks'));
    const searchRequests = (): string[] =>
      requestedUrls.filter((url) => /SearchDialog|search\.json/.test(url));
    expect(searchRequests()).toEqual([]);
    await page.getByRole('button', { name: 'Search' }).click();
    await expect.poll(searchRequests).toHaveLength(2);

    const status = dialogOf(page).getByRole('status');
    await dialogOf(page).getByRole('searchbox').fill('section');
    await expect(status).toHaveText(/^\d+ results/);
    await dialogOf(page).getByRole('searchbox').fill('secction');
    await expect(status).toHaveText(/^\d+ results for “section”/);
    await dialogOf(page).getByRole('searchbox').fill('section zebra');
    await expect(status).toHaveText(/^\d+ partial matches/);
    await dialogOf(page).getByRole('searchbox').fill('zebra');
    await expect(status).toHaveText(/^No results\./);
    await dialogOf(page).getByRole('searchbox').fill('');
    await expect(status).toHaveText('');
  });

  await test.step('a result shows the listed question that it matched', async () => {
    await dialogOf(page).getByRole('searchbox').fill('do walruses sleep');
    await expect(resultLinks(page).first().locator('em')).toContainText('Where do walruses sleep?');
  });

  await test.step('a result scrolls to its section, even on the current page', async () => {
    await dialogOf(page).getByRole('searchbox').fill('second simulation');
    await resultLinks(page).first().click();
    await expect(dialogOf(page)).toBeHidden();
    await expect(page.getByRole('heading', { name: 'Second simulation' })).toBeInViewport();
  });

  await test.step('a search without results suggests pages to start from', async () => {
    await page.goto(SHORT_PAGE);
    await page.getByRole('button', { name: 'Search' }).click();
    await dialogOf(page).getByRole('searchbox').fill('zebra');
    await expect(dialogOf(page).getByRole('status')).toContainText('start from one of these pages');
    await expect(resultLinks(page).locator('strong')).toHaveText([
      'All articles',
      'Troubleshoot',
      'Glossary',
      'Compare products',
      'Compare designs',
    ]);
    await resultLinks(page).filter({ hasText: 'Troubleshoot' }).click();
    await expect(page).toHaveURL(/\/symptoms\/$/);
  });
});

test('the / shortcut can be disabled and does not interfere with typing @desktop', async ({
  page,
}) => {
  await page.goto(SHORT_PAGE);
  await page.keyboard.press('/');
  const field = dialogOf(page).getByRole('searchbox');
  await expect(field).toBeFocused();
  await page.keyboard.type('a/b');
  await expect(field).toHaveValue('a/b');
  await dialogOf(page).getByRole('checkbox', { name: 'Open search with the / key' }).uncheck();
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await expect(dialogOf(page)).toBeHidden();
  await page.reload();
  await page.getByRole('button', { name: 'Search' }).click();
  await expect(dialogOf(page).getByRole('checkbox')).not.toBeChecked();
});

test('the search dialog is accessible with and without results @deep', async ({ page }) => {
  await page.goto(SHORT_PAGE);
  await page.getByRole('button', { name: 'Search' }).click();
  await expect(dialogOf(page)).toBeVisible();
  await expectAccessible(page);
  await dialogOf(page).getByRole('searchbox').fill('quorum');
  await expect(resultLinks(page).first()).toBeVisible();
  await expectAccessible(page);
});

test.describe('when the search files fail to load', () => {
  test.use({ expectedErrors: [/SearchDialog|ERR_FAILED/] });

  // Offline, both the search script and the index fail to load. After a new deployment, only the
  // old script fails.
  for (const [message, blockedUrls] of [
    ['Search needs an internet connection', /SearchDialog|search\.json/],
    ['Search failed to load. Reload the page', /SearchDialog/],
  ] as const) {
    test(`the search button shows the message: ${message}`, async ({ page }) => {
      await page.route(blockedUrls, (route) => route.abort());
      await page.goto(SHORT_PAGE);
      await page.getByRole('button', { name: 'Search' }).click();
      const label = page.getByText(message);
      await expect(label).toBeVisible();
      const { width } = (await label.boundingBox()) ?? { width: 0 };
      expect(width, 'the message is visible, not only announced').toBeGreaterThan(40);
    });
  }
});
