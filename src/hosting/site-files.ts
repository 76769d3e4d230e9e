import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';

export interface SiteFile {
  /** The path from the site root, with forward slashes and no leading slash. */
  readonly path: string;
  readonly bytes: Buffer;
}

/** Reads all files of a built site, in the same order on every platform. */
export function readSiteFiles(folder: string): SiteFile[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((file) => ({
      path: relative(folder, file).split(sep).join('/'),
      bytes: readFileSync(file),
    }))
    .sort((a, b) => (a.path < b.path ? -1 : 1));
}

/** Returns the URL path of an HTML file, or undefined for other files. */
export function urlPathOfPage(path: string): string | undefined {
  if (!path.endsWith('.html')) return undefined;
  return `/${path.replace(/(^|\/)index\.html$/, '$1')}`;
}
