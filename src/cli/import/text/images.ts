import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { safeDecodeUrl } from '#authoring';

/** The folders that other generators publish at the site root. */
const STATIC_FOLDERS = [
  '',
  'static',
  'public',
  'assets',
  'src',
  'source',
  'docs',
  'wp-content',
  'attachments',
  'Attachments',
  'website/static',
];

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** Returns a folder and all its ancestors, nearest first. */
export function folderAndAncestors(folder: string): string[] {
  const parent = dirname(folder);
  return parent === folder ? [folder] : [folder, ...folderAndAncestors(parent)];
}

/**
 * Finds an image file from its URL, next to the post or under the old site's root. WordPress images
 * are found by their path under `uploads`, and thumbnails fall back to the original.
 */
export function findImageFile(url: string, postFile: string): string | undefined {
  const path = safeDecodeUrl(url.replace(/[?#].*$/, '')).replace(/^@site\//, '/');
  const uploadPath = /\/(uploads\/.*|\d{4}\/\d\d\/[^/]+)$/.exec(path)?.[1];
  const isRemote = /^(?:[a-z]+:)?\/\//i.test(path);
  if (isRemote && uploadPath === undefined) return undefined;
  const paths = isRemote ? [uploadPath ?? ''] : [path, ...(uploadPath ? [uploadPath] : [])];
  const names = paths.flatMap((name) => [name, name.replace(/-\d+x\d+(?=\.\w+$)/, '')]);
  // Hexo stores a post's images in a folder named after the post.
  const folders = [dirname(postFile), postFile.replace(/\.\w+$/, '')];
  const postRelativePaths = isRemote
    ? []
    : folders.flatMap((folder) => names.map((name) => resolve(folder, name)));
  const staticFolderPaths = folderAndAncestors(resolve(dirname(postFile))).flatMap((folder) =>
    STATIC_FOLDERS.flatMap((root) => names.map((name) => join(folder, root, name))),
  );
  return [...postRelativePaths, ...staticFolderPaths].find(isFile);
}

/** Collects the images of one article, and gives them unique file names. */
export class ArticleImages {
  /** Maps each new file name to its content. */
  readonly files: Map<string, Uint8Array> = new Map();
  readonly #namesBySource = new Map<string, string>();

  /** Adds an image file, or a PNG version in its place, and returns the new name. */
  add(file: string, png?: Uint8Array): string {
    const known = this.#namesBySource.get(file);
    if (known !== undefined) return known;
    const safeName = basename(file).replaceAll(/[\s()<>#?%]+/g, '-');
    const preferredName = png ? safeName.replace(/\.\w+$/, '.png') : safeName;
    let name = preferredName;
    for (let number = 2; this.files.has(name); number += 1) name = `${number}-${preferredName}`;
    this.#namesBySource.set(file, name);
    this.files.set(name, png ?? readFileSync(file));
    return name;
  }
}
