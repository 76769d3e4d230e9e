// Tests syntax whose meaning depends on the generator of the old site.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { convertPostBody } from '../../../src/cli/import/text/convert.ts';
import type { SiteGenerator } from '../../../src/cli/import/types.ts';
import { importFixture } from '../support/import.ts';

const image = readFileSync('public/picture.png');

const post = (text: string, extraFrontMatter = ''): string =>
  `---\ntitle: One\ndate: 2020-01-01\n${extraFrontMatter}---\n${text}\n`;

function convert(generator: SiteGenerator, text: string, settings = {}) {
  return convertPostBody(
    {
      file: '/old/one.md',
      name: 'one',
      language: undefined,
      sourceSite: { generator, folder: '/old', settings },
      frontMatter: {},
      text,
      source: { text, line: 1 },
      rawFrontMatter: '',
      warnings: [],
    },
    () => undefined,
  );
}

test.each([
  ['hexo', 'Write {% raw %}{{ a }} {% if b %}{% endraw %}.', 'Write \\{\\{ a }} \\{% if b %}.'],
  ['hexo', '```\n{% raw %}{{ a }}{% endraw %}\n```', '```\n{% raw %}{{ a }}{% endraw %}\n```'],
  ['jekyll', '```\n{% raw %}\n{{ a }}\n{% endraw %}\n```', '```\n{{ a }}\n```'],
  ['jekyll', '`{% raw %}{{ a }}{% endraw %}`', '`{{ a }}`'],
  ['hugo', '`{{</* figure */>}}` or {{%/* note */%}}', '`{{< figure >}}` or \\{\\{% note %}}'],
] as const)('escaped template syntax from %s stays as text: %j', (generator, text, article) => {
  expect(convert(generator, text)).toMatchObject({ text: article, warnings: [] });
});

test('the report lists a removed variable, but not one that the author escaped', () => {
  const { read, report } = importFixture({
    'source/_posts/one.md': post('Write {% raw %}{{ kept }}{% endraw %} here.\n\n{{ gone }}'),
  });
  expect(read('one.md')).toContain("description: 'Write {{ kept }} here.'");
  expect(report).toContain('its value is unknown (1)\n    old/source/_posts/one.md:7  {{ gone }}');
  expect(report).not.toContain('kept');
});

test.each([
  ['{% link Hexo site https://hexo.io true %}', '[Hexo site](<https://hexo.io>)'],
  [
    '{% link "A *b*" https://x.example/?a=1 Our site %}',
    '[A \\*b\\*](<https://x.example/?a=1> "Our site")',
  ],
  ['{% post_link two The second post false %}', '[The second post](<two>)'],
  [
    '{% asset_img //x.example/a.png Ann’s 2 racks %}',
    '![Ann’s 2 racks](<//x.example/a.png> "Ann’s 2 racks")',
  ],
  [
    `{% img left https://x.example/a.png 9 9 '"Our rack" "A rack"' %}`,
    '![A rack](<https://x.example/a.png> "Our rack")',
  ],
  ['{% codeblock app.js lang:js %}\na\n{% endcodeblock %}', 'app.js\n\n```js\na\n```'],
  ['{% video https://x.example/a.mp4 %}', '[Video](https://x.example/a.mp4)'],
  [
    '{% blockquote Ann Lee, A Book %}\nWords.\n{% endblockquote %}',
    '<blockquote>\n\nWords.\n\n— Ann Lee, A Book\n\n</blockquote>',
  ],
  [
    '{% quote Ann https://x.example A post %}Words.{% endquote %}',
    '<blockquote>\n\nWords.\n\n— Ann, [A post](<https://x.example>)\n\n</blockquote>',
  ],
])('the Hexo tag %j keeps all its text', (text, article) => {
  expect(convert('hexo', text)).toMatchObject({ text: article, warnings: [] });
});

test('a Hexo link without a URL is reported', () => {
  expect(convert('hexo', '{% link Two words %}').warnings).toMatchObject([
    { detail: '{% link Two words %}' },
  ]);
});

test('a Hugo details shortcode keeps its summary', () => {
  const { text } = convert('hugo', '{{< details summary="The log" >}}\nText.\n{{< /details >}}');
  expect(text).toContain('<summary>The log</summary>');
});

test('Hugo references find a page by its content path, and a bundle by its name', () => {
  const links = ['/posts/rack#setup', 'rack', '/posts/two'].map(
    (to) => `[a]({{< relref "${to}" >}})`,
  );
  const { read } = importFixture({
    'hugo.toml': 'baseURL = "/"\n[permalinks]\nposts = "/:year/:filename/"\n',
    'content/posts/one.md': post(links.join(' ')),
    'content/posts/two.md': post('Text.'),
    'content/posts/rack/index.md': post('## Setup'),
  });
  expect(read('one.md')).toContain(
    '[a](/articles/rack/#setup) [a](/articles/rack/) [a](/articles/two/)',
  );
});

test('Pelican images are found through {static} and {attach}', () => {
  const { read } = importFixture({
    'content/blog/one.md': 'Title: One\n\n![a]({static}/images/a.png) ![b]({attach}b.png)\n',
    'content/images/a.png': image,
    'content/blog/b.png': image,
  });
  expect(read('one/index.md')).toContain('![a](a.png) ![b](b.png)');
});

test('a Ghost post keeps its feature image, and __GHOST_URL__ is resolved', () => {
  const html = '<p>See <a href="__GHOST_URL__/two/">two</a>.</p>';
  const posts = [
    { id: 1, slug: 'one', title: 'One', html, feature_image: '__GHOST_URL__/content/images/a.png' },
    { id: 2, slug: 'two', title: 'Two', html, feature_image: 'https://x.example/b.png' },
  ];
  const meta = [{ post_id: 1, feature_image_alt: 'A rack', feature_image_caption: 'By Jo' }];
  const { read } = importFixture({
    'blog.json': JSON.stringify({ db: [{ data: { posts, posts_meta: meta } }] }),
    'content/images/a.png': image,
  });
  expect(read('one/index.md')).toContain('![A rack](a.png "By Jo")\n\nSee [two](/articles/two/).');
  expect(read('two.md')).toContain('---\n\n![](https://x.example/b.png)\n\nSee');
});

test('a link to a heading in a draft is kept, and a missing anchor is removed', () => {
  const { read, problems } = importFixture({
    'one.md': post('[a](draft.md#setup) [b](two.md#gone)'),
    'two.md': post('Text.'),
    'draft.md': post('## Setup', 'draft: true\n'),
  });
  expect(read('one.md')).toContain('\n[a](/articles/draft/#setup) [b](/articles/two/)');
  expect(problems).toEqual([expect.stringMatching(/warning: .*\/articles\/draft\//s)]);
});

test('FTP links and links with an upper-case scheme are kept', () => {
  const links = '[a](ftp://example.com/a.zip) [b](HTTP://example.com/)';
  const { read, problems } = importFixture({ 'one.md': post(links) });
  expect(read('one.md')).toContain(links);
  expect(problems).toEqual([]);
});

test('HTML links to a missing post are removed and reported, and other HTML links are kept', () => {
  const broken = '<a href="gone.md">a</a>';
  const phone = '<a href="tel:123">b</a>';
  const { read, report, problems } = importFixture({
    'one.md': post(`See ${broken}.\n\n<div>${broken}\n  ${phone} ${broken}</div>`),
  });
  expect(read('one.md')).toContain(`See a.\n\n<div>a\n  ${phone} a</div>`);
  expect(report).toContain('A broken link was converted to plain text (3)');
  expect(problems).toEqual([]);
});

test.each(['Ann Lee, Bob', 'Ann Lee; Bob'])(
  'a Pelican header has continued lines and the authors %j',
  (authors) => {
    const { read } = importFixture({
      'one.md': `Title: One\nAuthors: ${authors}\nSummary: First\n    and second\n\nText.\n`,
    });
    expect(read('one.md')).toContain("description: 'First and second'\nauthor: ['Ann Lee', 'Bob']");
  },
);

test.each([
  [
    'A.\n\n    :::python\n    if a:\n\n        b\n\nC.',
    'A.\n\n```python\nif a:\n\n    b\n```\n\nC.',
  ],
  ['A.\n\n\t#!sh\n\tls', 'A.\n\n```sh\nls\n```'],
  ['A.\n\n    #!/bin/sh\n    ls', 'A.\n\n    #!/bin/sh\n    ls'],
])('only a language line is removed from the Pelican code block %j', (text, article) => {
  expect(convert('pelican', text).text).toBe(article);
});

test('MkDocs subscripts, superscripts and keys are converted if the site enables them', () => {
  const settings = {
    markdown_extensions: ['pymdownx.tilde', 'pymdownx.caret', { 'pymdownx.keys': {} }],
  };
  const unchanged = '~~old~~ `a^b^` $a^2+b^2$ [^1][^2] https://x.example/^a^';
  expect(convert('mkdocs', `H~2~O x^2^ ^^new^^ ++ctrl+c++ ${unchanged}`, settings).text).toBe(
    `H<sub>2</sub>O x<sup>2</sup> <ins>new</ins> <kbd>Ctrl</kbd>+<kbd>C</kbd> ${unchanged}`,
  );
});

test('subscripts, superscripts and keys otherwise stay as text and are reported', () => {
  const { read, report } = importFixture({ 'content/one.md': post('H~2~O x^2^ ++ctrl+c++ a^[b]') });
  expect(read('one.md')).toContain('\nH\\~2\\~O x^2^ ++ctrl+c++ a^[b]');
  expect(report).toContain('will appear as plain text (4)');
});

test('an inline footnote in an Obsidian note becomes a footnote', () => {
  expect(convert('unknown', 'Text.^[See [this](https://x.example).] `^[a-z]`').text).toBe(
    'Text.[^inline-1] `^[a-z]`\n\n[^inline-1]: See [this](https://x.example).',
  );
});

test('a Microsoft Learn image does not extend to the end of a later complex image', () => {
  const { text } = convert(
    'microsoft',
    ':::image source="a.png" alt-text="A":::\n\nBetween.\n\n:::image type="complex" source="b.png" alt-text="B":::\nLong.\n:::image-end:::',
  );
  expect(text).toBe('(A)\n\nBetween.\n\n(B)');
});

test.each([
  ['snippet1', 'one\ntwo\nthree'],
  ['L2-L3', 'two\nthree'],
])('a Microsoft Learn code include with #%s has the right lines', (fragment, code) => {
  const { read } = importFixture({
    'docfx.json': '{}',
    'p.cs': 'one\ntwo\nthree\n',
    'one.md': post(`[!code-csharp[](p.cs#${fragment})]`),
  });
  expect(read('one.md')).toContain(`csharp\n${code}\n\`\`\``);
});
