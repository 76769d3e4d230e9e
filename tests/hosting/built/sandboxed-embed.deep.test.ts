// Plays an embedded page in a sandboxed iframe on another origin, in each browser engine and on each kind of host.
import { appendFileSync, cpSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startStaticServer } from '../../../src/cli/serve/static-server.ts';
import { pathOf, startServer, type HostingSetup } from '../../browser/hosting/support/serve.ts';
import {
  chromiumLaunchConfig,
  firefoxLaunchConfig,
  runPageInBrowser,
  webKitLaunchConfig,
  type BrowserLaunchConfig,
} from '../../engines/support/browser.ts';
import { findWebKit } from '../../engines/support/webkit.ts';
import { codeBlock, otherSitesGuide } from '../../package/support/guide.ts';
import { findFreePort } from '../../support/free-port.ts';
import { dist } from '../support/dist.ts';

const PAGE = 'embed/scc-two-nodes/';

/** The project's own server sends the same headers as `_headers`. */
const setups: readonly HostingSetup[] = (
  ['ours', 'nginx', 'apache', 'a host with the documented policy'] as const
).flatMap((server) => ['/', '/a/b/'].map((path) => ({ server, path })));

/** No other page can reach into the sandbox, so this is appended to the embedded page's script. */
const READER_SCRIPT = `
;(async () => {
  const until = async (selector) => {
    while (!document.querySelector(selector)) await new Promise((resolve) => setTimeout(resolve, 50));
    return document.querySelector(selector);
  };
  (await until('[data-ready="true"] [data-plug][data-part="NODE1"]')).click();
  await until('[data-service="down"]');
  const slider = await until('input[type="range"]');
  slider.value = slider.max;
  slider.dispatchEvent(new InputEvent('input', { bubbles: true }));
  const { owner } = (await until('[data-simulation][data-service="online"]')).dataset;
  parent.postMessage(owner, '*');
})();`;

const hostPage = (urls: readonly string[]): string => `<!doctype html><title>Elsewhere</title>
<iframe sandbox="allow-scripts" width="900" height="700"></iframe>
<script type="module">
  const results = [];
  for (const url of ${JSON.stringify(urls)}) {
    document.querySelector('iframe').src = url;
    results.push(await new Promise((resolve) => {
      onmessage = ({ origin, data }) => resolve({ origin, owner: data });
      setTimeout(resolve, 40_000, 'timed out');
    }));
  }
  fetch('/answer', { method: 'POST', body: JSON.stringify(results) });
</script>`;

const urls: string[] = [];
const cleanUps: (() => Promise<void>)[] = [];

beforeAll(async () => {
  const [script = ''] = globSync('assets/embed.*.js', { cwd: dist });
  for (const setup of setups) {
    const root = mkdtempSync(join(tmpdir(), 'site-'));
    const folder = join(root, 'served', setup.path);
    for (const path of ['index.html', PAGE, script])
      cpSync(join(dist, path), join(folder, path), { recursive: true });
    appendFileSync(join(folder, script), READER_SCRIPT);
    const { origin, stop } = await startServer(setup, join(root, 'served'), root);
    cleanUps.push(() => stop().then(() => rmSync(root, { recursive: true })));
    urls.push(origin + setup.path + PAGE);
  }
});

afterAll(() => Promise.all(cleanUps.map((cleanUp) => cleanUp())));

const browsers: [string, BrowserLaunchConfig][] = [
  ['Chromium', chromiumLaunchConfig(pathOf('chromium'))],
  ['Firefox', firefoxLaunchConfig(pathOf('firefox'))],
];
const webKit = findWebKit();
if (webKit !== undefined) browsers.push(['WebKit', webKitLaunchConfig(webKit)]);

test.each(browsers)('a failover plays in a sandboxed iframe in %s', async (_, browser) => {
  const answer = await runPageInBrowser(browser, () => ['text/html', hostPage(urls)], 400_000);
  const results = JSON.parse(answer) as readonly unknown[];
  expect(setups.map((setup, index) => ({ ...setup, result: results[index] }))).toEqual(
    setups.map((setup) => ({ ...setup, result: { origin: 'null', owner: 'NODE2' } })),
  );
});

const pageWithElements = (site: string): string => `<!doctype html><title>Elsewhere</title>
${codeBlock('html', otherSitesGuide).replaceAll('https://example.org/', site)}
<script type="module">
  const states = [];
  document.addEventListener('cluster-change', ({ detail: { service, owner } }) => {
    states.push(service + ' ' + owner);
    if (states.at(-1) === 'online NODE2')
      fetch('/answer', { method: 'POST', body: JSON.stringify(states) });
  });
  document.querySelector('cluster-do').click();
</script>`;

test.each(browsers)('a button in a plain page plays a failover in %s', async (_, browser) => {
  const server = { folder: dist, host: '127.0.0.1', port: await findFreePort(), attempts: 1 };
  const page = pageWithElements(await startStaticServer(server));
  const answer = await runPageInBrowser(browser, () => ['text/html', page], 400_000);
  expect(JSON.parse(answer)).toContain('down NODE1');
});
