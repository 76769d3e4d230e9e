import { expect, test } from 'vitest';
import { WIDGETS } from '#widgets';
import { caseArticles } from '../browser/figures/case-article.ts';

test('every widget has a case in tests/browser/figures/cases.ts', () => {
  const sources = caseArticles().join();
  const withoutCase = Object.keys(WIDGETS).filter((name) => !sources.includes(`<${name} `));
  expect(withoutCase).toEqual([]);
});
