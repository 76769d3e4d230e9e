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
