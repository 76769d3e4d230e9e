// Builds the site for `npm start` and `npm test`, unless dist/ is the result of the same inputs.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { projectRoot, type ToolResult } from './run-tool.ts';

/** The top-level names that the build does not read. Every other file is an input. */
const NOT_INPUTS =
  /^(?:\.(?!env).*|.*\.log|coverage|dist|docs|lib|node_modules|reports|test-results|tests)$/;
/** Astro passes the `PUBLIC_` variables to an author's own components. */
const INPUT_VARIABLES = /^(?:SITE_URL$|NODE_ENV$|PUBLIC_)/;

export const REUSE_MESSAGE = 'Nothing has changed since the last build, so dist/ is reused.';

/** The record of the last successful build. */
interface BuildRecord {
  readonly inputs: string;
  readonly site: string;
  /** The build's output, so that its warnings can be shown again. */
  readonly output: string;
}

interface BuildResult extends ToolResult {
  readonly isReused: boolean;
}

/** Hashes the names and contents of files and folders. It follows symbolic links, as the build does. */
function hashFiles(folder: string, names: readonly string[]): string {
  const hash = createHash('sha256');
  for (const name of names.toSorted()) {
    const path = join(folder, name);
    const stats = statSync(path, { throwIfNoEntry: false });
    const content = stats?.isFile() ? readFileSync(path) : '';
    hash.update(`${name}\0${content.length}\0`).update(content);
    if (stats?.isDirectory()) hash.update(hashFiles(path, readdirSync(path)));
  }
  return hash.digest('hex');
}

function hashInputs(root: string): string {
  const names = readdirSync(root).filter((name) => !NOT_INPUTS.test(name));
  const variables = Object.entries(process.env).filter(([name]) => INPUT_VARIABLES.test(name));
  // An article with a future date is published on that day.
  const date = new Date().toDateString();
  const inputs = [hashFiles(root, names), process.version, date, variables];
  return createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
}

/** A missing or damaged record only costs a build. */
function readRecord(path: string): BuildRecord | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as BuildRecord;
  } catch {
    return undefined;
  }
}

/** Calls `build`, which must write dist/, unless that folder is up to date. */
export async function buildIfChanged(
  build: () => Promise<ToolResult>,
  { force = false, root = projectRoot }: { readonly force?: boolean; readonly root?: string } = {},
): Promise<BuildResult> {
  const recordPath = join(root, 'node_modules/.cache/last-build.json');
  // This comes before the build, so that a file saved during it causes another.
  const inputs = hashInputs(root);
  const last = readRecord(recordPath);
  if (!force && last?.inputs === inputs && last.site === hashFiles(root, ['dist']))
    return { code: 0, output: last.output, isReused: true };

  rmSync(join(root, 'dist'), { recursive: true, force: true });
  const { code, output } = await build();
  if (code === 0) {
    const record: BuildRecord = { inputs, site: hashFiles(root, ['dist']), output };
    mkdirSync(dirname(recordPath), { recursive: true });
    writeFileSync(recordPath, JSON.stringify(record));
  }
  return { code, output, isReused: false };
}
