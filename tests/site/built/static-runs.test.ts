/** @module-tag content */
import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseHtmlPage } from '#hosting';
import { fixturePage } from '../support/built-pages.ts';
import numberedAnchors from './numbered-anchors.json' with { type: 'json' };

const pageAt = (path: string) => parseHtmlPage(readFileSync(path, 'utf8'));

// Only a simulation's first static run has diagrams.
test('a quiz that opens a simulation links to its first static run', () => {
  const articles = globSync('dist/articles/*/index.html').map(pageAt);
  const quizzes = [fixturePage('quiz-steps-and-widget'), ...articles].flatMap((page) => {
    const links = page.querySelectorAll('a[data-do]');
    const bySimulation = Map.groupBy(links, (link) => link.getAttribute('data-figure-id'));
    return [...bySimulation].flatMap(([id, [first]]) =>
      first?.classList.contains('guess')
        ? [[first.getAttribute('href'), `#${page.querySelector(`[id="${id}"] .static-run`)?.id}`]]
        : [],
    );
  });
  expect(quizzes).not.toEqual([]);
  expect(quizzes.filter(([href, firstRun]) => href !== firstRun)).toEqual([]);
});

// The record is that of release 0.19.0. An author may remove a run or an article, but not swap two runs.
test.each(Object.entries(numberedAnchors))(
  'each published numbered anchor of %s opens the same run',
  (slug, runsByAnchor) => {
    const path = `dist/articles/${slug}/index.html`;
    const runs = existsSync(path) ? pageAt(path).querySelectorAll('.static-run') : [];
    const misdirected = Object.entries(runsByAnchor).filter(([anchor, id]) =>
      runs.some((run) => run.id === id && !run.querySelector(`[id="${anchor}"]`)),
    );
    expect(misdirected, 'list these anchors in content/moved-anchors.yaml').toEqual([]);
  },
);
