// Tests the import of WordPress and Ghost export files.
import { readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { today } from '#authoring';
import { importPosts } from '../../../src/cli/import/import-command.ts';
import { createTempContent } from '../../authoring/support/content.ts';
import { importFixture } from '../support/import.ts';

const image = readFileSync('public/picture.png');

const item = (extraXml: string): string =>
  `<item><title>Hello &amp; more</title><link>https://old.example/2009/07/hello/</link><dc:creator>ann</dc:creator><wp:post_name>hello</wp:post_name><wp:post_date>2009-07-14 10:22:00</wp:post_date><wp:status>publish</wp:status><wp:post_type>post</wp:post_type><category domain="category"><![CDATA[News]]></category><category domain="post_tag"><![CDATA[SCC]]></category>${extraXml}</item>`;

test('a WordPress export is imported with its captions, code and uploaded images', () => {
  const text =
    'One.\n\nTwo, <b>bold</b>.\n\n[caption id="1"]<a href="https://old.example/wp-content/uploads/2009/07/rack.png"><img src="https://old.example/wp-content/uploads/2009/07/rack-300x120.png" alt="A rack" /></a> Ours[/caption]\n\n[code language="sh"]ls <x>\n\nls[/code]';
  const { read, problems, root } = importFixture(
    {
      'export.xml': `<?xml version="1.0"?><rss><channel>${item(`<content:encoded><![CDATA[${text}]]></content:encoded>`)}</channel></rss>`,
      'wp-content/uploads/2009/07/rack.png': image,
    },
    'export.xml',
  );
  expect(problems).toEqual([]);
  const article = read('hello/index.md');
  expect(article).toContain(
    "title: 'Hello & more'\ndescription: 'One.'\nauthor: ['ann']\ndate: 2009-07-14\n",
  );
  expect(article).toContain("tags: ['SCC']\ncategory: 'News'\naliases: ['/2009/07/hello/']\n");
  expect(article).toContain(
    'Two, **bold**.\n\n![A rack](rack.png "Ours")\n\n```sh\nls <x>\n\nls\n```',
  );
  expect(readdirSync(join(root, 'content/articles/hello')).sort()).toEqual([
    'index.md',
    'rack.png',
  ]);
});

const wordpressExport = (text: string, extraXml = ''): string =>
  `<?xml version="1.0"?><rss><channel><link>https://old.example</link><wp:author><wp:author_login>ann</wp:author_login><wp:author_display_name>Ann &amp;amp; Ben</wp:author_display_name></wp:author>${item(`<content:encoded><![CDATA[${text}]]></content:encoded>${extraXml}`)}</channel></rss>`;

/** Imports a WordPress post and returns the body of the article. */
const articleOf = (text: string): string =>
  importFixture({ 'export.xml': wordpressExport(text) })
    .read('hello.md')
    .replace(/^---\n[\s\S]*?\n---\n/, '')
    .trim();

const rackImage = '<img src="https://x.example/r.png" alt="A rack" />';

test.each([
  ['after the image', `[caption id="1" width="9"]${rackImage} Ours[/caption]`],
  ['as an attribute', `[caption width="9" caption="Ours"]${rackImage}[/caption]`],
  ['in the older wp_caption shortcode', `[wp_caption width="9"]${rackImage} Ours[/wp_caption]`],
  ['as HTML', `<div class="wp-caption">${rackImage}<p class="wp-caption-text">Ours</p></div>`],
])('a caption %s stays with its image', (_, text) => {
  const article = articleOf(`Before.\n\n${text}\n\nAfter.`);
  expect(article).toContain('![A rack](https://x.example/r.png "Ours")');
});

test('a caption keeps its link', () => {
  const link = 'See <a href="https://y.example/">this</a>';
  expect(articleOf(`[caption width="9"]${rackImage} ${link}[/caption]`)).toContain(
    `<figcaption>${link}</figcaption>`,
  );
});

test('single newlines become line breaks, and tags with no Markdown equivalent are kept', () => {
  expect(articleOf('One\ntwo 10<sup>6</sup>\n\n<ul>\n<li>three</li>\n</ul>')).toBe(
    'One\\\ntwo 10<sup>6</sup>\n\n- three',
  );
});

test('an export saved from a browser’s XML view is imported correctly', () => {
  const savedXmlView = wordpressExport('Text.')
    .replaceAll('<![CDATA[', '<![CDATA[ ')
    .replaceAll(']]>', ' ]]>')
    .replaceAll('publish<', ' publish <');
  const { read } = importFixture({
    'export.html': `This XML file has no style information.\n${savedXmlView}\n`,
  });
  expect(read('hello.md')).toContain("author: ['Ann & Ben']\ndate: 2009-07-14\n");
  expect(read('hello.md')).not.toContain('draft');
});

test('a scheduled WordPress post keeps its future date, and comments and pages are reported', () => {
  const futureDate = `${Number(today().slice(0, 4)) + 1}-01-02`;
  const comment = '<wp:comment><wp:comment_approved>1</wp:comment_approved></wp:comment>';
  const text = wordpressExport('Text.', comment)
    .replace('2009-07-14 10:22:00', `${futureDate} 10:22:00`)
    .replace('>publish<', '>future<')
    .replace(
      '</channel>',
      '<item><title>About</title><wp:post_type>page</wp:post_type></item></channel>',
    );
  const { read, report } = importFixture({ 'export.xml': text });
  expect(read('hello.md')).toContain(`date: ${futureDate}\n`);
  expect(read('hello.md')).not.toContain('draft');
  expect(report).toContain('Reader comments were not imported (1)\n');
  expect(report).toContain(
    'Skipped because the entry is a page, not a post (1)\n    old/export.xml:1  About',
  );
});

const ghostPost = (slug: string, overrides: object = {}): object => ({
  id: slug,
  title: slug,
  slug,
  html: '<p>Text.</p>',
  status: 'published',
  published_at: 1_466_661_419_122,
  ...overrides,
});

test('Ghost posts keep their tags and authors, and members-only posts become drafts', () => {
  const data = {
    posts: [
      ghostPost('one', { published_at: '2020-01-02T10:00:00Z' }),
      ghostPost('two', { visibility: 'members' }),
    ],
    tags: [{ id: 5, name: 'Mail' }],
    posts_tags: [{ post_id: 'one', tag_id: 5 }],
    users: [{ id: 7, name: 'Ann' }],
    posts_authors: [{ post_id: 'one', author_id: 7 }],
  };
  const { read } = importFixture({ 'ghost.json': JSON.stringify({ db: [{ data }] }) });
  expect(read('one.md')).toContain("author: ['Ann']\ndate: 2020-01-02\ntags: ['Mail']\n");
  expect(read('one.md')).toContain("aliases: ['/one/']\n");
  expect(read('two.md')).toContain('draft: true');
});

test('Ghost email-only posts become drafts, pages are reported and numeric dates are parsed', () => {
  const posts = [
    ghostPost('letter', { status: 'sent' }),
    ghostPost('later', { status: 'scheduled' }),
    ghostPost('about', { type: 'page' }),
    ghostPost('old', { html: null, markdown: 'Old *text*.' }),
  ];
  const posts_meta = [{ post_id: 'later', email_only: 1 }];
  const { names, read, report } = importFixture({
    'ghost.json': JSON.stringify({ db: [{ data: { posts, posts_meta } }] }),
  });
  expect(names).toEqual(['later.md', 'letter.md', 'old.md']);
  expect(read('letter.md')).toContain('draft: true');
  expect(read('later.md')).toContain('draft: true');
  expect(read('old.md')).toMatch(/date: 2016-06-23\n[\s\S]*\n\nOld \*text\*\.\n$/);
  expect(report).toContain(
    'Skipped because the entry is a page, not a post (1)\n    old/ghost.json:1  about',
  );
});

const entry = (name: string): string =>
  item(`<content:encoded><![CDATA[Text of ${name}.]]></content:encoded>`)
    .replace('Hello &amp; more', name)
    .replace('>hello<', `>${name}<`);

const TRUNCATED_EXPORT_MESSAGE =
  'The export file appears to be truncated; export the blog again to get the remaining posts (1)';

test.each([
  ['in a title', '<item><title>thr'],
  ['in a post body', '<item><title>three</title><content:encoded><![CDATA[Text'],
  [
    'in a post that quotes an export',
    '<item><content:encoded><![CDATA[They end in </item></channel></rss>, as',
  ],
  ['between two posts', ''],
])('an export truncated %s still imports every complete post, with a warning', (_, rest) => {
  const text = `<?xml version="1.0"?>\n<rss><channel>\n${entry('one')}\n${entry('two')}\n${rest}`;
  const { names, report, problems } = importFixture({ 'export.xml': text });
  expect(names).toEqual(['one.md', 'two.md']);
  expect(problems).toEqual([]);
  expect(report).toContain(
    `${TRUNCATED_EXPORT_MESSAGE}\n    old/export.xml:${rest === '' ? 4 : 5}  after "two"\n`,
  );
});

test('an export truncated in its first post is reported as truncated', () => {
  const { root } = createTempContent({
    'export.xml': '<rss xmlns:wp="http://wordpress.org/export/1.2/"><channel><item><title>On',
  });
  expect(importPosts([join(root, 'export.xml')], root).errorOutput).toMatch(
    /^No posts were imported:\n {2}The export file appears to be truncated.*\n.*export\.xml:1 {2}in the first post$/,
  );
});

test('a damaged entry is reported and does not affect the other entries', () => {
  const damaged = entry('two').replace('</title>', '');
  const text = `<rss><channel>${entry('one')}\n${damaged}\n${entry('three')}</channel></rss>`;
  const { names, report } = importFixture({ 'export.xml': text });
  expect(names).toEqual(['one.md', 'three.md']);
  expect(report).toContain(
    'Skipped because the entry is damaged; export the blog again (1)\n    old/export.xml:2  two\n',
  );
});

test('an ambiguous date takes its day and month order from the rest of the export, or else is reported', () => {
  const entryWithDate = (name: string, date: string): string =>
    entry(name).replace('2009-07-14 10:22:00', date);
  const importEntries = (...entries: readonly string[]) =>
    importFixture({ 'export.xml': `<rss><channel>${entries.join('')}</channel></rss>` });
  const unambiguous = importEntries(
    entryWithDate('one', '07/12/2009'),
    entryWithDate('two', '12/13/2009'),
  );
  expect(unambiguous.read('one.md')).toContain('date: 2009-07-12\n');
  expect(importEntries(entryWithDate('one', '07/12/2009')).report).toContain(
    'old/export.xml:1  date: 07/12/2009, read as 7 December 2009 (one)\n',
  );
  const entryWithPubDate = entry('one')
    .replace(/<wp:post_date>.*<\/wp:post_date>/, '')
    .replace('<title>', '<pubDate>Tue, 14 Jul 2009 10:22:00 +0000</pubDate><title>');
  expect(importEntries(entryWithPubDate).read('one.md')).toContain('date: 2009-07-14\n');
});

test('a Markdown post that quotes text from an export file is not mistaken for an export', () => {
  const quote = '```xml\n<rss><channel><item><wp:post_type>post</wp:post_type>\n```';
  const { names } = importFixture({ 'one.md': `---\ntitle: One\n---\nText.\n\n${quote}\n` });
  expect(names).toEqual(['one.md']);
});

test('unsupported and oversized files are rejected with advice', () => {
  const { root } = createTempContent({
    'feed.xml': '<rss><channel></channel></rss>',
    'x.json': '{ "name": 1 }',
  });
  const importErrorFor = (file: string): string =>
    importPosts([join(root, file)], root).errorOutput;
  expect(importErrorFor('feed.xml')).toContain(
    'a feed, which contains only the latest posts; export the whole blog',
  );
  expect(importErrorFor('x.json')).toContain(
    'the file has no front matter and is not in a supported export format',
  );
  writeFileSync(join(root, 'large.xml'), '');
  truncateSync(join(root, 'large.xml'), 200_000_001);
  expect(importErrorFor('large.xml')).toBe(
    'large.xml is larger than 200 MB; export a few years of posts at a time, or export without comments',
  );
});

test.each(['content', 'excerpt'])(
  'a description from the WordPress %s keeps literal punctuation',
  (field) => {
    const html = String.raw`Path \\SRV\share and &lt;Server&gt; and *.edb and *.log, <b>[sic]</b>.`;
    const entry = item(`<${field}:encoded><![CDATA[${html}]]></${field}:encoded>`);
    const { read } = importFixture(
      { 'export.xml': `<rss><channel>${entry}</channel></rss>` },
      'export.xml',
    );
    expect(read('hello.md')).toContain(
      String.raw`description: 'Path \\SRV\share and <Server> and *.edb and *.log, [sic].'`,
    );
  },
);

test.each([
  [
    'Run:\n\n<code>stop a\n\nstart b</code>\n\nDone.',
    'Run:\n\n```\nstop a\n\nstart b\n```\n\nDone.',
  ],
  ['Run <code>stop a\nstart b</code> now.', 'Run `stop a`\\\n`start b` now.'],
  ['<code>stop a</code>', '`stop a`'],
])('the lines of a <code> element stay separate: %j', (text, expected) => {
  expect(articleOf(text)).toBe(expected);
});
