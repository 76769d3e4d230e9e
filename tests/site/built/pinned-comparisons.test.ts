import { expect, test } from 'vitest';
import { fixturePage } from '../support/built-pages.ts';

test('a comparison is pinnable only with two or five designs', () => {
  const figures = fixturePage('comparison-sizes').querySelectorAll('[data-figure="designs"]');
  const pinnable = figures.map((figure) => [figure.id, figure.hasAttribute('data-pinnable')]);
  expect(Object.fromEntries(pinnable)).toEqual({ two: true, three: false, five: true });
});
