import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findWithheldContent, unpublishedLinkMatcher } from '#authoring';
import { withholdScenarios } from '../../src/cli/package/withhold-scenarios.ts';
import { createTempContent } from './support/content.ts';

const article = (text: string, keys = 'date: 2020-01-01'): string =>
  `---\ntitle: Notes\ndescription: Short notes.\n${keys}\n---\n\n${text}\n`;
const draft = (text: string, keys = ''): string =>
  article(text, `date: 2020-01-01\ndraft: true\n${keys}`);

const SIMULATION = '<Simulation scenario="outage" />';
const SCENARIOS = {
  'content/scenarios/outage.yaml': 'extends: customer',
  'content/scenarios/customer.yml': 'title: A customer’s cluster',
  'content/scenarios/unused.yaml': 'extends: scc-base',
};
const withheldWith = (files: Record<string, string>) =>
  findWithheldContent(createTempContent({ ...SCENARIOS, ...files }));

const USES: [text: string, files?: Record<string, string>][] = [
  [SIMULATION],
  ['<Years scenarios="one-server, outage" />'],
  ['[Try it](/embed/outage/)'],
  ['[Try it](/playground/#design=outage)'],
  ['<Exercise name="night" />', { 'content/exercises/night.yaml': 'scenario: outage' }],
  ["import Own from '../own/Own';", { 'content/own/Own.tsx': "loadScenario('outage')" }],
];

test.each(USES)('%s withholds a scenario and its base only in a draft', (text, files) => {
  const inDraft = withheldWith({ ...files, 'content/articles/a.mdx': draft(text) });
  expect(inDraft.scenarios.toSorted()).toEqual(['customer', 'outage']);
  const inBoth = withheldWith({
    ...files,
    'content/articles/a.mdx': draft(text),
    'content/articles/b.mdx': article(text),
  });
  expect(inBoth.files).toEqual(['content/articles/a.mdx']);
});

test('a future-dated article’s exercise is withheld, and an unused one is not', () => {
  const { exercises } = withheldWith({
    'content/articles/a.mdx': article('<Exercise name="night" />', 'date: 2999-01-01'),
    'content/exercises/night.yaml': 'scenario: outage',
    'content/exercises/day.yaml': 'scenario: scc-base',
  });
  expect(exercises).toEqual(['night']);
});

test.each([
  [
    'content/articles/b.mdx',
    article(`The "outage" scenario. {/* ${SIMULATION} */} \`${SIMULATION}\``),
  ],
  ['content/articles/b.mdx', article('[Next](./a.mdx)')],
  ['content/articles/b.mdx', article(`[//]: # (TODO add ${SIMULATION})`)],
  ['content/articles/b.mdx', article(`[^unused]: ${SIMULATION}`)],
  ['content/articles/b.md', article('Consider this scenario: outage of one node')],
  ['content/scenarios/other.yaml', 'title: "Another scenario: outage" # extends: outage'],
  ['components/reference/example.mdx', SIMULATION],
])('a mere mention in %s does not publish a draft’s scenario', (path, text) => {
  const { scenarios } = withheldWith({ 'content/articles/a.mdx': draft(SIMULATION), [path]: text });
  expect(scenarios).toContain('outage');
});

test.each([
  ['content/symptoms/slow.md', '---\nscenario: customer\n---', ['outage']],
  ['content/articles/b.md', article('`https://site.test/embed/customer/`'), ['outage']],
  ['content/scenarios/other.yaml', 'extends: customer', ['outage']],
  ['content/articles/b.mdx', article("import Part from './a.mdx';"), []],
])('what %s uses is published', (path, text, withheld) => {
  const { scenarios } = withheldWith({ 'content/articles/a.mdx': draft(SIMULATION), [path]: text });
  expect(scenarios).toEqual(withheld);
});

test('a public file is withheld if only drafts lead to it', () => {
  const withheld = ['public/rack 2.png', 'public/demo/index.html', 'public/demo/app.js'];
  const kept = ['public/shared.pdf', 'public/absolute.pdf', 'public/robots.txt'];
  const links = kept.map((path) => `[A file](${path.slice('public'.length)})`).join(' ');
  const { files } = withheldWith({
    ...Object.fromEntries([...withheld, ...kept, 'public/unused.pdf'].map((path) => [path, ''])),
    'public/demo/index.html': '<script src="app.js"></script>',
    'content/articles/a.md': draft(`![A rack](/rack%202.png) <iframe src="/demo/"> ${links}`),
    'content/pages/about.md': '[One](/shared.pdf) [Two](https://sample.net/blog/absolute.pdf)',
  });
  expect(files.toSorted()).toEqual(['content/articles/a.md', ...withheld].toSorted());
});

test.each([
  `${SIMULATION} 1 < 2 {`,
  '<Simulation scenario="outage" caption=>',
  `import Own from '../own/Own';\n\n<Own shows="outage" />`,
])('an unusual draft withholds its scenario: %s', (text) => {
  expect(withheldWith({ 'content/articles/a.mdx': draft(text) }).scenarios).toContain('outage');
});

/** True if a file in `public/files` is left out, given a draft and a published article. */
function isLeftOut(name: string, inDraft: string, published = '', format = 'mdx'): boolean {
  return withheldWith({
    'content/site.yaml': 'url: https://site.test/blog/',
    [`public/files/${name}`]: '',
    [`content/articles/a.${format}`]: draft(inDraft),
    [`content/articles/b.${format}`]: article(published),
  }).files.includes(`public/files/${name}`);
}

test.each([
  ['fix.ps1', '```sh\ncurl -O https://site.test/blog/files/fix.ps1\n```'],
  ['dot.pdf', 'Download https://site.test/blog/files/dot.pdf.'],
  ['q&a.pdf', '[d](/files/q&amp;a.pdf)'],
  ['my_file.pdf', String.raw`[l](/files/my\_file.pdf)`],
  ['tpl-1.txt', '<a href={`/files/tpl-${1}.txt`}>Template</a>'],
  ['a.pdf', 'Match /* first.\n\n[a](/files/a.pdf)\n\nThen */ too.'],
  ['a.pdf', '<pre>wget https://site.test/blog/files/a.pdf</pre>', 'md'],
])('%s is published for %j, although a draft links to it', (name, text, format?: string) => {
  expect(isLeftOut(name, `[File](/files/${name})`, text, format)).toBe(false);
});

test.each([
  ['Screenshot (2).png', '![s](/files/Screenshot%20(2).png)'],
  ["bob's list.pdf", "[d](/files/bob's%20list.pdf)"],
  ['own.pdf', '[c](https://site.test/blog/files/own.pdf)'],
  ['own.pdf', '[c][label]\n\n[label]: ../../files/own.pdf#page=2'],
  ['q&a.pdf', '<a href="/files/q&amp;a.pdf">Answers</a>', 'md'],
])('%s is withheld if only a draft has %j', (name, text, format?: string) => {
  const similar = `[One](/old/files/own.pdf) [Two](/files/own.pdf.sig) <!-- ${text.split('\n')[0]} -->`;
  expect(isLeftOut(name, text, similar, format)).toBe(true);
});

test('a draft withholds nothing that it only mentions', () => {
  const text = 'Our site code is "unused". `/files/a.ps1` [Theirs](https://other.test/files/a.ps1)';
  expect(isLeftOut('a.ps1', text)).toBe(false);
  expect(withheldWith({ 'content/articles/a.mdx': draft(text) }).scenarios).toEqual([]);
});

test('a series has no page while all its articles are unpublished', () => {
  const isUnpublished = unpublishedLinkMatcher(
    createTempContent({
      'content/articles/a.md': draft('', 'series: hidden'),
      'content/articles/b.md': draft('', 'series: begun'),
      'content/articles/c.md': article('', 'date: 2020-01-01\nseries: begun'),
    }),
  );
  expect(['/series/hidden/', '/series/begun/'].map(isUnpublished)).toEqual([true, false]);
});

test('a series that is a draft withholds its articles and what they use', () => {
  expect(
    withheldWith({
      'content/series/hidden.yaml': 'draft: true',
      'content/articles/a.mdx': article(SIMULATION, 'date: 2020-01-01\nseries: hidden'),
      'content/articles/b.mdx': article(''),
    }),
  ).toMatchObject({ articles: ['a'], series: ['hidden'], scenarios: ['outage', 'customer'] });
});

test('an omitted section withholds the scenarios that only it uses', () => {
  const { scenarios } = withheldWith({
    'content/site.yaml': 'omit: [troubleshoot]',
    'content/symptoms/slow.md': '---\nscenario: outage\n---',
  });
  expect(scenarios).toEqual(['outage', 'customer']);
});

test('a term is withheld if only drafts link to it, and no published text mentions it', () => {
  const names = ['lease', 'vote', 'witness', 'quorum', 'unused'];
  const { terms } = withheldWith({
    ...Object.fromEntries(
      names.map((name) => [
        `content/glossary/${name}.md`,
        `---\nterm: ${name}\ncommonplace: true\nsee: [lease]\n---\nNot a lease.`,
      ]),
    ),
    'content/articles/a.mdx': draft(
      'A <Term>lease</Term>, [x](/glossary/#vote), <Term of="witness">y</Term>, <Term>quorum</Term>',
    ),
    'content/articles/b.mdx': article('A <Term of="witness">third</Term> keeps quorum.'),
  });
  expect(terms.toSorted()).toEqual(['lease', 'vote']);
});

test('npm is told to ignore the withheld scenarios, after the owner’s own rules', () => {
  const path = 'content/scenarios/.npmignore';
  const content = createTempContent({
    ...SCENARIOS,
    'content/articles/a.mdx': draft(SIMULATION),
    [path]: 'own.yaml',
  });
  withholdScenarios(content);
  withholdScenarios(content);
  const rules = readFileSync(join(content.root, path), 'utf8').match(/^[^#\n].*/gm);
  expect(rules).toEqual(['own.yaml', '/outage.y*ml', '/customer.y*ml']);
});
