// Installs and uses the package as the guide describes.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { runTool } from '../../src/cli/tools/run-tool.ts';
import { findFreePort } from '../support/free-port.ts';
import { codeBlock, guide } from './support/guide.ts';

const scratch = mkdtempSync(join(tmpdir(), 'package-'));

/** The environment of a user: neither the project's tools nor npm's variables. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(?:npm_|INIT_CWD|NODE_(?:ENV|OPTIONS|PATH)|VITEST)/.test(name),
    ),
  ),
  PATH: (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
};

/** Runs a shell command as that user and returns its stdout. Throws with its output if it fails. */
async function run(cwd: string, command: string): Promise<string> {
  return (await execa(command, { cwd, env, extendEnv: false, shell: true })).stdout;
}

afterAll(() => rmSync(scratch, { recursive: true }));

/** Copies the working tree, because packing rebuilds the site, which other tests are reading. */
function copyWorkingTree(): string {
  const folder = mkdtempSync(join(scratch, 'project-'));
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', '--deduplicate'];
  for (const file of execFileSync('git', args, { encoding: 'utf8' }).split('\0').filter(Boolean))
    cpSync(resolve(file), join(folder, file));
  return folder;
}

/** Packs the project and returns the path of the tarball. */
async function createTarball(): Promise<string> {
  const folder = copyWorkingTree();
  await run(folder, 'npm pack');
  return join(folder, `${manifest.name}-${manifest.version}.tgz`);
}

/** Commits the working tree to a temporary repository and returns its git URL. */
async function createRepository(): Promise<string> {
  const folder = copyWorkingTree();
  const author = '-c user.name=Test -c user.email=test@example.org';
  await run(folder, `git init && git add --all && git ${author} commit --message Everything`);
  return `git+file://${folder}`;
}

/** Starts the installed server, and returns its URL and a function that presses Ctrl+C. */
async function startServer(cwd: string, port: number) {
  // As in a terminal, npx and the server get their own process group, which receives the signal.
  const server = spawn('npx', ['pull-the-plug', '--port', `${port}`], { cwd, env, detached: true });
  const closed = once(server, 'close');
  const interrupt = async (): Promise<void> => {
    if (server.pid && server.stdout.readable) process.kill(-server.pid, 'SIGINT');
    await closed;
  };
  onTestFinished(interrupt);
  const output = await Promise.race([once(server.stdout, 'data'), closed]);
  return { url: new URL(/http:\S+/.exec(String(output))?.[0] ?? ''), interrupt };
}

describe.each([
  { from: 'a tarball', createPackageSpec: createTarball },
  { from: 'a git URL', createPackageSpec: createRepository },
])('the package, when installed from $from', ({ createPackageSpec }) => {
  const folder = mkdtempSync(join(scratch, 'user-'));

  beforeAll(async () => {
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    writeFileSync(join(folder, 'failover.mjs'), codeBlock('js'));
    writeFileSync(join(folder, 'mine.yaml'), 'title: Mine\nversion: 1\nextends: scc-base\n');
    cpSync('tests/package/support/reference.ts.txt', join(folder, 'reference.ts'));
    await run(folder, `npm install "${await createPackageSpec()}"`);
  }, 1_800_000);

  test('has no dependencies', () => {
    const installed = readdirSync(join(folder, 'node_modules'));
    expect(installed.filter((name) => !name.startsWith('.'))).toEqual(['pull-the-plug']);
  });

  test('runs the documented program', async () => {
    expect(await run(folder, 'node failover.mjs')).toContain(codeBlock('text'));
  });

  test('has types, and runs a program that was compiled with them', async () => {
    const args = ['--strict', '--module', 'nodenext', 'reference.ts'];
    expect(await runTool('tsc', args, { folder })).toEqual({ code: 0, output: '' });
    expect(await run(folder, 'node reference.js')).toBe('true');
  });

  test.each([
    ...(guide.match(/^npx pull-the-plug (?:simulate|--help).*/gm) ?? []),
    'npx pull-the-plug simulate mine.yaml --do "1m hang NODE1" --at +5s --until +2m --seed 2',
    'npx pull-the-plug simulate lcr --try log-disk-dies --summary',
    'npx pull-the-plug simulate scc-two-nodes --do "1m hang NODE1" --profile windows-server-2008 --set mailboxes=12',
  ])('runs %s', async (command) => {
    expect(await run(folder, command)).not.toBe('');
  });

  test('serves the site on the next free port until Ctrl+C', async () => {
    const first = await startServer(folder, await findFreePort());
    const { url, interrupt } = await startServer(folder, Number(first.url.port));
    expect(url.port).not.toBe(first.url.port);

    const page = await fetch(new URL('embed/scc-two-nodes', url));
    expect(page.url).toBe(`${url.href}embed/scc-two-nodes/`);
    const [, script = 'missing'] = /data-embed-script="([^"]+)"/.exec(await page.text()) ?? [];
    expect((await fetch(new URL(script, page.url), { method: 'HEAD' })).status).toBe(200);

    await interrupt();
    await expect(fetch(url)).rejects.toThrow('fetch failed');
  });
});
