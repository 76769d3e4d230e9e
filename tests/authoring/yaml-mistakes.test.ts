import { describe, expect, test } from 'vitest';
import { parseYaml } from '../../src/authoring/yaml/read.ts';
import { articleSource, problemsForArticle, problemsForFiles } from './support/content.ts';

const LINES = [
  'title: Small',
  'version: 1',
  'extends: scc-base',
  'parameters:',
  '  heartbeatPeriod: 1.1s',
  '  regroupDuration: 5s',
  'try:',
  '  - id: a',
  '    label: Pull the plug',
  '    do:',
  '      - 0s power-off NODE1',
  '    expect:',
  '      - { never: two-owners }',
  '      - { messagesLost: 0 }',
  '  - id: b',
  '    label: Cut the network',
  '    do: [0s cut private]',
];

/** Returns the syntax errors after moving one line to the right or, if negative, to the left. */
function errorsAfterShifting(line: number, spaces: number): string[] {
  const original = LINES[line - 1] ?? '';
  const shifted =
    spaces > 0 ? ' '.repeat(spaces) + original : original.replace(' '.repeat(-spaces), '');
  const { problems } = parseYaml({
    path: 'a.yaml',
    text: LINES.with(line - 1, shifted).join('\n'),
  });
  return problems.map((problem) => `${problem.line}: ${problem.message}`);
}

describe('wrong YAML indentation', () => {
  test.each([
    [
      9,
      -1,
      '9: "label: Pull the plug" is not indented enough; add one space to align it with "id" on line 8',
    ],
    [
      9,
      2,
      '9: "label: Pull the plug" is indented too far; remove 2 spaces to align it with "id" on line 8',
    ],
    [12, 1, '12: "expect:" is indented too far; remove one space to align it with "do" on line 10'],
    [15, -1, '15: "- id: b" is not indented enough; add one space to align it with "-" on line 8'],
  ])(
    'indenting YAML line %i wrongly by %i spaces gives an error that names the line to align with',
    (line, spaces, message) => {
      expect(errorsAfterShifting(line, spaces)).toEqual([message]);
    },
  );

  test('wrong indentation on any one YAML line causes at most one error, which explains how to align the line', () => {
    const shifts = LINES.flatMap((text, index) =>
      [-2, -1, 1, 2]
        .filter((spaces) => spaces > 0 || text.startsWith(' '))
        .map((spaces) => ({ line: index + 1, spaces })),
    );
    const unhelpful = shifts
      .map((shift) => ({ ...shift, errors: errorsAfterShifting(shift.line, shift.spaces) }))
      .filter(
        ({ errors }) =>
          errors.length > 1 || errors.some((error) => !error.includes('to align it with')),
      );
    expect(unhelpful).toEqual([]);
  });
});

const problemsWithTitle = (title: string): string[] =>
  problemsForArticle(articleSource().replace("'Sample'", title));

describe('curly quotes around a YAML value', () => {
  test.each(['“Sample”', '‘Sample’', '„Sample“', '«Sample»'])(
    'curly quotes around a YAML value cause a warning in %s',
    (title) => {
      expect(problemsWithTitle(title)).toEqual([
        `a.mdx:2:8: warning: YAML treats curly quotes as part of the text; replace them with straight quotes, as in 'Sample', or write '${title}' to keep them`,
      ]);
    },
  );

  test.each(["'“Sample”'", '“Up” and “down”', 'The “big” one'])(
    'curly quotes cause no warning in %s',
    (title) => {
      expect(problemsWithTitle(title)).toEqual([]);
    },
  );

  test('the suggested fix for a YAML value that contains a colon leaves out its curly quotes', () => {
    expect(problemsWithTitle('“Quorum: a guide”')).toEqual([
      expect.stringContaining("put it in quotes, as in title: 'Quorum: a guide'"),
    ]);
  });

  test('curly quotes around a value in a scenario file cause a warning', () => {
    const text = LINES.with(0, 'title: “Small”').join('\n');
    expect(problemsForFiles({ 'content/scenarios/small.yaml': text })).toEqual([
      expect.stringMatching(
        /^content\/scenarios\/small\.yaml:1:8: warning: YAML treats curly quotes/,
      ),
    ]);
  });
});

test.each(['title: A\nversion 1\nx: 2\n', 'title: A\n nodes:\n  - id: A\n'])(
  'the advice for %j is the same with Windows line endings',
  (text) => {
    expect(parseYaml({ path: 'a.yaml', text: text.replaceAll('\n', '\r\n') }).problems).toEqual(
      parseYaml({ path: 'a.yaml', text }).problems,
    );
  },
);

test('an unquoted value that is cut at "#" causes a warning', () => {
  expect(problemsWithTitle('Outage #2 explained')).toEqual([
    `a.mdx:2:8: warning: YAML reads "#2 explained" as a comment, so the value is only "Outage"; put the whole value in quotes, as in 'Outage #2 explained', or add a space after "#" if you intended a comment`,
  ]);
});

test.each(["'Outage #2'", 'Outage # draft', 'C# clusters', "'Outage' #draft"])(
  'the "#" in the title %s causes no warning',
  (title) => {
    expect(problemsWithTitle(title)).toEqual([]);
  },
);
