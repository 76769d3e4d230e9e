import { expect, test } from 'vitest';
import { articleSource, problemsForArticle, problemsForFiles } from './support/content.ts';

const problemsForTag = (tag: string): string[] =>
  problemsForArticle(
    articleSource(`Text ${tag}\n\n<Simulation scenario="scc-two-nodes" caption="Two nodes." />`),
  );

test('a refused action in a "try" entry is a warning on the line of that action', () => {
  const text = `title: Small
version: 1
extends: scc-base
try:
  - id: a
    label: Power off twice
    do:
      - 5s power-off NODE1
      - 0s power-off NODE1
`;
  expect(problemsForFiles({ 'content/scenarios/small.yaml': text })).toEqual([
    'content/scenarios/small.yaml:8:9: warning: "power-off NODE1" has no effect at 5s. NODE1 is already off. Change or remove this action.',
  ]);
});

test('a refused action is an error in <Do>, and a warning in <Show>', () => {
  expect(problemsForTag('<Do action="power-on NODE1">on</Do>')).toEqual([
    'a.mdx:8:10: "power-on NODE1" has no effect at the start of the run. NODE1 is already on. Change or remove this action.',
  ]);
  expect(problemsForTag('<Show do="0s cut private, 1m cut private" />')).toEqual([
    expect.stringContaining('a.mdx:8:12: warning: "cut private" has no effect at 1m'),
  ]);
});

test('a second node in "refuse" is ignored with a warning, as saved content may have one', () => {
  expect(problemsForTag('<Show do="0s refuse ip-address NODE1 NODE2" />')).toEqual([
    'a.mdx:8:12: warning: the option "NODE2" is not valid for "refuse ip-address NODE1" and is ignored; correct or remove it',
  ]);
});

test('an action that an earlier action makes possible causes no warning', () => {
  expect(problemsForTag('<Show do="0s power-off NODE1, 5s power-on NODE1" />')).toEqual([]);
});

test('actions that exceed the limits of a run are reported instead of stopping the check', () => {
  expect(problemsForTag('<Show do="99999d power-off NODE1" />')).toEqual([
    expect.stringContaining('a.mdx:8:12: these actions cannot be simulated'),
  ]);
});

test.each([
  ['<Show at="25h" run="pull-the-plug" />', true],
  ['<Show at="25h" do="0s power-off NODE1" />', true],
  ['<Show at="25h" />', true],
  ['<Do at="25h" action="power-off NODE1">off</Do>', true],
  ['<Show at="25s" run="pull-the-plug" />', false],
  ['<Show at="end" run="pull-the-plug" />', false],
  ['<Show at="25h" do="0s power-off NODE1, 0s power-off NODE2" />', false],
])('the time in %s is reported as after the end of the run: %s', (tag, isLate) => {
  const warning: unknown = expect.stringContaining('warning: 25h');
  expect(problemsForTag(tag)).toEqual(isLate ? [warning] : []);
});
