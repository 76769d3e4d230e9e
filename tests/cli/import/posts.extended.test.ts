// Imports sample posts from several generators and checks that the articles are valid.
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { importPosts } from '../../../src/cli/import/import-command.ts';
import { createTempContent } from '../../authoring/support/content.ts';
import { importFixture } from '../support/import.ts';

const image = readFileSync('public/picture.png');

test('Jekyll posts are imported with file name dates, Liquid tags, post links and old URLs', () => {
  const { read, output, problems } = importFixture(
    {
      '_posts/2009-07-14-quorum-basics.markdown':
        '---\nlayout: post\ntitle: "Quorum: basics"\ncategories: [ha]\ntags: clusters\n---\nThe first sentence.\n\n{% highlight sh %}\nls\n{% endhighlight %}\n\nSee [that]({% post_url 2009-08-01-two %}) and [this][x], ![A rack]({{ site.baseurl }}/assets/rack.png)\n\n[x]: /about/\n',
      '_posts/2009-08-01-two.md': '---\ntitle: Two\npublished: false\n---\nTwo.\n',
      'assets/rack.png': image,
    },
    '_posts',
  );
  expect(problems).toEqual([expect.stringMatching(/warning: .*draft.*\/articles\/two\//s)]);
  const text = read('quorum-basics/index.md');
  expect(text).toContain(
    "title: 'Quorum: basics'\ndescription: 'The first sentence.'\ndate: 2009-07-14\n",
  );
  expect(text).toContain("aliases: ['/ha/2009/07/14/quorum-basics.html/']");
  expect(text).toContain('```sh\nls\n```');
  expect(text).toContain('[that](/articles/two/) and this, ![A rack](rack.png)');
  expect(read('two.md')).toContain('draft: true');
  expect(output).toContain('A broken link was converted to plain text (1)');
});

test('Hugo posts are imported with TOML front matter, shortcodes and static images', () => {
  const { read, problems, output } = importFixture(
    {
      'content/posts/one.md':
        '+++\ntitle = "One"\ndate = 2017-12-25T12:00:00Z\nlastmod = 2018-01-02\ntags = ["a", "b"]\ndraft = false\n+++\n{{< figure src="/img/rack.png" title="Ours" >}}\n\n{{< notice >}}Kept.{{< /notice >}}\n\n{{< chart id=3 >}}\n\n`{{< figure >}}`\n',
      'static/img/rack.png': image,
    },
    'content',
  );
  expect(problems).toEqual([]);
  expect(read('one/index.md')).toContain(
    "date: 2017-12-25\nupdated: 2018-01-02\ntags: ['a', 'b']\n",
  );
  expect(read('one/index.md')).toContain(
    '![Ours](rack.png "Ours")\n\n:::note\nKept.\n:::\n\n`{{< figure >}}`',
  );
  expect(output).toContain(
    'The import added new tags to this file; write a description for each one (1)\n    content/tags.yaml  2',
  );
  expect(output).toContain('content/posts/one.md:12  {{< chart id=3 >}}');
});

test('Docusaurus posts are imported with author keys resolved and components removed', () => {
  const { read, problems } = importFixture(
    {
      'blog/2021-05-12-hello/index.mdx':
        "---\nslug: hello-all\nauthors: [ann]\n---\nimport Tabs from '@theme/Tabs';\n\n# Hello\n\n<!--truncate-->\n\n<Tabs>\n\n:::note\nMind.\n:::\n\n</Tabs>\n\n![A rack](./rack.png)\n",
      'blog/2021-05-12-hello/rack.png': image,
      'blog/authors.yml': 'ann:\n  name: Ann Example\n',
    },
    'blog',
  );
  expect(problems).toEqual([]);
  const text = read('hello/index.md');
  expect(text).toContain("title: 'Hello'\n");
  expect(text).toContain("author: ['Ann Example']\ndate: 2021-05-12\n");
  expect(text).toContain("aliases: ['/blog/hello-all/']");
  expect(text).not.toMatch(/import|Tabs/);
});

test('Microsoft Learn pages are imported with US dates, includes, images and links', () => {
  const { read, problems } = importFixture(
    {
      'docs/quorum.md':
        '---\ntitle: Quorum\nms.date: 07/14/2019\nms.topic: article\n---\n# Quorum\n\n[!INCLUDE [x](includes/x.md)]\n\n> [!NOTE]\n> Mind.\n\n:::image type="content" source="media/rack.png" alt-text="A rack":::\n\n[Get-Cluster](/powershell/get-cluster) [other](../other.md)\n',
      'docs/includes/x.md': 'Included.\n',
      'docs/media/rack.png': image,
    },
    'docs',
  );
  expect(problems).toEqual([]);
  const text = read('quorum/index.md');
  expect(text).toContain('date: 2019-07-14\n');
  expect(text).toContain('Included.');
  expect(text).toContain('![A rack](rack.png)');
  expect(text).toContain('(https://learn.microsoft.com/powershell/get-cluster) other');
});

test('a Hugo page bundle becomes one article, and Jekyll tags are split at spaces', () => {
  const post = '---\ntitle: One\ndate: 2020-01-02\ntags: classic hollywood\n---\nText.\n';
  const { names, report } = importFixture({
    'content/posts/one/index.md': post,
    'content/posts/one/notes.md': 'Notes.\n',
  });
  expect(names).toEqual(['one.md']);
  expect(report).toContain('(1)\n    old/content/posts/one/notes.md');
  expect(importFixture({ '_posts/2020-01-02-one.md': post }).read('one.md')).toContain(
    "tags: ['classic', 'hollywood']",
  );
});

test('Microsoft Learn code references are replaced with the code from their files', () => {
  const { read } = importFixture({
    'docs/one.md':
      '---\ntitle: One\nms.date: 01/02/2020\n---\n:::code language="sql" source="x.sql" range="2":::\n\n[!code-sql[x](x.sql#L1)]\n',
    'docs/x.sql': 'one\ntwo\n',
  });
  expect(read('one.md')).toContain('```sql\ntwo\n```\n\n```sql\none\n```');
});

test('Obsidian links, images and highlights are converted, and private comments are removed', () => {
  const text =
    'See [[Two words#The end|that]], [[Two words#^why]] and [[Nowhere]].\n\n![[rack.png|300]]\n\nThis is ==it==. %% my password %%\n\n%%\nand\n\nmore\n%%\n\n> [!faq]- Why?\n> So.\n\nif [[ -f x ]], or [[1]](https://x.example)\n';
  const { read, problems, report } = importFixture({
    'One.md': text,
    'Two words.md': '## The end\n\nText. ^why\n',
    'rack.png': image,
  });
  expect(problems).toEqual([]);
  expect(read('one/index.md').split('---\n\n')[1]).toBe(
    'See [that](/articles/two-words/#the-end), [Two words](/articles/two-words/#why) and Nowhere.\n\n![](rack.png)\n\nThis is <mark>it</mark>. \n\n> [!faq] Why?\n> So.\n\nif [[ -f x ]], or [[1]](https://x.example)\n',
  );
  expect(report).toContain('A private author comment was removed (1)\n    old/One.md:5  %%');
  expect(report).not.toContain('password');
});

test('the importer keeps existing articles and rejects invalid arguments', () => {
  const { root } = createTempContent({
    'content/articles/one.md': 'mine',
    'old/one.md': 'theirs',
    'old/x.txt': '',
  });
  expect(importPosts([join(root, 'old')], root)).toMatchObject({
    code: 2,
    errorOutput: expect.stringContaining('an article with this name already exists'),
  });
  expect(readFileSync(join(root, 'content/articles/one.md'), 'utf8')).toBe('mine');
  expect(importPosts([join(root, 'nowhere')], root).errorOutput).toContain(
    'cannot find the file or folder',
  );
  expect(importPosts([], root).errorOutput).toContain('npm run import -- ');
});

test('later imports keep the report of an earlier import', () => {
  const { root } = importFixture({ 'one.md': '---\ntitle: One\n---\nText.\n' });
  const readReport = (): string => readFileSync(join(root, 'import-report.txt'), 'utf8');
  const importPost = (name: string, extraFrontMatter: string): void => {
    writeFileSync(
      join(root, name),
      `---\ntitle: ${name}\ncategory: Posts\n${extraFrontMatter}---\nText.\n`,
    );
    expect(importPosts([join(root, name)], root).code).toBe(0);
  };
  const firstReport = readReport();
  importPost('two.md', 'date: 2020-01-01\naliases: [/two/]\n');
  expect(readReport()).toBe(firstReport);
  importPost('three.md', '');
  expect(readReport()).toContain(
    `${firstReport}\nItems to review from the import of ${join(root, 'three.md')} on `,
  );
});

test.each([
  [
    '',
    'Copy `*.edb` to `\\\\SRV\\<name>`, **now**.[^a]\n\n[^a]: Note.',
    'Copy *.edb to \\\\SRV\\<name>, now.',
  ],
  ['', '## Why\n\n```\na\n\nb\n```\n\n> Quote.\n\nSee [this](https://x.example).', 'See this.'],
  ['', '* One 🎉\n* Two', 'One 🎉'],
  [
    "description: 'On \\\\SRV\\share, <Server> has **all** *.log files.'\n",
    'Text.',
    'On \\\\SRV\\share, <Server> has all *.log files.',
  ],
])(
  'the description from %j and %j has the text without its markup',
  (frontMatter, text, description) => {
    const { read } = importFixture({ 'one.md': `---\ntitle: One\n${frontMatter}---\n${text}\n` });
    expect(read('one.md')).toContain(`description: '${description}'\n`);
  },
);

test('a post without a title gets its first heading, and a comment in code is not a heading', () => {
  const text = '---\ndate: 2020-01-01\n---\n```sh\n# restart\n```\n\n# Learning C#\n\nText.\n';
  expect(importFixture({ 'posts/one.md': text }).read('one.md')).toContain("title: 'Learning C#'");
});

test('a folder whose name ends with a file extension is not read as a post', () => {
  const { names } = importFixture({
    'public/old.html/index.html': '<p>Moved</p>',
    'posts/one.md': '---\ntitle: One\n---\nText.\n',
  });
  expect(names).toEqual(['one.md']);
});

test.each(['[]', '# Tags\n[] # None\n', '[{ id: A, slug: a, title: A, description: x }]\n'])(
  'new tags are added to the list %j',
  (list) => {
    const result = importFixture({
      '../content/tags.yaml': list,
      'posts/one.md': '---\ntitle: One\ndate: 2020-01-01\ntags: [x]\n---\nText.\n',
    });
    expect(result.problems).toEqual([]);
  },
);

test('new tags are added to an existing tags.yml', () => {
  const { root } = createTempContent({
    'old/one.md': '---\ntitle: One\ndate: 2020-01-01\ntags: [x]\n---\nText.\n',
  });
  const list = join(root, 'content/tags.yml');
  renameSync(join(root, 'content/tags.yaml'), list);
  const existingTags = readFileSync(list, 'utf8');
  const { output } = importPosts([join(root, 'old')], root);
  expect(readFileSync(list, 'utf8')).toContain(`${existingTags}- id: 'x'`);
  expect(output).toContain('content/tags.yml  1');
});
