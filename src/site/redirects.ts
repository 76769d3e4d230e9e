import { ARCHIVE_REDIRECT_PATHS, type ArticleFrontMatter, type TopicKind } from '#authoring';
import { articlePath } from './urls.ts';
import { topicPath, type Topic } from './topics.ts';

/** A redirect between two paths, both without the site's base path. */
export interface Redirect {
  readonly from: string;
  readonly to: string;
}

type TopicReference = Pick<Topic, 'id' | 'slug'>;

interface PublishedArticle extends Pick<ArticleFrontMatter, 'tags' | 'category' | 'aliases'> {
  readonly slug: string;
}

export interface RedirectSources {
  readonly articles: readonly PublishedArticle[];
  readonly tags: readonly TopicReference[];
  readonly categories: readonly TopicReference[];
  /** True if the owner has published a page at this path. */
  readonly hasOwnPage: (path: string) => boolean;
}

/** The URLs that a reader may guess from the header's labels. */
const HEADER_SHORTCUTS: readonly Redirect[] = [
  { from: '/learn/', to: '/archive/' },
  { from: '/compare/', to: '/which-one/' },
  { from: '/troubleshoot/', to: '/symptoms/' },
];

function topicRedirects(
  kind: TopicKind,
  topics: readonly TopicReference[],
  articles: readonly PublishedArticle[],
): Redirect[] {
  const key = kind === 'tag' ? 'tags' : 'category';
  const used = new Set(articles.flatMap((article) => article[key]));
  return topics
    .filter(({ id }) => used.has(id))
    .map(({ slug }) => ({ from: `/${kind}/${slug}/`, to: topicPath(kind, slug) }));
}

/**
 * Returns all redirects, sorted by source path: old `/tag/x/` and `/category/x/` URLs, folders
 * without an index page, article aliases and the header's shortcuts. A shortcut gives way to the
 * owner's content, and the content check rules out other conflicts.
 */
export function redirectsOf({
  articles,
  tags,
  categories,
  hasOwnPage,
}: RedirectSources): Redirect[] {
  const aliases = articles.flatMap(({ slug, aliases: old }) =>
    old.map((from) => ({ from, to: articlePath(slug) })),
  );
  const redirects = [
    ...ARCHIVE_REDIRECT_PATHS.map((from) => ({ from, to: '/archive/' })),
    ...topicRedirects('tag', tags, articles),
    ...topicRedirects('category', categories, articles),
    ...aliases,
    ...HEADER_SHORTCUTS.filter(
      ({ from }) => !hasOwnPage(from) && !aliases.some((alias) => alias.from === from),
    ),
  ];
  return redirects.sort((a, b) => (a.from < b.from ? -1 : 1));
}
