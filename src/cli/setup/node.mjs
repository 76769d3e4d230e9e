// Provides a supported version of Node. If the system's is unsupported, this installs one inside
// node_modules and links it as node_modules/.bin/node, where npm scripts and npx look first.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { delimiter, dirname, join, relative } from 'node:path';
import { availableNodeDownloadSources } from './node-sources.mjs';

/** @typedef {import('./node-sources.mjs').Machine} Machine */

/** The versions that every package in package-lock.json supports. All run TypeScript directly. */
export const SUPPORTED_NODE_VERSIONS = '22 (22.23.4 or later), 24, or 26 or later';

/**
 * @param {string} version such as `v22.23.4`
 * @returns {boolean} whether that Node can run this project
 */
export function isSupportedNodeVersion(version) {
  const [major = 0, minor = 0, patch = 0] = partsOf(version);
  if (major === 22) return minor > 23 || (minor === 23 && patch >= 4);
  return major === 24 || major >= 26;
}

/**
 * Checks that a Node version is supported, or can install one that is. It has to match `engines` in
 * package.json, because npm skips the native bindings under any other version.
 * @param {string} version
 * @param {Machine} [machine]
 * @returns {boolean}
 */
export function canProvideNode(version, machine = process) {
  if (isSupportedNodeVersion(version)) return true;
  const [major = 0, minor = 0] = partsOf(version);
  const getsBindings = (major === 20 && minor >= 19) || (major === 22 && minor >= 12) || major > 22;
  return getsBindings && availableNodeDownloadSources(machine).length > 0;
}

/** @param {string} version */
const partsOf = (version) => version.replace(/^v/, '').split('.').map(Number);

/**
 * Returns the system's Node if it is supported, and otherwise the project's own, which is installed
 * if necessary.
 * @param {string} root the project's folder
 * @param {Machine} [machine]
 * @returns {string | undefined} path of the executable; undefined if no supported version exists
 */
export function ensureNode(root, machine = process) {
  const link = join(root, 'node_modules', '.bin', 'node');
  const system = findSupportedNode('node', withoutPathEntry(machine.env, dirname(link)));
  if (system !== undefined) {
    // A link from before the system was upgraded would hide the system's Node from npm scripts.
    rmSync(link, { force: true });
    return system;
  }
  if (findSupportedNode(link, machine.env) !== undefined) return link;

  const installed = installNode(root, machine);
  if (installed === undefined) return undefined;
  mkdirSync(dirname(link), { recursive: true });
  rmSync(link, { force: true });
  symlinkSync(relative(dirname(link), installed), link);
  return link;
}

/**
 * Tries each available source in turn, and leaves nothing behind from one that fails.
 * @param {string} root
 * @param {Machine} machine
 * @returns {string | undefined} path of the executable
 */
function installNode(root, machine) {
  // npm ignores folders in node_modules whose names start with a dot, so it does not prune this one.
  const folder = join(root, 'node_modules', '.node');
  const remove = () => rmSync(folder, { recursive: true, force: true });
  for (const { name, install } of availableNodeDownloadSources(machine)) {
    console.error(
      `Astro needs another version of Node.js. Installing one for this project from ${name} …`,
    );
    remove();
    const executable = install({ root, folder, env: machine.env });
    if (executable !== undefined && findSupportedNode(executable, machine.env)) return executable;
    console.error(`A working version of Node.js could not be installed from ${name}.`);
    remove();
  }
  return undefined;
}

/**
 * Runs a Node executable to check it, because on Linux without glibc the file can exist but fail to
 * start.
 * @param {string} command a path, or a name to look up on the PATH
 * @param {NodeJS.ProcessEnv} env
 * @returns {string | undefined} its full path, if it starts and is a supported version
 */
function findSupportedNode(command, env) {
  const args = ['--print', 'process.version + "\\n" + process.execPath'];
  const { status, stdout } = spawnSync(command, args, { encoding: 'utf8', env });
  if (status !== 0) return undefined;
  const [version = '', path] = stdout.trim().split(/\r?\n/).slice(-2);
  return isSupportedNodeVersion(version) ? path : undefined;
}

/**
 * Returns the environment with a folder removed from its PATH, however the PATH spells it.
 * @param {NodeJS.ProcessEnv} env
 * @param {string} folder
 * @returns {NodeJS.ProcessEnv}
 */
function withoutPathEntry(env, folder) {
  /** @param {string} path */
  const resolve = (path) => (existsSync(path) ? realpathSync(path) : path);
  const entries = (env['PATH'] ?? '').split(delimiter);
  const others = entries.filter((entry) => resolve(entry) !== resolve(folder));
  return { ...env, PATH: others.join(delimiter) };
}

/** @returns {string} the error message for an unsupported Node version */
export function unsupportedNodeMessage() {
  return (
    `Node.js ${process.version} is not supported. The supported versions are ${SUPPORTED_NODE_VERSIONS}. ` +
    'Install one from https://nodejs.org, then run the command again.'
  );
}
