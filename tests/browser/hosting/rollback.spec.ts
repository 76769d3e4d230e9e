// Cloudflare sends the headers of `assets/` with a 404 too, so a browser can cache it for a year.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { handleStaticRequest } from '../../../src/cli/serve/request-handler.ts';
import { cacheRules } from '../../../src/hosting/headers.ts';
import { FIXTURE_SITE_FOLDER } from '../support/fixtures.ts';
import { ARTICLE } from './support/article.ts';
import { expect, test as base } from '../support/test.ts';

const test = base.extend<{ missing: Set<string> }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from the pattern.
  missing: ({}, use) => use(new Set()),
  async baseURL({ missing }, use) {
    const server = createServer((request, response) => {
      if (missing.has(/^\/assets\/(\w+)/.exec(request.url ?? '')?.[1] ?? ''))
        response.writeHead(404, { 'Cache-Control': cacheRules.immutable }).end();
      else void handleStaticRequest(FIXTURE_SITE_FOLDER, request, response);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    server.closeAllConnections();
    server.close();
  },
});
test.use({ serviceWorkers: 'allow', expectedErrors: [/assets\/|404/] });

for (const [script, path] of [
  ['player', ARTICLE],
  ['embed', 'embed/scc-two-nodes/'],
] as const)
  test(`a simulation runs once a rollback has restored the ${script} script @desktop`, async ({
    page,
    missing,
  }) => {
    missing.add(script);
    await page.goto(path);
    await expect(page.getByRole('alert').first()).toBeAttached();
    await page.waitForLoadState('networkidle');
    missing.clear();
    await page.reload();
    await expect(page.locator('[data-simulation]').first()).toHaveAttribute('data-ready', 'true');
  });

test('the playground’s analysis runs once a rollback has restored its worker @desktop', async ({
  page,
  missing,
}) => {
  missing.add('analysis');
  await page.goto('playground/');
  await page.waitForLoadState('networkidle');
  missing.clear();
  await page.reload();
  await expect(page.locator('[data-fault][data-outcome]').first()).toBeAttached();
});

test('offline reading works once a rollback has restored a script @desktop', async ({
  page,
  missing,
}) => {
  missing.add('player');
  await page.goto('robots.txt');
  const cacheTheError = (url: string) =>
    page.evaluate(async (each) => (await fetch(each)).text(), url);
  const html = await (await page.request.get(ARTICLE)).text();
  await cacheTheError(/assets\/player\.[\w-]+\.js/.exec(html)?.[0] ?? '');
  missing.clear();
  const install = () =>
    page.evaluate(async () => (await navigator.serviceWorker.register('sw.js')).active?.state);
  await expect.poll(install, { timeout: 120_000 }).toBe('activated');
});
