import { expect, test } from 'vitest';
import { parseHtmlPage } from '../../src/hosting/html-page.ts';
import { transformHtml } from './support/transform-html.ts';

// Browsers ignore the first line break in a `pre`, so only the second has to survive.
const html = `<!DOCTYPE html><html lang="en"><!-- <b> --><head><title>1 <b> 2</title>
<style>a>b{}</style><script type="module">if (a<b) "</p>"</script></head>
<body data-x='a>b'><p title="a > b">a &lt; b&nbsp;<br></p><pre>

  <b>x</b></pre></body></html>`;

test('an unmodified page is serialised exactly as it was written', () => {
  expect(parseHtmlPage(html).toString()).toBe(html);
});

test('the content of scripts, styles and titles is not parsed as markup', () => {
  const elements = parseHtmlPage(html).querySelectorAll('*');
  expect(elements.map(({ localName }) => localName)).toEqual(
    'html head title style script body p br pre b'.split(' '),
  );
});

test('changing one attribute preserves the others exactly', () => {
  const otherAttributes = String.raw`title="C:\new 'x' &amp;lt; &quot;" data-search-terms="\\" hidden`;
  const link = transformHtml(`<a ${otherAttributes} href="/x">x</a>`, (page) => {
    page.querySelector('a')?.setAttribute('href', '../x');
  });
  expect(link).toBe(`<a ${otherAttributes} href="../x">x</a>`);
});

test.each([
  '<b>Before<div><table></table></div></b>',
  '<p><div>one</div></p>',
  '<ruby><rt>one<rt>two</rt></rt></ruby>',
  '<xmp><p></xmp>',
])('the unusual markup %s is serialised unchanged', (markup) => {
  expect(parseHtmlPage(markup).toString()).toBe(markup);
});
