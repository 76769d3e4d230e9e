// Compares how quickly an article starts in this checkout and in an earlier commit.
// Usage: npm run bench -- page-load [--against COMMIT]
import { chromium } from '@playwright/test';
import { startStaticServer } from '../../../src/cli/serve/static-server.ts';
import { projectRoot } from '../../../src/cli/tools/run-tool.ts';
import { buildSite } from '../../compare-with-commit/build-site.ts';
import { extractCommit } from '../../compare-with-commit/extract-commit.ts';
import { findProgram, installPrograms } from '../../test-runner/programs/find-program.ts';
import { medianOf } from '../measure.ts';
import { printHeading, printMeasurement } from '../print.ts';
import { measurePageLoad } from './measure-page.ts';
import type { PageLoad } from './measure-page.ts';

const ARTICLE = 'articles/single-copy-clusters/';
const ROUNDS = 7;

const METRICS: readonly (readonly [keyof PageLoad, label: string, unit: string])[] = [
  ['actionsReady', 'time until inline actions work', 'ms'],
  ['blockingTime', 'total blocking time', 'ms'],
  ['clickResponse', 'time from the first click to the new state', 'ms'],
  ['heapMegabytes', 'JavaScript heap', 'MB'],
  ['elements', 'elements', ''],
];

async function articleUrlOf(tree: string): Promise<string> {
  const folder = await buildSite(tree);
  const site = await startStaticServer({ folder, host: '127.0.0.1', port: 4340, attempts: 100 });
  return new URL(ARTICLE, site).href;
}

const commit = process.argv[2] ?? 'HEAD';
const baseline = extractCommit(commit);
if (baseline === undefined) {
  console.error(`bench: Git does not know the commit "${commit}". Name one from "git log".`);
  process.exit(2);
}
const earlierUrl = await articleUrlOf(baseline);
const currentUrl = await articleUrlOf(projectRoot);
await installPrograms('chromium');
const program = findProgram('chromium');
const browser = await chromium.launch({
  ...(program.type === 'found' && { executablePath: program.path }),
  args: ['--disable-gpu'],
});
const earlier: PageLoad[] = [];
const current: PageLoad[] = [];
// The builds alternate, so that other activity on the machine affects both equally.
for (let round = 0; round < ROUNDS; round += 1) {
  earlier.push(await measurePageLoad(browser, earlierUrl));
  current.push(await measurePageLoad(browser, currentUrl));
}
await browser.close();

printHeading(`Loading /${ARTICLE} at 1440×900 with the CPU slowed 4× (medians of ${ROUNDS})`);
for (const [name, label, unit] of METRICS) {
  const before = medianOf(earlier.map((load) => load[name]));
  const now = medianOf(current.map((load) => load[name]));
  const percentage = Math.round((100 * now) / before);
  printMeasurement(
    label,
    now,
    unit,
    `${percentage}% of ${commit} (${Number(before.toPrecision(3))})`,
  );
}
// The static servers would keep the process running.
process.exit(0);
