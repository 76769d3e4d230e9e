import { expect, test } from 'vitest';
import { rewriteRootRelativeUrls, toPageRelativeUrl } from '../../src/hosting/relative-urls.ts';
import { transformHtml } from './support/transform-html.ts';

test.each([
  ['/', '/', './'],
  ['/', '/articles/one/', './articles/one/'],
  ['/', '/assets/x.js', './assets/x.js'],
  ['/', '/#series', '#series'],
  ['/articles/one/', '/', '../../'],
  ['/articles/one/', '/articles/two/', '../two/'],
  ['/articles/one/', '/articles/one/', './'],
  ['/articles/one/', '/articles/one/#top', '#top'],
  ['/articles/one/', '/articles/one/share.png', './share.png'],
  ['/articles/one/', '/?run=1', '../../?run=1'],
  ['/tags/a/', '/articles/one/#b', '../../articles/one/#b'],
])('on the page %s, the URL %s becomes %s', (page, target, expected) => {
  expect(toPageRelativeUrl(page, target)).toBe(expected);
});

test.each(['/', '/a/', '/a/b/', '/a/b/c/'])(
  'relative URLs on the page %s resolve correctly under any base path',
  (page) => {
    for (const target of ['/', '/a/', '/a/b/x.js', '/a/c/', '/z/?q#f', '/a/b/#f']) {
      for (const root of ['http://host/', 'http://host/some/path/']) {
        const resolved = new URL(toPageRelativeUrl(page, target), new URL(page.slice(1), root));
        expect(resolved.href).toBe(new URL(target.slice(1), root).href);
      }
    }
  },
);

const withRelativeUrls = (html: string): string =>
  transformHtml(html, (tree) =>
    rewriteRootRelativeUrls(tree, (target) => toPageRelativeUrl('/articles/one/', target)),
  );

test('URLs in links, islands, srcset, meta refresh and CSS become relative', () => {
  expect(withRelativeUrls('<a href="/tags/a/">x</a>')).toBe('<a href="../../tags/a/">x</a>');
  expect(
    withRelativeUrls('<astro-island component-url="/assets/x.js" props="{}"></astro-island>'),
  ).toBe('<astro-island component-url="../../assets/x.js" props="{}"></astro-island>');
  expect(withRelativeUrls('<A HREF="/?a=1&amp;lt=2">x</A>')).toBe(
    '<A HREF="../../?a=1&amp;lt=2">x</A>',
  );
  expect(withRelativeUrls('<img srcset="/a.png 1x, /b.png 2x">')).toBe(
    '<img srcset="../../a.png 1x, ../../b.png 2x">',
  );
  expect(withRelativeUrls('<meta http-equiv="refresh" content="0;url=/archive/">')).toBe(
    '<meta http-equiv="refresh" content="0;url=../../archive/">',
  );
  expect(withRelativeUrls('<style>@font-face{src:url(/assets/x.woff2)}</style>')).toBe(
    '<style>@font-face{src:url(../../assets/x.woff2)}</style>',
  );
});

test.each([
  '<a href="https://example.org/x/">x</a>',
  '<a href="//example.org/">x</a>',
  '<a href="#here">x</a>',
  '<meta name="description" content="0;url=/archive/">',
  '<p title="/tags/a/">href="/tags/a/"</p>',
  '<script>const a = \'<a href="/tags/a/">\'</script>',
  '<!-- <a href="/tags/a/"> -->',
  '<pre><code>&lt;a href="/tags/a/"></code></pre>',
])('%s is not rewritten as a relative URL', (html) => {
  expect(withRelativeUrls(html)).toBe(html);
});
