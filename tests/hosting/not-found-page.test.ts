import { expect, test } from 'vitest';
import { prepareNotFoundPage } from '../../src/hosting/not-found-page.ts';
import { transformHtml } from './support/transform-html.ts';

const notFoundPageAt = (basePath: string): string =>
  transformHtml(html, (page) => prepareNotFoundPage(page, basePath));
const html = '<body><a href="/">home</a><a href="https://example.org/">x</a></body>';

test.each([
  ['/', '<a href="/">home</a>'],
  ['/repo/', '<a href="/repo/">home</a>'],
])('without JavaScript, the 404 page links to the expected base path %s', (basePath, link) => {
  expect(notFoundPageAt(basePath)).toContain(link);
  expect(notFoundPageAt(basePath)).toContain('<a href="https://example.org/">x</a>');
});

test('the 404 page loads no files and has exactly one closing script tag', () => {
  expect(notFoundPageAt('/')).not.toMatch(/\ssrc=|<link/);
  expect(notFoundPageAt('/').match(/<\/script>/g)).toHaveLength(1);
});
