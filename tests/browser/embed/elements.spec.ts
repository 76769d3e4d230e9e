// `<cluster-simulation>` and `<cluster-do>` in a plain page on another origin.
import { brotliCompressSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { loadScenario } from '#authoring';
import { codeBlock, otherSitesGuide } from '../../package/support/guide.ts';
import { expect } from '../support/test.ts';
import { HOST_REQUEST, test } from './support/host-page.ts';

test.use({ expectedErrors: [HOST_REQUEST], contextOptions: { reducedMotion: 'reduce' } });

const HEADER_PX = 104;
const HEADER = `<header style="position:sticky;top:0;height:${HEADER_PX}px"></header>`;
const SPACER = '<div style="height:300px"></div>';

const exampleFor = (site = ''): string =>
  codeBlock('html', otherSitesGuide).replaceAll('https://example.org/', site);
const scriptOf = (site = ''): string => `<script src="${site}embed.js"></script>`;
const simulationIn = (page: Page) => page.locator('cluster-simulation');
const stateOf = (page: Page) =>
  page
    .frameLocator('iframe')
    .locator('.simulation')
    .evaluate(({ dataset }) => Object.fromEntries(Object.entries(dataset)));

test('The manual’s example plays a failure and its repair by keyboard, and moves no text @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  const frame = await openHostPage(page, `${exampleFor(baseURL)}<p>More text</p>`);
  await expect(simulationIn(page)).toHaveAttribute('ready');
  const shifts = await page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: 'layout-shift', buffered: true });
    return observer.takeRecords().length;
  });
  expect(shifts).toBe(0);

  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE2');
  // A reader's first action happens 1 ms after the scenario's start.
  const repair = loadScenario('scc-two-nodes').start + 1 + 600_000;
  const instant = async (): Promise<number> => Number((await stateOf(page))['instant']);
  expect(await instant(), 'the first button stops before the repair').toBeLessThan(repair);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect.poll(instant).toBeGreaterThan(repair);
  await expect(page.locator('[problem]')).toHaveCount(0);

  await test.step('The player follows the page’s theme', async () => {
    await expect(frame.locator(':root')).toHaveAttribute('data-theme', 'light');
    await page.addStyleTag({ content: 'body { color: #ddd; background: #111 }' });
    await expect(frame.locator(':root')).toHaveAttribute('data-theme', 'dark');
  });
  await test.step('The script is small, and browsers revalidate it', async () => {
    const response = await page.request.get('embed.js');
    expect(response.headers()['cache-control']).toBe('no-cache');
    expect(brotliCompressSync(await response.body()).length).toBeLessThan(6_000);
  });
});

test('The elements work in a page that requires Trusted Types @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  const policy = `<meta http-equiv="Content-Security-Policy" content="require-trusted-types-for 'script'">`;
  await openHostPage(page, policy + exampleFor(baseURL));
  await page.locator('cluster-do').first().click();
  await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE2');
  const isSlotted = await simulationIn(page).evaluate(
    ({ firstElementChild }) => firstElementChild?.assignedSlot instanceof HTMLSlotElement,
  );
  expect(isSlotted, 'the fallback link has its place').toBe(true);
});

test('On a phone, the player fits below a sticky header, and one tap returns to the sentence @phone', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const html = exampleFor(baseURL).replace('<p>', '<p style="width:7em">');
  const frame = await openHostPage(page, HEADER + SPACER + html + SPACER);
  const button = page.getByRole('button').first();
  expect(await button.evaluate((words) => words.getClientRects().length)).toBeGreaterThan(1);
  await page
    .locator('cluster-do')
    .first()
    .evaluate((words: HTMLElement) => words.click());
  await expect(frame.locator('[data-ending]')).toBeVisible();
  const box = await page.locator('iframe').boundingBox();
  expect(box?.y).toBeGreaterThanOrEqual(HEADER_PX);
  for (const part of ['.status', '[data-server=NODE2]', '.disk-array', '.playback'])
    await expect(frame.locator(part)).toBeInViewport({ ratio: 0.99 });

  await page.getByRole('button', { name: 'Back to the text' }).tap();
  await expect(page.locator('cluster-do').first()).toBeFocused();
  expect((await button.boundingBox())?.y).toBeGreaterThan(HEADER_PX);
});

test('A distant frame loads for a press, and shows its first frame until its script arrives @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  const script = Promise.withResolvers<void>();
  await page.route('**/assets/embed.*.js', (route) => script.promise.then(() => route.continue()));
  const far = '<div style="height:9000px"></div><cluster-simulation ';
  const frame = await openHostPage(page, exampleFor(baseURL).replace('<cluster-simulation ', far));
  await page.waitForLoadState();
  expect(page.frames().filter((each) => each.url().includes('/embed/'))).toEqual([]);
  await page.locator('cluster-do').first().click();
  await expect(page.locator('iframe')).toHaveCSS('opacity', '1');
  await expect(frame.locator('[data-server=NODE1]')).toBeVisible();
  await expect(page.getByRole('status')).not.toBeEmpty();
  script.resolve();
  await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE2');
  await expect(page.getByRole('status')).toBeEmpty();
});

test('If the frame’s page does not answer, the author’s fallback stays, and a press tries again @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  await page.clock.install();
  await page.route('**/embed/*/', (route) => route.fulfill({ body: 'Not found' }));
  await openHostPage(page, exampleFor(baseURL));
  await expect(async () => {
    await page.clock.fastForward(5_000);
    expect(await page.getByRole('status').textContent()).not.toBe('');
  }).toPass();
  await simulationIn(page).locator('> a').click({ trial: true });
  await expect(page.locator('iframe')).toHaveCSS('opacity', '0');
  await page.unrouteAll();
  await page.locator('cluster-do').first().click();
  await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE2');
});

test('Each mistake names its fix in place, as text @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  const button = (attributes: string): string => `<cluster-do ${attributes}>Words</cluster-do>`;
  const simulation = (name: string): string =>
    `<cluster-simulation scenario="${name}"></cluster-simulation>`;
  const mistakes = [
    [button('action="power-off NODE1" rnu="power"'), /"rnu".* run,/],
    [button('action="power-off NODE"'), /NODE1/],
    [button('action="power-on NODE1"'), /run="power"/],
    [button('action="power-off NODE1" run="<b>x</b>"'), /"<b>x<\/b>"/],
    [button('action="power-off NODE1" simulation="other"'), /id="other"/],
  ] as const;
  const posts = [
    mistakes.map(([html]) => html).join('') + simulation('faults-scc'),
    button('action="power-off NODE1"'),
    button('action="power-off NODE1"') + simulation('scc-two-node') + simulation('lrc'),
    '<cluster-simulation scenario="faults-scc" run="log-dsk"></cluster-simulation>',
  ];
  await openHostPage(
    page,
    scriptOf(baseURL) + posts.map((post) => `<article>${post}</article>`).join(''),
  );
  await expect(page.locator('[problem] > .problem')).toHaveText([
    ...mistakes.map(([, fix]) => fix),
    /add a <cluster-simulation>/,
    /simulation="…"/,
    /"scc-two-nodes"/,
    /"lrc"/,
    /"log-dsk".*"log-disk"/,
  ]);
});

test('The elements follow the changes that a script makes, under a strict style policy @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  const policy = `<meta http-equiv="Content-Security-Policy" content="style-src 'none'">`;
  const button = '<p>Now <cluster-do action="power-off NODE1">pull the plug</cluster-do>.</p>';
  const frame = await openHostPage(
    page,
    `${policy}${scriptOf(baseURL)}${button}<details><summary>Cluster</summary><div></div></details>`,
  );
  const setFigure = (html: string) =>
    page.locator('details > div').evaluate((figure, text) => (figure.innerHTML = text), html);
  const setAttribute = (name: string, value: string) =>
    simulationIn(page).evaluate((element, args) => element.setAttribute(...args), [
      name,
      value,
    ] as const);
  const problems = page.locator('[problem]');

  await test.step('A simulation that arrives late removes the button’s message', async () => {
    await expect(problems).toHaveCount(1);
    await setFigure(
      '<cluster-simulation scenario="scc-two-nodes" data-source="blog"></cluster-simulation>',
    );
    await expect(problems).toHaveCount(0);
  });
  await test.step('A press opens the <details> around it', async () => {
    await page.locator('cluster-do').click();
    await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE2');
    await expect(page.locator('iframe')).toBeInViewport({ ratio: 0.99 });
    expect((await page.locator('iframe').boundingBox())?.width).toBeGreaterThan(900);
  });
  await test.step('Another scenario replaces the player, and markup cannot choose its URL', async () => {
    const source = { url: '/other', player: { id: 'a', scenario: '{}' }, site: { url: '/other' } };
    await setAttribute('data-source', JSON.stringify(source));
    await setAttribute('scenario', 'ccr');
    await expect(frame.locator('.simulation')).toHaveAttribute('data-scenario', 'ccr');
    await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE1');
    await expect(simulationIn(page).getByRole('link')).toHaveAttribute('href', baseURL ?? '');
  });
  await test.step('The button notices that its simulation has gone', async () => {
    await setFigure('');
    await expect(problems).toHaveCount(1);
  });
});

test('The theme comes from the paragraphs on the player’s own background @desktop', async ({
  page,
  baseURL,
  openHostPage,
}) => {
  const styles =
    '<style>:not(.light) > body { background: #111; p { color: #eee } } aside { background: #fff }</style>';
  const note = `<aside><p style="color:#000">${'A long note. '.repeat(20)}</p></aside>`;
  const frame = await openHostPage(page, styles + note + exampleFor(baseURL));
  await expect(frame.locator(':root')).toHaveAttribute('data-theme', 'dark');
  await expect(page.locator('.below')).toHaveCSS('color', /^oklab\(0\.9/);
  await page.locator('html').evaluate((root) => root.classList.add('light'));
  await expect(frame.locator(':root')).toHaveAttribute('data-theme', 'light');
});

test.describe('The messages of an earlier deployment @desktop', () => {
  const CONNECT = { type: 'connect', run: 'power', buttons: [{ action: 'power-off NODE1' }] };
  const PRESS = { type: 'press', button: 0 };
  const report = (owner: string) => ({
    type: 'report',
    title: 'Two servers, one copy (SCC)',
    state: { service: 'online', owner, phase: owner === 'NODE1' ? 'rest' : 'done' },
    buttons: [{ isPlaying: false }],
  });

  test('play today’s page, if they come from its parent', async ({
    page,
    baseURL,
    openHostPage,
  }) => {
    const listener = '<script>onmessage = ({ data }) => (window.last = data)</script>';
    await openHostPage(page, `${listener}<iframe src="${baseURL}embed/faults-scc/"></iframe>`);
    await page.waitForLoadState();
    const send = (message: object) =>
      page.evaluate((data) => frames[0]?.postMessage(data, '*'), message);
    const last = () => page.evaluate('window.last');
    await send(CONNECT);
    await expect.poll(last).toMatchObject(report('NODE1'));
    await page.frames()[1]?.evaluate(async (data) => {
      postMessage(data, '*');
      await new Promise((resolve) => addEventListener('message', resolve));
    }, PRESS);
    expect(await stateOf(page)).toMatchObject({ owner: 'NODE1', phase: 'rest', service: 'online' });
    await send(PRESS);
    await expect.poll(last).toMatchObject(report('NODE2'));
  });

  test('work with today’s script, if they come from its frame', async ({
    page,
    baseURL,
    openHostPage,
  }) => {
    const body = `<script>onmessage = ({ data }) => {
      if (data.type === 'connect' && data.run === 'power' && data.buttons[0].action === 'power-off NODE1' && !window.isPressed)
        parent.postMessage(${JSON.stringify(report('NODE1'))}, '*');
      if (data.type === 'press' && data.button === 0)
        (window.isPressed = true), parent.postMessage(${JSON.stringify(report('NODE2'))}, '*');
    }</script>`;
    await page.route('**/embed/*/', (route) => route.fulfill({ body, contentType: 'text/html' }));
    await openHostPage(page, exampleFor(baseURL).replace(' scenario=', ' run="power" scenario='));
    await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE1');
    const owner = await simulationIn(page).evaluate(async (element, data) => {
      postMessage(data, '*');
      await new Promise((resolve) => addEventListener('message', resolve));
      return element.getAttribute('owner');
    }, report('NODE3'));
    expect(owner).toBe('NODE1');
    await page.locator('cluster-do').first().click();
    await expect(simulationIn(page)).toHaveAttribute('owner', 'NODE2');
  });
});
