import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { cuesOf, loadScenario, readingOf } from '#authoring';
import { HostPage } from '#authoring/other-sites';
import { resolveButtons } from '#authoring/other-sites/buttons';
import { planOf } from '#model';
import { tableOf } from './support/table.ts';

const root = mkdtempSync(join(tmpdir(), 'blog-'));
afterAll(() => rmSync(root, { recursive: true }));
mkdirSync(join(root, 'src/posts'), { recursive: true });
const scenarioThat = (expectation: string): string => `title: Mine
version: 1
extends: scc-base
try:
  - id: twice
    label: Two failures
    do: [0s power-off NODE1, 5m power-on NODE1, 20m hang NODE2]
    expect: [${expectation}]
`;
writeFileSync(join(root, 'src/posts/mine.yaml'), scenarioThat('{ at: 2m, owner: NODE2 }'));
writeFileSync(join(root, 'src/posts/false.yaml'), scenarioThat('{ at: 2m, owner: NODE1 }'));

type Written = readonly ['Simulation' | 'Do' | 'Reading', Record<string, string>];
const simulation = (scenario: string, more = {}): Written => ['Simulation', { scenario, ...more }];
const button = (action: string, more = {}): Written => ['Do', { action, ...more }];
const reading = (of: string, more = {}): Written => ['Reading', { of, ...more }];

/** Starts each group of tags together, as Astro does, and returns the readings. */
async function render(...groups: readonly (readonly Written[])[]): Promise<string[]> {
  const page = new HostPage(root, '/post/');
  const results = [];
  for (const group of groups) {
    const settled = Promise.all(group.map(async (tag) => page.settle(page.add(...tag))));
    settled.catch(() => {});
    results.push(settled);
    await Promise.resolve();
  }
  return (await Promise.all(results)).flat().filter((text) => text !== undefined);
}

const TWO_NODES = simulation('scc-two-nodes');
const MINE = simulation('src/posts/mine.yaml', { run: 'twice' });
const [FAIL, REPAIR, MOVE] = [
  button('power-off NODE1'),
  button('power-on NODE1'),
  button('move EXMBX NODE2'),
];
const OUTAGE = reading('outage');

test('buttons and readings mean what they mean in an article', async () => {
  const table =
    tableOf(`<Do action="power-off NODE1">a</Do> <Reading of="outage" /> <Reading of="owner" at="5s" />

<Do action="power-on NODE1">b</Do> <Reading of="owner" />

<Simulation scenario="faults-scc" run="power" caption="c" />`);
  const tagsOf = (name: string) => table.tags.filter(({ component }) => component === name);
  const tags = [FAIL, OUTAGE, reading('owner', { at: '5s' }), REPAIR, reading('owner')];
  expect(await render([...tags, simulation('faults-scc', { run: 'power' })])).toEqual(
    tagsOf('Reading').map((tag) => readingOf(tag, table).text),
  );
  expect(
    resolveButtons(planOf(loadScenario('faults-scc')), 'power', [FAIL[1], REPAIR[1]]),
  ).toMatchObject(tagsOf('Do').map((tag) => ({ play: cuesOf(tag, table)[0]?.play })));
});

test('a reading measures only the failure of the button before it', async () => {
  const [first, second, total] = await render([
    FAIL,
    OUTAGE,
    REPAIR,
    button('hang NODE2'),
    OUTAGE,
    reading('outage', { at: 'end' }),
    MINE,
  ]);
  expect([first]).toEqual(await render([FAIL, OUTAGE, TWO_NODES]));
  expect(second).toMatch(/^\d+ seconds$/);
  expect(total).toMatch(/minute/);
});

test('the tags of two posts stay apart if they name their simulations', async () => {
  const post = (id: string, [, { action = '' }]: Written): Written[] => [
    button(action, { simulation: id }),
    reading('outage', { simulation: id }),
    simulation('scc-two-nodes', { id }),
  ];
  expect(await render(post('a', FAIL), post('b', MOVE))).toEqual([
    ...(await render([FAIL, OUTAGE, TWO_NODES])),
    ...(await render([MOVE, OUTAGE, TWO_NODES])),
  ]);
});

test.each<[string, (readonly Written[])[], RegExp]>([
  [
    'two posts',
    [
      [FAIL, TWO_NODES],
      [OUTAGE, MINE],
    ],
    /simulation="scc-two-nodes" or simulation="mine"/,
  ],
  ['two posts with one scenario', [[FAIL, TWO_NODES], [TWO_NODES]], /id="…"/],
  [
    'a false expectation',
    [[simulation('src/posts/false.yaml')]],
    /^src\/posts\/false\.yaml:8:.*NODE1/,
  ],
  ['a path from the post', [[simulation('./mine.yaml')]], /scenario="src\/posts\/mine\.yaml"/],
  ['the name of a file', [[simulation('mine')]], /scenario="src\/posts\/mine\.yaml"/],
  ['a misspelt scenario', [[simulation('scc-two-node')]], /^\/post\/.*"scc-two-nodes"/],
  ['a misspelt attribute', [[button('power-off NODE1', { rnu: 'a' })]], /"rnu".*run/],
  ['a misspelt action', [[button('power-of NODE1'), TWO_NODES]], /<Do .*power-off/],
  ['a repair without its run', [[FAIL, REPAIR, simulation('faults-scc')]], /run="power"/],
  ['a reading before its button', [[OUTAGE, MOVE, TWO_NODES]], /<Reading .*run="…"/],
  [
    'a reading in a component of its own',
    [[MOVE, FAIL, TWO_NODES], [OUTAGE]],
    /<Reading .*run="…"/,
  ],
])('the build stops with the fix for %s', async (_name, groups, fix) => {
  await expect(render(...groups)).rejects.toThrow(fix);
});

test('a button that arrives after a reading has been printed must not change it', async () => {
  const page = new HostPage(root, '/post/');
  const whole = button('power-off NODE1', { run: 'twice' });
  await Promise.all([whole, reading('owner'), MINE].map((tag) => page.settle(page.add(...tag))));
  await expect(page.settle(page.add(...REPAIR))).rejects.toThrow(/<Reading of="owner">/);
});

test('a reading without a simulation fails only once the build is idle', async () => {
  let idle = 0;
  const spy = vi.spyOn(performance, 'eventLoopUtilization');
  spy.mockImplementation(() => ({ idle, active: 1e9, utilization: 1 }));
  onTestFinished(() => spy.mockRestore());
  const onError = vi.fn<(error: unknown) => void>();
  const rendered = render([OUTAGE]).catch(onError);
  await vi.waitUntil(() => spy.mock.calls.length > 2, { timeout: 60_000 });
  expect(onError).not.toHaveBeenCalled();
  idle = 60_000;
  await rendered;
  expect(String(onError.mock.calls[0])).toContain('add a <Simulation>');
});
