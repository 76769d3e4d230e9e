import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const COPIED_PATHS = [
  'components',
  'content',
  'public',
  'src',
  'astro.config.mjs',
  'package.json',
  'tsconfig.json',
];

/**
 * Copies the project to a temporary folder and returns its path. The copy shares the installed
 * packages, but not the build caches.
 */
export function copyProject(): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'project-')));
  for (const name of COPIED_PATHS) cpSync(name, join(root, name), { recursive: true });
  mkdirSync(join(root, 'node_modules'));
  for (const name of readdirSync('node_modules')) {
    if (['.astro', '.vite'].includes(name)) continue;
    symlinkSync(
      join(process.cwd(), 'node_modules', name),
      join(root, 'node_modules', name),
      'junction',
    );
  }
  return root;
}
