import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

const distFolder: string = fileURLToPath(new URL('../../../../dist/', import.meta.url));

/** Lists the files of a built site as root-relative paths with a leading slash. */
export function listSiteFiles(folder: string = distFolder): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => `/${relative(folder, join(parentPath, name))}`)
    .map((path) => path.split(sep).join('/'))
    .sort();
}

export function readSiteFile(path: string, folder: string = distFolder): string {
  return readFileSync(`${folder}/${path}`, 'utf8');
}

const isRedirect = (path: string): boolean => /http-equiv="?refresh/i.test(readSiteFile(path));

const indexFiles = listSiteFiles().filter((path) => path.endsWith('/index.html'));

/** The paths of all pages except redirects. */
export const pagePaths: readonly string[] = indexFiles
  .filter((path) => !isRedirect(path))
  .map((path) => path.replace(/index\.html$/, ''));

const topFolderOf = (pagePath: string): string => pagePath.split('/')[1] ?? '';

/** The first page in each top-level folder, as a sample of the pages that share its template. */
export const samplePagePaths: readonly string[] = pagePaths.filter(
  (pagePath) =>
    pagePaths.find((other) => topFolderOf(other) === topFolderOf(pagePath)) === pagePath,
);
