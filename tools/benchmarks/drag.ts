// Measures the work for each step of a drag of the plug or in a concept figure. run.ts starts this script.
import { join } from 'node:path';
import { chromium, type Locator, type Page } from '@playwright/test';
import { startStaticServer } from '../../src/cli/serve/static-server.ts';
import { projectRoot } from '../../src/cli/tools/run-tool.ts';
import { buildSite } from '../compare-with-commit/build-site.ts';
import { ensureBrowser } from '../programs/ensure-browser.ts';
import { medianOf } from './measure.ts';
import { printHeading, printMeasurement } from './print.ts';

const FIGURES = [
  ['plug', ''],
  ['designs', 'articles/single-copy-clusters/#one-failure'],
  ['uptime', 'articles/high-availability-fundamentals/#uptime-strip'],
  ['recovery', 'articles/high-availability-fundamentals/#recovery-timeline'],
  ['one-change', 'articles/local-continuous-replication/#one-change'],
  ['dumpster', 'articles/local-continuous-replication/#dumpster'],
  ['sequence', 'articles/single-copy-clusters/#scc-arbitration'],
] as const;
const MOVES_PER_SWEEP = 20;
const SWEEPS = 4;

/** Runs in the page. Records the time from each input until its frame has been painted. */
function recordUpdateTimes(type: string): number[] {
  const times: number[] = [];
  const onInput = (): void => {
    const start = performance.now();
    requestAnimationFrame(() => {
      // A message that is posted during a frame arrives after its style, layout and paint.
      const { port1, port2 } = new MessageChannel();
      port1.addEventListener('message', () => times.push(performance.now() - start));
      port1.start();
      port2.postMessage(null);
    });
  };
  window.addEventListener(type, onInput, { capture: true });
  return times;
}

async function measureDrag(page: Page, slider: Locator): Promise<number[]> {
  await slider.hover();
  const box = await slider.boundingBox();
  if (!box) throw new Error('the slider is not visible');
  const times = await page.evaluateHandle(recordUpdateTimes, 'input');
  await page.mouse.down();
  for (let sweep = 0; sweep < SWEEPS; sweep += 1)
    await page.mouse.move(box.x + (sweep % 2) * box.width, box.y + box.height / 2, {
      steps: MOVES_PER_SWEEP,
    });
  await page.mouse.up();
  return (await times.jsonValue()).toSorted((a, b) => a - b);
}

/** Pulls the plug and keeps moving it, while the failover plays. */
async function measurePlug(page: Page): Promise<number[]> {
  const plug = page.locator('[data-ready="true"] [data-plug]').first();
  await plug.hover();
  const box = await plug.boundingBox();
  if (!box) throw new Error('the plug is not visible');
  const times = await page.evaluateHandle(recordUpdateTimes, 'pointermove');
  await page.mouse.down();
  for (let sweep = 0; sweep < SWEEPS; sweep += 1)
    await page.mouse.move(box.x + (sweep % 2 ? 0.8 : 1.5) * box.width, box.y + box.height / 2, {
      steps: MOVES_PER_SWEEP,
    });
  await page.mouse.up();
  await page.locator('[data-plug="out"]').waitFor();
  return (await times.jsonValue()).toSorted((a, b) => a - b);
}

/** Measures a figure that has buttons instead of a slider. */
async function measureClicks(page: Page, buttons: Locator): Promise<number[]> {
  await buttons.first().hover();
  const times = await page.evaluateHandle(recordUpdateTimes, 'click');
  for (let sweep = 0; sweep < SWEEPS; sweep += 1)
    for (const button of await buttons.all()) await button.click();
  return (await times.jsonValue()).toSorted((a, b) => a - b);
}

const folder =
  process.argv[2] === 'true' ? await buildSite(projectRoot) : join(projectRoot, 'dist');
const port = Number(process.env['SITE_PORT'] ?? 4340);
const site = await startStaticServer({ folder, host: '127.0.0.1', port, attempts: 100 });
const browser = await chromium.launch({
  executablePath: await ensureBrowser(),
  args: ['--disable-gpu'],
});
for (const rate of [1, 4]) {
  printHeading(`Dragging, from input to painted frame (1440×900, CPU slowed ${rate}×)`);
  for (const [kind, path] of FIGURES) {
    const page = await browser.newPage({
      viewport: { width: 1440, height: 900 },
      serviceWorkers: 'block',
    });
    await page.goto(site + path, { waitUntil: 'networkidle' });
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate });
    const figure = page.locator(`[data-figure="${kind}"] [data-ready="true"]`);
    const times =
      kind === 'plug'
        ? await measurePlug(page)
        : kind === 'designs'
          ? await measureClicks(page, figure.locator('.segments button'))
          : await measureDrag(page, figure.locator('[type="range"]').first());
    printMeasurement(
      `${kind}, median of ${times.length} updates`,
      medianOf(times),
      'ms',
      'one frame is 16.7 ms',
    );
    printMeasurement(
      `${kind}, 95th percentile`,
      times[Math.floor(times.length * 0.95)] ?? Number.NaN,
      'ms',
    );
    await page.close();
  }
}
await browser.close();
// The static server would keep the process running.
process.exit(0);
