// Follows "Keep only what you need" in the manual, and serves the result under /blog/.
import { readdirSync, readFileSync } from 'node:fs';
import { parse } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readSiteFiles } from '#hosting';
import { brokenLinks } from '../../hosting/support/links.ts';
import { readBuiltSite } from '../../hosting/support/site.ts';
import { BUILD_TIMEOUT_MS, buildSiteWith, type BuiltSite } from '../support/build.ts';
import { loadPlayer } from '../support/player.ts';
import { pressTool } from '../support/tools.ts';
import { expect, test as base } from './support/site.ts';

/** The owner's articles. The fourth part of their series is a draft, like every supplied article. */
const PARTS = [
  `<Years scenarios="scc-two-nodes" caption="A chart." />

Read [part 4](/articles/part-4/). <span class="see-also">See [Compare designs](/which-one/).</span>`,
  '<Simulation scenario="lcr" caption="Two copies." />\n\n## Exercise\n\n<Exercise name="loose-cable" />',
  '<Simulation scenario="scc-two-nodes" caption="Two nodes." />\n\nNODE1 holds the <Term>quorum disk</Term>.',
  '<Simulation scenario="ccr" caption="Two nodes with two copies." />',
];
const KEPT = ['part-1', 'part-2', 'part-3'];
const WITHDRAWN_SERIES = 'modern-clusters';
const OMITTED_FOLDERS = [
  'playground',
  'which-one',
  'products',
  'symptoms',
  'authors',
  WITHDRAWN_SERIES,
];
/** Matches the files of those folders, and the scripts, tags and embedded pages of omitted subjects. */
const OMITTED_FILE = new RegExp(
  `${OMITTED_FOLDERS.join('|')}|troubleshoot|analysis|splitbrain|\\b(?:ag|ccr|dag|patch|scr)\\b(?!.*\\.js$)`,
  'i',
);

const projectPath = (path: string): string =>
  fileURLToPath(new URL(`../../../${path}`, import.meta.url));

function withDraftKey(path: string, text: string): string {
  if (path === `series/${WITHDRAWN_SERIES}.yaml`) return `${text}draft: true\n`;
  const isWithdrawn =
    /^articles\/.+\.mdx$/.test(path) && !text.includes(`series: ${WITHDRAWN_SERIES}`);
  return isWithdrawn ? text.replace('---', '---\ndraft: true') : text;
}

function reducedContent(): Record<string, string> {
  const guide = readFileSync(projectPath('docs/site/setting-up.md'), 'utf8');
  return {
    ...Object.fromEntries(
      readSiteFiles(projectPath('content')).map(({ path, bytes }) => [
        `content/${path}`,
        withDraftKey(path, String(bytes)),
      ]),
    ),
    ...Object.fromEntries(
      PARTS.map((text, index) => [
        `content/articles/part-${index + 1}.mdx`,
        `---\ntitle: Part\ndescription: A part.\ndate: 2001-01-01\nseries: own\npart: ${index + 1}\ndraft: ${index >= KEPT.length}\n---\n\n${text}\n`,
      ]),
    ),
    'content/series/own.yaml': `title: Own\ndescription: A series.\nparts:\n${'  - { title: Part, description: A part. }\n'.repeat(PARTS.length)}`,
    'content/site.yaml': /omit: \[.*\]/.exec(guide)?.[0] ?? '',
  };
}

const test = base.extend<{ build: BuiltSite }>({
  build: [
    // oxlint-disable-next-line no-empty-pattern
    async ({}, use) => {
      const build = await buildSiteWith(reducedContent(), {
        SITE_URL: 'https://example.org/blog/',
      });
      await use(build);
      build.remove();
    },
    { scope: 'test', timeout: BUILD_TIMEOUT_MS },
  ],
  builtFolder: ({ build }, use) => use(build.folder),
});
test.use({ setup: { server: 'ours', path: '/blog/' } });

function expectNothingOmitted({ folder, log }: BuiltSite): void {
  const site = readBuiltSite(folder);
  expect(brokenLinks(site, '/blog/')).toEqual([]);
  const paths = [...site.files.keys()];
  const articles = paths.flatMap((path) => /^\/articles\/(.+)\/index\.html$/.exec(path)?.[1] ?? []);
  expect(articles).toEqual(KEPT);
  expect(paths.filter((path) => OMITTED_FILE.test(path))).toEqual([]);

  const withdrawn = [
    'part-4',
    ...readdirSync(projectPath('content/articles')).map((name) => parse(name).name),
  ];
  const omittedUrl = new RegExp(`(?:${[...OMITTED_FOLDERS, ...withdrawn].join('|')})/`);
  const urlsIn = (text: string): string[] =>
    text.replaceAll(/https?:\/\/(?!example\.org)[^\s"]+/g, '').match(omittedUrl) ?? [];
  // The shared scripts have code for every section, whether or not a page runs it.
  for (const [path, text] of site.files)
    if (!/^\/(?:assets|embed)\//.test(path)) expect(urlsIn(text), path).toEqual([]);

  const idsAt = (path: string): string[] =>
    site.pages
      .filter(({ address }) => address === path)
      .flatMap(({ tree }) => tree.querySelectorAll('[id]').map(({ id }) => id));
  expect(idsAt('/glossary/')).toContain('quorum-disk');
  expect(idsAt('/glossary/')).not.toContain('dac-mode');
  expect(idsAt('/parameters/')).toContain('copyDurationPerLog');
  expect(idsAt('/parameters/')).not.toContain('leaseTimeout');
  expect(log).toMatch(/\.mdx:\d+: \/articles\/part-4\//);
}

test('An owner publishes only three articles @desktop', async ({ page, build }) => {
  await test.step('no file is about an omitted subject, or links to one', () =>
    expectNothingOmitted(build));

  await test.step('the series has three parts, and the menu has no tools', async () => {
    await page.goto('./');
    await expect(page.locator('.series-path > li')).toHaveCount(KEPT.length);
    await expect(page.locator('.tool-cards')).toHaveCount(0);
    await expect(page.getByRole('banner')).not.toContainText(/Playground|Compare|Troubleshoot/);
    await page.goto('articles/part-3/');
    await expect(page.locator('.eyebrow')).toContainText('3 of 3');
    await expect(page.locator('.next-part')).toHaveCount(0);
  });

  await test.step('a simulation can be embedded, but not opened in the playground', async () => {
    const { root: player } = await loadPlayer(page, 'articles/part-3/');
    await pressTool(player, 'Share');
    await expect(player.locator('.embed-code')).toBeVisible();
    await expect(player.locator('.share-links > a')).toHaveCount(0);
  });

  await test.step('an exercise’s review has no replay', async () => {
    await page.goto('articles/part-2/#exercise-the-database-will-not-mount-1=activate;review');
    await expect(page.locator('.exercise-links')).toBeVisible();
    await expect(page.locator('.exercise-links [href*=playground]')).toHaveCount(0);
  });

  await test.step('a failure in the yearly chart has no link', async () => {
    await page.goto('articles/part-1/#years');
    await expect(page.locator('.year-timeline [role=img]').first()).toBeAttached();
    await expect(page.locator('.year-timeline [href]')).toHaveCount(0);
  });

  await test.step('search leads only to published pages', async () => {
    await page.getByRole('button', { name: 'Search' }).click();
    await page.getByRole('searchbox').fill('zebra');
    const results = page.getByRole('dialog', { name: 'Search' }).getByRole('link');
    await expect(results).toHaveText([/All articles/, /Glossary/]);
  });
});
