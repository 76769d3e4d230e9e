import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { SourceFile } from './rules/source-file.ts';

const folders = ['.ci', 'components', 'content', 'src', 'tests', 'tools'];
const textFilePattern = /\.(?:astro|css|html|json|md|mdx|m?js|svg|tsx?|txt|ya?ml)$|(?:^|\/)run$/;

/** Reads the project's text files, except dependencies and build output. */
export function readTree(root: string): SourceFile[] {
  const rootFiles = readdirSync(root, { withFileTypes: true }).filter((entry) => entry.isFile());
  const nestedFiles = folders.flatMap((folder) => filesIn(join(root, folder)));
  return [...rootFiles.map(({ name }) => join(root, name)), ...nestedFiles]
    .map((path) => relative(root, path).split(sep).join('/'))
    .filter((path) => textFilePattern.test(path) && path !== 'package-lock.json')
    .sort()
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
}

function filesIn(folder: string): string[] {
  try {
    return readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && !entry.parentPath.includes('node_modules'))
      .map((entry) => join(entry.parentPath, entry.name));
  } catch (error) {
    // Optional folders, such as content, may not exist.
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}
