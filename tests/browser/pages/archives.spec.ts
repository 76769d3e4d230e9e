import { expect, test } from '../support/test.ts';

const article = '/articles/single-copy-clusters/';

test('A reader goes from a tag page to an article, and on to its category', async ({ page }) => {
  await test.step('the tag page lists its posts, each with a uniquely named link', async () => {
    await page.goto('/tags/scc/');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Articles tagged SCC');
    const cards = page.locator('article.card');
    const names = await cards.getByRole('link', { name: 'Continue reading' }).allInnerTexts();
    expect(names.length).toBe(await cards.count());
    expect(new Set(names).size).toBe(names.length);
    await cards.getByRole('link', { name: /^Continue reading ?: Single copy clusters/ }).click();
    await expect(page).toHaveURL(new RegExp(`${article}$`));
  });

  await test.step('the article shows its position in the series, its tags and its category', async () => {
    await expect(page.locator('.article-head')).toContainText('Part 3 of 5');
    const foot = page.locator('.article-foot');
    await expect(page.locator('.article-head')).toContainText('Applies to: Exchange Server 2007');
    await expect(foot).toContainText('Last updated');
    const adjacentLinks = page.getByRole('navigation', { name: 'Next and previous articles' });
    await expect(adjacentLinks.locator('[rel="prev"]')).toBeVisible();
    await expect(foot.getByRole('link', { name: 'SCC', exact: true })).toHaveAttribute(
      'href',
      /\/tags\/scc\/$/,
    );
    await foot.getByRole('link', { name: 'Exchange Server', exact: true }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(
      'Articles in the Exchange Server category',
    );
  });
});

test('The home page lists each article once, pictures each design and links to the series @desktop', async ({
  page,
}) => {
  await page.goto('/');
  const links = await page
    .locator('.series-path a, .article-rows li a')
    .evaluateAll((all) => all.map((link) => link.getAttribute('href')));
  expect(new Set(links).size).toBe(links.length);
  const pictures = page.locator('.series-path').getByRole('img');
  await expect(pictures).toHaveCount(11);
  await expect(pictures.nth(2)).toHaveAccessibleName(/^2 servers .* shared storage/);
  await expect(page.locator('.series-path').nth(1).getByRole('listitem')).toHaveCount(6);

  const parts = page.locator('.series-path > li');
  await page.getByRole('link', { name: 'Exchange Server 2007 high availability' }).click();
  await expect(page).toHaveURL(/\/series\/exchange-2007-high-availability\/$/);
  await expect(parts).toHaveCount(5);
  await expect(parts.nth(1).locator('.part-details a')).toHaveAttribute('href', /\/managing-local/);
  await parts.nth(2).getByRole('link').first().click();
  await expect(page).toHaveURL(new RegExp(`${article}$`));
});

test('Following the "next" links visits the articles of a series in order', async ({ page }) => {
  await page.goto('/series/exchange-2007-high-availability/');
  const titles = await page.locator('.series-path h2 a').allInnerTexts();
  await page.getByRole('link', { name: 'Start with part 1' }).click();
  const heading = page.getByRole('heading', { level: 1 });
  const adjacentLinks = page.getByRole('navigation', { name: 'Next and previous articles' });
  expect(titles.at(-1)).toMatch(/^Standby continuous replication/);
  // Outside the deep suite, only the first link is followed.
  for (const title of titles.slice(1, process.env['DEEP'] ? undefined : 2)) {
    await adjacentLinks.locator('[rel="next"]').click();
    await expect(heading).toContainText(title);
  }
});

test('The Learn page introduces each article once, and leads to the exercises', async ({
  page,
}) => {
  await page.goto('/archive/');
  const linksIn = (selector: string): Promise<string[]> =>
    page
      .locator(selector)
      .evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href).sort());
  expect(await linksIn('.series-path a, .article-rows a')).toEqual(await linksIn('.year a'));

  expect(await linksIn('.overview > h2 a')).toHaveLength(2);

  const exercises = page.locator('.exercise-list a');
  await expect(exercises).toHaveCount(5);
  await exercises.last().click();
  await expect(
    page.locator('[data-exercise="accept-the-loss"] [data-step]').first(),
  ).toBeInViewport();
});

test('The archive lists articles by year, and links to tags and categories', async ({ page }) => {
  await page.goto('/archive/');
  const years = page.locator('.year');
  await expect(years.getByRole('heading').first()).toHaveText(/^All articles from \d{4}$/);
  await expect(years.getByRole('link', { name: /^Single copy clusters/ })).toBeVisible();
  for (const name of ['Tags', 'Categories']) {
    const links = page.getByRole('region', { name }).getByRole('link');
    expect(await links.count(), name).toBeGreaterThan(0);
  }
});
