// Tests hosts that do not add a trailing slash to URLs, which would break relative links.
import { ARTICLE, expectFailover } from './support/article.ts';
import { expect, test, type HostingSetup } from './support/site.ts';

const setups: readonly HostingSetup[] = ['/', '/a/b/'].flatMap((path) => [
  { server: 'a host that ignores trailing slashes', path },
  { server: 'a host that removes trailing slashes', path },
]);

for (const setup of setups) {
  // Only the setup most likely to break runs outside the deep suite: a base path on a host that removes
  // trailing slashes.
  const deepTag = setup.path === '/' || setup.server.includes('ignores') ? '@deep' : '';
  test.describe(`on ${setup.server}, at ${setup.path} @desktop ${deepTag}`, () => {
    // Two errors are expected. The host redirects the service worker's request for the home page to
    // a URL without a slash. The favicon request can fail when the test navigates away.
    test.use({
      setup,
      expectedErrors: [/^request off the site: .*\/a\/b$|favicon\.svg net::ERR_FAILED$/],
    });

    test('an article opened without a trailing slash has a working simulation and links @deep', async ({
      page,
      site,
    }) => {
      const section = '#second-simulation';
      await page.goto(`${ARTICLE.slice(0, -1)}?from=search${section}`);
      await expect(page).toHaveURL(`${site.address}${ARTICLE}?from=search${section}`);
      await expect(page.locator(section)).toBeInViewport();

      await expectFailover(page);

      await page.getByRole('link', { name: 'Glossary' }).first().click();
      await expect(page).toHaveURL(`${site.address}glossary/`);
      await page.goBack();
      await expect(page).toHaveURL(`${site.address}${ARTICLE}?from=search${section}`);
    });

    test('an old URL without a trailing slash redirects to the new URL', async ({ page, site }) => {
      await page.goto('tag/block-layout');
      await expect(page).toHaveURL(`${site.address}tags/block-layout/`);
    });
  });
}
