import { globSync, readFileSync } from 'node:fs';
import { parse } from 'postcss';
import { expect, test } from 'vitest';

/** Matches the container query for narrow diagrams, which also applies in print. */
const NARROW_DIAGRAM_QUERY = /^(?:canvas|slot) \(width < [\d.]+rem\)$/;

test('container queries for narrow diagrams do not reveal, clip or move content, because Firefox would not print it', () => {
  const declarations: string[] = [];
  for (const file of globSync('components/**/*.css')) {
    const sheet = parse(readFileSync(file, 'utf8'));
    sheet.walkAtRules('media', (rule) => {
      if (rule.params === 'screen') rule.remove();
    });
    sheet.walkAtRules('container', (rule) => {
      if (NARROW_DIAGRAM_QUERY.test(rule.params))
        rule.walkDecls(({ prop, value }) => void declarations.push(`${prop}: ${value}`));
    });
  }
  expect(declarations.length).toBeGreaterThan(0);
  const unprintable = /^(?:display: (?!none)|overflow(?!-wrap)|transform|position)/;
  expect(declarations.filter((text) => unprintable.test(text))).toEqual([]);
});
