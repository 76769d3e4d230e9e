import { UsageError } from '../../simulate/arguments.ts';
import { scalarToString } from '../plain-text.ts';
import type { FoundPosts, SourceSite, PostFrontMatter } from '../types.ts';
import { figureHtmlOf } from './cover-image.ts';
import { htmlToMarkdown } from './html-to-markdown.ts';
import { SKIPPED_PAGE_MESSAGE } from './wordpress.ts';

type Row = Readonly<Record<string, unknown>>;
type Tables = Readonly<Record<string, readonly Row[] | undefined>>;

/** True if the text is a Ghost export (Settings > Import/Export). */
export function isGhostExport(text: string): boolean {
  return /^\s*\{\s*"db"\s*:/.test(text);
}

function tablesOf(text: string, file: string): Tables {
  try {
    const { db } = JSON.parse(text) as { db?: readonly { data?: Tables }[] };
    return db?.[0]?.data ?? {};
  } catch {
    throw new UsageError(`${file} is an incomplete or damaged Ghost export; export the blog again`);
  }
}

/** Returns a post's tags or authors by following the join table. */
function relatedRows(tables: Tables, post: Row, [table, key]: readonly [string, string]): Row[] {
  return (tables[`posts_${table}`] ?? [])
    .filter((row) => row['post_id'] === post['id'])
    .toSorted((a, b) => Number(a['sort_order'] ?? 0) - Number(b['sort_order'] ?? 0))
    .flatMap((row) => {
      const rows = tables[table === 'authors' ? 'users' : table] ?? [];
      const found = rows.find(({ id }) => id === row[key]);
      return found ? [found] : [];
    });
}

/** Older Ghost versions store dates in milliseconds. */
const dateOf = (value: unknown): unknown =>
  typeof value === 'number' ? new Date(value).toISOString() : value;

/** Returns the image that Ghost shows above a post as HTML. Its caption is already HTML. */
function featureImageOf(post: Row, meta: Row = {}): string {
  const url = scalarToString(post['feature_image']);
  const caption = scalarToString(meta['feature_image_caption']);
  return url && figureHtmlOf(url, meta['feature_image_alt'], caption);
}

/** Reads the posts in a Ghost export. Pages are skipped and reported. */
export function readGhostExport(text: string, file: string): FoundPosts {
  const tables = tablesOf(text, file);
  const sourceSite: SourceSite = { generator: 'ghost', folder: file, settings: {} };
  const lines = text.split('\n');
  const lineOf = (title: string): number =>
    lines.findIndex((line) => line.includes(JSON.stringify(title).slice(1, -1))) + 1;
  const isPage = ({ type = 'post', page }: Row): boolean => type !== 'post' || Boolean(page);
  const isPrivate = tables['settings']?.find(({ key }) => key === 'is_private')?.['value'];
  const postsAndPages = tables['posts'] ?? [];
  const skipped = postsAndPages.filter(isPage).map(({ title }) => {
    const detail = scalarToString(title);
    return { message: SKIPPED_PAGE_MESSAGE, detail, location: `${file}:${lineOf(detail)}` };
  });
  const posts = postsAndPages
    .filter((post) => !isPage(post))
    .map((post) => {
      const html = scalarToString(post['html'] ?? post['plaintext']);
      const title = scalarToString(post['title']);
      const meta = (tables['posts_meta'] ?? []).find((row) => row['post_id'] === post['id']);
      const fields: PostFrontMatter = {
        date: dateOf(post['published_at'] ?? post['created_at']),
        description: post['custom_excerpt'],
        authors: relatedRows(tables, post, ['authors', 'author_id']).map(({ name }) => name),
        tags: relatedRows(tables, post, ['tags', 'tag_id'])
          .map(({ name }) => scalarToString(name))
          .filter((name) => !name.startsWith('#')),
        is_private: isPrivate,
        email_only: meta?.['email_only'],
      };
      const image = featureImageOf(post, meta);
      const body = htmlToMarkdown(html) || scalarToString(post['markdown']);
      const slug = scalarToString(post['slug']);
      return {
        file,
        name: slug || title,
        language: undefined,
        sourceSite,
        frontMatter: {
          ...fields,
          title,
          status: post['status'],
          visibility: post['visibility'],
          slug,
        },
        text: image === '' ? body : `${htmlToMarkdown(image)}\n${body}`,
        // The export stores the whole text on one line.
        source: { text: (image + html).replaceAll('\n', ' '), line: lineOf(title) },
        rawFrontMatter: '',
        warnings: [],
      };
    });
  return { posts, skipped };
}
