// Loads an embedded page as a slow phone would.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import type { Browser } from '@playwright/test';

export type EmbedResults = Record<'firstPaint' | 'usable' | 'blockingTime', number>;

/** Lighthouse's slow 4G. */
const NETWORK = {
  offline: false,
  latency: 150,
  downloadThroughput: 200_000,
  uploadThroughput: 94_000,
};

/** Serves pages and scripts with Brotli, like a CDN. Returns the site's URL. */
export async function serveCompressed(folder: string): Promise<string> {
  const bodies = new Map<string, Buffer>();
  const server = createServer(({ url = '' }, response) => {
    const isPage = url.endsWith('/');
    const read = (): Buffer => readFileSync(join(folder, url, isPage ? 'index.html' : ''));
    response.setHeader('Content-Type', isPage ? 'text/html' : 'text/javascript');
    response.setHeader('Content-Encoding', 'br');
    response.end(bodies.getOrInsertComputed(url, () => brotliCompressSync(read())));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

function watchLoad(): Promise<EmbedResults> {
  let blockingTime = 0;
  new PerformanceObserver((list) => {
    for (const { duration } of list.getEntries()) blockingTime += duration - 50;
  }).observe({ type: 'longtask' });
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      observer.disconnect();
      const usable = performance.now();
      const firstPaint = performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0;
      setTimeout(() => resolve({ firstPaint, usable, blockingTime }), 1_000);
    });
    observer.observe(document, { attributeFilter: ['data-ready'], subtree: true });
  });
}

export async function measureEmbed(browser: Browser, url: string): Promise<EmbedResults> {
  // The first request makes the server compress the files.
  await using warmUp = await browser.newPage();
  await warmUp.goto(url);
  await warmUp.goto('about:blank');
  await using page = await browser.newPage({ viewport: { width: 390, height: 664 } });
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', NETWORK);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  await page.addInitScript(`window.results = (${watchLoad.toString()})()`);
  await page.goto(url);
  return await page.evaluate<EmbedResults>('window.results');
}
