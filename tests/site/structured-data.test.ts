import {
  blogPostingJsonLd,
  breadcrumbListJsonLd,
  collectionPageJsonLd,
  createLinkResolver,
  buildSeries,
  serialiseJsonLd,
} from '#site';
import { expect, test } from 'vitest';
import { articleFixture, seriesArticleFixture } from './support/articles.ts';

const link = createLinkResolver('/articles/two/', new URL('https://example.org'));

test('a BlogPosting has the author, dates and series of the article', () => {
  const two = {
    ...seriesArticleFixture('two', 2),
    updated: new Date('2027-01-05'),
    authors: ['Jane Doe'],
  };
  const plannedParts = ['1', '2'].map((title) => ({ title, description: title }));
  const series = buildSeries(
    'availability',
    { title: 'A', description: 'B', parts: plannedParts },
    [two],
  );
  expect(blogPostingJsonLd(two, series, link)).toMatchObject({
    '@type': 'BlogPosting',
    headline: 'two',
    datePublished: '2026-11-22',
    dateModified: '2027-01-05',
    author: { '@type': 'Person', name: 'Jane Doe' },
    keywords: ['SCC'],
    articleSection: 'Exchange Server',
    image: 'https://example.org/articles/two/share.png',
    position: 2,
    isPartOf: { name: 'A', url: 'https://example.org/series/availability/' },
  });
});

test('an article outside a series has no isPartOf', () => {
  expect(blogPostingJsonLd(articleFixture('one'), undefined, link)).not.toHaveProperty('isPartOf');
});

test('breadcrumbs start with the home page at position 1', () => {
  const crumbs = breadcrumbListJsonLd([{ name: 'SCC', path: '/tags/scc/' }], link);
  expect(crumbs['itemListElement']).toMatchObject([
    { position: 1, item: 'https://example.org/' },
    { position: 2, name: 'SCC', item: 'https://example.org/tags/scc/' },
  ]);
});

test('a CollectionPage lists its articles in order', () => {
  const page = { name: 'SCC', description: 'About SCC.', path: '/tags/scc/' };
  const list = collectionPageJsonLd(page, [articleFixture('one'), articleFixture('two')], link);
  expect(list).toMatchObject({
    '@type': 'CollectionPage',
    mainEntity: { itemListElement: [{ name: 'one' }, { position: 2, name: 'two' }] },
  });
});

test('article text cannot close the JSON-LD script element', () => {
  const title = '</script><script>alert(1)</script>';
  const text = serialiseJsonLd([
    blogPostingJsonLd(articleFixture('one', { title }), undefined, link),
  ]);
  expect(text).not.toContain('<');
  expect(JSON.parse(text)).toMatchObject({ '@graph': [{ headline: title }] });
});
