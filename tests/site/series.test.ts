import {
  seriesColumnCount,
  seriesLabelOf,
  seriesPartTitle,
  seriesPartsOf,
  seriesPositionOf,
  buildSeries,
  type ArticleSummary,
} from '#site';
import { expect, test } from 'vitest';
import { articleFixture, seriesArticleFixture } from './support/articles.ts';

const plannedParts = ['one', 'two', 'three'].map((title) => ({ title, description: title }));

/** Returns the number of each part of the series, followed by the slugs of its articles. */
function slugsByPart(...articles: readonly ArticleSummary[]) {
  return seriesPartsOf('availability', plannedParts, articles).map(
    ({ number, articles: partArticles }) => [number, ...partArticles.map(({ slug }) => slug)],
  );
}

test('a series lists all parts in order, including those without an article', () => {
  expect(slugsByPart(seriesArticleFixture('second', 2), articleFixture('loose'))).toEqual([
    [1],
    [2, 'second'],
    [3],
  ]);
});

test('articles in the same part of a series are sorted by "order", not by date', () => {
  const first = seriesArticleFixture('first', 2, '2026-11-22');
  const next = seriesArticleFixture('next', 2, '2026-11-24', 2);
  const last = seriesArticleFixture('last', 2, '2026-11-23', 3);
  expect(slugsByPart(next, last, first)).toEqual([[1], [2, 'first', 'next', 'last'], [3]]);
});

test('articles from another series are excluded', () => {
  const parts = seriesPartsOf('other', plannedParts, [seriesArticleFixture('second', 2)]);
  expect(parts.flatMap(({ articles }) => articles)).toEqual([]);
});

test('a series has a path and all its declared parts', () => {
  const series = buildSeries(
    'availability',
    { title: 'A', description: 'B', parts: plannedParts },
    [],
  );
  expect(series.path).toBe('/series/availability/');
  expect(series.parts).toHaveLength(3);
});

test('an article is labelled with its part number, even if an earlier part has several articles', () => {
  const articles = [
    seriesArticleFixture('first', 1),
    seriesArticleFixture('next', 1, '2026-11-24', 2),
    seriesArticleFixture('alone', 2),
  ];
  const parts = plannedParts.map((part, index) => (index === 1 ? { ...part, short: 'LCR' } : part));
  const series = buildSeries('availability', { title: 'A', description: 'B', parts }, articles);
  expect(articles.map((article) => seriesPositionOf(series, article))).toEqual([
    '1 of 3',
    '1b',
    '2 of 3',
  ]);
  expect(
    [...articles, articleFixture('loose')].map((article) => seriesLabelOf([series], article)),
  ).toEqual(['Part 1', 'Companion to part 1', 'Part 2 · LCR', undefined]);
  const other = buildSeries('other', { title: 'C', description: 'D', parts }, articles);
  expect(seriesLabelOf([other, series], { slug: 'first' })).toBe('Part 1 · A');
});

test.each([
  ['SCC', 'Setting up DNS (SCC)'],
  ['DAGs', 'Setting up DNS (DAGs)'],
  ['Hardware', 'Setting up DNS'],
  ['DNS', 'Setting up DNS'],
])('a part with the short title %s is listed as "%s"', (short, expected) => {
  expect(seriesPartTitle({ title: 'Setting up DNS', short, description: '' })).toBe(expected);
});

test('the parts of a series fill their row, or are spread evenly over several', () => {
  expect([1, 2, 3, 5, 6, 7, 8, 9, 11].map(seriesColumnCount)).toEqual([1, 2, 3, 5, 3, 4, 4, 5, 4]);
});
