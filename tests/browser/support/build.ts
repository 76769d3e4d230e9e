import { execFile } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

const projectRoot = fileURLToPath(new URL('../../../', import.meta.url));

/** Only meant to stop a hung build. A build can take minutes on a busy machine. */
export const BUILD_TIMEOUT_MS = 1_200_000;

/** Symlinks each package into a new node_modules folder, so that the build has its own caches. */
export function linkPackages(folder: string): void {
  mkdirSync(folder);
  for (const name of readdirSync(join(projectRoot, 'node_modules'))) {
    if (/^\.(?!bin$)/.test(name)) continue;
    symlinkSync(join(projectRoot, 'node_modules', name), join(folder, name), 'junction');
  }
}

export interface BuiltSite {
  readonly folder: string;
  /** The build's messages. */
  readonly log: string;
  readonly remove: () => void;
}

/** Builds a copy of the project with only the given content, a map from file path to text. */
export async function buildSiteWith(
  content: Readonly<Record<string, string | Uint8Array>>,
  environment: Readonly<Record<string, string>> = {},
): Promise<BuiltSite> {
  const root = mkdtempSync(join(tmpdir(), 'site-'));
  const projectPaths = ['components', 'public', 'src', 'package.json', 'tsconfig.json'];
  for (const name of [...projectPaths, 'astro.config.mjs']) {
    cpSync(join(projectRoot, name), join(root, name), { recursive: true });
  }
  linkPackages(join(root, 'node_modules'));
  for (const [path, text] of Object.entries(content)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const { stdout, stderr } = await promisify(execFile)(
    process.execPath,
    ['src/cli/astro.mjs', 'build'],
    {
      cwd: root,
      env: { ...process.env, ...environment },
    },
  );
  return {
    folder: join(root, 'dist'),
    log: stdout + stderr,
    remove: () => rmSync(root, { recursive: true }),
  };
}
