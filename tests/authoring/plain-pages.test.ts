import { expect, test } from 'vitest';
import { articleSource, problemsForFiles } from './support/content.ts';

const ABOUT = 'content/pages/about.md';
const page = (text = 'Text.'): string => `---\ntitle: About\n---\n${text}\n`;
const positionsFor = (files: Record<string, string>) =>
  problemsForFiles(files).map((problem) => /^\S+:\d+(?=:\d+: (?!warning))/.exec(problem)?.[0]);

test('a page and an article of the same name can link to each other', () => {
  const files = {
    [ABOUT]: page('## Contact\n\n[Post](/articles/about/)'),
    'content/articles/about.md': articleSource('[Write](/about/#contact)'),
  };
  expect(problemsForFiles(files)).toEqual([]);
});

test.each([
  ['No front matter', 1],
  ['---\ntitle: About\ndate: 2020-01-01\n---\n', 3],
  [page('[Link](/gone/)'), 4],
  [page('![Me](gone.png)'), 4],
])('the page %j has an error on line %i', (text, line) => {
  expect(positionsFor({ [ABOUT]: text })).toEqual([`${ABOUT}:${line}`]);
});

test.each(['Glossary', 'archive', 'articles', 'tag', 'series', 'embed', 'assets', '404', 'index'])(
  'a page cannot be called %s',
  (name) => {
    const path = `content/pages/${name}.md`;
    expect(positionsFor({ [path]: page() })).toEqual([`${path}:1`]);
  },
);

test.each([
  ['content/pages/about/index.md', page()],
  ['public/about/index.html', ''],
  ['content/articles/a.md', articleSource('Text.', 'aliases: [/about/]\n')],
])('a clash with %s is an error', (path, text) => {
  expect(positionsFor({ [ABOUT]: page(), [path]: text })).toEqual([expect.any(String)]);
});

test.each(['about.mdx', 'about.md.txt', 'team/about.md'])('%s is not ignored silently', (name) => {
  expect(problemsForFiles({ [`content/pages/${name}`]: page() })).toEqual([
    expect.stringContaining(`${name}:1:1: a page must`),
  ]);
});
