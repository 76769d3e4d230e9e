import { expect, test } from 'vitest';
import { mergeLaterStyles } from '../../src/hosting/merge-styles.ts';
import { transformHtml } from './support/transform-html.ts';

const island = '<astro-island></astro-island>';

test('later stylesheets follow the first island as one, in their original order', () => {
  const html = `<style>a{}</style>${island}<p>x</p><style>b>i{}</style>${island}<style>c{}</style>`;
  expect(transformHtml(html, mergeLaterStyles)).toBe(
    `<style>a{}</style>${island}<style>b>i{}c{}</style><p>x</p>${island}`,
  );
});

test.each([
  '<p>x</p><style>a{}</style><style>b{}</style>',
  `${island}<noscript><style>a{}</style></noscript>`,
  `${island}<p>x</p><style media="print">a{}</style>`,
])('%s is unchanged', (html) => {
  expect(transformHtml(html, mergeLaterStyles)).toBe(html);
});
