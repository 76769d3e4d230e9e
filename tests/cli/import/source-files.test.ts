// Tests which files an import reads or copies, and how it reads their settings.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseLenientYaml } from '../../../src/cli/import/read/front-matter.ts';
import { importFixture } from '../support/import.ts';

const post = (text = 'Text.'): string => `---\ntitle: One\ndate: 2020-01-02\n---\n${text}\n`;

test.each(['', 'content/posts'])('importing "%s" finds posts named like project files', (path) => {
  const files = [
    'content/posts/toc.md',
    'content/posts/vendor/dell.md',
    'content/posts/LICENSE.md',
    'content/posts/node_modules/a/b.md',
    'themes/a/content/posts/sample.md',
    'changelog.md',
  ];
  const { names } = importFixture(Object.fromEntries(files.map((file) => [file, post()])), path);
  expect(names).toEqual(['dell.md', 'toc.md']);
});

test('a file is copied as an image only if it has an image extension', () => {
  const { root, read, report } = importFixture({
    'posts/one.md': post('![A](a.PNG) ![Notes](notes.txt) <img src="/settings" alt="B">'),
    'posts/a.PNG': readFileSync('public/picture.png'),
    'posts/notes.txt': 'text',
    settings: 'text',
  });
  expect(readdirSync(join(root, 'content/articles/one')).sort()).toEqual(['a.PNG', 'index.md']);
  expect(read('one/index.md')).toContain('![A](a.PNG) (Notes) (B)');
  expect(report).toMatch(/its file extension[\s\S]*notes\.txt/);
});

test.each([
  ["docs: { routeBasePath: '/' }, blog: {}", '/blog/2020/01/02/a/', '/b/'],
  [
    "docs: { versions: { a: { b: {} } }, routeBasePath: 'guide' }, blog: { routeBasePath: 'news' }",
    '/news/2020/01/02/a/',
    '/guide/b/',
  ],
  [
    "plugins: [['@docusaurus/plugin-content-docs', { id: 'api', routeBasePath: 'api' }]]",
    '/blog/2020/01/02/a/',
    '/docs/b/',
  ],
])('Docusaurus has separate base paths for the blog and the docs: %s', (options, blog, docs) => {
  const { read } = importFixture({
    'docusaurus.config.js': `module.exports = { ${options} };`,
    'blog/2020-01-02-a.md': post(),
    'docs/b.md': post(),
  });
  expect(/aliases: \[['"]?([^'"\]]*)/.exec(read('a.md'))?.[1]).toBe(blog);
  expect(/aliases: \[['"]?([^'"\]]*)/.exec(read('b.md'))?.[1]).toBe(docs);
});

test.each([
  ['a: >-\n  *One* two\n  three', { a: '*One* two three' }],
  [
    'a: |-\n  - *One*\n  Note: *two*\nb: *Three* four',
    { a: '- *One*\nNote: *two*', b: '*Three* four' },
  ],
  ['a: One\n  *two* three', { a: 'One *two* three' }],
  ['a: # comment\n  *One*', { a: '*One*' }],
])('asterisks in the front matter %j are kept as text', (text, expected) => {
  expect(parseLenientYaml(text).frontMatter).toEqual(expected);
});

test.each<[string, (text: string) => string | Uint8Array]>([
  ['CR line endings', (text) => text.replaceAll('\n', '\r')],
  ['a byte order mark and CRLF line endings', (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16 encoding', (text) => Buffer.from(`\uFEFF${text}`, 'utf16le')],
])('a post, its included files and its site settings can have %s', (_name, save) => {
  const { read } = importFixture({
    '_config.yml': save('owner: Zoë\ntitle: Blog\n'),
    '_posts/one.md': save(post('{{ site.owner }}\n\n:::code language="sql" source="a.sql":::')),
    '_posts/a.sql': save('SELECT 1\n-- Café\n'),
  });
  expect(read('one.md')).toMatch(/^title: '?One/m);
  expect(read('one.md')).toContain('Zoë\n\n```sql\nSELECT 1\n-- Café\n```');
});

describe.each([
  ['ANSI', (text: string) => Buffer.from(text, 'latin1')],
  ['UTF-16 without a byte order mark', (text: string) => Buffer.from(text, 'utf16le')],
])('a file saved as %s', (_name, save) => {
  const other = { 'other/two.md': post() };

  test.each([
    ['one.md', post('Größe'), {}],
    ['export.xml', '<rss xmlns:wp="x"><channel><title>Größe</title></channel></rss>', {}],
    ['site/_config.yml', 'exclude: [Größe]\n', { 'site/_posts/2020-01-02-one.md': post() }],
  ])('is refused by name, and other posts are imported: %s', (path, text, posts) => {
    const { names, report } = importFixture({ [path]: save(text), ...posts, ...other });
    expect(names).toEqual(['two.md']);
    expect(report).toMatch(new RegExp(`save it as UTF-8.*\\n +old/${path}:\\d`));
  });

  test.each([
    ['a.sql', ':::code source="includes/a.sql":::'],
    ['a.mdx', "import A from './includes/a.mdx';\n\n<A />"],
  ])('is left out of the post that includes it, which becomes a draft: %s', (name, include) => {
    const { read, report } = importFixture({
      'one.mdx': post(`${include}\n\nKept.`),
      [`includes/${name}`]: save('Größe'),
    });
    expect(read('one.md')).toMatch(/\ndraft: true\n---\n\nKept\.\n$/);
    expect(report).toMatch(new RegExp(`save it as UTF-8.*\\n.*${name}`));
  });

  test('stops the import before it writes anything if it is the site’s own list of tags', () => {
    const result = importFixture({ '../content/tags.yaml': save('# Größe\n'), ...other });
    expect(result).toMatchObject({ code: 2, names: [] });
    expect(result.errorOutput).toMatch(/tags\.yaml:1: .*save it as UTF-8/);
  });
});

test.each(['draft:true', 'subtitle: a: b', 'subtitle: "Unclosed', 'keywords: [a'])(
  'a post with the invalid front matter line %j keeps its other values, and is a draft',
  (line) => {
    const { read, report } = importFixture({
      'a.md': `---\ntitle: One\n${line}\ndate: 2020-01-02\n---\nText.\n`,
    });
    expect(read('a.md')).toMatch(/title: 'One'[^]*date: 2020-01-02[^]*draft: true/);
    expect(report).toMatch(/syntax error.*\n +old\/a\.md:\d/);
  },
);
