/** @module-tag content */
import { expect, test } from 'vitest';
import { pageAt } from '../support/built-pages.ts';

test('the SCC article defines the quorum disk, which its diagrams label', () => {
  const page = pageAt('articles/single-copy-clusters/');
  expect(page.querySelector('.prose .term[href$="glossary/#quorum-disk"]')).not.toBeNull();
});
