import { expect } from '../support/test.ts';
import { ARABIC_POST_NUMBER, POST_COUNT, SITE_NAME, siteUrl, test } from './support/owner-site.ts';
import { TYPED_PAGES } from './support/typed-content.ts';
import { listSiteFiles, readSiteFile } from './support/site.ts';
import { scrollToReadingLine } from '../support/scrolling.ts';
import { waitForSimulation } from '../support/wait-for-simulation.ts';
import { brokenLinks } from '../../hosting/support/links.ts';
import { readBuiltSite } from '../../hosting/support/site.ts';

// Run in one worker, so that these tests share a single build.
test.describe.configure({ mode: 'default' });

const postLinkName = /^Continue reading ?: Post \d+$/;

test('A tag with many posts is paginated, and each post appears exactly once @desktop', async ({
  page,
}) => {
  await page.goto('/tags/scc/');
  const titles: string[] = [];
  for (let pageNumber = 1; ; pageNumber += 1) {
    await expect(page.getByText(`Page ${pageNumber} of 3`, { exact: true })).toBeVisible();
    titles.push(...(await page.getByRole('link', { name: postLinkName }).allInnerTexts()));
    const older = page.getByRole('link', { name: 'Older articles' });
    if ((await older.count()) === 0) break;
    await older.click();
    await expect(page).toHaveURL(new RegExp(`/tags/scc/${pageNumber + 1}/$`));
  }
  expect(new Set(titles).size).toBe(POST_COUNT);
  expect(titles).toHaveLength(POST_COUNT);
  await page.getByRole('link', { name: 'Newer articles' }).click();
  await page.getByRole('link', { name: 'Newer articles' }).click();
  await expect(page).toHaveURL(/\/tags\/scc\/$/);

  await page.goto('/tags/clustering/2/');
  await expect(page).toHaveTitle(/^Articles tagged Clustering, page 2 ·/);
  await expect(page.getByText('Page 2 of 2', { exact: true })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Older articles' })).toHaveCount(0);
});

test('An alias URL redirects to its article, which has copy buttons on code and links to older and newer articles @desktop', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/2001/post-7/');
  await expect(page).toHaveURL(/\/articles\/post-7\/$/);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Post 7');

  await page.getByRole('button', { name: 'Copy code' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toBe('title: Post 7 # as in the file');
  await expect(page.locator('pre .tk-comment')).toHaveText('# as in the file');

  const adjacentLinks = page.getByRole('navigation', { name: 'Next and previous articles' });
  await expect(adjacentLinks.getByRole('listitem')).toHaveText([
    /^\s*Older article/,
    /^\s*Newer article/,
  ]);
  const olderTitle = await adjacentLinks.getByRole('link').first().innerText();
  await adjacentLinks.getByRole('link').first().click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(olderTitle);
});

test('An Arabic article is laid out right to left, except for its code @desktop', async ({
  page,
}) => {
  await page.goto(`/articles/post-${ARABIC_POST_NUMBER}/`);
  const main = page.getByRole('main');
  const heading = main.getByRole('heading', { name: 'أولًا' });
  const item = main.getByRole('article').getByRole('listitem').filter({ hasText: 'أولًا' });
  for (const element of [heading, item]) await expect(element).toHaveCSS('direction', 'rtl');
  await expect(main.locator('pre')).toHaveCSS('direction', 'ltr');
});

test('An article with one custom scenario has its sources after the text and a playable simulation @desktop', async ({
  page,
}) => {
  await page.goto('/articles/one-cluster/');
  await waitForSimulation(page, 'two-and-a-share');
  const topOf = (text: string | RegExp): Promise<number> =>
    page
      .getByText(text)
      .first()
      .evaluate((element) => element.getBoundingClientRect().top);
  // Folded text need not have a position.
  await page.locator('details.fold').evaluate((sources) => sources.setAttribute('open', ''));
  expect(await topOf('This is the source.')).toBeGreaterThan(await topOf(/^One of them/));
  await page.locator('[data-start]').first().click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('With SITE_URL set, page metadata, the sitemap and the feeds use absolute URLs @desktop', async ({
  page,
  ownerSite,
}) => {
  const { folder } = ownerSite;
  const pages = listSiteFiles(folder).filter((file) => file.endsWith('/index.html'));
  const indexedPages = pages.filter(
    (file) =>
      !file.startsWith('/embed/') && !readSiteFile(file, folder).includes('http-equiv="refresh"'),
  );
  for (const file of indexedPages) {
    const html = readSiteFile(file, folder);
    const address = siteUrl + file.replace('index.html', '');
    expect(html, file).toContain(`<link rel="canonical" href="${address}">`);
    expect(html, file).toMatch(/property="og:image" content="https:\/\/example\.org\/blog\/.*png"/);
    expect(html, file).not.toContain(' style="');
  }
  const locations = [...readSiteFile('/sitemap.xml', folder).matchAll(/<loc>([^<]*)<\/loc>/g)];
  expect(locations.map(([, location]) => location)).toEqual(
    indexedPages.map((file) => siteUrl + file.replace('index.html', '')).sort(),
  );
  expect(readSiteFile('/robots.txt', folder)).toContain(`Sitemap: ${siteUrl}/sitemap.xml`);
  expect(readSiteFile('/feed.xml', folder)).toContain(`xml:base="${siteUrl}/"`);

  await page.goto('/404.html');
  const links = await page.evaluate(
    (xml) => {
      const document = new DOMParser().parseFromString(xml, 'application/xml');
      return [...document.querySelectorAll('rss[version="2.0"] item > link')].map(
        ({ textContent }) => textContent,
      );
    },
    readSiteFile('/rss.xml', folder),
  );
  expect(links.length).toBeGreaterThanOrEqual(POST_COUNT);
  expect(links).toContain(`${siteUrl}/articles/post-7/`);
});

test('Content from the first release still builds, and its scenarios replace the built-in ones in articles but not on other pages @desktop', ({
  ownerSite,
}) => {
  const site = readBuiltSite(ownerSite.folder);
  expect(brokenLinks(site, '/blog/')).toEqual([]);
  const titleOf = (address: string): string | undefined =>
    site.pages.find((page) => page.address === address)?.tree.querySelector('title')?.text;
  expect(titleOf('/embed/scc-two-nodes/')).toBe(`Two nodes, one array · ${SITE_NAME}`);
  expect(titleOf('/embed/built-in/scc-two-nodes/')).toBe(
    `Two-node cluster with shared storage · ${SITE_NAME}`,
  );
  expect(site.files.get('/which-one/index.html')).toContain(
    'playground/#design=all-faults-scc;run=',
  );
});

test('The owner’s name, logo, links and About page come from the content folder @desktop', async ({
  page,
  ownerSite,
}) => {
  await page.goto('/articles/single-copy-clusters/');
  const header = page.locator('.site-header');
  await expect(header.locator('.brand')).toHaveText(SITE_NAME);
  await expect(header.locator('img')).toHaveJSProperty('naturalWidth', 84);
  await expect(page.locator('.site-footer a').last()).toHaveAttribute(
    'href',
    'https://contact.example/',
  );

  for (const width of [320, 600, 960, 1200, 1500]) {
    await page.setViewportSize({ width, height: 900 });
    for (const control of await header.locator('a:visible, button:visible').all())
      await expect(control, `${width} px`).toBeInViewport({ ratio: 1 });
  }
  await header.getByRole('link', { name: 'About the author' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('About Kim');
  await expect(header.locator('[aria-current="page"]')).toHaveText('About the author');
  await expect(page.getByRole('img', { name: 'A dot' })).not.toHaveJSProperty('naturalWidth', 0);

  await header.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('searchbox').fill('bees');
  await expect(page.getByRole('dialog').getByRole('link').first()).toHaveAttribute(
    'href',
    /\/about\//,
  );

  const read = (path: string): string => readSiteFile(path, ownerSite.folder);
  expect(read('sitemap.xml')).toContain(`${siteUrl}/about/`);
  for (const list of ['feed.xml', 'rss.xml', 'archive/index.html'])
    expect(read(list)).not.toContain('About Kim');
  expect(read('articles/post-1/index.html')).toContain('By Kim Akers · ');
  expect(read('articles/post-1/index.html')).toContain('{"@type":"Person","name":"Kim Akers"}');
});

test('A hidden section has no link in the header, footer or home page, but keeps its URL @desktop', async ({
  page,
}) => {
  await page.goto('/');
  for (const area of ['.site-header', '.site-footer', '.tool-cards'])
    await expect(page.locator(`${area} a[href$="playground/"]`).first()).toBeAttached();
  for (const path of ['symptoms/', 'which-one/']) {
    await expect(page.locator(`a[href$="${path}"]`)).toHaveCount(0);
    await expect(await page.request.get(`/${path}`)).toBeOK();
  }
});

test('A step without a code block has both Simulate and output, with the owner’s names @desktop', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1000, height: 800 });
  await page.goto('/articles/york/');
  await expect(page.locator('.command-output')).toContainText('LEEDS-MBX01 <Active>');
  const figure = page.locator('[data-widget="walkthrough"]');
  await expect(figure).toHaveAttribute('data-ready', 'true');
  await page.locator('.simulate').click();
  await expect(figure.locator('[data-command]')).toHaveAttribute('data-command', 'after');
  await expect(figure.locator('.disk-array')).toBeInViewport({ ratio: 0.99 });
});

test('The years chart takes the stage after its quiz, or as soon as the quiz is answered @desktop', async ({
  page,
}) => {
  await page.goto('/articles/years-quiz/');
  const chart = page.locator('[data-widget="years"]');
  const quiz = page.locator('.years-quiz');
  await scrollToReadingLine(page.locator('.scene:has(#years) > .scene-text > p').first());
  await expect(chart).toBeVisible();
  await scrollToReadingLine(quiz);
  await expect(chart).toBeHidden();
  await quiz.getByRole('radio').first().press('Space');
  await expect(chart).toBeVisible();
  await scrollToReadingLine(quiz.locator('[data-feedback]:visible'));
  await expect(chart).toBeVisible();
});

test.describe('Without JavaScript', () => {
  test.use({ javaScriptEnabled: false, expectedErrors: [/^failed: \S+\.js csp$/] });

  test('the years quiz gives feedback on the selected answer @desktop', async ({ page }) => {
    await page.goto('/articles/years-quiz/');
    const feedback = page.locator('.years-quiz [data-feedback]:visible');
    await expect(feedback).toHaveCount(0);
    await page.locator('.years-quiz label:not(.correct) input').first().check();
    await expect(feedback).toHaveText(/^Incorrect\./);
    await page.locator('.years-quiz .correct input').check();
    await expect(feedback).toHaveText(/^Correct\./);
  });
});

test.describe('Typed content', () => {
  // A browser that shows an image by itself asks the host for its default icon.
  test.use({ expectedErrors: [/404.*\/favicon\.ico$/] });

  for (const path of TYPED_PAGES) {
    test(`Screenshots, commands and tables are usable in ${path} @desktop`, async ({
      page,
      context,
    }) => {
      await context.grantPermissions(['clipboard-read', 'clipboard-write']);
      await page.goto(path);
      const text = page.locator('.prose');
      const link = (name: string) => text.getByRole('link', { name, exact: true });

      await test.step('a small image has no link, and an author’s link is kept', async () => {
        await expect(text.locator('img')).toHaveCount(5);
        await expect(link('Small')).toHaveCount(0);
        await expect(link('Linked')).toHaveAttribute('href', /\/archive\/$/);
        await expect(text.locator('figure figcaption')).toHaveText('The console');
      });

      await test.step('a wide image and a link to an image open the full-size file', async () => {
        const widths = { Wide: 1920, Public: 1400, Thumbnail: 1920, 'the full screenshot': 1500 };
        for (const [name, width] of Object.entries(widths)) {
          await link(name).click();
          await expect(page.locator('body > img'), name).toHaveJSProperty('naturalWidth', width);
          await page.goBack();
        }
      });

      await test.step('the Copy button removes the prompts and keeps every line', async () => {
        await page.getByRole('button', { name: 'Copy code' }).click();
        await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
        expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
          '$server = "NODE1"\nGet-ClusterNode $server | Where-Object Id -lt 2\n\nName  State',
        );
      });

      await test.step('every column of a wide table is printed', async () => {
        await page.setViewportSize({ width: 680, height: 900 });
        await page.emulateMedia({ media: 'print' });
        const overflows = await text
          .locator('.table')
          .evaluateAll((tables) => tables.map((table) => table.scrollWidth - table.clientWidth));
        expect(overflows).toEqual([0, 0, 0]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(680);
      });
    });
  }
});

test('The Markdown export links to the page instead of an unpublished image path @desktop', async ({
  request,
}) => {
  const markdown = await (await request.get('articles/typed-mdx/index.md')).text();
  expect(markdown).toContain('[the full screenshot](./)');
  expect(markdown).not.toContain('images/');
});
