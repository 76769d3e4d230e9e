import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { projectRoot } from '../../../src/cli/tools/run-tool.ts';
import { ensureBrowser } from '../../programs/ensure-browser.ts';
import type { Comparison } from '../first-difference.ts';
import { imageDifference } from './image-difference.ts';
import type { PageStates } from './page-states.ts';
import { takeScreenshots } from './take-screenshots.ts';

const OUTPUT_FOLDER = join(projectRoot, 'reports', 'screenshots');

/** Describes how two screenshots differ, if they do, and saves them. */
function reportDifference(
  name: string,
  before: Buffer | undefined,
  after: Buffer | undefined,
): string[] {
  if (!before || !after) return [`${name}: ${after ? 'added' : 'removed'}`];
  const difference = imageDifference(before, after);
  if (!difference) return [];
  for (const [suffix, image] of Object.entries({ before, after, diff: difference.image }))
    if (image) writeFileSync(join(OUTPUT_FOLDER, `${name}.${suffix}.png`), image);
  return [`${name}: ${difference.description}`];
}

/** Compares screenshots of two built sites. */
export async function compareScreenshots(
  baselineSite: string,
  currentSite: string,
  pages: readonly PageStates[],
): Promise<Comparison> {
  rmSync(OUTPUT_FOLDER, { recursive: true, force: true });
  mkdirSync(OUTPUT_FOLDER, { recursive: true });
  const browser = await chromium.launch({
    executablePath: await ensureBrowser(),
    // Partial redrawing makes the pixels depend on earlier frames.
    args: ['--disable-gpu', '--disable-partial-raster', '--disable-lcd-text'],
  });
  const differences: string[] = [];
  const failures: string[] = [];
  let count = 0;
  try {
    for (const states of pages) {
      const [before, after] = await Promise.all([
        takeScreenshots(browser, baselineSite, states),
        takeScreenshots(browser, currentSite, states),
      ]);
      failures.push(...before.failures, ...after.failures);
      for (const name of new Set([...before.images.keys(), ...after.images.keys()])) {
        count += 1;
        differences.push(
          ...reportDifference(name, before.images.get(name), after.images.get(name)),
        );
      }
    }
  } finally {
    await browser.close();
  }
  const location = differences.length > 0 ? ` See ${OUTPUT_FOLDER}.` : '';
  const summary = `${count} screenshots compared, ${differences.length} differ.${location}`;
  return { summary, differences: [...differences, ...failures] };
}
