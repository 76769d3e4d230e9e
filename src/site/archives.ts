import type { ArticleSummary } from './articles.ts';
import { siteConfiguration } from './settings.ts';
import type { Feed } from './feeds.ts';
import type { Topic } from './topics.ts';

/** One page of a paginated list. Page numbers start at 1. */
export interface ListPage<Item> {
  readonly number: number;
  /** The total number of pages, at least 1. */
  readonly count: number;
  readonly items: readonly Item[];
}

/** Splits a list into pages. An empty list has one empty page. Throws if `size` is invalid. */
export function paginateItems<Item>(items: readonly Item[], size: number): ListPage<Item>[] {
  if (!Number.isInteger(size) || size < 1)
    throw new Error(`the page size must be a positive integer, but it is ${size}`);
  const count = Math.max(1, Math.ceil(items.length / size));
  return Array.from({ length: count }, (_, index) => ({
    number: index + 1,
    count,
    items: items.slice(index * size, (index + 1) * size),
  }));
}

/** Returns the route parameter for a page: undefined for the first, then "2", "3" and so on. */
export function pageNumberRouteParam({ number }: ListPage<unknown>): string | undefined {
  return number === 1 ? undefined : String(number);
}

/** A tag or category with its articles, newest first. */
export interface TopicArchive extends Topic {
  readonly articles: readonly ArticleSummary[];
}

/** Groups articles by topic, omits unused topics and sorts the rest by title. */
export function topicArchivesOf(
  topics: readonly Topic[],
  articles: readonly ArticleSummary[],
): TopicArchive[] {
  return topics
    .map((topic) => ({
      ...topic,
      articles: articles.filter(({ tags, category }) =>
        [...tags, category].some(
          (articleTopic) => articleTopic?.kind === topic.kind && articleTopic.id === topic.id,
        ),
      ),
    }))
    .filter((archive) => archive.articles.length > 0)
    .sort((a, b) => a.title.localeCompare(b.title, siteConfiguration.language));
}

/** Returns a title such as "Articles tagged SCC" or "Articles in the Clusters category". */
export function archiveTitle({ kind, title }: Pick<Topic, 'kind' | 'title'>): string {
  return kind === 'tag' ? `Articles tagged ${title}` : `Articles in the ${title} category`;
}

export function feedForTopicArchive({
  title,
  kind,
  description,
  path,
  articles,
}: TopicArchive): Feed {
  const name = `${archiveTitle({ kind, title })} · ${siteConfiguration.name}`;
  return { title: name, description, page: path, articles };
}
