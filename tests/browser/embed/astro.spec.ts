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
import { expect } from '../support/test.ts';
import { HOST_REQUEST, test } from './support/host-page.ts';

const IMPORT = "import { Simulation, Do, Reading } from 'pull-the-plug/astro';";
const POWER_OFF = '<Do action="power-off NODE1">Fail</Do>';
const MOVE = '<Do action="move EXMBX NODE2">Move</Do>';
const OUTAGE = '<Reading of="outage" />';
const SIMULATION = '<Simulation scenario="scc-two-nodes" />';

const FILES = {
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
  'src/pages/early.mdx': `${IMPORT}\n\nIf you ${POWER_OFF}, mail stops for ${OUTAGE}.

Mail stops for only ${OUTAGE} if you ${MOVE}.\n\n${SIMULATION}`,
  'src/pages/posts.astro': `---\n${IMPORT}\n---
<article>${SIMULATION}</article><article><Reading of="owner" /></article>`,
  'src/slow.yaml': codeBlock('yaml', otherSitesGuide).replace(
    /\{ at: .*/,
    '{ outage: { atMost: 42s } }',
  ),
  'src/pages/slow.mdx': `${IMPORT}\n\n<Simulation scenario="src/slow.yaml" />`,
};

type Files = Readonly<Record<string, string>>;

/** Serves a site on its own origin, as its host or its CDN would. */
async function serve(root: string): Promise<AsyncDisposable & { url: string }> {
  const server = createServer((request, response) => {
    response.setHeader('Access-Control-Allow-Origin', '*');
    void handleStaticRequest(join(root, 'dist'), request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://localhost:${(server.address() as AddressInfo).port}/`,
    async [Symbol.asyncDispose]() {
      server.closeAllConnections();
      await server[Symbol.asyncDispose]();
    },
  };
}

async function buildSite(root: string, files: Files) {
  for (const [path, text] of Object.entries({ 'package.json': '{ "type": "module" }', ...files })) {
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
  const options = { cwd: root, reject: false, env: { ASTRO_TELEMETRY_DISABLED: '1' } };
  return execa(process.execPath, ['node_modules/astro/bin/astro.mjs', 'build'], options);
}

test.use({ expectedErrors: [HOST_REQUEST], contextOptions: { reducedMotion: 'reduce' } });

test('The manual’s example builds in a bare Astro site, and plays @desktop', async ({
  page,
  browser,
}) => {
  const root = mkdtempSync(join(tmpdir(), 'my blog '));
  const { stderr, exitCode } = await buildSite(root, FILES);
  expect(stderr.match(/\/\w+\/: <.*?>/g), stderr).toEqual([
    '/early/: <Reading of="outage">',
    '/posts/: <Reading of="owner">',
    '/stray/: <Do action="power-off NODE1">',
  ]);
  expect(exitCode, 'a misplaced tag fails the build').toBe(1);
  expect(stderr).toMatch(/src\/slow\.yaml:8:.*42s/);

  await using server = await serve(root);
  const site = server.url;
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
  rmSync(root, { recursive: true });
});

test.describe(() => {
  // The policy blocks the styles of the still, which then stays hidden.
  test.use({
    expectedErrors: [new RegExp(`${HOST_REQUEST.source}|inline style.* about:srcdoc$`, 's')],
  });

  test('With Astro’s security policy and a CDN, the frame plays for its own site alone @desktop', async ({
    page,
    openHostPage,
  }) => {
    const root = mkdtempSync(join(tmpdir(), 'my blog '));
    await using site = await serve(root);
    await using cdn = await serve(root);
    const directive = { resources: ["'self'", cdn.url] };
    const config = {
      build: { assetsPrefix: cdn.url },
      security: { csp: { scriptDirective: directive, styleDirective: directive } },
    };
    const { stderr, exitCode } = await buildSite(root, {
      'astro.config.mjs': `export default ${JSON.stringify(config)};`,
      'src/pages/index.astro': `---\n${IMPORT}\n---
<html><head><link rel="icon" href="data:," /></head>
<body><p>${POWER_OFF} <Do action="power-on NODE1">Repair</Do></p>${SIMULATION}</body></html>`,
    });
    expect(exitCode, stderr).toBe(0);

    await page.goto(site.url);
    await page.getByRole('button', { name: 'Repair' }).click();
    const simulation = page.locator('cluster-simulation');
    await expect(simulation).toHaveAttribute('owner', 'NODE2');
    expect((await page.locator('iframe[src]').boundingBox())?.width).toBeGreaterThan(900);
    const policy = page.frameLocator('iframe[src]').locator('meta[http-equiv]');
    await expect(policy).toHaveAttribute('content', /script-src(?: 'sha256-[^']+')+;/);

    const { url, player } = JSON.parse((await simulation.getAttribute('data-source')) ?? '') as {
      url: string;
      player: object;
    };
    const frame = await openHostPage(
      page,
      `<iframe src="${new URL(url, site.url).href}"></iframe>`,
    );
    await page.waitForLoadState();
    await frame.locator('body').evaluate((body) => {
      addEventListener('message', () => body.toggleAttribute('data-received', true));
    });
    const connect = { type: 'connect', player, buttons: [] };
    await page.evaluate((data) => frames[0]?.postMessage(data, '*'), connect);
    await expect(frame.locator('body')).toHaveAttribute('data-received');
    await expect(frame.locator('[data-embedded]')).toBeEmpty();

    await test.step('A frame that has left the site gets no scenario, and is not believed', async () => {
      const state = { service: 'down', owner: 'NODE9', phase: 'rest' };
      const report = JSON.stringify({ type: 'report', title: 'Other', state, buttons: [] });
      writeFileSync(
        join(root, 'dist', 'other.html'),
        `<script>received = []; onmessage = ({ data }) => received.push(data); parent.postMessage(${report}, '*')</script>`,
      );
      await page.goto(site.url);
      await expect(simulation).toHaveAttribute('ready');
      await page.locator('iframe[src]').evaluate(async (iframe: HTMLIFrameElement, other) => {
        const reported = new Promise((resolve) =>
          addEventListener('message', ({ data }) => data.title === 'Other' && resolve(null)),
        );
        const loaded = new Promise((resolve) => iframe.addEventListener('load', resolve));
        iframe.src = other;
        await Promise.all([reported, loaded]);
        iframe.contentWindow?.postMessage('last', '*');
      }, `${cdn.url}other.html`);
      const other = page.frame({ url: /other\.html$/ });
      await expect.poll(() => other?.evaluate('received')).toEqual(['last']);
      await expect(simulation).toHaveAttribute('owner', 'NODE1');
    });
    rmSync(root, { recursive: true });
  });
});
