import { posix } from 'node:path';
import { isHashedAsset } from '../headers.ts';
import type { SiteFile } from '../site-files.ts';
import { decodePath } from './deployment.ts';

const RELATIVE_URLS = /\.{1,2}\/[^\s"'`,&#?]*/g;
/** The hash and extension identify a bundled file, however the rest of its name is escaped. */
const HASHED_ENDINGS = /(?<![\w-])[\w-]{8,}\.[a-z]\w{1,4}\b(?!\.)/g;

/** Returns a function that lists the `files` that a page can load, also through scripts and styles. */
export function createFileFinder(files: readonly SiteFile[]): (page: SiteFile) => SiteFile[] {
  const byPath = new Map(files.map((file) => [file.path, file]));
  const byEnding = Map.groupBy(
    files.filter(({ path }) => isHashedAsset(path)),
    ({ path }) => path.match(HASHED_ENDINGS)?.at(-1),
  );
  const namedIn = ({ path, bytes }: SiteFile): SiteFile[] => {
    const text = bytes.toString();
    const pathOf = (url: string): string => posix.join(path, '..', decodePath(url) ?? url);
    return [
      ...(text.match(RELATIVE_URLS) ?? []).flatMap((url) => byPath.get(pathOf(url)) ?? []),
      ...(text.match(HASHED_ENDINGS) ?? []).flatMap((ending) => byEnding.get(ending) ?? []),
    ];
  };
  const imports = new Map(
    files.filter(({ path }) => /\.(?:m?js|css)$/.test(path)).map((file) => [file, namedIn(file)]),
  );
  return (page) => {
    const found = new Set(namedIn(page));
    // The set grows during the loop.
    for (const file of found) for (const next of imports.get(file) ?? []) found.add(next);
    return [...found];
  };
}
