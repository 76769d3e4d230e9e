// `pull-the-plug/astro` in an Astro site without any configuration for it.
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import manifest from '../../../package.json' with { type: 'json' };
import { buildFrame } from '../../../src/cli/package/build-frame.ts';
import { writeModules } from '../../../src/cli/package/build-library.ts';
import { handleStaticRequest } from '../../../src/cli/serve/request-handler.ts';
import { codeBlock, otherSitesGuide } from '../../package/support/guide.ts';
import { linkPackages } from '../support/build.ts';
import { expect, test } from '../support/test.ts';
import { HOST_REQUEST } from './support/host-page.ts';

const IMPORT = "import { Simulation, Do, Reading } from 'pull-the-plug/astro';";
const POWER_OFF = '<Do action="power-off NODE1">Fail</Do>';
const MOVE = '<Do action="move EXMBX NODE2">Move</Do>';
const OUTAGE = '<Reading of="outage" />';
const SIMULATION = '<Simulation scenario="scc-two-nodes" />';

const FILES = {
  'package.json': '{ "type": "module" }',
  'astro.config.mjs': "import mdx from '@astrojs/mdx'; export default { integrations: [mdx()] };",
  'src/scenarios/mine.yaml': codeBlock('yaml', otherSitesGuide),
  'src/pages/index.mdx': codeBlock('mdx', otherSitesGuide),
  // This component renders its content completely before it goes on.
  'src/Box.astro':
    "---\nconst html = await Astro.slots.render('default');\n---\n<div set:html={html} />",
  'src/pages/order.astro': `---\n${IMPORT}\nimport Box from '../Box.astro';\n---
<p>${MOVE} ${OUTAGE}</p><Box>${POWER_OFF} ${OUTAGE}</Box>${SIMULATION}`,
  'src/pages/sequential.astro': `---\n${IMPORT}\nimport Late from '../Late.astro';\n---\n<Late>${POWER_OFF}</Late>`,
  'src/Late.astro': `---\n${IMPORT}\nconst html = await Astro.slots.render('default');\n---\n<p set:html={html} />${SIMULATION}`,
  'src/pages/stray.mdx': `${IMPORT}\n\n${POWER_OFF}`,
};

async function createSite(root: string): Promise<void> {
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  linkPackages(join(root, 'node_modules'));
  const installed = join(root, 'node_modules', manifest.name);
  const sources = manifest.files.filter((path) => path !== 'dist' && path !== 'lib');
  for (const path of globSync(['package.json', ...sources]))
    cpSync(path, join(installed, path), { recursive: true });
  await writeModules(join(installed, 'lib'));
  buildFrame('dist', join(installed, 'lib'));
}

test.use({ expectedErrors: [HOST_REQUEST], contextOptions: { reducedMotion: 'reduce' } });

test('The manual’s example builds in a bare Astro site, and plays @desktop', async ({
  page,
  browser,
}) => {
  const root = mkdtempSync(join(tmpdir(), 'my blog '));
  await createSite(root);
  const options = { cwd: root, reject: false, env: { ASTRO_TELEMETRY_DISABLED: '1' } };
  const build = await execa(
    process.execPath,
    ['node_modules/astro/bin/astro.mjs', 'build'],
    options,
  );
  expect(build.stderr.match(/\/\w+\/: <.*?>/g), build.stderr).toEqual([
    '/stray/: <Do action="power-off NODE1">',
  ]);
  expect(build.exitCode, 'a button without a simulation fails the build').toBe(1);

  const server = createServer(
    (request, response) => void handleStaticRequest(join(root, 'dist'), request, response),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const site = `http://localhost:${(server.address() as AddressInfo).port}/`;

  await page.route('**/favicon.ico', (route) => route.fulfill());
  await page.goto(site);
  await page.getByRole('button', { name: 'pull the plug' }).click();
  const frame = page.frameLocator('iframe[src]');
  await expect(frame.locator('[data-simulation=mine]')).toHaveAttribute('data-owner', 'NODE2');
  const [outage] = /\d+/.exec(await page.locator('[data-reading]').innerText()) ?? [];
  await expect(frame.locator('.status')).toContainText(new RegExp(`${outage}\\ss`));

  const staticPage = await browser.newPage({ javaScriptEnabled: false });
  await test.step('Without JavaScript, there is a still and the key moments', async () => {
    await staticPage.goto(site);
    await expect(staticPage.frameLocator('iframe').locator('[data-server=NODE2]')).toBeVisible();
    await expect(staticPage.getByRole('listitem').first()).toBeVisible();
    await expect(staticPage.getByText('pull the plug')).toBeVisible();
    await expect(staticPage.getByRole('button')).toHaveCount(0);
  });
  await test.step('A reading waits for a later simulation, and follows its own button', async () => {
    await staticPage.goto(`${site}order/`);
    await expect(staticPage.locator('[data-reading]')).toHaveText([
      /^24\s/,
      new RegExp(`^${outage}\\s`),
    ]);
  });
  await staticPage.close();
  server.closeAllConnections();
  server.close();
  rmSync(root, { recursive: true });
});
