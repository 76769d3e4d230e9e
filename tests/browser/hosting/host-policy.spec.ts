// A browser enforces both the host's Content-Security-Policy header and the page's own policy.
import { ARTICLE_PATH, openPlayer, PlayerDriver } from '../support/player.ts';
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
    await page.goto(ARTICLE_PATH);
    await violation;
    await expect(new PlayerDriver(page).root).toBeVisible();
    expect(await page.evaluate(() => customElements.get('astro-island'))).toBeUndefined();
  });
});

// A blocked resource is a console error, which fails the test.
test.describe('on a host with the policy from the hosting guide @desktop', () => {
  test.use({ setup: { server: 'a host with the documented policy', path: '/' } });

  test('a simulation runs, and the log analyser reads a file in its worker', async ({
    page,
    request,
    site,
  }) => {
    const headers = (await request.get(ARTICLE_PATH)).headers();
    expect(headers['content-security-policy']).toBe(documentedPolicy(new URL(site.address).origin));
    const player = await openPlayer(page);
    await player.actionLink('power-off NODE1').first().click();
    await player.setPlaybackSpeed(30);
    await player.expectState({ service: 'online', owner: 'NODE2' });

    await page.goto('symptoms/');
    await page.locator('input[type="file"]').setInputFiles({
      name: 'system.txt',
      mimeType: 'text/plain',
      buffer: Buffer.from('Event ID: 1135'),
    });
    await expect(page.locator('.matched-events #event-1135')).toBeVisible();
  });
});
