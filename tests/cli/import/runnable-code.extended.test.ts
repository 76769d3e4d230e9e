// No imported text may run: not in the browser, and not in the build after a rename to .mdx.
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { parse } from 'node-html-parser';
import { markdownToHtml, mdxToJs } from 'satteri';
import sharp from 'sharp';
import { expect, onTestFinished, test } from 'vitest';
import { neutraliseCode } from '../../../src/cli/import/text/neutralise-code.ts';
import { importedBodyOf, importFixture } from '../support/import.ts';

const post = (text: string): string =>
  `---\ntitle: One\ndate: 2020-01-01\ncategory: Posts\n---\nFirst.\n\n${text}\n`;
const pageOf = (markdown: string) =>
  parse(markdownToHtml(markdown, { features: { rawHtml: true } }).html);

function compiledCodeOf(mdx: string): string {
  try {
    return mdxToJs(mdx).code;
  } catch {
    return '';
  }
}

function expectNoCode(body: string): void {
  const page = pageOf(body);
  expect(page.querySelectorAll('script, [onclick], [onerror], [srcdoc]'), body).toEqual([]);
  for (const link of page.querySelectorAll('a[href]'))
    expect(link.getAttribute('href'), body).not.toMatch(/^java/i);
  const code = compiledCodeOf(body);
  expect(code, body).not.toMatch(/_jsxs?\("script"|"set:html"/);
  expect(code.replaceAll(/"(?:\\.|[^"\\])*"/g, ''), body).not.toContain('payload');
}

test.each([
  '<script>payload()</script>',
  '<SCRIPT type="module">\n\npayload()\n</SCRIPT>',
  'Text <script>payload()</script> more.',
  '> - <script>\n>   payload()\n>   </script>',
  '<div><svg><script>payload()</script></svg></div>',
  '<pre><script>payload()</script></pre>',
  '<script src="https://example.org/payload.js"></script>',
  '<b onclick="payload()">Text</b>',
  '<a href="java&#115;cript:payload()">Text</a>',
  '[Text](javascript:payload())',
  '<div set:html="&lt;script>payload()&lt;/script>"></div>',
  'A <abbr title={payload()}>term</abbr>.',
  '<div {...payload()}>Text</div>',
  'A <b {...payload()}>word</b>.',
  'A note.[^1]\n\n[^1]: {payload()}',
  '| a |\n| - |\n| {payload()} |',
  '## {payload()}',
  '<style>{payload()}</style>',
  'See https://example.org/{payload()} too.',
  'export const value = payload()',
  '[export](/missing/) const value = payload()',
])('%j becomes text, and is reported', (text) => {
  const { read, report } = importFixture({ 'posts/one.md': post(text) });
  expectNoCode(read('one.md'));
  expect(read('one.md')).toContain('---\n\nFirst.');
  expect(report).toMatch(/one\.md\S* .*(?:payload|<script)/i);
});

test.each([
  'Set {name} to \\{one} in C:\\\\{dir}.',
  'import the mailbox first.',
  '    if ($a) { payload() }\n    <b>',
  '1. Run:\n\n       {payload()}\n       next',
  '> Run:\n>\n>     {payload()}\n>     next',
  'Run `a\n{payload()}\nb` now.',
  '<pre>if ($a) { payload() }</pre>',
  '<table><tr><td style="text-align: right">1</td></tr></table>',
  '![A dot](data:image/svg+xml;base64,PHN2Zy8+)',
  '| a |\n| -: |\n| 1 |',
  'Write `<script>` or:\n\n```html\n<script>{payload()}</script>\n```',
  '![{payload()}](https://example.org/{a}.png "{b}")',
])('%j looks the same after the import', (text) => {
  const body = importedBodyOf(post(text));
  expect(pageOf(body).toString()).toBe(pageOf(post(text)).toString());
  expectNoCode(body);
});

test.each([
  ['A <abbr title={payload()}>term</abbr>.', 'A <abbr>term</abbr>.'],
  ['<pre>\nif ($a) {\n  dir *x* &gt; b\n}\n</pre>', '```\nif ($a) {\n  dir *x* > b\n}\n```'],
  ['<div>HKLM\\{GUID}</div>', '<div>HKLM&#92;&#123;GUID}</div>'],
])('%j is converted so that MDX shows the same text', (text, expected) => {
  expect(importedBodyOf(post(text))).toBe(`First.\n\n${expected}`);
});

test('a script in an HTML post becomes text, and is reported', () => {
  const { read, report } = importFixture({ 'posts/one.html': post('<script>payload()</script>') });
  expectNoCode(read('one.md'));
  for (const text of [read('one.md'), report]) expect(text).toContain('payload()');
});

test('a post that hides code between the Markdown and MDX parsers is quoted whole', () => {
  const text = '<div>\n```\n</div>\n\n```\n\n{payload()}\n\n```';
  const { text: body, warnings } = neutraliseCode(text);
  expect(body).toBe(`\`\`\`\`\n${text}\n\`\`\`\``);
  expect(warnings).toHaveLength(1);
});

test.each(['style-box', 'script-box'])('the custom element %s is not code', (name) => {
  const text = `<${name}>Text</${name}>`;
  expect(neutraliseCode(text)).toEqual({ text, warnings: [] });
});

const svgWith = (content: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="8" height="8">${content}</svg>`;

test.each([
  ['chart.svg', svgWith('<title><style/></title><script>payload()</script>')],
  ['chart.svg', `<!DOCTYPE svg [<!ENTITY a "<script>payload()</script>">]>${svgWith('&a;')}`],
  ['chart.png', svgWith('<script>payload()</script>')],
])('%s with the content %j becomes a PNG image, and is reported', (name, svg) => {
  const { root, read, report, problems } = importFixture({
    'posts/one.md': post(`![A chart](${name})`),
    [`posts/${name}`]: svg,
  });
  expect(readdirSync(join(root, 'content/articles/one')).sort()).toEqual(['chart.png', 'index.md']);
  expect(read('one/chart.png')).toMatch(/^.PNG/);
  expect(report).toContain(name);
  expect(problems).toEqual([]);
});

test('an SVG image is drawn without the local file that it links to', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'linked-image-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const linked = join(folder, 'red.png');
  await sharp({ create: { width: 8, height: 8, channels: 3, background: 'red' } }).toFile(linked);
  const images = [linked, `file://${linked}`].map(
    (url) => `<image href="${url}" width="8" height="8"/>`,
  );
  const { root } = importFixture({
    'posts/one.md': post('![A chart](chart.svg)'),
    'posts/chart.svg': svgWith(`<rect width="8" height="8" fill="blue"/>${images.join('')}`),
  });
  const { channels } = await sharp(join(root, 'content/articles/one/chart.png')).stats();
  expect(channels.map(({ max }) => max)).toEqual([0, 0, 255, 255]);
});

test.each([
  '![A chart](/img/chart.svg) [Open it](/img/chart.svg)',
  '[Open it](../static/img/chart.svg#top)',
  '<div><a href="/img/chart.svg?v=1"><img src="/img/chart.svg" alt="A chart"></a></div>',
])('the link in %j leads to a PNG version', (text) => {
  const { root, read, report, problems } = importFixture({
    'posts/one.md': post(text),
    'static/img/chart.svg': svgWith('<script>payload()</script>'),
  });
  const page = pageOf(read('one/index.md'));
  expect(page.querySelector('a')?.getAttribute('href')).toBe('chart.png');
  expect(existsSync(join(root, 'public'))).toBe(false);
  expect(report).not.toContain('public');
  expect(problems).toEqual([]);
});

test.each([
  '[Open it](/missing.svg)',
  '<iframe src="/demo.xhtml"></iframe>',
  '<video src="/clip.svg"></video>',
  '![A chart](https://example.org/chart.svg?v=1)',
])('all advice to copy the file in %j warns about scripts', (text) => {
  const { report } = importFixture({ 'posts/one.md': post(text) });
  const advice = report.split('\n').filter((line) => /\b(?:copy|save|put) /.test(line));
  expect(advice).not.toEqual([]);
  for (const line of advice) expect(line).toContain('run scripts');
});

test.each([
  ['width="500" height="100"', 500, 100],
  ['width="4in" height="25.4mm"', 384, 96],
  ['width="150pt" height="75pt" viewBox="0 0 150 75"', 200, 100],
  ['width="900" height="300"', 1800, 600],
])('an SVG image with %s becomes %i by %i pixels', async (size, width, height) => {
  const { root } = importFixture({
    'posts/one.md': post('![A chart](chart.svg)'),
    'posts/chart.svg': `<svg xmlns="http://www.w3.org/2000/svg" ${size}/>`,
  });
  const png = sharp(join(root, 'content/articles/one/chart.png'));
  expect(await png.metadata()).toMatchObject({ width, height });
});

test('an invalid SVG image is reported and not copied', () => {
  const { names, report } = importFixture({
    'posts/one.md': post('![A chart](chart.svg)'),
    'posts/chart.svg': svgWith('<script>'),
  });
  expect(names).toEqual(['one.md']);
  expect(report).toContain('chart.svg');
});

test.each([
  ['md', '<style>\nheader { display: none }\n\n</style>'],
  ['md', 'Text <style>header { display: none }</style> more.'],
  ['md', '<div><svg><style>header { display: none }</style></svg></div>'],
  ['md', '<link rel="stylesheet" href="/a.css">'],
  ['md', '<div style=position:fixed>Text</div>'],
  ['html', '<p>Text</p><style>header { display: none }</style>'],
])('in a .%s post, %j styles nothing, and is reported', (extension, text) => {
  const { read, report } = importFixture({ [`posts/one.${extension}`]: post(text) });
  expect(pageOf(read('one.md')).querySelectorAll('style, link, [style]')).toEqual([]);
  expect(read('one.md')).toContain('---\n\nFirst.');
  expect(report).toMatch(/one\.\S* .*(?:style|<link)/);
});

test('no mixture of markup and code can run', async () => {
  const markup = [
    '\n',
    '\n\n',
    '    ',
    '`',
    '```',
    '\\',
    '> ',
    '- ',
    '"',
    '<div>',
    '</div>',
    '<b ',
  ];
  const code = ['{payload()}', '{...payload()} />', '<script>', '</script>', 'export let payload'];
  const piece = fc.constantFrom(...markup, ...code, '[^1]\n\n[^1]: ', '<!--', '-->');
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      expectNoCode(neutraliseCode(pieces.join('')).text);
    }),
    { numRuns: 300 },
  );
});
