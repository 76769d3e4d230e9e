import type { MarkdownHeading } from 'astro';
import type { ArticleSummary } from './articles.ts';
import { seriesEntriesOf, seriesPartTitle, type Series, type SeriesEntry } from './series.ts';

/** The most articles of a category that are listed. Its heading links to the rest. */
const MAX_CATEGORY_ENTRIES = 12;

export interface ReadingListEntry {
  readonly title: string;
  /** Undefined for a part that is not published yet. */
  readonly article: ArticleSummary | undefined;
  /** The number of a part. Companions and the articles of a category have none. */
  readonly number?: number | undefined;
}

/** The series of an article or, outside a series, its category. */
export interface ReadingList {
  readonly kind: 'series' | 'category';
  readonly title: string;
  readonly href: string;
  readonly entries: readonly ReadingListEntry[];
}

/** The two lists that an article shows beside its text and in the Contents menu. */
export interface ArticleContents {
  readonly article: ArticleSummary;
  readonly outline: readonly MarkdownHeading[];
  readonly readingList: ReadingList | undefined;
}

/** Returns a title such as `Single copy clusters (SCC)`, or a companion's full title. */
export function shortTitleOf({ isCompanion, title, part }: SeriesEntry): string {
  return isCompanion ? title : seriesPartTitle(part);
}

/**
 * Returns the list of related articles, or undefined if there are none.
 * @param articles All articles, newest first.
 */
export function readingListOf(
  { slug, category }: Pick<ArticleSummary, 'slug' | 'category'>,
  articles: readonly ArticleSummary[],
  series: Series | undefined,
): ReadingList | undefined {
  if (series) {
    const entries = seriesEntriesOf(series.parts).map((entry) => ({
      title: shortTitleOf(entry),
      article: entry.article,
      number: entry.isCompanion ? undefined : entry.part.number,
    }));
    return { kind: 'series', title: series.title, href: series.href, entries };
  }
  const related = articles.filter((other) => other.category?.id === category?.id).toReversed();
  if (!category || related.length < 2) return undefined;
  const centred = related.findIndex((other) => other.slug === slug) - MAX_CATEGORY_ENTRIES / 2;
  const start = Math.max(0, Math.min(centred, related.length - MAX_CATEGORY_ENTRIES));
  const entries = related
    .slice(start, start + MAX_CATEGORY_ENTRIES)
    .map((article) => ({ title: article.title, article }));
  return { kind: 'category', title: category.title, href: category.href, entries };
}

/** Returns the level 2 headings, and the level 3 headings whose IDs pass `listsSubheading`. */
export function outlineOf(
  headings: readonly MarkdownHeading[],
  listsSubheading: (id: string) => boolean,
): MarkdownHeading[] {
  return headings
    .filter(({ depth, slug }) => depth === 2 || (depth === 3 && listsSubheading(slug)))
    .map((heading) =>
      heading.slug === 'footnote-label' ? { ...heading, text: 'Sources' } : heading,
    );
}
