import { expect, test } from 'vitest';
import { mergeAdjacentStyles, mergeLaterStyles } from '../../src/hosting/merge-styles.ts';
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

test('adjacent stylesheets become one, in their original order and with their text unchanged', () => {
  const sheets = ['a{&>b{}}', '@media (width<1px){}', 'i{content:"<b>&amp;"}'];
  const html = sheets.map((sheet) => `<style>${sheet}</style>`).join('');
  expect(transformHtml(html, mergeAdjacentStyles)).toBe(`<style>${sheets.join('')}</style>`);
});

test.each([
  '<style>a{}</style><p>x</p><style>b{}</style>',
  '<style>a{}</style><style media="print">b{}</style><style>c{}</style>',
  '<astro-island><style>a{}</style><style>b{}</style></astro-island>',
])('the stylesheets in %s stay separate', (html) => {
  expect(transformHtml(html, mergeAdjacentStyles)).toBe(html);
});
