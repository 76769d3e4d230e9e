// Runs the content check on the new articles, and changes each one that would stop the build.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkContent, withoutWarnings, type Problem } from '#authoring';
import { BROKEN_LINK_MESSAGE } from './text/convert.ts';
import { fenced, neutraliseCode } from './text/neutralise-code.ts';
import { rewriteLinksAndImages } from './text/rewrite-links.ts';
import type { ImportReportEntry } from './types.ts';

const MISSING_ANCHOR_MESSAGE =
  'A link pointed to an anchor that does not exist, and now points to the top of the page';
const QUOTED_MESSAGE =
  'The article has an error that would stop the build, so all its text is in a code block; remove the first and last lines of backticks, and run "npm run check:content"';

const frontMatterOf = (article: string): string => /^---\n[\s\S]*?\n---\n/.exec(article)?.[0] ?? '';

export const isDraft = (file: string): boolean =>
  frontMatterOf(readFileSync(file, 'utf8')).includes('\ndraft: true\n');

/** Saves an article with a new body. */
function save(file: string, frontMatter: string, body: string, makesDraft: boolean): void {
  const draftLine = makesDraft && !isDraft(file) ? 'draft: true\n' : '';
  writeFileSync(
    file,
    `${frontMatter.replace(/---\n$/, `${draftLine}$&`)}\n${body.replace(/^\n+/, '').trimEnd()}\n`,
  );
}

/** Replaces broken links with their text, and removes missing anchors from links. */
function removeBrokenLinks(
  root: string,
  path: string,
  problems: readonly Problem[],
): ImportReportEntry[] {
  const entries: ImportReportEntry[] = [];
  const errors = problems.filter(({ isBrokenLink }) => isBrokenLink);
  const messages = new Map(
    errors.map(({ line, column, message }) => [`${line}:${column}`, message]),
  );
  const before = readFileSync(join(root, path), 'utf8');
  const after = rewriteLinksAndImages(before, ({ kind, url, location }) => {
    const message = messages.get(location);
    if (kind !== 'link' || message === undefined) return undefined;
    const page = message.includes(' has no anchor ')
      ? /^(\/articles\/[^/#]+\/)#/.exec(url)?.[1]
      : undefined;
    const [line = ''] = location.split(':');
    entries.push({
      message: page ? MISSING_ANCHOR_MESSAGE : BROKEN_LINK_MESSAGE,
      detail: url,
      location: `${path}:${line}`,
    });
    return page ?? null;
  });
  if (entries.length === 0) return [];
  // Without its link, a piece of text can join its neighbours to form code.
  const frontMatter = frontMatterOf(after);
  const { text, warnings } = neutraliseCode(after.slice(frontMatter.length));
  save(
    join(root, path),
    frontMatter,
    text,
    warnings.some(({ makesDraft }) => makesDraft),
  );
  return [...entries, ...warnings.map((warning) => ({ ...warning, location: path }))];
}

function toReportEntry({ file, line, message }: Problem): ImportReportEntry {
  const detail = /"([^"]+)"/.exec(message)?.[1];
  return {
    message: message.replace(/"[^"]+"/, '"…"'),
    ...(detail === undefined ? {} : { detail }),
    location: `${file}:${line}`,
  };
}

/** Turns an article that has errors into a draft that builds. */
function saveAsDraft(root: string, file: string, errors: readonly Problem[]): ImportReportEntry[] {
  const article = readFileSync(join(root, file), 'utf8');
  const frontMatter = frontMatterOf(article);
  const body = article.slice(frontMatter.length + 1, -1);
  const fatal = errors.find(({ canPreview }) => !canPreview);
  save(join(root, file), frontMatter, fatal ? fenced(body) : body, true);
  if (fatal)
    return [{ message: QUOTED_MESSAGE, detail: fatal.message, location: file, makesDraft: true }];
  // The new "draft" key moves the text down by one line.
  return errors.map((error) => ({
    ...toReportEntry({ ...error, line: error.line + 1 }),
    makesDraft: true,
  }));
}

/** Repairs the articles at these paths, and returns the changes and the content check's advice. */
export function repairArticles(root: string, paths: ReadonlySet<string>): ImportReportEntry[] {
  const problemsByPath = (): (readonly [string, Problem[]])[] =>
    [...Map.groupBy(checkContent({ root }), ({ file }) => file)].filter(([path]) =>
      paths.has(path),
    );
  const found = problemsByPath();
  const linkEntries = found.flatMap(([path, problems]) => removeBrokenLinks(root, path, problems));
  const otherEntries = (linkEntries.length > 0 ? problemsByPath() : found).flatMap(
    ([path, problems]) => {
      const errors = withoutWarnings(problems);
      if (errors.length > 0) return saveAsDraft(root, path, errors);
      // Advice such as copying a file to `public` applies only once the article is published.
      return isDraft(join(root, path)) ? [] : problems.map(toReportEntry);
    },
  );
  // A quoted article has no anchors for other articles to link to.
  const hasQuoted = otherEntries.some(({ makesDraft }) => makesDraft);
  const anchorEntries = (hasQuoted ? problemsByPath() : []).flatMap(([path, problems]) =>
    removeBrokenLinks(root, path, problems),
  );
  return [...linkEntries, ...anchorEntries, ...otherEntries];
}
