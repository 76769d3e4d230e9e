// Runs the Git commands of the upgrade guide on a small project.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { listFiles } from '../../src/hosting/published-files.mjs';

/** A file's text by its path. Null deletes the file. */
type Changes = Readonly<Record<string, string | null>>;

const [steps = ''] = readFileSync('docs/site/upgrading.md', 'utf8').split('\n## ');
const UPGRADE = steps.match(/(?<=^ +)git .*|(?<=`)git commit [^`]*/gm) ?? [];
/** The only block of commands that is not part of a numbered step. */
const GIVE_UP = steps.match(/^git .*/gm) ?? [];

function git(cwd: string, ...words: string[]): number | null {
  const identity = ['-c', 'user.name=Kim', '-c', 'user.email=kim@example.org'];
  const env = { ...process.env, GIT_CONFIG_GLOBAL: join(cwd, 'none'), GIT_CONFIG_NOSYSTEM: '1' };
  return spawnSync('git', [...identity, ...words], { cwd, env }).status;
}

function write(root: string, changes: Changes): void {
  for (const [path, text] of Object.entries(changes)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    if (text === null) rmSync(join(root, path));
    else writeFileSync(join(root, path), text);
  }
}

function commit(root: string, changes: Changes): void {
  write(root, changes);
  git(root, 'add', '--all');
  git(root, 'commit', '--message', 'Change');
}

const filesIn = (root: string): Changes =>
  Object.fromEntries(listFiles(root).map((path) => [path, readFileSync(join(root, path), 'utf8')]));

test('the commands use no syntax that differs between PowerShell and other shells', () => {
  for (const command of [...UPGRADE, ...GIVE_UP])
    expect(command).toMatch(/^git(?: [\w/-]+| "\w+")+$/);
});

/** Creates a site with the owner's commit, and then a new release that changes both folders and the code. */
function siteBeforeUpgrade(ownChanges: Changes) {
  const folder = mkdtempSync(join(tmpdir(), 'my sites '));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [upstream, site] = [join(folder, 'upstream'), join(folder, 'site')];
  git(folder, 'init', '--initial-branch=main', upstream);
  const supplied = { 'content/a.md': 'a', 'content/b.md': 'b', 'content/c.md': 'c' };
  commit(upstream, { ...supplied, 'public/logo.svg': 'logo', 'code.ts': 'old' });
  git(folder, 'clone', upstream, site);
  commit(site, ownChanges);
  commit(upstream, {
    'content/a.md': 'new a',
    'content/b.md': 'new b',
    'content/c.md': null,
    'content/d.md': 'new d',
    'public/icon.svg': 'icon',
    'code.ts': 'new',
  });
  /** Runs every command, even after a failure, and returns those that failed. */
  const run = (commands: readonly string[]): string[] =>
    commands.filter((command) => {
      const [, ...words] = command.replaceAll('"', '').split(' ');
      return git(site, ...words.map((word) => (word === 'URL' ? upstream : word))) !== 0;
    });
  return { folder, upstream, site, run };
}

test.each<[string, Changes]>([
  ['both folders', { 'content/a.md': 'mine', 'content/b.md': null, 'public/my café.txt': 'mine' }],
  ['no public folder', { 'content/a.md': 'mine', 'public/logo.svg': null }],
  ['no content folder', { 'content/a.md': null, 'content/b.md': null, 'content/c.md': null }],
])('an owner with %s gets each release’s code, and keeps their own files', (_name, ownChanges) => {
  const { folder, upstream, site, run } = siteBeforeUpgrade(ownChanges);
  const ownFiles = filesIn(site);
  expect(run(UPGRADE)).toEqual([]);
  expect(filesIn(site)).toEqual({ ...ownFiles, 'code.ts': 'new' });

  commit(upstream, { 'content/a.md': 'newer a', 'content/d.md': 'newer d', 'code.ts': 'newer' });
  expect(run(UPGRADE.filter((command) => !command.includes('URL')))).toEqual([]);
  const expected = { ...ownFiles, 'code.ts': 'newer' };
  expect(filesIn(site)).toEqual(expected);
  git(folder, 'clone', site, 'committed');
  expect(filesIn(join(folder, 'committed'))).toEqual(expected);
});

/** The release changes a.md, deletes c.md, adds d.md and icon.svg, and leaves the others alone. */
const UNCOMMITTED: Changes = {
  'content/a.md': 'edited',
  'content/b.md': null,
  'content/c.md': 'edited',
  'content/d.md': 'untracked',
  'content/draft.md': 'untracked',
  'public/icon.svg': 'untracked',
  'public/logo.svg': 'edited',
};

describe.each([
  ['finishes', UPGRADE],
  ['gives up', [...UPGRADE.slice(0, -1), ...GIVE_UP]],
])('an owner who %s without having committed', (_ending, commands) => {
  test.each<[string, Changes, boolean]>([
    ['Git merges', UNCOMMITTED, false],
    ['Git refuses because of staged edits', UNCOMMITTED, true],
    ['Git refuses because of edited code', { ...UNCOMMITTED, 'code.ts': 'edited' }, false],
  ])('keeps every edit when %s', (_name, edits, isStaged) => {
    const { site, run } = siteBeforeUpgrade({ 'content/own.md': 'mine' });
    write(site, edits);
    if (isStaged) git(site, 'add', '--all');
    const ownFiles = { ...filesIn(site), 'code.ts': expect.any(String) };
    const isRefused = run(commands).some((command) => command.includes('--no-commit'));
    expect(isRefused).toBe(isStaged || 'code.ts' in edits);
    expect(filesIn(site)).toEqual(ownFiles);
  });
});

test('giving up restores the old code, and keeps the edits that were staged during the merge', () => {
  const { site, run } = siteBeforeUpgrade({ 'content/own.md': 'mine' });
  run(UPGRADE.slice(0, -1));
  write(site, UNCOMMITTED);
  git(site, 'add', '--all');
  const expected = { ...filesIn(site), 'code.ts': 'old' };
  expect(run(GIVE_UP)).toEqual([]);
  expect(filesIn(site)).toEqual(expected);
});
