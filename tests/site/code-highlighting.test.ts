import { tokenClassTransformer } from '#site';
import { expect, test } from 'vitest';

/** Runs the transformer on a span with this style and returns its classes and properties. */
function spanOf(style: string | undefined) {
  const element = { properties: { style } as Record<string, unknown> };
  const classes: string[] = [];
  tokenClassTransformer.span.call({ addClassToHast: (_, name) => classes.push(name) }, element);
  return { classes, properties: element.properties };
}

test.each([
  ['color:var(--astro-code-token-comment)', ['tk-comment']],
  ['color:var(--astro-code-token-string-expression)', ['tk-string-expression']],
  ['color:var(--astro-code-foreground)', ['tk-foreground']],
  ['color:red', []],
])('a span with %s has the classes %j and no style', (style, classes) => {
  expect(spanOf(style)).toEqual({ classes, properties: {} });
});

test('a span without a style gets no class', () => {
  expect(spanOf(undefined).classes).toEqual([]);
});

test('the style attribute of a code block is removed', () => {
  const element = { properties: { style: 'background: #fff', class: 'astro-code' } };
  tokenClassTransformer.pre(element);
  expect(element.properties).toEqual({ class: 'astro-code' });
});

test('the tokeniser time limit is disabled so that output does not depend on machine load', () => {
  const options: { tokenizeTimeLimit?: number } = {};
  tokenClassTransformer.preprocess('code', options);
  expect(options.tokenizeTimeLimit).toBe(0);
});
