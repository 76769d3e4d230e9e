// Tests how a Node executable is selected. PATH has only shell scripts that imitate node,
// micromamba and npm, so nothing is downloaded.
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, relative } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ensureNode } from '../../src/cli/setup/node.mjs';
import { findLockfileProblems } from '../support/lockfile.ts';

const CONDA_NODE = 'node_modules/.node/bin/node';
const NPM_NODE = 'node_modules/.node/node_modules/.bin/node';

const nodeScript = (version: string): string => `echo ${version}; echo "$0"`;

/** Returns a script that writes a Node executable to a path in the project. */
const installerScript = (path: string, script = nodeScript('v24.1.0')): string =>
  `file="$PROJECT/${path}"; mkdir -p "\${file%/*}"
  printf '#!/bin/sh\\n%s\\n' '${script}' > "$file"; chmod +x "$file"`;

const oldSystem = { node: nodeScript('v20.20.2'), npm: installerScript(NPM_NODE) };
const withMicromamba = { ...oldSystem, micromamba: installerScript(CONDA_NODE) };

function createMachine(programs: Record<string, string>, platform = 'linux', arch = 'x64') {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'ensure node-')));
  const progress = vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => {
    progress.mockRestore();
    rmSync(root, { recursive: true });
  });
  const log = join(root, 'calls');
  const link = join(root, 'node_modules/.bin/node');
  const PATH = [join(root, 'node_modules/.bin'), join(root, 'system')].join(delimiter);
  mkdirSync(join(root, 'system'));
  writeFileSync(log, '');
  const setProgram = (name: string, script: string): void => {
    const logCall = `[ "$1" = --version ] && exit; echo "${name} $*" >> "$PROJECT/calls"`;
    const lines = ['#!/bin/sh', 'PATH=/usr/bin:/bin', name === 'node' ? '' : logCall, script];
    writeFileSync(join(root, 'system', name), lines.join('\n'), { mode: 0o755 });
  };
  for (const [name, script] of Object.entries(programs)) setProgram(name, script);
  const calls = (): string[] => readFileSync(log, 'utf8').split('\n').filter(Boolean);
  const resolve = (path: string): string => relative(root, realpathSync(path));
  /** Returns the chosen Node, the target of the link, and every installer that has run so far. */
  const chooseNode = () => {
    const node = ensureNode(root, { platform, arch, env: { PATH, PROJECT: root } });
    return {
      node: node && resolve(node),
      linked: existsSync(link) ? resolve(link) : undefined,
      installers: calls().map((call) => call.split(' ')[0]),
    };
  };
  return { root, chooseNode, calls, setProgram };
}

test.each(['v22.23.4', 'v24.0.0'])('system Node %s is used and nothing is installed', (version) => {
  const { chooseNode } = createMachine({ ...withMicromamba, node: nodeScript(version) });
  expect(chooseNode()).toEqual({ node: 'system/node', linked: undefined, installers: [] });
});

test('if the system’s Node is too old, Node is installed from the conda-forge channel only', () => {
  const { chooseNode, calls } = createMachine(withMicromamba);
  expect(chooseNode()).toEqual({
    node: CONDA_NODE,
    linked: CONDA_NODE,
    installers: ['micromamba'],
  });
  expect(calls()[0]).toMatch(/ --override-channels --channel conda-forge nodejs=24$/);
});

test('Node is installed from npm if micromamba is missing', () => {
  const { chooseNode } = createMachine(oldSystem);
  expect(chooseNode()).toEqual({ node: NPM_NODE, linked: NPM_NODE, installers: ['npm'] });
});

test.each([
  ['fails', `${installerScript(CONDA_NODE)}; exit 1`],
  ['installs a Node that cannot start', installerScript(CONDA_NODE, 'exit 127')],
  ['installs an unsupported Node', installerScript(CONDA_NODE, nodeScript('v23.0.0'))],
])('Node is installed from npm if micromamba %s', (_, micromamba) => {
  const { root, chooseNode } = createMachine({ ...oldSystem, micromamba });
  expect(chooseNode()).toEqual({
    node: NPM_NODE,
    linked: NPM_NODE,
    installers: ['micromamba', 'npm'],
  });
  expect(existsSync(join(root, CONDA_NODE))).toBe(false);
});

test('a Node installed in the project is reused on the next run', () => {
  const { chooseNode } = createMachine(withMicromamba);
  chooseNode();
  expect(chooseNode()).toEqual({
    node: CONDA_NODE,
    linked: CONDA_NODE,
    installers: ['micromamba'],
  });
});

test('the system’s Node replaces the project’s copy once it is upgraded to a supported version', () => {
  const { chooseNode, setProgram } = createMachine(withMicromamba);
  chooseNode();
  setProgram('node', nodeScript('v24.0.0'));
  expect(chooseNode()).toEqual({
    node: 'system/node',
    linked: undefined,
    installers: ['micromamba'],
  });
});

test('if every Node installer fails, no partial installation is left behind', () => {
  const { root, chooseNode } = createMachine({ ...oldSystem, micromamba: 'exit 1', npm: 'exit 1' });
  expect(chooseNode()).toEqual({
    node: undefined,
    linked: undefined,
    installers: ['micromamba', 'npm'],
  });
  expect(existsSync(join(root, 'node_modules/.node'))).toBe(false);
});

test.each([
  ['linux', 'arm64', ['micromamba', 'npm']],
  ['linux', 'riscv64', ['micromamba']],
  ['darwin', 'arm64', ['micromamba']],
  ['win32', 'x64', []],
])('on %s %s, the installers that are tried are %j', (platform, arch, installers) => {
  const { chooseNode } = createMachine({ ...oldSystem, micromamba: 'exit 1' }, platform, arch);
  expect(chooseNode().installers).toEqual(installers);
});

test('the Node binary packages are pinned in their own lockfile, not in the project’s', () => {
  const folder = 'src/cli/setup/node-for-linux';
  const lock = readFileSync(`${folder}/package-lock.json`, 'utf8');
  const { optionalDependencies } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8')) as {
    optionalDependencies: object;
  };
  expect(JSON.parse(lock)).toMatchObject({ packages: { '': { optionalDependencies } } });
  expect(findLockfileProblems(lock)).toEqual([]);
  expect(readFileSync('package-lock.json', 'utf8')).not.toContain('node_modules/node-linux-');
});
