import {
  articleNeighboursOf,
  sortNewestFirst,
  buildSeries,
  type ArticleSummary,
  type Series,
} from '#site';
import { expect, test } from 'vitest';
import { articleFixture, seriesArticleFixture } from './support/articles.ts';

const [one, two, four] = [
  seriesArticleFixture('one', 1, '2026-11-01'),
  seriesArticleFixture('two', 2, '2026-11-20'),
  seriesArticleFixture('four', 4, '2026-11-10'),
];
const standalone = articleFixture('loose', { date: new Date('2026-11-15') });
const articles = sortNewestFirst([one, two, four, standalone]);
const plannedParts = ['1', '2', '3', '4'].map((title) => ({ title, description: title }));
const seriesWith = (published: readonly ArticleSummary[]): Series =>
  buildSeries('availability', { title: 'A', description: 'B', parts: plannedParts }, published);
const series = seriesWith(articles);

/** Returns the previous and next series positions, and the slugs of the older and newer articles. */
function neighbourLabels(article: ArticleSummary) {
  const neighbours = articleNeighboursOf(
    article,
    articles,
    article.series === undefined ? undefined : series,
  );
  const { previous, next, older, newer } = neighbours;
  return [previous?.position, next?.position, older?.slug, newer?.slug];
}

test('an article in a series has previous and next links both in the series and by date', () => {
  expect(neighbourLabels(two)).toEqual(['1 of 4', '3 of 4', 'loose', undefined]);
  expect(neighbourLabels(four)).toEqual(['3 of 4', undefined, 'one', 'loose']);
});

test('the "next" entry of a series can be a planned instalment that has no article yet', () => {
  expect(articleNeighboursOf(two, articles, series).next).toMatchObject({
    position: '3 of 4',
    title: '3',
  });
});

test('series navigation leads from part to part, and offers companions separately', () => {
  const more = seriesArticleFixture('more', 2, '2026-10-01', 2);
  const published = sortNewestFirst([one, two, more, four]);
  const links = [one, two, more, four].map((article) => {
    const { previous, next, companions } = articleNeighboursOf(
      article,
      published,
      seriesWith(published),
    );
    return [previous, next, ...companions].map((step) => step && `${step.position}: ${step.title}`);
  });
  expect(links).toEqual([
    [undefined, '2 of 4: two'],
    ['1 of 4: one', '3 of 4: 3', '2b: more'],
    ['2 of 4: two', '3 of 4: 3'],
    ['3 of 4: 3', undefined],
  ]);
});

test('the older and newer article links are omitted if the series has a next article or if they would duplicate a series link', () => {
  const last = seriesArticleFixture('last', 4, '2026-11-02');
  const published = sortNewestFirst([
    one,
    seriesArticleFixture('three', 3, '2026-11-01', 2),
    last,
    standalone,
  ]);
  const dateNeighboursOf = (article: ArticleSummary): unknown[] => {
    const { older, newer } = articleNeighboursOf(article, published, seriesWith(published));
    return [older?.slug, newer?.slug];
  };
  expect(dateNeighboursOf(last)).toEqual([undefined, 'loose']);
  expect(dateNeighboursOf(seriesArticleFixture('three', 3))).toEqual([undefined, undefined]);
});

test('an article outside a series has only links to older and newer articles', () => {
  expect(neighbourLabels(standalone)).toEqual([undefined, undefined, 'four', 'two']);
});

test('the only article on a site has no previous or next links', () => {
  expect(articleNeighboursOf(standalone, [standalone], undefined)).toEqual({ companions: [] });
});

test('only the last part leads to the next step of its series, in place of its neighbours by date', () => {
  const next = { title: 'Playground', description: 'Try it.', url: '/playground/' };
  const { nextStep, older, newer } = articleNeighboursOf(four, articles, { ...series, next });
  expect([nextStep, older, newer]).toEqual([next, undefined, undefined]);
  expect(articleNeighboursOf(two, articles, { ...series, next }).nextStep).toBeUndefined();
});
