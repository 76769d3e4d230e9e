import { expect, test } from 'vitest';
import { articleSource, problemsForArticle } from './support/content.ts';

test.each([
  ['1, 3, 6', 0],
  ['1 3', 1],
  ['first', 1],
  ['0', 1],
])('<Waterfall stills="%s"> has %i problems', (stills, count) => {
  const tag = `<Waterfall scenario="scc-two-nodes" run="pull-the-plug" stills="${stills}" />`;
  expect(problemsForArticle(articleSource(tag))).toHaveLength(count);
});

test.each([
  ['simulation="second"', 0],
  ['simulation="lcr"', 1],
  ['simulation="third"', 1],
  ['simulation="second" scenario="scc-two-nodes"', 1],
])('<Waterfall %s> has %i problems', (attributes, count) => {
  const text = [
    '<Simulation scenario="lcr" caption="x" />',
    '<Simulation scenario="scc-two-nodes" id="second" caption="x" />',
    `<Waterfall run="pull-the-plug" ${attributes} />`,
  ];
  expect(problemsForArticle(articleSource(text.join('\n\n')))).toHaveLength(count);
});
