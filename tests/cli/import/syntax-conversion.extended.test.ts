// Tests the conversion of other site generators' syntax to Markdown.
import { expect, test } from 'vitest';
import { importedBodyOf, importFixture } from '../support/import.ts';

const post = (text: string): string => `---\ntitle: One\ndate: 2020-01-01\n---\n${text}\n`;

test.each([
  ['a table of contents', '* TOC\n{:toc}\n\nText.', 'Text.'],
  [
    'inline attribute lists',
    'See [x](https://x.example){:target="_blank"}.',
    'See [x](https://x.example).',
  ],
  ['a width attribute', 'Before.\n{: width="50%"}', 'Before.'],
  ['a custom heading anchor', '## Why {#reason}', '## <span id="reason"></span>Why'],
  ['a custom anchor that the heading generates anyway', '## Why not {#why-not}', '## Why not'],
  [
    'a custom anchor that differs in punctuation',
    '## V1.2 {#v1-2}',
    '## <span id="v1-2"></span>V1.2',
  ],
  ['bold punctuation next to a letter', '会**“吞掉”**了', '会<strong>“吞掉”</strong>了'],
  [
    'bold links',
    '[**a**](https://a.example) and [**b**](https://b.example)',
    '[**a**](https://a.example) and [**b**](https://b.example)',
  ],
  ['emoji shortcodes', 'It works :tada: at 10:30:15.', 'It works 🎉 at 10:30:15.'],
  ['a formula', '$$a_{n=1}$$', '$$a_\\{n=1}$$'],
  ['template syntax in a pre element', '<pre>{% x %}</pre>', '<pre>{% x %}</pre>'],
  [
    'a theme’s note shortcode',
    '{{< alert type="warning" >}}\nMind.\n{{< /alert >}}',
    ':::warning\n\nMind.\n\n:::',
  ],
  [
    'a code block tag',
    '{% codeblock lang:js %}\n{{ x }}\n{% endcodeblock %}',
    '```js\n{{ x }}\n```',
  ],
  [
    'an MkDocs admonition',
    '!!! info "Mind"\n\n    One.\n\n    ```sh\n    ls\n    ```\n\nAfter.',
    ':::info[Mind]\nOne.\n\n```sh\nls\n```\n:::\n\nAfter.',
  ],
  [
    'a collapsible section',
    '??? example "More"\n    - One.',
    '<details>\n<summary>More</summary>\n\n- One.\n\n</details>',
  ],
  [
    'MkDocs tabs',
    '=== "Linux"\n\n    One.\n\n=== "Windows"\n\n    Two.',
    '**Linux**\n\nOne.\n\n**Windows**\n\nTwo.',
  ],
  [
    'self-closing and unclosed iframes',
    '<iframe src="https://x.example/a" title="A talk" />\n\nOne.\n\n<iframe src="//x.example/b">\n\nTwo.',
    '<a href="https://x.example/a">A talk</a>\n\nOne.\n\n<a href="https://x.example/b">x.example/b</a>\n\nTwo.',
  ],
  [
    'Zola shortcodes',
    '{{ figure(src="https://x.example/r.png", alt="A rack") }}\n\n{% note(title="Mind") %}\nOne.\n{% end %}\n\nTwo.',
    '![A rack](<https://x.example/r.png>)\n\n:::note[Mind]\n\nOne.\n\n:::\n\nTwo.',
  ],
  [
    'a theme’s image include with a path argument',
    '{% include figure.liquid path="https://x.example/r.png" alt="A rack" caption="Ours" %}',
    '![A rack](<https://x.example/r.png> "Ours")',
  ],
  [
    'Microsoft Learn extensions',
    ':::no-loc text="Azure":::\n\n> [!div class="nextstepaction"]\n> [Next](https://x.example)',
    'Azure\n\n> [Next](https://x.example)',
  ],
])('the importer handles %s', (_, text, article) => {
  expect(importedBodyOf(post(text))).toBe(article);
});

test('MDX tabs in both syntaxes, indented text and Markdown inside tags are converted', () => {
  const text = `import Tabs from '@theme/Tabs';

<Tabs values={[{label: 'One server', value: 'one'}]}>
  <TabItem value="one">

    Stop the service.

  </TabItem>
  <TabItem
    value="two"
    label="Two servers">
    Stop the other.
  </TabItem>
</Tabs>

<details>
  <summary>The *script*</summary>
  \`\`\`sh
  ls
  \`\`\`
</details>`;
  expect(importedBodyOf(post(text), 'blog/one.mdx')).toBe(`**One server**

Stop the service.

**Two servers**

Stop the other.

<details>
<summary>The <em>script</em></summary>

\`\`\`sh
ls
\`\`\`

</details>`);
});

test.each([
  ['Größe 🎉 and <ServerName> placeholder.', 'Größe 🎉 and &lt;ServerName&gt; placeholder.'],
  ['Type <your name> at <Address>.', 'Type &lt;your name&gt; at &lt;Address&gt;.'],
  ['<div>Ping <server-name></div>', '<div>Ping &lt;server-name&gt;</div>'],
  ['Run <code>ping <host></code>.', 'Run <code>ping &lt;host&gt;</code>.'],
  ['A <Card>text</Card>.', 'A &lt;Card&gt;text&lt;/Card&gt;.'],
])('the unknown tags in %j are escaped so that they stay visible', (text, article) => {
  expect(importedBodyOf(post(text))).toBe(article);
});

test.each([
  '`<ServerName>` and \\<ServerName> and <https://x.example> and <ann@x.example>',
  '```\n<ServerName>\n```',
  'A <B>bold</B> word,<BR>a <my-element>custom element</my-element> <!-- <Name> -->',
  'An icon: <svg><clipPath></clipPath><Use></Use></svg>',
])('nothing is escaped in %j', (text) => {
  expect(importedBodyOf(post(text))).toBe(text);
});

test('the report lists an escaped tag, but not HTML in capital letters', () => {
  const { report } = importFixture({ 'one.md': post('<B>Ping</B> <ServerName>.') });
  expect(report).toContain('will appear as plain text (1)\n    old/one.md:5  <ServerName>\n');
  expect(report).not.toMatch(/<B>|missing/);
});

test('emoji shortcodes are converted, but not inside addresses and URLs', () => {
  const text = '00:15:5d:ab:cd:01 2001:db8:a:b::1 [x](https://e.org/Help:link:x) :constructor:';
  expect(importedBodyOf(post(`${text} :link::link:`))).toBe(`${text} 🔗🔗`);
});

test.each([
  ['Run for %%i in (a b) do echo %%~ni now.', 'Run for %%i in (a b) do echo %%~ni now.'],
  ['Use %%i or %%j.%% secret %%', 'Use %%i or %%j.'],
  ['Yes. %%my secret%%I agree.', 'Yes. I agree.'],
  ['Yes.%%a secret%% Good.', 'Yes. Good.'],
])('private comments are removed and batch variables are kept in "%s"', (text, expected) => {
  expect(importedBodyOf(post(text))).toBe(expected);
});
