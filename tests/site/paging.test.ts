import { topicArchivesOf, archiveTitle, pageNumberRouteParam, paginateItems } from '#site';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { articleFixture, categoryFixture, tagFixture } from './support/articles.ts';

describe('pagination', () => {
  test('a short or empty list has one page', () => {
    expect(paginateItems([1, 2, 3], 10)).toEqual([{ number: 1, count: 1, items: [1, 2, 3] }]);
    expect(paginateItems([], 10)).toEqual([{ number: 1, count: 1, items: [] }]);
  });

  test('a full page is not followed by an empty one', () => {
    expect(paginateItems([1, 2, 3, 4], 2).map(({ items }) => items)).toEqual([
      [1, 2],
      [3, 4],
    ]);
  });

  test('every item is on exactly one page, in order, and only the last page can be short', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer()), fc.integer({ min: 1, max: 12 }), (items, size) => {
        const pages = paginateItems(items, size);
        expect(pages.flatMap((page) => page.items)).toEqual(items);
        expect(pages.slice(0, -1).every((page) => page.items.length === size)).toBe(true);
        expect(pages.map(({ number }) => number)).toEqual(pages.map((_, index) => index + 1));
      }),
    );
  });

  test.each([0, -1, 1.5, Number.NaN])('a page size of %d is rejected', (size) => {
    expect(() => paginateItems([1], size)).toThrow(/must be a positive integer/);
  });

  test('the route parameter is undefined for the first page and the page number otherwise', () => {
    expect(paginateItems([1, 2, 3], 1).map(pageNumberRouteParam)).toEqual([undefined, '2', '3']);
  });
});

describe('archives', () => {
  const scc = tagFixture('SCC');
  const backup = tagFixture('Backup');
  const manyArticles = Array.from({ length: 23 }, (_, index) =>
    articleFixture(`post-${index}`, { tags: index % 2 === 0 ? [scc] : [scc, backup] }),
  );

  test('each tag is paginated separately', () => {
    const counts = topicArchivesOf([scc, backup], manyArticles).map(({ title, articles }) => [
      title,
      paginateItems(articles, 10).map(({ items }) => items.length),
    ]);
    expect(counts).toEqual([
      ['Backup', [10, 1]],
      ['SCC', [10, 10, 3]],
    ]);
  });

  test('archives are in alphabetical order, whatever their capitalisation', () => {
    const titles = ['Backup', 'etcd', 'Split-brain', 'SQL Server', 'Windows'];
    const tags = titles.toReversed().map((title) => tagFixture(title));
    const archives = topicArchivesOf(tags, [articleFixture('a', { tags })]);
    expect(archives.map(({ title }) => title)).toEqual(titles);
  });

  test('an unused tag gets no page', () => {
    expect(topicArchivesOf([tagFixture('LCR')], manyArticles)).toEqual([]);
  });

  test('a tag and a category with the same name have separate archives', () => {
    const posts = [
      articleFixture('a', { tags: [tagFixture('Backup')], category: categoryFixture('SCC') }),
    ];
    expect(topicArchivesOf([tagFixture('SCC')], posts)).toEqual([]);
    expect(topicArchivesOf([categoryFixture('SCC')], posts)).toHaveLength(1);
  });

  test('the archive title names the tag or category', () => {
    expect(archiveTitle(tagFixture('SCC'))).toBe('Articles tagged SCC');
    expect(archiveTitle(categoryFixture('Exchange Server'))).toBe(
      'Articles in the Exchange Server category',
    );
  });
});
