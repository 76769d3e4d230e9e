import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { errors, type Browser, type Page } from '@playwright/test';
import type { PageStates } from './page-states.ts';

const devices = {
  desktop: { viewport: { width: 1440, height: 900 } },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
} as const;

/** The printable width of A4 paper, and the height of four sheets. */
const PAPER = { width: 673, height: 4_000 };
const SETTLE_INTERVAL_MS = 200;
const MAX_ATTEMPTS = 50;

/** The browser never connects to this origin, because every request is answered from a file. */
const ORIGIN = 'http://localhost';

const fileOf = (site: string, path: string): string =>
  join(site, path.replace(/(?<=^|\/)$/, 'index.html'));

async function serveFiles(page: Page, site: string): Promise<void> {
  await page.context().route('**', (route) => {
    const path = fileOf(site, decodeURIComponent(new URL(route.request().url()).pathname));
    if (!existsSync(path)) return route.fulfill({ status: 404 });
    if (!path.endsWith('.html')) return route.fulfill({ path });
    // Older commits have an optional font, which is used only if it loads quickly.
    const body = readFileSync(path, 'utf8').replaceAll(
      'font-display:optional',
      'font-display:block',
    );
    return route.fulfill({ body, contentType: 'text/html' });
  });
}

/** Runs in the browser. True if no visible part of the page is waiting for a script. */
function isReady(): boolean {
  // Printing does not hydrate an island.
  if (matchMedia('print').matches) return true;
  const waiting = document.querySelectorAll('[data-ready=false], [aria-busy=true], progress');
  return [...waiting].every((element) => {
    const { top, bottom } = element.getBoundingClientRect();
    return (
      bottom <= 0 || top >= innerHeight || !element.checkVisibility({ visibilityProperty: true })
    );
  });
}

/** Takes screenshots until the page is ready and two in a row are identical. */
async function stableScreenshot(page: Page): Promise<Buffer> {
  let previous: Buffer | undefined;
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
    await page.waitForFunction(isReady);
    const screenshot = await page.screenshot({ animations: 'disabled' });
    if (previous?.equals(screenshot)) return screenshot;
    previous = screenshot;
    await page.waitForTimeout(SETTLE_INTERVAL_MS);
  }
  throw new errors.TimeoutError('The page did not stop changing.');
}

/** Puts the page into each of its states in turn, and yields the state's name. */
async function* visitStates(
  page: Page,
  states: PageStates,
  prints: boolean,
): AsyncGenerator<string> {
  await page.goto(`${ORIGIN}/${states.path}`, { waitUntil: 'networkidle' });
  yield 'loaded';
  for (const [name, step] of Object.entries(states.steps ?? {})) {
    await step(page);
    yield name;
  }
  if (!states.hasVariants) return;
  await page.emulateMedia({ colorScheme: 'dark' });
  yield 'dark';
  if (!prints) return;
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize(PAPER);
  await page.evaluate(() => scrollTo(0, 0));
  yield 'print';
}

interface Screenshots {
  /** PNG files by name. There are none if the site does not have the page. */
  readonly images: ReadonlyMap<string, Buffer>;
  /** A message for each device on which a state could not be reached. */
  readonly failures: readonly string[];
}

/** Takes a screenshot of each state of one page of a built site, on a desktop and on a phone. */
export async function takeScreenshots(
  browser: Browser,
  site: string,
  states: PageStates,
): Promise<Screenshots> {
  const images = new Map<string, Buffer>();
  const failures: string[] = [];
  if (!existsSync(fileOf(site, states.path))) return { images, failures };
  for (const [device, options] of Object.entries(devices)) {
    const page = await browser.newPage({
      ...options,
      // With reduced motion, a run advances only when a step asks for it.
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
      // Changing the font rules invalidates their hash in the policy.
      bypassCSP: true,
    });
    try {
      await serveFiles(page, site);
      for await (const state of visitStates(page, states, device === 'desktop'))
        images.set(`${states.name}-${device}-${state}`, await stableScreenshot(page));
    } catch (error) {
      if (!(error instanceof errors.TimeoutError)) throw error;
      failures.push(`${states.name}-${device} in ${site}: ${error.message}`);
    } finally {
      await page.close();
    }
  }
  return { images, failures };
}
