import { maskCode, parseDay, today } from '#authoring';
import { findOldUrls, URL_KEYS } from './old-urls.ts';
import { scalarToString, decodeHtmlEntities } from './plain-text.ts';
import { isInConfiguredSite } from './read/source-site.ts';
import { replaceAuthorComments } from './text/hidden-text.ts';
import type { PostFrontMatter, Post, ImportWarning } from './types.ts';

/** The front matter keys that each field can come from. The first key that has a value is used. */
const FIELD_KEYS = {
  title: ['title'],
  description: ['description', 'excerpt', 'summary'],
  authors: ['authors', 'author'],
  categories: ['categories', 'category', 'topics'],
  tags: ['tags', 'keywords'],
  date: [
    'date',
    'pubDate',
    'pubDatetime',
    'published',
    'publishdate',
    'publishDate',
    'ms.date',
    'created',
  ],
  updated: [
    'updated',
    'updatedDate',
    'modDatetime',
    'lastmod',
    'last_modified_at',
    'last_update',
    'modified',
  ],
} as const;
const ALIAS_KEYS = ['aliases', 'redirect_from', 'alias'];
/** Hugo publishes a post on this date, regardless of its `date`. */
const PUBLISH_DATE_KEYS = ['publishDate', 'publishdate'];
/** The keys that can also hold a mapping of dates. */
const NESTED_DATE_KEYS = ['date', 'last_update'];
const EXPIRY_KEY = /^(?:expir(?:es?|y|ation)(?:[-_]?(?:date|at))?|unpublish[-_]?date)$/i;

/** Front matter keys (lower case, no hyphens) that hide a post when they are true. */
const HIDE_IF_TRUE_KEYS =
  /^(?:is)?(?:draft|private|unlisted|hidden|hide|protected|headless|wip|secret|unpublished|emailonly|eleventyexcludefromcollections)$/;
/** Front matter keys that hide a post when they are false. */
const HIDE_IF_FALSE_KEYS =
  /^(?:is)?(?:published|publish|dgpublish|render|public|visible|listed|released|permalink)$/;
const HIDDEN_STATUSES =
  /^(?:draft|private|pending|hidden|protected|unlisted|unpublished|internal|expired|members|paid|skip)$/i;
/** In WordPress, Ghost and Pelican, every other status or visibility hides a post. */
const PUBLIC_STATUSES = /^(?:|publish|published|public|future|scheduled)$/i;

/** True for any YAML 1.1 spelling of false, which several blog generators still accept. */
const isNo = (value: unknown): boolean =>
  value === false || /^(?:no?|off|false|0|never)$/i.test(scalarToString(value).trim());
const isYes = (value: unknown): boolean =>
  value !== null && value !== undefined && value !== '' && !isNo(value);

/** True if a Hugo `build` setting, such as `{ render: never }`, hides the post. */
const isNeverBuilt = (value: unknown): boolean =>
  typeof value === 'object' &&
  value !== null &&
  Object.entries(value).some(([key, setting]) => /^(?:render|list)$/i.test(key) && isNo(setting));

/** True for a list of the page elements that Material for MkDocs can hide on a public page. */
const isListOfPageElements = (value: unknown): boolean =>
  Array.isArray(value) &&
  value.every((item) =>
    /^(?:navigation|toc|path|footer|tags|feedback)$/.test(scalarToString(item)),
  );

/** Returns whether a setting hides the post, or undefined if it is not about visibility. */
function isHidden(name: string, { frontMatter, sourceSite }: Post): boolean | undefined {
  const key = name.toLowerCase().replaceAll(/[-_. ]/g, '');
  const value = frontMatter[name];
  if (key === 'hide' && isListOfPageElements(value)) return undefined;
  if (HIDE_IF_TRUE_KEYS.test(key)) return isYes(value);
  if (HIDE_IF_FALSE_KEYS.test(key)) return value !== null && isNo(value);
  if (/^(?:post)?(?:status|visibility)$/.test(key)) {
    return /^(?:wordpress|ghost|pelican)$/.test(sourceSite.generator)
      ? !PUBLIC_STATUSES.test(scalarToString(value))
      : HIDDEN_STATUSES.test(scalarToString(value));
  }
  if (/^(?:post)?password$/.test(key)) return isYes(value);
  return key === 'build' ? isNeverBuilt(value) : undefined;
}

/** Returns the post's expiry date with its key, if it has one. */
function expiryOf({ frontMatter }: Post): string | undefined {
  const found = Object.entries(frontMatter).findLast(
    ([key, value]) => EXPIRY_KEY.test(key) && isYes(value),
  );
  return found && `${found[0]}: ${scalarToString(found[1])}`;
}

/** Returns a drafts folder in the post's path, unless it is known to be above the site. */
function draftsFolderOf({ file, sourceSite }: Post): string | undefined {
  const isRootKnown = Object.keys(sourceSite.settings).length > 0;
  return [...file.matchAll(/\/(_?drafts)(?=\/)/gi)].find(({ 0: match, index }) => {
    const folder = file.slice(0, index + match.length);
    const isAboveRoot = isRootKnown && sourceSite.folder.startsWith(`${folder}/`);
    return match.includes('_') || !isAboveRoot || isInConfiguredSite(folder);
  })?.[1];
}

/**
 * Returns the setting that hides a post, such as `published: no`. A future date is not returned,
 * because this site also holds an article back until its date.
 */
function whyHidden(post: Post): string | undefined {
  const folder = draftsFolderOf(post);
  if (folder !== undefined) return `${folder}/`;
  const found = Object.entries(post.frontMatter).find(([name]) => isHidden(name, post));
  if (!found) return post.exclusion;
  const [name, value] = found;
  if (/password/i.test(name)) return 'a password';
  return `${name}: ${typeof value === 'object' ? JSON.stringify(value) : scalarToString(value)}`;
}

/** A tag or category of a post, with its slug on the old site if that is known. */
export interface PostTagOrCategory {
  readonly name: string;
  readonly slug?: string;
}

/** The article metadata that could be read from a post. */
export interface PostMetadata {
  readonly title: string;
  /** The post's summary. If it is empty, the article uses the post's first sentences. */
  readonly description: string;
  readonly authors: readonly string[];
  readonly date: string | undefined;
  /** The time of day, such as 09:30; empty if unknown. */
  readonly timeOfDay: string;
  readonly updated: string | undefined;
  /** The sort position among articles that have the same date. */
  readonly order?: number;
  readonly tags: readonly PostTagOrCategory[];
  readonly categories: readonly PostTagOrCategory[];
  readonly aliases: readonly string[];
  /** True if the old site did not publish the post. */
  readonly isHidden: boolean;
  /** The keys in the post's front matter that the article does not use. */
  readonly droppedKeys: readonly string[];
  readonly warnings: readonly ImportWarning[];
}

function labelOf(value: unknown): PostTagOrCategory[] {
  const { name, slug } = (
    value !== null && typeof value === 'object' ? value : { name: value }
  ) as { name?: unknown; slug?: unknown };
  if (typeof name !== 'string' && typeof name !== 'number') return [];
  const text = decodeHtmlEntities(String(name)).replaceAll(/\s+/g, ' ').trim();
  if (text === '') return [];
  return [{ name: text, ...(typeof slug === 'string' && slug !== '' ? { slug } : {}) }];
}

/** Reads tags or categories from the first of the front matter `keys` that has any. */
function labelsOf({ frontMatter }: Post, ...keys: readonly string[]): PostTagOrCategory[] {
  for (const key of keys) {
    const found = [frontMatter[key]].flat(Infinity).flatMap(labelOf);
    if (found.length > 0) return found;
  }
  return [];
}

const textsOf = (post: Post, ...keys: readonly string[]): string[] =>
  labelsOf(post, ...keys).map(({ name }) => name);

/** Matches the first date in a text or, in a path, in the innermost name that starts one. */
const DATE = /^(?:.*\/)?[^/]*?(\d{4}[-/]\d\d?[-/]\d\d?)/;

/** Returns the date of the first string that has one, such as a file path. */
function dayIn(...texts: readonly string[]): string | undefined {
  return texts.map((text) => parseDay(DATE.exec(text)?.[1] ?? '')).find((day) => day !== undefined);
}

/** Reads a key from a nested mapping such as `date: { created: …, updated: … }`. */
function nestedText(mapping: unknown, key: string): string {
  return typeof mapping === 'object' && mapping !== null
    ? scalarToString((mapping as PostFrontMatter)[key])
    : '';
}

/** Reads the dates of a post. MkDocs and Docusaurus nest some of them in mappings. */
function datesOf(post: Post): Pick<PostMetadata, 'date' | 'timeOfDay' | 'updated'> {
  const { frontMatter, file } = post;
  const dayFromKeys = (...keys: readonly string[]) =>
    dayIn(...keys.flatMap((key) => textsOf(post, key)));
  const frontMatterDate =
    dayIn(nestedText(frontMatter['date'], 'created')) ?? dayFromKeys(...FIELD_KEYS.date);
  const publishDate = dayFromKeys(...PUBLISH_DATE_KEYS);
  const date =
    publishDate !== undefined && publishDate > today()
      ? publishDate
      : (frontMatterDate ?? dayIn(file, ...textsOf(post, 'path')));
  const updated =
    dayIn(
      nestedText(frontMatter['date'], 'updated'),
      nestedText(frontMatter['last_update'], 'date'),
    ) ?? dayFromKeys(...FIELD_KEYS.updated);
  return {
    date,
    timeOfDay: /\d\d:\d\d(?::\d\d)?/.exec(textsOf(post, ...FIELD_KEYS.date)[0] ?? '')?.[0] ?? '',
    updated: updated && date && updated > date ? updated : undefined,
  };
}

/** Splits lists of names at commas. Jekyll also uses spaces, and Pelican can use semicolons. */
function splitLabels(
  post: Post,
  labels: readonly PostTagOrCategory[],
  key: string,
): PostTagOrCategory[] {
  const isSpaceSeparated =
    post.sourceSite.generator === 'jekyll' && typeof post.frontMatter[key] === 'string';
  return labels.flatMap((label) => {
    if (label.slug !== undefined) return [label];
    const hasSemicolons = post.sourceSite.generator === 'pelican' && label.name.includes(';');
    const names = label.name.split(
      isSpaceSeparated ? /[\s,]+/ : hasSemicolons ? /\s*;\s*/ : /\s*,\s*/,
    );
    return names.filter((name) => name !== '').map((name) => ({ name }));
  });
}

/** Reads the authors. Pelican lists several in one `Authors` value, but only one in `Author`. */
function authorsOf(post: Post): string[] {
  const labels = labelsOf(post, ...FIELD_KEYS.authors);
  const isList =
    post.sourceSite.generator === 'pelican' && typeof post.frontMatter['authors'] === 'string';
  return (isList ? splitLabels(post, labels, 'authors') : labels).map(({ name }) => name);
}

function droppedKeysOf(post: Post, date: string | undefined): string[] {
  const fieldKeys = Object.values(FIELD_KEYS).flatMap(
    (keys: readonly string[]) => keys.find((key) => labelsOf(post, key).length > 0) ?? [],
  );
  const used = new Set([
    ...fieldKeys,
    ...ALIAS_KEYS,
    ...PUBLISH_DATE_KEYS.filter((key) => dayIn(...textsOf(post, key)) === date),
    ...NESTED_DATE_KEYS,
    ...URL_KEYS,
  ]);
  return (post.unreadKeys ?? []).filter(
    (key) =>
      !used.has(key) &&
      !used.has(key.toLowerCase()) &&
      !EXPIRY_KEY.test(key) &&
      isHidden(key, post) === undefined,
  );
}

const MESSAGES = {
  hidden: 'The original post is not public, or may not be',
  expires: 'The original post has an expiry date, and articles cannot expire',
  futureDate: 'The post is dated in the future, so it will not be published yet',
  undated: 'The post’s date is missing or invalid, so it was set to today’s date',
} as const;

/** Returns the text of the first level 1 heading. Code and comments have no headings. */
function firstHeadingOf(markdown: string): string | undefined {
  const code = maskCode(markdown, false);
  const visible = replaceAuthorComments(code.text, () => '').replaceAll(
    /<!--[^]*?-->|\{\/\*[^]*?\*\/\}/g,
    '',
  );
  const heading = /^#[ \t]+(.+?)(?:[ \t]+#+)?[ \t]*$/m.exec(visible)?.[1];
  return heading && code.restore(heading);
}

/** Reads a post's metadata from the front matter keys that its generator uses. */
export function readPostMetadata(post: Post): PostMetadata {
  const { text, name } = post;
  const heading = firstHeadingOf(text);
  const { date, timeOfDay, updated } = datesOf(post);
  const hiddenReason = whyHidden(post);
  const expiry = expiryOf(post);
  const categories = splitLabels(post, labelsOf(post, ...FIELD_KEYS.categories), 'categories');
  const title = textsOf(post, ...FIELD_KEYS.title)[0] ?? heading ?? name.replaceAll(/[-_]+/g, ' ');
  const listedUrls = ALIAS_KEYS.flatMap((key) => textsOf(post, key));
  const oldUrls = findOldUrls(post, {
    title,
    date,
    categories: categories.map((category) => category.name),
    listedUrls,
  });
  return {
    title: title.replaceAll(/\s+/g, ' '),
    description: textsOf(post, ...FIELD_KEYS.description)[0] ?? '',
    authors: authorsOf(post),
    date,
    timeOfDay,
    updated,
    tags: splitLabels(post, labelsOf(post, ...FIELD_KEYS.tags), 'tags'),
    categories,
    aliases: oldUrls.aliases,
    isHidden: hiddenReason !== undefined,
    droppedKeys: droppedKeysOf(post, date),
    warnings: [
      ...(hiddenReason === undefined
        ? oldUrls.warnings
        : [{ message: MESSAGES.hidden, detail: hiddenReason, makesDraft: true }]),
      ...(expiry ? [{ message: MESSAGES.expires, detail: expiry, makesDraft: true }] : []),
      ...(hiddenReason === undefined && date !== undefined && date > today()
        ? [{ message: MESSAGES.futureDate, detail: date }]
        : []),
      ...(date === undefined ? [{ message: MESSAGES.undated }] : []),
    ],
  };
}
