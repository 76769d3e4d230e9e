/** @module-tag content */
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseHtmlPage } from '#hosting';

// Only a simulation's first static run has diagrams.
test('a quiz that opens a simulation links to its first static run', () => {
  const targets = globSync('dist/articles/*/index.html').flatMap((path) => {
    const links = parseHtmlPage(readFileSync(path, 'utf8')).querySelectorAll('a[data-do]');
    const bySimulation = Map.groupBy(links, (link) => link.getAttribute('data-figure-id'));
    return [...bySimulation.values()].flatMap(([first]) =>
      first?.classList.contains('guess') ? [first.getAttribute('href')] : [],
    );
  });
  expect(targets).not.toEqual([]);
  expect(targets.filter((href) => !href?.endsWith('-story'))).toEqual([]);
});
