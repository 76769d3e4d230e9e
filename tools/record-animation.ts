// Records the home page's failover for the README. Run `npm run build` first.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Locator } from '@playwright/test';
import sharp from 'sharp';
import { startStaticServer } from '../src/cli/serve/static-server.ts';
import { projectRoot } from '../src/cli/tools/run-tool.ts';
import { ensureBrowser } from './programs/ensure-browser.ts';

const OUTPUT = 'docs/failover.gif';
const MAX_BYTES = 1_000_000;
const FRAME_MS = 100;
const REST_MS = 2_000;
const PULL_FRAMES = 8;
const PULL_PX_PER_FRAME = 6;
const ENDING_MS = 3_500;

function exitWithError(message: string): never {
  console.error(`record:animation: ${message}`);
  process.exit(1);
}

/** Advances the page's clock and CSS animations together, so the machine's speed does not matter. */
async function record(player: Locator, durationMs: number): Promise<Buffer[]> {
  const frames: Buffer[] = [];
  for (let time = 0; time < durationMs; time += FRAME_MS) {
    await player.page().clock.runFor(FRAME_MS);
    await player.evaluate((root, step) => {
      for (const animation of root.getAnimations({ subtree: true })) {
        animation.pause();
        animation.currentTime = Number(animation.currentTime) + step;
      }
    }, FRAME_MS);
    frames.push(await player.screenshot());
  }
  return frames;
}

/** Drags the first server's plug out of the wall. */
async function recordPull(player: Locator): Promise<Buffer[]> {
  const { mouse } = player.page();
  const plug = await player.locator('[data-plug] .plug-body').first().boundingBox();
  if (!plug) exitWithError('the home page shows no plug.');
  const x = plug.x + plug.width / 2;
  const y = plug.y + plug.height / 2;
  await mouse.move(x, y);
  await mouse.down();
  const frames: Buffer[] = [];
  for (let step = 1; step <= PULL_FRAMES; step += 1) {
    await mouse.move(x + step * PULL_PX_PER_FRAME, y);
    frames.push(...(await record(player, FRAME_MS)));
  }
  await mouse.up();
  return frames;
}

const folder = join(projectRoot, 'dist');
if (!existsSync(folder)) exitWithError('the site is not built. Run "npm run build" first.');

const browser = await chromium.launch({
  executablePath: await ensureBrowser(),
  args: ['--disable-gpu'],
});
const page = await browser.newPage({
  viewport: { width: 860, height: 900 },
  serviceWorkers: 'block',
});
await page.clock.install();
await page.goto(await startStaticServer({ folder, host: '127.0.0.1', port: 4340, attempts: 100 }));
const player = page.locator('[data-simulation][data-ready="true"]');
await player.waitFor();
await page.clock.pauseAt(Date.now() + 5_000);

const frames = await record(player, REST_MS);
frames.push(...(await recordPull(player)));
await page.mouse.move(0, 0);
do frames.push(...(await record(player, FRAME_MS)));
while ((await player.getAttribute('data-playing')) === 'true');
frames.push(...(await record(player, ENDING_MS)));
await browser.close();

const gif = await sharp(frames, { join: { animated: true } })
  .gif({
    delay: frames.map(() => FRAME_MS),
    dither: 0,
    interFrameMaxError: 4,
    interPaletteMaxError: 0,
  })
  .toBuffer();
if (gif.length > MAX_BYTES)
  exitWithError(
    `the result has ${gif.length} bytes, but the limit is ${MAX_BYTES}. Raise FRAME_MS.`,
  );
writeFileSync(join(projectRoot, OUTPUT), gif);
console.log(`Wrote ${OUTPUT}: ${frames.length} frames, ${gif.length} bytes.`);
// The static server would keep the process running.
process.exit(0);
