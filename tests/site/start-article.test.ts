import { expect, test } from 'vitest';
import { chooseStartArticle } from '#site';
import { articleFixture } from './support/articles.ts';

test('the home page starts with the configured article, or else the series, or else the newest', () => {
  const articles = ['newest', 'chosen', 'part-1'].map((slug) => articleFixture(slug));
  const series = articles.slice(2);
  expect(chooseStartArticle('chosen', articles, series)?.slug).toBe('chosen');
  expect(chooseStartArticle('deleted', articles, series)?.slug).toBe('part-1');
  expect(chooseStartArticle('deleted', articles, [])?.slug).toBe('newest');
});
