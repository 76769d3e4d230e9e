import type { Locator, Page } from '@playwright/test';
import { fixture } from '../../support/fixtures.ts';
import { scrollToReadingLine } from '../../support/scrolling.ts';
import { expect, test } from '../../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const ARTICLE = fixture('mixed-blocks');

const header = (page: Page): Locator => page.getByRole('banner');
const tableOfContents = (page: Page): Locator =>
  page.getByRole('navigation', { name: 'On this page' });
const topOf = (element: Locator): Promise<number> =>
  element.evaluate((node) => node.getBoundingClientRect().top);
const headerBottom = (page: Page): Promise<number> =>
  header(page).evaluate((element) => element.getBoundingClientRect().bottom);

async function scrollHalfway(page: Page): Promise<void> {
  await page
    .locator('.prose h2')
    .nth(3)
    .evaluate((heading) => heading.scrollIntoView());
}

async function checkPinnedSimulation(page: Page): Promise<void> {
  await scrollToReadingLine(
    page.locator('.prose p:has([data-cue][data-figure-id="scc-storage"])').last(),
  );
  const status = page.locator('[data-simulation="scc-storage"] > .status');
  await expect(status).toBeInViewport();
  await expect.poll(() => topOf(status)).toBeGreaterThanOrEqual((await headerBottom(page)) - 1);
}

/** Uses the keyboard, which also reaches a header that has made room for a pinned figure. */
async function openContents(page: Page): Promise<void> {
  const button = header(page).getByRole('button', { name: 'Contents' });
  await button.press('Enter');
  await expect(button).toBeInViewport({ ratio: 1 });
}

async function checkTableOfContents(page: Page): Promise<void> {
  await scrollHalfway(page);
  await openContents(page);
  const series = page.getByRole('navigation', { name: 'In this series' });
  await expect(series.locator('[aria-current="page"]')).toHaveAttribute('data-number', '2');
  const links = tableOfContents(page).getByRole('link');
  await expect(links.nth(3)).toHaveAttribute('aria-current', 'location');

  await links.nth(1).click();
  await expect(tableOfContents(page)).toBeHidden();
  const heading = page.locator('.prose h2').nth(1);
  await expect(heading).toBeInViewport();
  expect(await topOf(heading)).toBeGreaterThanOrEqual(await headerBottom(page));
  await openContents(page);
  await expect(tableOfContents(page).locator('[aria-current]')).toHaveText(
    await heading.innerText(),
  );
  await page.keyboard.press('Escape');
  await expect(tableOfContents(page)).toBeHidden();
}

test('The site header can be used halfway down an article @desktop', async ({ page }) => {
  await page.goto(ARTICLE);
  await test.step('a pinned simulation stays below the header', () => checkPinnedSimulation(page));
  await test.step('the table of contents marks the current section and scrolls a heading clear of the header', () =>
    checkTableOfContents(page));

  await test.step('the header links to every section of the site', async () => {
    await scrollHalfway(page);
    const links = header(page).getByRole('navigation', { name: 'Site' }).getByRole('link');
    await expect(links).toHaveText(['Learn', 'Playground', 'Compare', 'Glossary']);
    await expect(links.first()).toHaveAttribute('aria-current', 'true');
    await expect(links.last()).toBeInViewport({ ratio: 1 });
    const before = await page.evaluate(() => scrollY);
    await links.first().focus();
    await page.keyboard.press('Tab');
    expect(await page.evaluate(() => scrollY), 'focus in the header does not scroll').toBe(before);
    await links.nth(3).click();
    await expect(page).toHaveURL(/\/glossary\/$/);
    await expect(links.nth(3)).toHaveAttribute('aria-current', 'page');
  });
});

test('The site header can be used halfway down an article on a phone @phone', async ({ page }) => {
  await page.goto(ARTICLE);
  await test.step('the table of contents marks the current section and scrolls a heading clear of the header', () =>
    checkTableOfContents(page));

  await test.step('the table of contents is one scrolling list, which opens at the current section', async () => {
    await page.setViewportSize({ width: 390, height: 560 });
    await page.goto(fixture('long-text'));
    await page
      .locator('.prose h2')
      .last()
      .evaluate((heading) => heading.scrollIntoView());
    await openContents(page);
    await expect(tableOfContents(page).locator('[aria-current]')).toBeInViewport({ ratio: 1 });
    const scrollingLists = await page
      .locator('#article-contents, #article-contents nav')
      .evaluateAll((all) =>
        all.filter((element) => element.scrollHeight > element.clientHeight).map(({ id }) => id),
      );
    expect(scrollingLists).toEqual(['article-contents']);
    await page.keyboard.press('Escape');
  });

  await test.step('the header fits a narrow phone, and its menu leads to the glossary', async () => {
    await page.setViewportSize({ width: 320, height: 640 });
    await scrollHalfway(page);
    for (const name of ['Contents', 'Menu', 'Search'])
      await expect(header(page).getByRole('button', { name })).toBeInViewport({ ratio: 1 });
    await header(page).getByRole('button', { name: 'Menu' }).tap();
    await header(page).getByRole('link', { name: 'Glossary' }).tap();
    await expect(page).toHaveURL(/\/glossary\/$/);
  });
});

for (const device of ['@desktop @deep', '@phone']) {
  test(`The home page shows the topic of the site and a link to the series without scrolling ${device}`, async ({
    page,
  }) => {
    await page.goto('./');
    await expect(page.getByRole('heading', { level: 1 })).toContainText('high availability');
    const start = page.getByRole('link', { name: 'Start with part 1' });
    await expect(start).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.guess').first()).toBeInViewport({ ratio: 1 });
    await start.click();
    await expect(page.locator('.article-head')).toContainText('Part 1 of');
  });
}

test('A query typed on the home page opens the troubleshooting page, which falls back to site search', async ({
  page,
}) => {
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url().replace(/#.*/, '')));
  await page.goto('./');
  await expect(
    header(page).getByRole('link', { name: 'Troubleshoot', includeHidden: true }),
  ).toBeAttached();
  await page.getByLabel('Event ID, error number or symptom').fill('transport dumpster');
  await page.getByRole('button', { name: 'Look up' }).click();
  const field = page.getByLabel('Event ID, symptom or log entries');
  await expect(field).toHaveValue('transport dumpster');
  const results = page.locator('.search-results');
  await expect(results.getByRole('link').first()).toBeVisible();
  expect(requested.filter((url) => url.includes('dumpster'))).toEqual([]);

  await field.fill('zzqqzzqq');
  await expect(results).toContainText('No pages match');
  await field.fill('event 1135');
  await expect(page.getByRole('region', { name: 'Possible causes' })).toBeVisible();
  await expect(results).toBeHidden();
  await field.fill('transport dumpster');
  await expect(results.getByRole('heading')).toContainText('transport dumpster');
  await results.getByRole('link').first().click();
  await expect(page.getByRole('main')).toContainText(/transport dumpster/i);
  await expect(page).toHaveURL(/\/(?:articles|glossary)\//);
});

test.describe('Without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('the table of contents and the site menu can still be opened @phone', async ({ page }) => {
    await page.goto(ARTICLE);
    await header(page).getByRole('button', { name: 'Contents' }).tap();
    await header(page).locator('[data-number="1"]').tap();
    await expect(page).toHaveURL(/\/long-text\/$/);
    await header(page).getByRole('button', { name: 'Menu' }).tap();
    await header(page).getByRole('link', { name: 'Learn' }).tap();
    await expect(page).toHaveURL(/\/archive\/$/);
  });
});
