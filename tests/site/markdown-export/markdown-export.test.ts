import { loadScenario, runTry } from '#authoring';
import { planOf, describeDuration } from '#model';
import { outcomeOf, transcriptOf } from '#presentation';
import { articleToMarkdown, markdownExportPath } from '#site';
import { parse } from 'yaml';
import { describe, expect, test } from 'vitest';
import { withTextEscaped } from '../../../src/site/markdown-export/escape-component-text.ts';
import { tableOf } from '../../authoring/support/table.ts';
import { articleFixture } from '../support/articles.ts';

const scenario = 'scc-two-nodes';
const summary = articleFixture('one', { title: 'One: "a"', description: 'First # not a comment.' });

/** Exports a text whose tags can refer to a simulation further down. */
function exportArticle(body: string): string {
  const table = tableOf(`${body}\n\n<Simulation scenario="${scenario}" />`);
  return articleToMarkdown({ article: summary, series: undefined, body, table });
}

/** Returns the exported body without the front matter, title and introductory note. */
const exportedBody = (body: string): string =>
  exportArticle(body).split('[the web version of this article](./).\n\n')[1] ?? '';

function firstRun() {
  const plan = planOf(loadScenario(scenario));
  const [scriptedRun] = plan.scenario.tries;
  if (!scriptedRun) throw new Error(`${scenario} has no scripted run`);
  return { scriptedRun, execution: runTry(plan, scriptedRun) };
}

test('the Markdown export is index.md in the folder of the article', () => {
  expect(markdownExportPath(summary)).toBe('/articles/one/index.md');
});

test('the export starts with valid YAML front matter and the title', () => {
  const [, head = '', rest = ''] = exportArticle('Text.').split('---\n');
  expect(parse(head)).toMatchObject({
    title: 'One: "a"',
    description: 'First # not a comment.',
    date: '2026-11-22',
    updated: '2026-11-22',
    category: 'Exchange Server',
    tags: ['SCC'],
  });
  expect(rest).toMatch(/^\n# One: "a"\n/);
});

test('a simulation is exported with the scripted run that the article selects', () => {
  expect(exportArticle('<Simulation scenario="two-sites" run="lose-the-first-site" />')).toContain(
    '> _Power off the first site:_',
  );
  expect(exportArticle('<Simulation scenario="two-sites" />')).toContain(
    '> _Disconnect the link between the sites:_',
  );
});

test('if an article shows a scenario twice, the second simulation is exported with the first run that the text links to', () => {
  const buttonOf = (id: string) =>
    `<Simulation scenario="two-sites" id="${id}" />\n\n<Do action="power-off site-1" run="lose-the-first-site" simulation="${id}">Go</Do>`;
  const titles = exportArticle(['a', 'b'].map(buttonOf).join('\n\n')).match(/^> _.*?_/gm);
  expect(titles).toEqual([
    '> _Disconnect the link between the sites:_',
    '> _Power off the first site:_',
  ]);
});

test('a quiz ends with its answer and explanation', () => {
  expect(
    exportedBody('<Predict question="Up?" right="Yes" wrong="No" because="It runs." />'),
  ).toMatch(/\n\n\*\*Answer:\*\* Yes\. It runs\.\n$/);
});

describe('the Markdown export', () => {
  const { scriptedRun, execution } = firstRun();
  const outage = describeDuration(outcomeOf(execution).downtimeMs);

  test('the Markdown export replaces a simulation with its caption and the transcript of its first run', () => {
    const exported = exportedBody(`<Simulation scenario="${scenario}" caption="Two nodes." />`);
    expect(exported).toContain('> **Simulation.** Two nodes.');
    expect(exported).toContain(`> _${scriptedRun.label}:_ Mail is back. Downtime: ${outage}.`);
    const lines = exported.split('\n').filter((line) => line.startsWith('> - '));
    expect(lines).toHaveLength(transcriptOf(execution).length);
    expect(lines[0]).toMatch(/^> - 0:00 \*\*You power off NODE1\.\*\*/);
    expect(
      exported
        .trimEnd()
        .split('\n')
        .every((line) => line.startsWith('>')),
    ).toBe(true);
  });

  test('the Markdown export replaces an inline simulation result with its value', () => {
    expect(exportedBody('After <Reading of="outage" />.')).toBe('After 45 seconds.\n');
    expect(exportedBody(`After <Reading of="outage" run="${scriptedRun.id}" />.`)).toBe(
      'After 45 seconds.\n',
    );
    const otherScenarioValue =
      '<Reading of="logs-lost" run="lose-the-office" scenario="scr-slow-link" />';
    expect(exportedBody(`It costs ${otherScenarioValue} logs.`)).toBe('It costs 481 logs.\n');
  });

  test('the Markdown export replaces a static diagram with a text description', () => {
    expect(exportedBody('<Still run="pull-the-plug" at="25s" caption="Back soon." />')).toMatch(
      /^> \*\*At 0:25\.\*\* Back soon\. .*NODE1: powered off, NODE2: active\. NODE2 runs EXMBX\./,
    );
  });

  test.each([
    ['ExchangeDesigns', /^Look\.\n(?:\n- \*\*[A-Z]{3}:\*\* \d server.+){4}\n$/],
    ['SplitBrainIllustration', /^Look\. .+\n(?:\n- .+NODE2.+){2}\n$/],
    ['BackupIllustration', /^> Look\. .+M: Logs and F: Database/],
  ])('the Markdown export replaces <%s> with its caption and a description', (name, pattern) => {
    expect(exportedBody(`<${name} caption="Look." />`)).toMatch(pattern);
  });

  test('the Markdown export replaces an outage waterfall chart with a list of the phases and their durations', () => {
    const list = `1. **Silence.** Six heartbeats.\n2. **Regroup.** One is left.${'\n3. More.'.repeat(5)}`;
    expect(exportedBody(`<Waterfall run="pull-the-plug">\n\n${list}\n\n</Waterfall>`)).toContain(
      '1. **Silence.** (Duration: 6.7 s.) Six heartbeats.\n2. **Regroup.** (Duration: 3 s.) One is left.\n',
    );
    expect(exportedBody('<Waterfall run="pull-the-plug" />')).toMatch(
      /\n7\. \*\*.+\*\* \(Duration: 15 s\.\)/,
    );
  });

  test.each([
    [
      `  1. a\n     - c${'\n  2. b'.repeat(6)}`,
      '1. (Duration: 6.7 s.) a\n   - c\n2. (Duration: 3 s.) b\n',
    ],
    [`- **a**\n  c${'\n- b'.repeat(6)}`, '- **a**\n  (Duration: 6.7 s.) c\n'],
    [`- a${'\n- b'.repeat(6)}`, '- (Duration: 6.7 s.) a\n- (Duration: 3 s.) b\n'],
  ])('the Markdown export adds durations to the waterfall list %j', (list, expected) => {
    expect(exportedBody(`<Waterfall run="pull-the-plug">\n${list}\n</Waterfall>`)).toContain(
      expected,
    );
  });

  test('the Markdown export puts a list with the wrong number of items after the generated phases', () => {
    expect(exportedBody('<Waterfall run="pull-the-plug">\n- a\n- b\n</Waterfall>')).toMatch(
      /\n7\. .+\(Duration: 15 s\.\).*\n\n- a\n- b\n$/,
    );
  });

  test('the Markdown export replaces a parameter with its value and unit', () => {
    expect(exportedBody('Every <Parameter of="heartbeatPeriod" />.')).toBe('Every 1.2 seconds.\n');
  });

  test('the Markdown export replaces a simulation link or a glossary term with plain text', () => {
    expect(exportedBody('Now <Do action="cut private">cut <Term>it</Term></Do>.')).toBe(
      'Now cut it.\n',
    );
  });

  test('the Markdown export makes site links relative to the exported file', () => {
    expect(exportedBody('[a](/tags/scc/) [b](https://example.org/) [c](#d)')).toBe(
      '[a](../../tags/scc/) [b](https://example.org/) [c](#d)\n',
    );
  });

  test.each([
    ['<Reading of="outrage" />', /no reading outrage/],
    ['<Reading of="outage" run="nothing" />', /no "try" entry nothing/],
    ['<Reading of="outage" simulation="other" />', /no simulation other/],
    ['<Parameter of="heartbeat" />', /no parameter heartbeat/],
  ])('the Markdown export throws on %s', (body, message) => {
    expect(() => exportArticle(body)).toThrow(message);
  });
});

test('an article without simulations has no note about running them', () => {
  const plain = articleToMarkdown({
    article: summary,
    series: undefined,
    body: 'A.',
    table: tableOf(''),
  });
  const note = 'To run the simulations';
  expect(exportArticle('A.')).toContain(note);
  expect(plain).not.toContain(note);
});

test.each([
  `<Simulation scenario="${scenario}" caption="<u>*a*" />`,
  '<Predict question="<u>*a*" right="<u>b" wrong="<u>c" because="<u>d" />',
])('markup in an attribute is exported as text: %s', (body) => {
  expect(exportedBody(body)).toContain(String.raw`\<u>\*a\*`);
  expect(exportedBody(body)).not.toMatch(/(?<!\\)<u>/);
});

test('a tag in a server name is exported as text, but the author’s HTML and code are kept', () => {
  const usage = { name: 'Waterfall', attributes: {}, childrenMarkdown: '<kbd>F5</kbd>' };
  expect(
    withTextEscaped(usage, ({ childrenMarkdown }) => `<u>YORK \`<Active>\` ${childrenMarkdown}`),
  ).toBe('\\<u>YORK `<Active>` <kbd>F5</kbd>');
});

test('a quorum figure is exported in the state of a <Vote> above it that names no product', () => {
  const body = `Try <Vote servers="2" witness="none" does="lose-one-server">this</Vote>.

<Votes servers="4" witness="second" caption="Two sites." />`;
  expect(exportedBody(body)).toContain('**Quorum simulation.** Two sites.');
});

test.each([
  ['<Uptime caption="A year." />', /^\*\*Uptime over a year\.\*\* A year\. Real failures/],
  [
    '<Dumpster scenario="lcr" caption="Mail." />',
    /^\*\*How long .*\?\*\* Mail\. The dumpster keeps/,
  ],
])('%s is exported with the title and note of the page', (tag, start) => {
  expect(exportedBody(tag)).toMatch(start);
});
