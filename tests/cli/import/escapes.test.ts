// Tests that punctuation in the text of an image survives an import.
import { readFileSync } from 'node:fs';
import { markdownToMdast, type MdastNode } from 'satteri';
import { expect, test } from 'vitest';
import { walk } from '#authoring';
import { importedBodyOf } from '../support/import.ts';

const imported = (text: string): string =>
  importedBodyOf(`---\ntitle: One\ndate: 2020-01-01\n---\n${text}\n`, 'posts/one.md', {
    'posts/x.png': readFileSync('public/picture.png'),
  });

test.each([
  ['![a \\] b](x.png)', 'a ] b', ''],
  ['![\\*a\\* \\<b> &amp;lt; C:\\\\](x.png "\\"C:\\\\\\"")', '*a* <b> &lt; C:\\', '"C:\\"'],
  ['| a |\n| - |\n| ![a \\| b](x.png "c \\| d") |', 'a | b', 'c | d'],
  ['<img src="x.png" alt="[1] *a* &amp; C:\\" title="D:\\">', '[1] *a* & C:\\', 'D:\\'],
  ['{{< figure src="x.png" alt="a ] b" caption="Q&amp;A" >}}', 'a ] b', 'Q&A'],
  [':::image source="x.png" alt-text="a ] b":::', 'a ] b', ''],
])('the image in %j keeps its alternative text and title', (text, alt, title) => {
  const images = [...walk<MdastNode>(markdownToMdast(imported(text)))].filter(
    (node) => node.type === 'image',
  );
  expect(images.map((image) => [image.alt, image.title ?? ''])).toEqual([[alt, title]]);
});

test.each([
  ['![\\*a\\*](missing.png)', '(\\*a\\*)'],
  ['![log_file in C:\\Logs](x.png)', '![log_file in C:\\Logs](x.png)'],
])('%j is escaped only where necessary', (text, expected) => {
  expect(imported(text)).toBe(expected);
});
