import { expect, test } from 'vitest';
import { replaceComponents } from '../../../src/site/markdown-export/replace-components.ts';

test.each([
  ['[/a/](/a/)', '[/a/](../a/)'],
  ['![/a.png](/a.png)', '![/a.png](../a.png)'],
  ['[![b](/b.png)](/a/)', '[![b](../b.png)](../a/)'],
  ['[b][q]\n\n[q]: /a/#b', '[b][q]\n\n[q]: ../a/#b'],
])('the export adjusts the URLs in %j', (text, expected) => {
  expect(replaceComponents(text, { component: () => '', link: (url) => `..${url}` })).toBe(
    `${expected}\n`,
  );
});

test.each([
  ['![A rack](rack.png "Ours, in 2009")', '[Image: A rack. Ours, in 2009](./)'],
  ['![](./rack.png)', '[Image](./)'],
  ['![a\\](b](rack.png)', '[Image: a\\](b](./)'],
  ['[![A rack](rack.png)](https://a.example/)', '[Image: A rack](https://a.example/)'],
  ['![A rack][r]\n\n[r]: rack.png', '[Image: A rack](./)\n\n[r]: rack.png'],
  ['![A rack](https://a.example/rack.png)', '![A rack](https://a.example/rack.png)'],
])('the export of %j has no broken image', (text, expected) => {
  expect(replaceComponents(text, { component: () => '', link: (url) => url })).toBe(
    `${expected}\n`,
  );
});

const exported = (text: string, format: 'md' | 'mdx'): string =>
  replaceComponents(text, {
    format,
    component: () => '',
    link: (url) => url.replace(/^\//, '../'),
  }).trimEnd();

test.each([
  ['<img src="r.png" alt="Q&amp;A *1*" />', '<a href="./">Image: Q&#38;A &#42;1&#42;</a>'],
  ['See <img alt="A" title="B" src="./r.png" />.', 'See <a href="./">Image: A. B</a>.'],
  ['See <a href="/a/"><img src="r.png" /></a>.', 'See <a href="../a/">Image</a>.'],
  ['[<img src="r.png" />](/a/)', '[Image](../a/)'],
  ['> <p>\n> <img\n> src="r.png" />\n> </p>', '> <p>\n> <a href="./">Image</a>\n> </p>'],
  [`<p><img alt="src='/a'" src='/r.png' /></p>`, `<p><img alt="src='/a'" src='../r.png' /></p>`],
  ['<img src="https://a.example/r.png" />', '<img src="https://a.example/r.png" />'],
  ['`<img src="r.png" />`', '`<img src="r.png" />`'],
])('the export of the HTML %j has no broken URL', (text, expected) => {
  expect(exported(text, 'md')).toBe(expected);
  expect(exported(text, 'mdx')).toBe(expected);
});

test('the export handles unquoted attributes and removes HTML comments', () => {
  expect(exported('<!-- <img src="r.png"> --><IMG SRC=r.png><a href=/a/>a</a>', 'md')).toBe(
    '<a href="./">Image</a><a href=../a/>a</a>',
  );
});

test.each([
  ['[^1]: [Docs](/a/)', '[^1]: [Docs](../a/)'],
  ['[^1]: ![A](r.png)', '[^1]: [Image: A](./)'],
  ['[^1]: /etc/hosts', '[^1]: /etc/hosts'],
  ['[^1]: É 😀.\n\n    [Docs](/a/) b', '[^1]: É 😀.\n\n    [Docs](../a/) b'],
])('the export adjusts the URLs in the footnote %j', (text, expected) => {
  expect(exported(`A.[^1]\n\n${text}`, 'md')).toBe(`A.[^1]\n\n${expected}`);
  expect(exported(`A.[^1]\n\n${text}`, 'mdx')).toBe(`A.[^1]\n\n${expected}`);
});
