import { describeCount } from '#helpers';
import type { PostToImport } from './slugs-and-links.ts';
import type { ImportReportEntry, Post, ImportWarning } from './types.ts';

const linesBefore = (text: string, index: number): number =>
  text.slice(0, index).split('\n').length - 1;

/** Returns the line number in the post's file of the text that a warning quotes. */
function lineOf({ source, rawFrontMatter }: Post, detail = ''): number {
  const bodyIndex = detail === '' ? -1 : source.text.indexOf(detail);
  if (bodyIndex !== -1) return source.line + linesBefore(source.text, bodyIndex);
  if (rawFrontMatter === '') return source.line;
  const frontMatterIndex = detail === '' ? -1 : rawFrontMatter.indexOf(detail);
  if (frontMatterIndex !== -1) return 1 + linesBefore(rawFrontMatter, frontMatterIndex);
  // The warning quotes `key: value`, but the post may use TOML or JSON, so find only the key.
  const [key = ''] = detail.split(':');
  return lineOfKey(rawFrontMatter, key);
}

function lineOfKey(rawFrontMatter: string, key: string): number {
  const lineIndex = rawFrontMatter
    .split('\n')
    .findIndex((line) => key !== '' && line.replace(/^[\s"[]*/, '').startsWith(key));
  return lineIndex === -1 ? 1 : lineIndex + 1;
}

const DROPPED_KEY_MESSAGE =
  'A front matter key was not imported; if you need its value, add it to the article manually';

/** Lists each dropped front matter key once, at the first post that has it. */
export function droppedKeyEntries(
  posts: readonly PostToImport[],
  displayPathOf: (file: string) => string,
): ImportReportEntry[] {
  const uses = posts.flatMap(({ post, metadata }) =>
    metadata.droppedKeys.map((key) => ({ key, post })),
  );
  return [...Map.groupBy(uses, ({ key }) => key).values()].flatMap((group) =>
    group.slice(0, 1).map(({ key, post }) => ({
      message: DROPPED_KEY_MESSAGE,
      detail: `${key} (in ${describeCount(group.length, 'post')})`,
      location: `${displayPathOf(post.file)}:${lineOfKey(post.rawFrontMatter, key)}`,
    })),
  );
}

/** Converts a post's warnings to report entries with a file name and a line number. */
export function toReportEntries(
  post: Post,
  warnings: readonly ImportWarning[],
  displayPathOf: (file: string) => string,
): ImportReportEntry[] {
  return warnings.map(({ line, ...warning }) => ({
    ...warning,
    location: `${displayPathOf(post.file)}:${line ?? lineOf(post, warning.detail)}`,
  }));
}

/** The number of locations printed in the terminal for each message. The report file lists all. */
const MAX_LOCATIONS_SHOWN = 3;

const formatLocation = ({ location, detail }: ImportReportEntry): string =>
  `    ${location}${detail === undefined ? '' : `  ${detail.replaceAll(/\s+/g, ' ').slice(0, 120)}`}`;

/** Groups the entries by message, with a count and up to `maxLocations` locations for each. */
function formatGroups(entries: readonly ImportReportEntry[], maxLocations: number): string[] {
  const entriesByMessage = Map.groupBy(entries, ({ message }) => message);
  return [...entriesByMessage].flatMap(([message, group]) => {
    const omittedCount = group.length - maxLocations;
    return [
      `  ${message} (${group.length.toLocaleString('en')})`,
      // If only one location would be omitted, print it instead of "and 1 more".
      ...group.slice(0, omittedCount === 1 ? group.length : maxLocations).map(formatLocation),
      ...(omittedCount > 1 ? [`    … and ${omittedCount.toLocaleString('en')} more`] : []),
    ];
  });
}

/** Lists the reasons for drafts first, and then everything else. */
export function formatReportEntries(
  entries: readonly ImportReportEntry[],
  maxLocations = Infinity,
): string[] {
  const reasons = entries.filter(({ makesDraft }) => makesDraft);
  const others = entries.filter(({ makesDraft }) => !makesDraft);
  if (reasons.length === 0) return formatGroups(others, maxLocations);
  return [
    'Reasons for drafts (to publish an article, resolve its items and remove "draft: true"):',
    ...formatGroups(reasons, maxLocations),
    ...(others.length > 0 ? ['Other items:', ...formatGroups(others, maxLocations)] : []),
  ];
}

/** Returns the text that is printed when an import finishes. */
export function formatImportSummary(
  articleCount: number,
  draftCount: number,
  entries: readonly ImportReportEntry[],
  file: string,
): string {
  const draftsNote =
    draftCount === 0
      ? ''
      : ` (${draftCount === articleCount ? 'all' : draftCount.toLocaleString('en')} in draft status)`;
  const entryLines = formatReportEntries(entries, MAX_LOCATIONS_SHOWN);
  return [
    `Imported ${describeCount(articleCount, 'article')} into content/articles${draftsNote}.`,
    ...(entries.length === 0
      ? []
      : ['', `Items to review (see ${file} for the full list):`, ...entryLines]),
    '',
    'Next, run "npm run check:content" to check for errors and "npm run dev" to preview the site.',
  ].join('\n');
}
