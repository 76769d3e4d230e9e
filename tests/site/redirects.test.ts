import { redirectsOf } from '#site';
import { describe, expect, test } from 'vitest';

const topic = (id: string) => ({ id, slug: id.toLowerCase(), title: id, description: id });
const sources = {
  tags: [topic('SCC'), topic('LCR')],
  categories: [topic('Exchange')],
  hasOwnPage: (path: string) => path === '/compare/',
};
const post = (slug: string, aliases: readonly string[] = []) => ({
  slug,
  aliases,
  tags: ['SCC'],
  category: 'Exchange',
});
const redirectTargetOf = (from: string, articles: readonly ReturnType<typeof post>[]) =>
  redirectsOf({ ...sources, articles }).find((redirect) => redirect.from === from)?.to;

describe('redirects', () => {
  test.each([
    ['/tag/scc/', '/tags/scc/'],
    ['/category/exchange/', '/categories/exchange/'],
    ['/2009/07/old/', '/articles/new/'],
    ['/tags/', '/archive/'],
    ['/learn/', '/archive/'],
    ['/troubleshoot/', '/symptoms/'],
  ])('the old URL %s redirects to %s', (from, to) => {
    expect(redirectTargetOf(from, [post('new', ['/2009/07/old/'])])).toBe(to);
  });

  test('a header shortcut gives way to the owner’s page or alias', () => {
    const redirects = redirectsOf({ ...sources, articles: [post('new', ['/learn/'])] });
    expect(redirects.filter(({ from }) => ['/learn/', '/compare/'].includes(from))).toEqual([
      { from: '/learn/', to: '/articles/new/' },
    ]);
  });

  test('an unused tag gets no redirect', () => {
    expect(redirectTargetOf('/tag/lcr/', [post('new')])).toBeUndefined();
  });
});
