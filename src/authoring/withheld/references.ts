// Finds the files that a source file uses. It reads names from the text, so that it works for
// Markdown, YAML and code alike, and for a file that does not parse.
import { join, posix } from 'node:path';
import { maskCode } from '../articles/text/mask-code.ts';
import {
  isFolder,
  listFilesRecursively,
  normalizeUnicode,
  readSource,
  type ContentFolder,
  type SourceFile,
} from '../content-files.ts';

const TEXT_FILE = /\.(?:astro|css|html?|json|mdx?|m?[jt]sx?|svg|ya?ml)$/i;
const COMMENTS = /<!--[\s\S]*?-->|(?<=^|[\s{])\/\*[\s\S]*?\*\//g;
const YAML_COMMENTS = /(?<=^|\s)#.*/g;

/** Each pattern's first group is a name, or a list of names. */
const SCENARIO_NAMES = [
  /(?:scenarios?|extends)["']?\s*[=:(][\s{["'`]*([\w, -]+)/gi,
  /(?:\/embed\/|\/designs\/|#design=)([\w-]+)/g,
];
const EXERCISE_NAMES = [/<Exercise\s[^>]*?\bname\s*=[\s{"'`]*([\w-]+)/g, /\/exercises\/([\w-]+)/g];
const QUOTED_NAMES = /["'`]([\w-]+)["'`]/g;
const IMPORTS = /\b(?:from|import)[\s(]*["'](\.[^"'?]+)/g;
/** The text in quotes or brackets, and the words outside them. Any of them may be a URL. */
const URLS = [/["'`(<]([^\n"'`()<>?#]+)/g, /([^\s"'`()<>?#,]+)/g];

export const isAuthorsFile = (path: string): boolean => /^(?:content|public)\//.test(path);

/** Lists the files that can end up in the site, by their paths from the project root. */
export function sourcePaths(content: ContentFolder): string[] {
  return ['content', 'public', 'src/pages', 'src/layouts', 'components']
    .flatMap((folder) => listFilesRecursively(content, folder).map((path) => `${folder}/${path}`))
    .filter((path) => !isFolder(join(content.root, path)));
}

export const readTextFile = ({ root }: ContentFolder, path: string): SourceFile | undefined =>
  TEXT_FILE.test(path) ? readSource(join(root, path), path) : undefined;

/** Returns the form of a path that `referencesIn` uses. */
export const keyOf = (path: string): string =>
  normalizeUnicode(path)
    .replace(/\.yml$/, '.yaml')
    .replace(/\.[jt]sx?$|\/(?:index\.html)?$/, '');

function withoutCodeAndComments({ path, text }: SourceFile): string {
  if (/\.ya?ml$/.test(path)) return text.replace(YAML_COMMENTS, '');
  const prose = /\.mdx?$/.test(path) ? maskCode(text, path.endsWith('x')).text : text;
  return prose.replace(COMMENTS, '');
}

const unescapeUrl = (url: string): string =>
  url.replace(/(?:%[\da-f]{2})+/gi, (bytes) =>
    Buffer.from(bytes.replaceAll('%', ''), 'hex').toString(),
  );

/** Returns the paths in `public` that a URL may lead to. */
function publicPathsOf(url: string, from: string, isUnpublished: boolean): string[] {
  if (url.startsWith('/')) return [`public${url}`];
  if (!/^https?:/.test(url)) return from.startsWith('public/') ? [posix.join(from, '..', url)] : [];
  // The URL may be the site's own, under any base path.
  const parts = isUnpublished ? [] : url.split('/').slice(3);
  return parts.map((_, index) => `public/${parts.slice(index).join('/')}`);
}

/**
 * Returns the keys of the paths that a file may refer to. Most of them do not exist.
 * @param isUnpublished true to count comments, code and any quoted name too
 */
export function referencesIn(file: SourceFile, isUnpublished: boolean): string[] {
  const text = isUnpublished ? file.text : withoutCodeAndComments(file);
  const matchesOf = (patterns: readonly RegExp[]): string[] =>
    patterns.flatMap((pattern) => [...text.matchAll(pattern)].map(([, found = '']) => found));
  // Outside the author's folders, a name means a built-in scenario or is an example.
  const namesOf = (patterns: readonly RegExp[]): string[] =>
    isAuthorsFile(file.path)
      ? matchesOf(isUnpublished ? [...patterns, QUOTED_NAMES] : patterns)
      : [];
  return [
    ...namesOf(SCENARIO_NAMES)
      .flatMap((list) => list.split(/[ ,]+/))
      .map((name) => `content/scenarios/${name}.yaml`),
    ...namesOf(EXERCISE_NAMES).map((name) => `content/exercises/${name}.yaml`),
    ...matchesOf([IMPORTS])
      .map((path) => posix.join(file.path, '..', path))
      .flatMap((path) => [path, `${path}/index`]),
    ...matchesOf(URLS).flatMap((url) => publicPathsOf(unescapeUrl(url), file.path, isUnpublished)),
  ].map(keyOf);
}

/** Returns the first `file:line` that contains the text. */
export function findInSources(content: ContentFolder, text: string): string | undefined {
  for (const path of sourcePaths(content)) {
    const lines = readTextFile(content, path)?.text.split('\n') ?? [];
    const index = lines.findIndex((line) => line.includes(text));
    if (index >= 0) return `${path}:${index + 1}`;
  }
  return undefined;
}
