// Installs the package as users do, from a tarball and from a git URL.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { runAsUser, fetchFromInstalledSite } from './support/user-environment.ts';

const project = join(import.meta.dirname, '../..');
const scratch = mkdtempSync(join(tmpdir(), 'package-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** Copies the working tree, because packing rebuilds the site, which other tests are reading. */
function copyWorkingTree(name: string): string {
  const folder = join(scratch, name);
  const git = (...args: readonly string[]): string =>
    execFileSync('git', args, { cwd: project, encoding: 'utf8' });
  const files = git(
    'ls-files',
    '-z',
    '--cached',
    '--others',
    '--exclude-standard',
    '--deduplicate',
  );
  for (const file of files.split('\0').filter((name) => name !== '')) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    cpSync(join(project, file), join(folder, file));
  }
  return folder;
}

/** Packs the project and returns the path of the tarball. */
async function createTarball(): Promise<string> {
  await runAsUser(copyWorkingTree('packed'), 'npm', 'pack', '--pack-destination', scratch);
  return join(scratch, readdirSync(scratch).find((name) => name.endsWith('.tgz')) ?? '');
}

/** Commits the working tree to a temporary repository and returns its git URL. */
async function createRepository(): Promise<string> {
  const folder = copyWorkingTree('repository');
  await runAsUser(folder, 'git', 'init', '--quiet');
  await runAsUser(folder, 'git', 'add', '--all');
  const author = ['-c', 'user.name=Somebody', '-c', 'user.email=somebody@example.org'];
  await runAsUser(folder, 'git', ...author, 'commit', '--quiet', '--message', 'Everything');
  return `git+file://${folder}`;
}

const program = `
import { execute, outcomeOf, parseTimedAction, planOf } from 'pull-the-plug';
import { loadScenario } from 'pull-the-plug/scenarios';

const plan = planOf(loadScenario('scc-two-nodes'));
const { after, action } = parseTimedAction(plan, '60.2s power-off NODE1');
const execution = execute({ plan, actions: [{ at: after, action }] });
console.log(outcomeOf(execution).downtimeMs);
`;

const typedProgram = `${program}
// @ts-expect-error A duration is a number.
const text: string = outcomeOf(execution).downtimeMs;
// @ts-expect-error There is no such event kind.
execution.occurrences.some(({ kind }) => kind === 'node-eaten');
`;

describe.each([
  { from: 'a tarball', createPackageSpec: createTarball },
  { from: 'a git URL', createPackageSpec: createRepository },
])('the package, when installed from $from', { timeout: 1_200_000 }, ({ createPackageSpec }) => {
  test('the CLI, library, types and site work in an empty folder with no other dependencies', async () => {
    const folder = mkdtempSync(join(scratch, 'user-'));
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    await runAsUser(folder, 'npm', 'install', await createPackageSpec());

    const installed = readdirSync(join(folder, 'node_modules'));
    expect(installed.filter((name) => !name.startsWith('.'))).toEqual(['pull-the-plug']);
    expect(readdirSync(join(folder, 'node_modules/.bin'))).toEqual(['pull-the-plug']);

    const output = await runAsUser(
      folder,
      'npx',
      'pull-the-plug',
      'simulate',
      'scc-two-nodes',
      '--json',
    );
    const { outcome } = JSON.parse(output) as { outcome: { downtimeMs: number } };
    expect(outcome.downtimeMs).toBeGreaterThan(20_000);

    writeFileSync(join(folder, 'run.js'), program);
    expect(Number(await runAsUser(folder, 'node', 'run.js'))).toBe(outcome.downtimeMs);

    writeFileSync(join(folder, 'typed.ts'), typedProgram);
    const compiler = join(project, 'node_modules/typescript/bin/tsc');
    // These options match the defaults of `tsc --init`.
    const options = ['--strict', '--skipLibCheck', '--module', 'nodenext', '--target', 'es2024'];
    const typeCheckArgs = [compiler, '--noEmit', ...options, 'typed.ts'];
    expect(await runAsUser(folder, process.execPath, ...typeCheckArgs)).toBe('');

    expect(await fetchFromInstalledSite(folder, 'embed/scc-two-nodes/')).toContain(
      'data-simulation',
    );
  });
});
