// Builds a site with an author's own components, and serves it under /blog/.
import { DOCUMENTED_ISLAND, exampleIn } from '../../authoring/support/own-island.ts';
import { BUILD_TIMEOUT_MS, buildSiteWith } from '../pages/support/build.ts';
import { expectDocumentedIslandToRun } from '../support/own-island.ts';
import { expect, test as base } from './support/site.ts';

const content = {
  ...DOCUMENTED_ISLAND,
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

const test = base.extend({
  builtFolder: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads a fixture's dependencies from the pattern.
    async ({}, use) => {
      const { folder, remove } = await buildSiteWith(content);
      await use(folder);
      remove();
    },
    { scope: 'test', timeout: BUILD_TIMEOUT_MS },
  ],
});
test.use({
  setup: { server: 'ours', path: '/blog/' },
  expectedErrors: [/ERR_(?:CONNECTION|EMPTY_RESPONSE|FAILED)/],
});

test('An author’s islands work under a base path @desktop', async ({ page, site }) => {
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
      page.locator(selector).evaluate((one) => one.getBoundingClientRect().toJSON());
    const [stage, table] = [await edgesOf('.scene-figure'), await edgesOf('.with-stage ~ .wide')];
    expect(Math.round(table.top - stage.bottom)).toBeGreaterThanOrEqual(0);
  });

  await test.step('the manual’s example runs, and then runs offline', async () => {
    await page.evaluate(() => navigator.serviceWorker.ready);
    await expectDocumentedIslandToRun(page);
    const isStored = () => page.evaluate(async () => Boolean(await caches.match(location.href)));
    await expect.poll(isStored).toBe(true);
    await site.stop();
    await expectDocumentedIslandToRun(page);
  });
});
