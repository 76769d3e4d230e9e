import postcss from 'postcss';
import stylelint from 'stylelint';
import { expect, test } from 'vitest';
import { namedBreakpoints } from '#styles/named-breakpoints.ts';

async function brokenRules(code: string, folder = 'components'): Promise<string[]> {
  const { results } = await stylelint.lint({ code, codeFilename: `${folder}/example.css` });
  return results.flatMap(({ warnings }) => warnings.map(({ rule }) => rule));
}

const resolveBreakpoints = (css: string): string => postcss(namedBreakpoints).process(css).css;

test.each([
  ['.a.a { top: 0 }', 'selector-disallowed-list'],
  [':root:root { top: 0 }', 'selector-disallowed-list'],
  ['.a > div + div { top: 0 }', 'selector-disallowed-list'],
  ['.a span ~ span { top: 0 }', 'selector-disallowed-list'],
  ['.a > * + * { top: 0 }', 'selector-disallowed-list'],
  ['div { + div { top: 0 } }', 'selector-disallowed-list'],
  ['.a:has(.b) > * { top: 0 }', 'project/has-needs-class'],
  ['.a:has(.b) :is(.c, span) { top: 0 }', 'project/has-needs-class'],
  ['.a:has(.b) { @media print { > :not(.c) { top: 0 } } }', 'project/has-needs-class'],
  ['b:not(.a:has(.b) *) { top: 0 }', 'project/has-needs-class'],
  ['.a { top: 0 !important }', 'declaration-no-important'],
  ['.a { top: 0 } .a { top: 0 }', 'no-duplicate-selectors'],
  ['@media (width < 50em) { .a { top: 0 } }', 'media-feature-name-disallowed-list'],
  ['@media (max-height: 50em) { .a { top: 0 } }', 'media-feature-name-disallowed-list'],
  ['.a { font-size: 0.9rem }', 'declaration-property-value-disallowed-list'],
  ['.a { font: 600 14px / 1 serif }', 'declaration-property-value-disallowed-list'],
  ['.a { z-index: 7 }', 'declaration-property-value-disallowed-list'],
])('Stylelint rejects %s', async (code, rule) => {
  expect(await brokenRules(`@layer components { ${code} }`)).toEqual([rule]);
});

test.each(['.a { top: 0 }', '@layer other { .a { top: 0 } }'])(
  'Stylelint requires a known layer for %s',
  async (code) => {
    expect(await brokenRules(code)).toEqual(['project/require-layer']);
  },
);

test.each([
  ['7.5rem', []],
  ['7.25rem', ['project/known-size']],
])('in a diagram, a container query for %s breaks the rules %j', async (size, rules) => {
  const code = `@layer components { @container slot (width < ${size}) { .a { top: 0 } } }`;
  expect(await brokenRules(code, 'components/shared/diagram')).toEqual(rules);
});

test('Stylelint accepts tokens, named breakpoints and siblings with a class', async () => {
  const rule =
    '.a.a-b, .a + div, div + div.a { z-index: var(--z-bar); font: var(--text-s) / 1rem serif }';
  expect(await brokenRules(`@layer components { @media (--stage) { ${rule} } }`)).toEqual([]);
});

test('Stylelint accepts :has() on the styled element, or before a class', async () => {
  const rule = '.a > b:has(+ i) { top: 0 } .a:has(.b) :is(.c, li) { &::before { top: 0 } }';
  expect(await brokenRules(`@layer components { ${rule} }`)).toEqual([]);
});

test('breakpoint names are replaced in nested and combined media queries', () => {
  expect(resolveBreakpoints('a { @media print, (--from-tablet) and (--tall) {} }')).toBe(
    'a { @media print, (width >= 48em) and (height >= 50em) {} }',
  );
});

test('an unknown breakpoint is an error', () => {
  expect(() => resolveBreakpoints('@media (--huge) {}')).toThrow('Unknown breakpoint --huge');
});
