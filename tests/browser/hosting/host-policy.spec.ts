// A browser enforces both the host's Content-Security-Policy header and the page's own policy.
import { dist } from '../../hosting/support/dist.ts';
import { ARTICLE, expectFailover, playerIn } from './support/article.ts';
import { documentedPolicy } from './support/nginx.ts';
import { expect, test } from './support/site.ts';

test.describe('on a host that forbids inline scripts @desktop', () => {
  test.use({
    setup: { server: 'a host that forbids inline scripts', path: '/' },
    expectedErrors: [/Content Security Policy/],
  });

  test('the page shows a simulation that cannot start, and the console says why', async ({
    page,
  }) => {
    const violation = page.waitForEvent('console', (message) =>
      message.text().includes('script-src'),
    );
    await page.goto(ARTICLE);
    await violation;
    await expect(playerIn(page).root).toBeVisible();
    expect(await page.evaluate(() => customElements.get('astro-island'))).toBeUndefined();
  });
});

// A blocked resource is a console error, which fails the test.
test.describe('on a host with the policy from the hosting guide @desktop', () => {
  test.use({ setup: { server: 'a host with the documented policy', path: '/' } });

  test('a simulation runs', async ({ page, request, site }) => {
    const headers = (await request.get(ARTICLE)).headers();
    expect(headers['content-security-policy']).toBe(documentedPolicy(new URL(site.address).origin));
    await page.goto(ARTICLE);
    await expectFailover(page);
  });
});

test.describe('the log analyser on a host with the policy from the hosting guide @desktop', () => {
  test.use({
    setup: { server: 'a host with the documented policy', path: '/' },
    builtFolder: dist,
  });

  test('it reads a file in its worker', async ({ page }) => {
    await page.goto('symptoms/');
    await page.locator('input[type="file"]').setInputFiles({
      name: 'system.txt',
      mimeType: 'text/plain',
      buffer: Buffer.from('Event ID: 1135'),
    });
    await expect(page.locator('.matched-events #event-1135')).toBeVisible();
  });
});
