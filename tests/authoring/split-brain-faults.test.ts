import { expect, test } from 'vitest';
import { articleSource, problemsForArticle } from './support/content.ts';

const problemsForFault = (product: string, attributes: string): string[] =>
  problemsForArticle(
    articleSource(
      `Text <Fault product="${product}" ${attributes}>link</Fault>\n\n<TwoMasters product="${product}" caption="Two nodes." />`,
    ),
  );

test.each([
  ['sentinel', 'does="power"', 'does not support the fault "power"; use "cut"'],
  [
    'keepalived',
    'does="freeze" setting="and tells NODE1" until="mended"',
    'there is no recovery to show',
  ],
  [
    'pacemaker',
    'does="nothing" setting="is silent" until="mended"',
    'there is no recovery to show',
  ],
  ['keepalived', 'does="cut" setting="on"', 'does not support setting="on"'],
  ['patroni', 'does="cut" at="45s"', 'use whole seconds from "0s" to "39s"'],
  ['patroni', 'does="cut" at="soon"', 'cannot show at="soon"'],
  ['patroni', 'does="nothing" at="5s"', 'remove "at"'],
])('<Fault> for %s with %s is an error', (product, attributes, message) => {
  const problems = problemsForFault(product, attributes);
  expect(problems).toEqual([expect.stringMatching(/^a\.mdx:8:\d+: the /)]);
  expect(problems[0]).toContain(message);
});

test.each([
  ['sentinel', 'does="nothing"'],
  ['patroni', 'does="cut" until="mended" at="45s"'],
  ['patroni', 'does="cut" setting="on" until="mended"'],
  ['pacemaker', 'does="power" setting="is silent" until="mended"'],
])('<Fault> for %s with %s is accepted', (product, attributes) => {
  expect(problemsForFault(product, attributes)).toEqual([]);
});

test('a misspelt product or fault is only an error', () => {
  const problems = [
    ...problemsForFault('redis', 'does="cut"'),
    ...problemsForFault('sentinel', 'does="cot"'),
  ];
  expect(problems).not.toEqual([]);
  expect(problems.join()).not.toContain('warning');
});
