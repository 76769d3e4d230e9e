import {
  articleNeighboursOf,
  sortNewestFirst,
  buildSeries,
  startLabelOf,
  withoutEmptySeries,
  withoutWithdrawnParts,
  type ArticleSummary,
  type Series,
} from '#site';
import { expect, test } from 'vitest';
import { articleFixture, seriesArticleFixture } from './support/articles.ts';

const one = seriesArticleFixture('one', 1, '2026-11-01');
const two = seriesArticleFixture('two', 2, '2026-11-20');
const four = seriesArticleFixture('four', 4, '2026-11-10');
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

test('previous and next skip an unpublished part, and the last part also has links by date', () => {
  expect(neighbourLabels(two)).toEqual(['1 of 4', '4 of 4', undefined, undefined]);
  expect(neighbourLabels(four)).toEqual(['2 of 4', undefined, 'one', 'loose']);
});

test('previous and next name the adjacent part if none in that direction is published', () => {
  expect(articleNeighboursOf(two, [two], seriesWith([two]))).toMatchObject({
    previous: { position: '1 of 4', article: undefined },
    next: { position: '3 of 4', title: '3', article: undefined },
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
    ['1 of 4: one', '4 of 4: four', '2b: more'],
    ['2 of 4: two', '4 of 4: four'],
    ['2 of 4: two', undefined],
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

test('a part that has only drafts is skipped, and an unwritten part keeps its place', () => {
  const shorter = withoutWithdrawnParts(seriesWith([two, four]), [1, 2]);
  expect(shorter.parts.map(({ title }) => title)).toEqual(['2', '3', '4']);
  expect(articleNeighboursOf(two, articles, shorter)).toMatchObject({
    previous: undefined,
    next: { position: '3 of 3', article: four },
  });
  expect(startLabelOf([shorter], two)).toMatch(/ 1$/);
});

test('a series without articles is neither listed nor offered as the next step', () => {
  const empty = buildSeries('empty', { title: 'C', description: 'D', parts: plannedParts }, []);
  const leadingTo = (url: string): Series => ({
    ...series,
    next: { title: 'C', description: 'D', url },
  });
  expect(withoutEmptySeries([leadingTo(empty.path), empty])).toEqual([series]);
  expect(withoutEmptySeries([leadingTo('/playground/'), empty])).toEqual([
    leadingTo('/playground/'),
  ]);
});
