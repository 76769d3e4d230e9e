import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { loadScenario } from '#authoring';
import {
  articleSource,
  createTempContent,
  problemsForFiles,
  problemsForArticle,
} from './support/content.ts';

const scenario = `title: Small
version: 1
extends: scc-base
try:
  - id: a
    label: Pull the plug
    do: [0s power-off NODE1]
`;
const path = 'content/scenarios/small.yaml';
const simulation = '<Simulation scenario="small" caption="Two nodes." />';

/** Returns the problems in the sample scenario after replacing one piece of its text. */
function problemsAfterReplacing(original: string, replacement: string): string[] {
  return problemsForFiles({ [path]: scenario.replace(original, replacement) }).map((line) =>
    line.replace(`${path}:`, ''),
  );
}

test('the cloud witness example in the guide is valid', () => {
  const guide = readFileSync('docs/writing/scenarios.md', 'utf8');
  const [, keys = ''] = /cloud witness.*\n\n```yaml\n([^`]+)```/.exec(guide) ?? [];
  expect(keys).toContain('node-and-cloud-majority');
  expect(problemsAfterReplacing('try:', `${keys}try:`)).toEqual([]);
});

describe('error messages for typing mistakes', () => {
  test.each([
    [
      '[0s power-off NODE1]',
      '["1,5s power-off NODE1"]',
      '7:10: "1,5s" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d (did you mean "1.5s"?)',
    ],
    ['[0s ', '[', '7:10: put a time before the action, such as "0s power-off NODE1"'],
    [
      '[0s',
      '[now',
      '7:10: "now" is not a valid duration; use a number and a unit, such as 500ms, 1.2s, 5m, 2h or 1d',
    ],
    ['power-off', 'power-of', '7:10: unknown action "power-of"; did you mean "power-off"?'],
    [
      'power-off',
      'obliterate',
      '7:10: unknown action "obliterate"; see the list at /authors/actions/',
    ],
  ])('%j mistyped as %j gets a suggested fix', (original, replacement, message) => {
    expect(problemsAfterReplacing(original, replacement)).toEqual([message]);
  });

  test.each([
    ['0s', '3 min', '3m'],
    ['0s', '3min', '3m'],
    ['0s', '2 Hours', '2h'],
    ['0s', '1h 30m', '1.5h'],
    ['[0s power-off NODE1]', '["1,500 ms power-off NODE1"]', '1500ms'],
    ['0s', '3 Minuten', undefined],
    ['power-off NODE1', 'set EXMBX.FailoverPeriod 6 hours', '6h'],
    ['try:', 'start: 90 sec\ntry:', '90s'],
    ['try:', 'parameters: { regroupDuration: 5 seconds }\ntry:', '5s'],
  ])(
    '%j mistyped as %j gets the duration %j as a suggestion',
    (original, replacement, duration) => {
      const suggestions = problemsAfterReplacing(original, replacement).map(
        (message) => /did you mean "(.+)"/.exec(message)?.[1],
      );
      expect(suggestions).toEqual([duration]);
    },
  );

  test('a time in the action of <Do> gets a suggestion to remove it', () => {
    const text = articleSource(`Now <Do action="0s power-off NODE1">try</Do>.\n\n${simulation}`);
    expect(problemsForFiles({ [path]: scenario, 'content/articles/a.mdx': text })).toEqual([
      'a.mdx:8:9: a start time is not allowed here; remove "0s" and write "power-off NODE1"',
    ]);
  });

  test('a scenario without a cluster gets one suggestion to extend a base scenario', () => {
    const suggestion = expect.stringMatching(/^1:1: .*; add "extends: scc-base"/);
    expect(problemsAfterReplacing('extends: scc-base\n', '')).toEqual([suggestion]);
    expect(problemsAfterReplacing('version: 1\nextends: scc-base\n', '')).toEqual([
      suggestion,
      expect.stringContaining('missing the required key "version"'),
    ]);
  });

  test.each([
    [
      '{at:1m, owner:NODE2}',
      [
        '8:15: a space is missing after "at:"; write "at: 1m"',
        '8:22: a space is missing after "owner:"; write "owner: NODE2"',
      ],
    ],
    [
      '{messagesLost:0}',
      ['8:15: a space is missing after "messagesLost:"; write "messagesLost: 0"'],
    ],
  ])('%s gets a suggestion to add each space, and no other error', (mapping, messages) => {
    expect(problemsAfterReplacing('NODE1]', `NODE1]\n    expect: [${mapping}]`)).toEqual(messages);
  });

  test.each(['„x“', '“x”', '»x«', '”x"'])(
    'curly quotes as in %s are reported once, and checking continues',
    (value) => {
      const curly = simulation.replaceAll(/"[^"]+"/g, (straight) =>
        value.replace('x', straight.slice(1, -1)),
      );
      const text = articleSource(`${curly}\n\n<Do action="power-of NODE1">Pull it</Do>.`);
      expect(problemsForFiles({ [path]: scenario, 'content/articles/a.mdx': text })).toEqual([
        'a.mdx:8:1: the attribute value has curly quotes; use straight quotes: scenario="…"',
        expect.stringContaining('did you mean "power-off"?'),
      ]);
    },
  );
});

test('a .yml scenario is loaded, but is an error if a .yaml file has the same name', () => {
  const files = {
    'content/scenarios/small.yml': scenario,
    'content/articles/a.mdx': articleSource(simulation),
  };
  expect(problemsForFiles(files)).toEqual([]);
  expect(problemsForFiles({ ...files, [path]: scenario })).toEqual([
    'content/scenarios/small.yml:1:1: this file is ignored because small.yaml is used instead; keep only one of the two files',
  ]);
});

const NO_BREAK = '\u00A0';
const ZERO_WIDTH = '\u200B';

test('a no-break space at the end of a line is ignored', () => {
  const pasted = scenario.replace('version: 1', `version: 1${NO_BREAK}`);
  expect(problemsForFiles({ [path]: pasted })).toEqual([]);
  expect(problemsForArticle(articleSource().replace('---\n', `---${NO_BREAK}\n`))).toEqual([]);
});

test('a no-break space inside a value is preserved', () => {
  const title = `Attention${NO_BREAK}:${NO_BREAK}deux sites`;
  const content = createTempContent({ [path]: scenario.replace('Small', title) });
  expect(loadScenario('small', content).title).toBe(title);
  const folded = `>-\n  Note:${NO_BREAK}x`;
  const foldedContent = createTempContent({ [path]: scenario.replace('Small', folded) });
  expect(loadScenario('small', foldedContent).title).toBe(`Note:${NO_BREAK}x`);
});

test('the error for a link that contains an invisible character tells the author to retype the link', () => {
  const text = articleSource(`[Here](/articles/${ZERO_WIDTH}a/)`);
  expect(problemsForArticle(text)).toEqual([
    expect.stringContaining(
      '; the name contains an invisible character, so retype it as "/articles/a/"',
    ),
  ]);
});

describe('pasted or unusually saved files', () => {
  test('CR line endings are accepted', () => {
    expect(problemsForFiles({ [path]: `# Two nodes\n${scenario}`.replaceAll('\n', '\r') })).toEqual(
      [],
    );
  });
});

test('a second override of an inherited item is an error', () => {
  const text = `${scenario.trimEnd()}\nnetworks:\n  - id: public\n  - id: public\n`;
  const line = text.trimEnd().split('\n').length;
  expect(problemsForFiles({ [path]: text })).toEqual([
    `${path}:${line}:9: this entry is ignored because an earlier entry has the ID "public"; combine the two entries or choose another ID`,
  ]);
});
