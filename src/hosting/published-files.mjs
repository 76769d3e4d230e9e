// Records which files a site has published, so that a deployment deletes and replaces no others.
// This is plain JavaScript, because the scripts in `hosting` run on the system's own Node.
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

/** The record is served with the site, so it has a hash of each path, which reveals no unlinked file. */
export const RECORD_FILE = '.published-files';

/** @param {string} path */
const entryFor = (path) =>
  createHash('sha256').update(path.normalize('NFC')).digest('hex').slice(0, 24);

/** @param {readonly string[]} paths */
export const recordOf = (paths) => paths.map((path) => `${entryFor(path)}\n`).join('');

/**
 * Lists a folder's files, without the record and a Git repository.
 * @param {string} folder
 */
export function listFiles(folder) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => !entry.isDirectory())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll(sep, '/'))
    .filter((path) => path !== RECORD_FILE && !/^\.git(?:\/|$)/.test(path))
    .sort();
}

/**
 * Returns the paths that a record does not list.
 * @param {readonly string[]} paths
 * @param {string} record
 */
export function unrecorded(paths, record) {
  const entries = new Set(record.split(/\s+/));
  return paths.filter((path) => path !== RECORD_FILE && !entries.has(entryFor(path)));
}

/**
 * Names the first few files, for a message.
 * @param {readonly string[]} paths
 */
export const describeFiles = (paths) =>
  paths.slice(0, 5).join(', ') + (paths.length > 5 ? ` and ${paths.length - 5} more` : '');

/**
 * Plans a deployment. Old assets stay, because open pages may still use them.
 * @param {object} deployment
 * @param {readonly string[]} deployment.site the files to publish
 * @param {readonly string[]} deployment.existing the files at the destination
 * @param {string} deployment.record the destination's record, or an empty string
 * @param {boolean} deployment.overwrite true to replace files that the record does not list
 * @throws if the site would replace another owner's file
 */
export function planDeployment({ site, existing, record, overwrite }) {
  if (!site.includes('index.html')) throw new Error('dist has no site. Run "npm run build" first.');
  const others = new Set(unrecorded(existing, record));
  const replaceable = existing.filter(
    (path) => path !== RECORD_FILE && !path.startsWith('assets/'),
  );
  // Windows and macOS ignore case.
  const taken = new Set(site.map((path) => path.toLowerCase()));
  const clashes = replaceable.filter((path) => others.has(path) && taken.has(path.toLowerCase()));
  if (clashes.length > 0 && !overwrite)
    throw new Error(
      `Nothing was changed, because the site would replace files that it has no record of publishing: ${describeFiles(clashes)}. Choose another destination or, to replace them, add --overwrite.`,
    );
  const current = new Set(site.map(entryFor));
  return {
    withdrawn: replaceable.filter((path) => !others.has(path) && !current.has(entryFor(path))),
    /** Write this first, so that an interrupted deployment can be repeated. */
    interimRecord: `${record}\n${recordOf(site)}`,
    finalRecord: recordOf(site),
  };
}
