import { renderAtomFeed, feedPath, renderRssFeed, renderSitemap, type Feed } from '#site';
import { Window } from 'happy-dom';
import { describe, expect, test } from 'vitest';
import { articleFixture } from '../support/articles.ts';

const home = new URL('https://example.org/blog/');
const feed: Feed = {
  title: 'Posts tagged <SCC> & friends',
  description: 'About "SCC".',
  page: '/tags/scc/',
  articles: [
    articleFixture('new', { title: 'A < B & "C"', updated: new Date('2027-01-05') }),
    articleFixture('old', { date: new Date('2025-03-01') }),
  ],
};

/** Parses XML and asserts that it is well-formed. */
function parse(xml: string) {
  const document = new new Window().DOMParser().parseFromString(xml, 'application/xml');
  expect(document.querySelector('parsererror')?.textContent).toBeUndefined();
  return document;
}

type Parsed = ReturnType<typeof parse>;

const texts = (document: Parsed, selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);

describe('Atom', () => {
  const document = parse(renderAtomFeed(feed, undefined));

  test('the Atom feed has the feed and entry elements that RFC 4287 requires', () => {
    for (const name of ['id', 'title', 'updated', 'author > name']) {
      expect(texts(document, `feed > ${name}`), name).toHaveLength(1);
      expect(texts(document, `entry > ${name}`), name).toHaveLength(2);
    }
    expect(document.documentElement.namespaceURI).toBe('http://www.w3.org/2005/Atom');
  });

  test('the Atom feed escapes special characters', () => {
    expect(texts(document, 'feed > title')).toEqual([feed.title]);
    expect(texts(document, 'entry > title')[0]).toBe('A < B & "C"');
    expect(texts(document, 'entry > summary')[0]).toBe('About new.');
  });

  test('the Atom feed uses unique entry IDs that do not depend on the host', () => {
    const ids = texts(document, 'id');
    expect(ids.every((id) => /^tag:[a-z.-]+,\d{4}:\//.test(id))).toBe(true);
    expect(new Set(ids).size).toBe(ids.length);
    expect(texts(parse(renderAtomFeed(feed, home)), 'id')).toEqual(ids);
  });

  test('the Atom feed takes its updated time from the articles', () => {
    expect(texts(document, 'feed > updated')).toEqual(['2027-01-05T00:00:00Z']);
    expect(texts(document, 'entry > updated')).toEqual([
      '2027-01-05T00:00:00Z',
      '2025-03-01T00:00:00Z',
    ]);
    expect(texts(document, 'entry > published')[0]).toBe('2026-11-22T00:00:00Z');
  });

  test.each([
    ['without a known URL', undefined, 'http://host/any/where/'],
    ['with a known URL', home, home.href],
  ])('links in the Atom feed resolve correctly for a site %s', (_, site, root) => {
    const parsed = parse(renderAtomFeed(feed, site));
    const base = parsed.documentElement.getAttribute('xml:base') ?? '';
    const baseUrl = new URL(base, root + feedPath(feed.page).slice(1));
    const links = [...parsed.querySelectorAll('link')].map((link) => [
      link.getAttribute('rel'),
      new URL(link.getAttribute('href') ?? '', baseUrl).href.replace(root, '/'),
    ]);
    expect(links.slice(0, 4)).toEqual([
      ['self', '/tags/scc/feed.xml'],
      ['alternate', '/tags/scc/'],
      ['alternate', '/articles/new/'],
      ['alternate', '/articles/new/index.md'],
    ]);
  });

  test('the Atom feed uses absolute links if the site URL is known', () => {
    const hrefs = [...parse(renderAtomFeed(feed, home)).querySelectorAll('link')].map((link) =>
      link.getAttribute('href'),
    );
    expect(hrefs.slice(0, 4)).toEqual([
      'https://example.org/blog/tags/scc/feed.xml',
      'https://example.org/blog/tags/scc/',
      'https://example.org/blog/articles/new/',
      'https://example.org/blog/articles/new/index.md',
    ]);
  });

  test('the Atom feed includes only the first 40 articles', { tags: 'content' }, () => {
    const articles = Array.from({ length: 100 }, (_, index) => articleFixture(`post-${index}`));
    const ids = texts(parse(renderAtomFeed({ ...feed, articles }, undefined)), 'entry > id');
    expect(ids).toHaveLength(40);
    expect(ids[0]).toContain('post-0');
  });

  test('an Atom feed without articles is well-formed and has an updated time', () => {
    const empty = parse(renderAtomFeed({ ...feed, articles: [] }, undefined));
    expect(texts(empty, 'feed > updated')).toEqual(['1970-01-01T00:00:00Z']);
  });

  test('the Atom feed omits characters that XML does not allow', () => {
    const title = 'a\u0000b\u0008c';
    expect(texts(parse(renderAtomFeed({ ...feed, title }, undefined)), 'feed > title')).toEqual([
      'abc',
    ]);
  });
});

describe('RSS', () => {
  const document = parse(renderRssFeed(feed, '/rss.xml', home));

  test('the RSS feed has absolute links and the same IDs as the Atom feed', () => {
    expect(texts(document, 'item > link')).toEqual([
      'https://example.org/blog/articles/new/',
      'https://example.org/blog/articles/old/',
    ]);
    expect(texts(document, 'channel > link')).toEqual(['https://example.org/blog/tags/scc/']);
    expect(texts(document, 'item > guid')).toEqual(
      texts(parse(renderAtomFeed(feed, home)), 'entry > id'),
    );
  });

  test('the RSS feed has the channel and item elements that RSS 2.0 requires', () => {
    for (const name of ['title', 'link', 'description']) {
      expect(texts(document, `channel > ${name}`), name).toHaveLength(1);
      expect(texts(document, `item > ${name}`), name).toHaveLength(2);
    }
    expect(texts(document, 'item > pubDate')[0]).toBe('Sun, 22 Nov 2026 00:00:00 GMT');
  });
});

test('the sitemap lists each page once, sorted, without redirects or the 404 page', () => {
  const paths = ['/tags/scc/', '/', '/404/', '/tag/scc/', '/', '/archive/'];
  expect(texts(parse(renderSitemap(paths, home, ['/tag/scc/'])), 'loc')).toEqual([
    'https://example.org/blog/',
    'https://example.org/blog/archive/',
    'https://example.org/blog/tags/scc/',
  ]);
});

test('a tag in a description stays text in RSS, whose descriptions are HTML', () => {
  const articles = [articleFixture('one', { description: 'The <u> tag.' })];
  expect(renderRssFeed({ ...feed, articles }, '/rss.xml', home)).toContain(
    'The &amp;lt;u&gt; tag.',
  );
});
