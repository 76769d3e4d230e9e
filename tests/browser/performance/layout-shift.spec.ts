// Loads pages as a slow connection would. The HTML arrives in small pieces and the browser paints
// after each, so the result does not depend on the speed of the machine. The fonts arrive last.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { expect, test as base, type Page } from '@playwright/test';
import { handleStaticRequest } from '../../../src/cli/serve/request-handler.ts';

const SITE_FOLDER = resolve('dist');
const PIECE_LENGTH = 4_000;
const PATHS = [
  '/',
  '/articles/high-availability-fundamentals/',
  '/articles/local-continuous-replication/',
  '/articles/single-copy-clusters/',
];

interface SlowSite {
  readonly origin: string;
  /** The response to the request for the page. The test writes its body. */
  readonly pageResponse: Promise<ServerResponse>;
  readonly releaseFonts: () => void;
}

interface LayoutShift extends PerformanceEntry {
  readonly value: number;
  readonly sources: readonly { node: Node | null; previousRect: DOMRect; currentRect: DOMRect }[];
}

const test = base.extend<{ slowSite: SlowSite }>({
  // Headless Chromium on Linux rounds each letter's width to whole pixels, which changes the line breaks.
  launchOptions: ({ launchOptions }, use) =>
    use({ ...launchOptions, args: [...(launchOptions.args ?? []), '--font-render-hinting=none'] }),
  async slowSite({ page }, use) {
    const pageResponse = Promise.withResolvers<ServerResponse>();
    const fonts = Promise.withResolvers<void>();
    const server = createServer((request, response) => {
      const sendFile = () => void handleStaticRequest(SITE_FOLDER, request, response);
      if (request.url?.endsWith('/')) {
        response.writeHead(200, { 'Content-Type': 'text/html; charset=utf-8' }).flushHeaders();
        pageResponse.resolve(response);
      } else if (request.url?.endsWith('.woff2')) void fonts.promise.then(sendFile);
      else sendFile();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    await use({ origin, pageResponse: pageResponse.promise, releaseFonts: fonts.resolve });
    await page.close();
    server.close().closeAllConnections();
  },
});

/** A whole introduction would fit in one piece, so it is also cut at each sentence. */
function piecesOf(body: string): readonly string[] {
  const figureStart = body.indexOf('<figure');
  const parts = [...body.slice(0, figureStart).split(/(?<=\. )/), body.slice(figureStart)];
  return parts.flatMap((part) => part.match(new RegExp(`.{1,${PIECE_LENGTH}}`, 'gsu')) ?? []);
}

function waitForPaint(page: Page): Promise<void> {
  return page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
  });
}

/** Returns every layout shift since navigation, with the elements that moved. */
function layoutShiftsOf(page: Page): Promise<{ value: number; moved: string[] }[]> {
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: 'layout-shift', buffered: true });
    return (observer.takeRecords() as LayoutShift[]).map(({ value, sources }) => ({
      value,
      moved: sources.map(({ node, previousRect: from, currentRect: to }) => {
        const name =
          node instanceof Element ? [node.localName, ...node.classList].join('.') : 'text';
        return `${name} by ${Math.round(to.x - from.x)}, ${Math.round(to.y - from.y)} px`;
      }),
    }));
  });
}

for (const device of ['@phone', '@desktop']) {
  for (const path of PATHS) {
    test(`${path} shifts by less than 0.02 with slow HTML and late fonts ${device}`, async ({
      page,
      slowSite,
    }) => {
      const html = readFileSync(join(SITE_FOLDER, path, 'index.html'), 'utf8');
      const navigation = page.goto(slowSite.origin + path, { waitUntil: 'commit' });
      const response = await slowSite.pageResponse;
      // The browser paints nothing until the body starts.
      const bodyStart = html.indexOf('<body');
      response.write(html.slice(0, bodyStart));
      await navigation;
      for (const piece of piecesOf(html.slice(bodyStart))) {
        response.write(piece);
        await waitForPaint(page);
      }
      response.end();
      await page.waitForLoadState('domcontentloaded');
      await expect(page.locator('[data-ready="true"]').first()).toBeAttached();
      slowSite.releaseFonts();
      await page.waitForLoadState('load');
      await page.evaluate(async () => {
        await document.fonts.ready;
      });
      await waitForPaint(page);

      const shifts = await layoutShiftsOf(page);
      const total = shifts.reduce((sum, { value }) => sum + value, 0);
      test.info().annotations.push({ type: 'layout shift', description: total.toFixed(4) });
      expect(total, JSON.stringify(shifts)).toBeLessThan(0.02);
    });
  }
}
