import { buildSeries, readingListOf, withTopicUrls } from '#site';
import { expect, test } from 'vitest';
import { articleFixture, seriesArticleFixture } from './support/articles.ts';

const [category] = withTopicUrls('category', [
  { id: 'Notes', slug: 'notes', title: 'Notes', description: '' },
]);

test('a series lists its parts by number, with companions and parts that are not published', () => {
  const first = seriesArticleFixture('one', 1, '2026-11-01');
  const companion = { ...seriesArticleFixture('how-to', 1, '2026-11-02'), order: 2 };
  const parts = ['A', 'B'].map((title) => ({ title, description: title }));
  const articles = [companion, first];
  const series = buildSeries('availability', { title: 'S', description: 'D', parts }, articles);
  const entries = readingListOf(first, articles, series)?.entries;
  expect(entries?.map(({ number, article }) => [number, article?.slug])).toEqual([
    [1, 'one'],
    [undefined, 'how-to'],
    [2, undefined],
  ]);
});

test.each([0, 75, 149])('a large category lists 12 articles around article %i', (index) => {
  const articles = Array.from({ length: 150 }, (_, n) => articleFixture(`post-${n}`, { category }));
  const slug = `post-${index}`;
  const entries = readingListOf({ slug, category }, articles, undefined)?.entries;
  expect(entries).toHaveLength(12);
  expect(entries?.map(({ article }) => article?.slug)).toContain(slug);
});

test('an article that is alone in its category, or has none, has no list', () => {
  const alone = articleFixture('alone', { category });
  const one = articleFixture('one', { category: undefined });
  const two = articleFixture('two', { category: undefined });
  for (const article of [alone, one])
    expect(readingListOf(article, [alone, one, two], undefined)).toBeUndefined();
});
