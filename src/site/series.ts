import type { ArticleSeriesDefinition, PartPictureName } from '#authoring';
import { withBasePath, seriesPath } from './urls.ts';
import type { ArticleSummary } from './articles.ts';

type DeclaredPart = ArticleSeriesDefinition['parts'][number];

/** A part of a series with its articles in order. It has no articles if it is not written yet. */
export interface SeriesPart extends DeclaredPart {
  readonly number: number;
  readonly articles: readonly ArticleSummary[];
}

export interface Series {
  readonly slug: string;
  /** The path without the site's base path. */
  readonly path: string;
  readonly href: string;
  readonly title: string;
  readonly description: string;
  readonly parts: readonly SeriesPart[];
  readonly next?: ArticleSeriesDefinition['next'];
}

export function seriesPartsOf(
  slug: string,
  declaredParts: readonly DeclaredPart[],
  articles: readonly ArticleSummary[],
): SeriesPart[] {
  const seriesArticles = articles.filter(({ series }) => series === slug);
  return declaredParts.map((part, index) => {
    const number = index + 1;
    const partArticles = seriesArticles.filter((article) => article.part === number);
    return {
      ...part,
      number,
      articles: partArticles.toSorted((a, b) => a.order - b.order),
    };
  });
}

/** Combines the declaration of a series with its articles. */
export function buildSeries(
  slug: string,
  { parts, ...definition }: ArticleSeriesDefinition,
  articles: readonly ArticleSummary[],
): Series {
  const path = seriesPath(slug);
  const href = withBasePath(path);
  return { ...definition, slug, path, href, parts: seriesPartsOf(slug, parts, articles) };
}

/** Leaves out the parts that have a draft and no published article, and renumbers the others. */
export function withoutWithdrawnParts(series: Series, partsWithDrafts: readonly number[]): Series {
  const parts = series.parts
    .filter((part) => hasArticle(part) || !partsWithDrafts.includes(part.number))
    .map((part, index) => ({ ...part, number: index + 1 }));
  return { ...series, parts };
}

const hasArticle = ({ articles }: SeriesPart): boolean => articles.length > 0;

/** Leaves out each series that has no article, and any next step that leads to one. */
export function withoutEmptySeries(allSeries: readonly Series[]): Series[] {
  const emptyPaths = new Set<string | undefined>(
    allSeries.filter(({ parts }) => !parts.some(hasArticle)).map(({ path }) => path),
  );
  return allSeries
    .filter(({ path }) => !emptyPaths.has(path))
    .map((series) => (emptyPaths.has(series.next?.url) ? { ...series, next: undefined } : series));
}

/** Returns the articles of all series in reading order, and the other articles in their given order. */
export function splitBySeries(
  articles: readonly ArticleSummary[],
  series: readonly Pick<Series, 'parts'>[],
): Record<'seriesArticles' | 'otherArticles', readonly ArticleSummary[]> {
  const seriesArticles = series.flatMap(({ parts }) => parts.flatMap((part) => part.articles));
  const otherArticles = articles.filter((article) => !seriesArticles.includes(article));
  return { seriesArticles, otherArticles };
}

/** An entry in a series' reading order: an article, or a placeholder for an unwritten one. */
export interface SeriesEntry {
  /** The position in the series, such as `3 of 5`, or `3b` for a companion. */
  readonly position: string;
  /** A label for lists, such as `Part 3 · SCC` or `Companion to part 3`. */
  readonly label: string;
  /** The title of the article, or of the part if it has no article. */
  readonly title: string;
  readonly article: ArticleSummary | undefined;
  readonly part: SeriesPart;
  /** Whether the article accompanies the first article of its part. */
  readonly isCompanion: boolean;
}

/** Returns a label such as `Part 3 · SCC`. */
function seriesPartLabel({ number, short }: SeriesPart): string {
  return `Part ${number}${short ? ` · ${short}` : ''}`;
}

/** Returns a part's title, with its short title if that is an abbreviation such as `SCC` or `DAGs`. */
export function seriesPartTitle({ title, short = '' }: DeclaredPart): string {
  const isAbbreviation = /^\p{Lu}[\p{Lu}\d/&-]+s?$/u.test(short) && !title.includes(short);
  return isAbbreviation ? `${title} (${short})` : title;
}

const MAX_COLUMNS = 5;

/** Returns the number of columns that spreads the parts evenly over as few rows as possible. */
export function seriesColumnCount(partCount: number): number {
  const rows = Math.ceil(partCount / MAX_COLUMNS);
  return Math.ceil(partCount / rows);
}

/** A built-in picture, or the design of a scenario. */
export type SeriesPartPicture = { readonly name: PartPictureName } | { readonly scenario: string };

function ownPictureOf({ picture, articles: [article] }: SeriesPart): SeriesPartPicture | undefined {
  if (picture) return { name: picture };
  return article?.scenario ? { scenario: article.scenario } : undefined;
}

/** Returns a part's picture. A series has pictures for all its published parts or for none. */
export function partPictureOf(
  { parts }: Pick<Series, 'parts'>,
  part: SeriesPart,
): SeriesPartPicture | undefined {
  return parts.filter(hasArticle).every(ownPictureOf) ? ownPictureOf(part) : undefined;
}

const LETTER_A = 0x61;

/** Returns an entry for each part of a series, followed by entries for the part's companions. */
export function seriesEntriesOf(parts: readonly SeriesPart[]): readonly SeriesEntry[] {
  return parts.flatMap((part) => {
    const [first, ...others] = part.articles;
    return [first, ...others].map((article, index) => {
      const isCompanion = index > 0;
      const suffix = isCompanion ? String.fromCodePoint(LETTER_A + index) : ` of ${parts.length}`;
      return {
        position: `${part.number}${suffix}`,
        label: isCompanion ? `Companion to part ${part.number}` : seriesPartLabel(part),
        title: article?.title ?? part.title,
        article,
        part,
        isCompanion,
      };
    });
  });
}

/** Returns an article's label, such as `Part 3 · SCC`, with its series if the site has several. */
export function seriesLabelOf(
  series: readonly Series[],
  { slug }: Pick<ArticleSummary, 'slug'>,
): string | undefined {
  for (const { title, parts } of series) {
    const entry = seriesEntriesOf(parts).find(({ article }) => article?.slug === slug);
    if (entry) return series.length > 1 ? `${entry.label} · ${title}` : entry.label;
  }
  return undefined;
}

/** Returns an article's position in a series, such as `3 of 5`. */
export function seriesPositionOf(
  { parts }: Series,
  { slug }: Pick<ArticleSummary, 'slug'>,
): string {
  return seriesEntriesOf(parts).find(({ article }) => article?.slug === slug)?.position ?? '';
}

/** Returns the text above an article's title, such as `Part 3 of 5` or `Companion to part 3`. */
export function seriesEyebrowOf({ parts }: Series, { slug }: Pick<ArticleSummary, 'slug'>): string {
  const entry = seriesEntriesOf(parts).find(({ article }) => article?.slug === slug);
  if (!entry) return '';
  return entry.isCompanion ? entry.label : `Part ${entry.position}`;
}

/** The links at the end of an article: previous and next in its series, and by date. */
export interface ArticleNeighbours {
  readonly previous: SeriesEntry | undefined;
  readonly next: SeriesEntry | undefined;
  /** Where the series leads after its last part. */
  readonly nextStep: Series['next'];
  /** The companions that follow the article within its part. */
  readonly companions: readonly SeriesEntry[];
  readonly older: ArticleSummary | undefined;
  readonly newer: ArticleSummary | undefined;
}

/**
 * Returns the previous and next parts of an article's series. A companion leads back to its own
 * part. If the series has no next article or next step, the neighbours by date are returned too. No
 * article is returned twice.
 * @param articles All articles, newest first.
 */
export function articleNeighboursOf(
  { slug }: Pick<ArticleSummary, 'slug'>,
  articles: readonly ArticleSummary[],
  series: Series | undefined,
): ArticleNeighbours {
  const entries = series ? seriesEntriesOf(series.parts) : [];
  const index = entries.findIndex(({ article }) => article?.slug === slug);
  const later = entries.slice(index + 1);
  const previous = nearestPartIn(entries.slice(0, index).toReversed());
  const next = nearestPartIn(later);
  const companions = later.filter(({ part }) => part === entries[index]?.part);
  const linked = new Set([previous, ...companions].map((entry) => entry?.article));
  const nextStep = next ? undefined : series?.next;
  const byDate =
    (next?.article ?? nextStep) ? [] : adjacentItems(articles, (article) => article.slug === slug);
  const [newer, older] = byDate.map((article) => (linked.has(article) ? undefined : article));
  return { previous, next, nextStep, companions, older, newer };
}

/** Returns the first published part, or else the first unpublished one. */
function nearestPartIn(entries: readonly SeriesEntry[]): SeriesEntry | undefined {
  const parts = entries.filter(({ isCompanion }) => !isCompanion);
  return parts.find(({ article }) => article) ?? parts[0];
}

/** Returns the items before and after the matching item, or an empty array if none matches. */
function adjacentItems<Item>(items: readonly Item[], matches: (item: Item) => boolean) {
  const index = items.findIndex(matches);
  return index === -1 ? [] : [items[index - 1], items[index + 1]];
}

/** Returns the label of a button that opens an article first, such as `Start with part 1`. */
export function startLabelOf(series: readonly Series[], article: ArticleSummary): string {
  const part = series
    .flatMap(({ parts }) => parts)
    .find(({ articles }) => articles.includes(article));
  return part ? `Start with part ${part.number}` : 'Start reading';
}

/** Returns the configured first article, or else the start of a series, or else the newest article. */
export function chooseStartArticle(
  slug: string,
  articles: readonly ArticleSummary[],
  seriesArticles: readonly ArticleSummary[],
): ArticleSummary | undefined {
  return articles.find((article) => article.slug === slug) ?? seriesArticles[0] ?? articles[0];
}
