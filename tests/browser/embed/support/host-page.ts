import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { FrameLocator, Page } from '@playwright/test';
import { test as base } from '../../support/test.ts';

/** `localhost` gives the host's page an origin of its own. */
export const HOST_REQUEST = /^request off the site: http:\/\/localhost:/;

interface EmbedFixtures {
  /** Opens a cross-origin page that contains `html` and returns its iframe. */
  openHostPage: (page: Page, html: string) => Promise<FrameLocator>;
}

export const test = base.extend<EmbedFixtures>({
  // oxlint-disable-next-line no-empty-pattern
  openHostPage: async ({}, use) => {
    let body = '';
    const server = createServer((_request, response) =>
      response.setHeader('Content-Type', 'text/html; charset=utf-8').end(body),
    );
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    await use(async (page, html) => {
      body = `<!doctype html><title>Elsewhere</title><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">${html}`;
      await page.goto(`http://localhost:${port}/`, { waitUntil: 'domcontentloaded' });
      return page.locator('iframe').first().contentFrame();
    });
    server.closeAllConnections();
    server.close();
  },
});
