import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  checkContent,
  checkExpectations,
  formatProblem,
  loadScenario,
  runTry,
  slugOf,
} from '#authoring';
import { planOf } from '#model';
import { createContentFile, type ContentKind } from '../../src/cli/new/create-content.ts';

let root = '';

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'content-'));
  mkdirSync(join(root, 'content/articles'), { recursive: true });
});

afterEach(() => {
  rmSync(root, { recursive: true, force: true });
});

const runCommand = (kind: ContentKind, ...args: readonly string[]) =>
  createContentFile(kind, args, {
    root,
    day: '2026-12-01',
    tag: 'SCC',
    category: 'Exchange Server',
  });

test.each([
  ["What's the quorum for?", 'whats-the-quorum-for'],
  ['Über Köpfe – & mehr', 'uber-kopfe-mehr'],
  ['One two three four five six seven eight nine', 'one-two-three-four-five-six-seven-eight'],
  ['???', ''],
])('the title "%s" gets the slug "%s"', (title, slug) => {
  expect(slugOf(title)).toBe(slug);
});

test('a new article is a valid draft with the given title and date', () => {
  const { code, output, errorOutput } = runCommand('article', "NODE1's: last day");
  expect([code, errorOutput]).toEqual([0, '']);
  const text = readFileSync(join(root, 'content/articles/node1s-last-day.mdx'), 'utf8');
  expect(text).toContain("title: 'NODE1''s: last day'\n");
  expect(text).toContain('\ndate: 2026-12-01\n');
  expect(text).toContain('\ndraft: true\n');
  expect(checkContent({ root }).map(formatProblem)).toEqual([]);
  for (const step of ['npm run dev', '/articles/node1s-last-day/', 'npm run check:content']) {
    expect(output).toContain(step);
  }
});

test('a new scenario runs and meets its expectations', () => {
  const { code, output } = runCommand('scenario', 'Two nodes, one cable');
  expect(code).toBe(0);
  expect(output).toContain('<Simulation scenario="two-nodes-one-cable" caption="…" />');
  const scenario = loadScenario('two-nodes-one-cable', { root });
  const [scriptedRun] = scenario.tries;
  if (!scriptedRun) throw new Error('the new scenario has no scripted run');
  const results = checkExpectations(runTry(planOf(scenario), scriptedRun), scriptedRun);
  expect(results.length).toBeGreaterThan(2);
  expect(results.filter(({ holds }) => !holds)).toEqual([]);
});

test.each(['article', 'scenario'] as const)(
  'a new %s is rejected if its file already exists',
  (kind) => {
    expect(runCommand(kind, 'Twice').code).toBe(0);
    const extension = kind === 'article' ? 'mdx' : 'yaml';
    const path = join(root, `content/${kind}s/twice.${extension}`);
    const before = readFileSync(path, 'utf8');
    const { code, errorOutput } = runCommand(kind, 'twice!');
    expect(code).toBe(2);
    expect(errorOutput).toMatch(/^content\/\w+\/twice\.\w+ already exists; choose another title/);
    expect(readFileSync(path, 'utf8')).toBe(before);
  },
);

test.each([[[]], [['???']], [['two', 'titles']], [['--help']]])(
  'the invalid title arguments %j are rejected and no file is written',
  (args) => {
    const filesBefore = readdirSync(root, { recursive: true });
    const { code, errorOutput } = runCommand('article', ...args);
    expect(code).toBe(2);
    expect(errorOutput).toContain('npm run new:article -- "Title"');
    expect(readdirSync(root, { recursive: true })).toEqual(filesBefore);
  },
);

test.each([
  ['LCR', 'lcr'],
  ['scc base', 'scc-base'],
])('the new scenario "%s" is rejected because a built-in one has its name', (title, id) => {
  const { code, errorOutput } = runCommand('scenario', title);
  expect(code).toBe(2);
  expect(errorOutput).toBe(`"${id}" is the name of a built-in scenario; choose another title`);
  expect(existsSync(join(root, `content/scenarios/${id}.yaml`))).toBe(false);
});

test('a new article is rejected if a .md article has the same URL', () => {
  writeFileSync(join(root, 'content/articles/imported.md'), 'Text.');
  expect(runCommand('article', 'Imported').errorOutput).toContain('imported.md already exists');
  expect(existsSync(join(root, 'content/articles/imported.mdx'))).toBe(false);
});

test('a new scenario is rejected if a .yml scenario has the same name', () => {
  const path = join(root, 'content/scenarios/mine');
  runCommand('scenario', 'Mine');
  renameSync(`${path}.yaml`, `${path}.yml`);
  expect(runCommand('scenario', 'Mine').errorOutput).toContain('mine.yml already exists');
  expect(existsSync(`${path}.yaml`)).toBe(false);
});

test('a new scenario gets an ASCII name, which is valid as a simulation ID', () => {
  const names = ['Große Störung', 'Кластер', 'Сбой'].map(
    (title) => /<Simulation scenario="(.*?)"/.exec(runCommand('scenario', title).output)?.[1],
  );
  expect(names).toEqual(['grosse-storung', 'scenario-1', 'scenario-2']);
  expect(loadScenario('scenario-2', { root }).title).toBe('Сбой');
});

test('the entries in a new scenario rename two servers and add a third', () => {
  rmSync(join(root, 'content'), { recursive: true });
  runCommand('scenario', 'Mine');
  const path = join(root, 'content/scenarios/mine.yaml');
  const text = readFileSync(path, 'utf8')
    .replace('# - ', '- ')
    .replaceAll('name: NODE', 'name: YORK-');
  writeFileSync(path, text);
  const { nodes } = loadScenario('mine', { root });
  expect(nodes.map(({ name }) => name)).toEqual(['YORK-1', 'YORK-2', 'YORK-3']);

  writeFileSync(path, text.replace('id: NODE3', 'id: standby'));
  expect(checkContent({ root }).map(formatProblem)).toEqual([
    expect.stringMatching(/warning: .*"standby"/),
  ]);
});
