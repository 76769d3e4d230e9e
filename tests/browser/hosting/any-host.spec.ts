// Tests an unmodified build on each kind of web server, at the root and under a base path.
import type { Page } from '@playwright/test';
import { ARTICLE, expectFailover } from './support/article.ts';
import { expect, test, type HostingSetup } from './support/site.ts';

const setups: readonly HostingSetup[] = [
  { server: 'ours', path: '/' },
  { server: 'ours', path: '/a/b/' },
  { server: 'python', path: '/' },
  { server: 'python', path: '/a/b/' },
  { server: 'nginx', path: '/' },
  { server: 'nginx', path: '/a/b/' },
  { server: 'apache', path: '/' },
  { server: 'apache', path: '/a/b/' },
];

/**
 * Only the most limited setup is tested outside the deep suite. All other tests use the built-in server,
 * and headers.spec.ts checks the nginx and Apache configurations.
 */
const isDefault = ({ server, path }: HostingSetup): boolean =>
  server === 'python' && path === '/a/b/';

/** Records console messages of every level and all requested URLs. */
function recordBrowserActivity(page: Page): {
  readonly consoleMessages: string[];
  readonly requestedUrls: string[];
} {
  const consoleMessages: string[] = [];
  const requestedUrls: string[] = [];
  page.context().on('console', (message) => consoleMessages.push(message.text()));
  page.context().on('request', (request) => requestedUrls.push(request.url()));
  return { consoleMessages, requestedUrls };
}

for (const setup of setups) {
  test.describe(`on ${setup.server} at ${setup.path} @desktop ${isDefault(setup) ? '' : '@deep'}`, () => {
    test.use({ setup });

    test('an article, its simulation and search work without any off-site request', async ({
      page,
      site,
    }) => {
      const { consoleMessages, requestedUrls } = recordBrowserActivity(page);
      await page.goto('./');
      await page.getByRole('main').locator(`a[href$="${ARTICLE}"]`).first().click();
      await expect(page).toHaveURL(site.address + ARTICLE);

      await expectFailover(page);

      const isFontLoaded = await page.evaluate(async () => {
        await document.fonts.ready;
        return document.fonts.check('400 16px "Reader Serif"', 'a');
      });
      expect(isFontLoaded, 'the body font is loaded').toBe(true);

      await page.getByRole('button', { name: 'Search' }).click();
      const dialog = page.getByRole('dialog', { name: 'Search' });
      await dialog.getByRole('searchbox').fill('second simulation');
      const firstResult = dialog.getByRole('link').first();
      await expect(firstResult).toContainText('Second simulation');
      await firstResult.click();
      await expect(page).toHaveURL(`${site.address}${ARTICLE}#second-simulation`);
      await expect(dialog).toBeHidden();
      expect(requestedUrls.filter((url) => !url.startsWith(site.address))).toEqual([]);
      expect(consoleMessages).toEqual([]);
    });

    test.describe('for a URL that does not exist', () => {
      // Expected errors: the 404 response itself, and the 404 page's requests to parent folders as
      // it searches for the site root.
      test.use({ expectedErrors: [/404|request off the site: .*search\.json/] });

      test('the 404 page has a working home link and search @deep', async ({ page, site }) => {
        const response = await page.goto('articles/nothing/here/');
        expect(response?.status()).toBe(404);
        // An unconfigured server shows its own error page, so open 404.html directly.
        const servesSite404Page =
          ['nginx', 'apache'].includes(setup.server) ||
          (setup.server === 'ours' && setup.path === '/');
        if (!servesSite404Page) await page.goto('404.html');
        const home = page.getByRole('link', { name: /home page/i });
        await expect(home).toHaveAttribute('href', new URL(site.address).pathname);
        await page.getByText('Repair the disk array').click();
        await expect(page.getByRole('img', { name: /240 of 240 users/ })).toBeVisible();
        // The page loads its scripts after the load event, once it has found the site's root.
        await page
          .locator('script[data-src]')
          .evaluateAll((scripts) =>
            Promise.all(scripts.map((script) => import(script.dataset['src'] ?? ''))),
          );
        await page.getByRole('button', { name: 'Search' }).click();
        await page.getByRole('searchbox').fill('simulation');
        await expect(page.getByRole('dialog').getByRole('link').first()).toBeVisible();
        await page.keyboard.press('Escape');
        await home.click();
        await expect(page).toHaveURL(site.address);
      });
    });
  });
}
