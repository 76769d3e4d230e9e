// Builds a site with an author's own components and other additions, and serves it under /blog/.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { readSiteFiles } from '#hosting';
import { readRecord, unrecorded } from '../../../src/hosting/published-files.mjs';
import { DOCUMENTED_ISLAND, exampleIn } from '../../authoring/support/own-island.ts';
import { BUILD_TIMEOUT_MS, buildSiteWith, type BuiltSite } from '../support/build.ts';
import { expectDocumentedIslandToRun } from '../support/own-island.ts';
import { ownerAdditions, UNPUBLISHED_CONTENT } from './support/owner-additions.ts';
import { expect, test as base } from './support/site.ts';

const content = {
  ...DOCUMENTED_ISLAND,
  ...UNPUBLISHED_CONTENT,
  'content/scenarios/unused.yaml': 'title: Unused\nversion: 1\nextends: scc-base',
  'content/articles/plain.mdx': exampleIn('README.md', 'mdx'),
  'content/articles/short.mdx': `${exampleIn('README.md', 'mdx')}\n<Designs caption="Designs." />`,
  'content/articles/styled/meter.css': '.my-meter { border-radius: 7px }',
  'content/articles/styled/Meter.jsx': `import { useState } from 'preact/hooks';
import './meter.css';
export default function Meter() {
  const [width, setWidth] = useState(100);
  return <button class="my-meter" style={{ width }} onClick={() => setWidth(200)}>Grow</button>;
}`,
  'content/articles/styled/index.mdx': `---
title: Styled
description: Its island has the name of a built-in component.
date: 2020-01-01
---

import Simulation from './Meter.jsx';

export const Box = ({ children }) => <aside>{children}</aside>;

{frontmatter.title} has {1 + 1} parts.

<Simulation client:load />

<Box>
  <Box>Nested</Box>
</Box>

<script>{\`document.body.dataset.owner = 'ran';\`}</script>
`,
};

const test = base.extend<{ otherSite: string; build: BuiltSite }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from the pattern.
  async otherSite({}, use) {
    const server = createServer(({ url }, response) =>
      response.end(url === '/video' ? 'Playing' : 'document.body.dataset.analytics = "ran";'),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    server.close();
  },
  build: [
    async ({ otherSite }, use) => {
      const build = await buildSiteWith({ ...content, ...ownerAdditions(otherSite) });
      await use(build);
      build.remove();
    },
    { scope: 'test', timeout: BUILD_TIMEOUT_MS },
  ],
  builtFolder: ({ build }, use) => use(build.folder),
});
test.use({
  setup: { server: 'ours', path: '/blog/' },
  expectedErrors: [
    /ERR_(?:CONNECTION|EMPTY_RESPONSE|FAILED)|^request off the site: .*\/(?:video|analytics\.js)$/,
  ],
});

test('An author’s additions work under a base path @desktop', async ({
  page,
  site,
  build,
  otherSite,
}) => {
  const read = async (path: string) => (await page.request.get(path)).text();

  await test.step('an imported name wins, and its styles and the owner’s script apply', async () => {
    await page.goto('articles/styled/');
    const meter = page.locator('.prose > astro-island:not([ssr]) .my-meter');
    await expect(meter).toHaveCSS('border-radius', '7px');
    await expect(meter).toHaveCSS('width', '100px');
    await meter.press('Enter');
    await expect(meter).toHaveCSS('width', '200px');
    await expect(page.locator('aside aside')).toHaveText('Nested');
    await expect(page.locator('body')).toHaveAttribute('data-owner', 'ran');
  });

  await test.step('the Markdown version has the values of expressions', async () => {
    expect(await read('articles/styled/index.md')).toContain('Styled has 2 parts.');
  });

  await test.step('another article gets none of the code, styles or policy', async () => {
    expect(await read('articles/plain/')).not.toMatch(/my-meter|PowerOff|own-figure|unsafe-hashes/);
  });

  await test.step('a wide table starts below the stage, however short the text is', async () => {
    await page.goto('articles/short/');
    const edgesOf = (selector: string) =>
      page.locator(selector).evaluate((element) => element.getBoundingClientRect().toJSON());
    const stage = await edgesOf('.scene-figure');
    const table = await edgesOf('.with-stage ~ .wide');
    expect(Math.round(table.top - stage.bottom)).toBeGreaterThanOrEqual(0);
  });

  await test.step('the build keeps an integration’s output', async () => {
    expect(await read('added.txt')).toBe('Added');
    expect(await read('_headers')).not.toContain(otherSite);
  });

  await test.step('nothing of an unpublished article is built, but an unused scenario is', () => {
    const files = readSiteFiles(build.folder);
    const leaks = files.filter(({ path, bytes }) =>
      /thornby|customer-(?:outage|night)|articles\/customer/i.test(path + bytes.toString()),
    );
    expect(leaks.map(({ path }) => path)).toEqual([]);
    expect(files.map(({ path }) => path)).toContain('embed/unused/index.html');
  });

  await test.step('the build tells a deployment which scripts are the author’s', () => {
    const paths = readSiteFiles(build.folder).map(({ path }) => path);
    const program = unrecorded(paths, readRecord(build.folder), 'authored:');
    const authored = paths.filter((path) => path.endsWith('.js') && !program.includes(path));
    expect(authored.map((path) => path.split('.')[0])).toEqual(
      ['Field', 'Meter', 'PowerOff', 'library'].map((name) => `assets/${name}`),
    );
  });

  await test.step('the owner’s accessibility page replaces the built-in one', async () => {
    expect(await read('accessibility/')).toContain('id="our-audit"');
  });

  await test.step('a plugin’s styles stay, and the article’s own do not', async () => {
    for (const path of ['articles/formula/', 'articles/media/']) {
      await page.goto(path);
      await expect(page.locator('.formula')).toHaveCSS('top', '3px');
      await expect(page.locator('.mine')).toHaveCSS('top', 'auto');
    }
  });

  await test.step('the site’s own audio and the allowed sources load', async () => {
    await expect(page.locator('audio[controls]')).toHaveJSProperty('duration', 1);
    await expect(page.frameLocator('iframe[allowfullscreen]').locator('body')).toHaveText(
      'Playing',
    );
    await expect(page.locator('body')).toHaveAttribute('data-analytics', 'ran');
    await expect(page.locator('.site-footer')).not.toContainText('tracking');
  });

  await test.step('a link has the accent colour, and a link to a draft is text', async () => {
    await expect(page.getByText('a library')).toHaveCSS('color', 'rgb(122, 47, 160)');
    expect(await read('articles/media/')).not.toContain('hidden/');
    expect(await read('articles/media/index.md')).toContain('See a draft, twice, and');
  });

  await test.step('a large library is stored only when its article is opened', async () => {
    const hasLibrary = () =>
      page.evaluate(async () => {
        await navigator.serviceWorker.ready;
        const stored = (await caches.keys()).map(async (name) => (await caches.open(name)).keys());
        return (await Promise.all(stored))
          .flat()
          .some(({ url }) => url.includes('assets/library.'));
      });
    expect(await hasLibrary()).toBe(false);
    await page.goto('articles/library/');
    await expect.poll(hasLibrary).toBe(true);
  });

  await test.step('client-only islands have unique IDs, and their images load', async () => {
    const fields = page.locator('.field');
    await expect(fields).toHaveCount(2);
    expect(new Set(await fields.evaluateAll((all) => all.map(({ id }) => id))).size).toBe(2);
    for (const image of await fields.locator('img').all())
      await expect(image).not.toHaveJSProperty('naturalWidth', 0);
  });

  await test.step('the manual’s example runs, and then runs offline', async () => {
    await page.evaluate(() => navigator.serviceWorker.ready);
    await expectDocumentedIslandToRun(page);
    const isStored = () => page.evaluate(async () => Boolean(await caches.match(location.href)));
    await expect.poll(isStored).toBe(true);
    await site.stop();
    await expectDocumentedIslandToRun(page);
  });

  await test.step('the large library loads offline', async () => {
    await page.goto('articles/library/');
    const button = page.locator('.field button').first();
    await button.press('Enter');
    await expect(button).toHaveText('1000000');
  });
});
