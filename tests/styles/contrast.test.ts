import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { contrast, PAGE_BACKGROUNDS } from '#authoring';

const css = readFileSync(new URL('../../src/styles/tokens.css', import.meta.url), 'utf8');

type Theme = 'light' | 'dark';

/** Every `--name: light-dark(#light, #dark)` of the style sheet. */
function readColours(): Map<string, Record<Theme, string>> {
  const declaration = /--([\w-]+):\s*light-dark\((#[0-9a-f]{6}),\s*(#[0-9a-f]{6})\)/g;
  return new Map(
    [...css.matchAll(declaration)].map(([, name = '', light = '', dark = '']) => [
      name,
      { light, dark },
    ]),
  );
}

const colours = readColours();
const surfaces = ['paper', 'raised'];
const softBackgrounds = [
  'online-soft',
  'pending-soft',
  'failed-soft',
  'offline-soft',
  'owner-soft',
];
const states = ['online', 'pending', 'failed', 'owner'];

/** All text must reach 4.5:1, without WCAG's exception for large text. */
const textPairs = [
  ...['ink', 'muted'].flatMap((text) =>
    [...surfaces, ...softBackgrounds].map((background) => [text, background] as const),
  ),
  ...states.flatMap((text) => surfaces.map((background) => [text, background] as const)),
  ...states.map((state) => [state, `${state}-soft`] as const),
  ...['failed', 'owner'].map((text) => [text, 'offline-soft'] as const),
  ...states.map((state) => ['on-solid', state] as const),
  ['paper', 'ink'] as const,
  ['on-highlight', 'highlight'] as const,
];

/** Shapes that carry meaning need 3:1 against what surrounds them. */
const shapePairs = [...surfaces, ...softBackgrounds].map(
  (background) => ['line-strong', background] as const,
);

function ratio(theme: Theme, foreground: string, background: string): number {
  const one = colours.get(foreground);
  const other = colours.get(background);
  if (!one || !other)
    throw new Error(`tokens.css has no colour --${one ? background : foreground}`);
  return contrast(one[theme], other[theme]);
}

test('the contrast of black and white is 21', () => {
  expect(contrast('#000000', '#ffffff')).toBeCloseTo(21, 10);
});

test('an accent colour is checked against the page’s real background', () => {
  expect(PAGE_BACKGROUNDS).toEqual(colours.get('paper'));
});

const [mainCss = '', fallback = ''] = css.split('@supports not');

test('every hexadecimal colour in the tokens is written for both themes', () => {
  const hexadecimals = mainCss.match(/#[0-9a-f]{3,8}\b/gi) ?? [];
  expect(hexadecimals).toHaveLength(colours.size * 2);
});

test('a browser without light-dark() gets every colour of the light theme', () => {
  const fallbackColours = [...fallback.matchAll(/--([\w-]+):\s*(#[0-9a-f]{6});/g)];
  expect(Object.fromEntries(fallbackColours.map(([, name, value]) => [name, value]))).toEqual(
    Object.fromEntries([...colours].map(([name, { light }]) => [name, light])),
  );
});

test.each(['ink', 'muted', ...states])(
  'the dark theme’s %s has at least 4.5:1 on a server without power, in both themes',
  (text) => {
    const backgrounds = Object.values(colours.get('unpowered') ?? {});
    expect(backgrounds).toHaveLength(2);
    for (const background of backgrounds)
      expect(contrast(colours.get(text)?.dark ?? '', background)).toBeGreaterThanOrEqual(4.5);
  },
);

describe.each(['light', 'dark'] as const)('colour contrast in the %s theme', (theme) => {
  test.each(textPairs)('text %s on %s has at least 4.5:1', (foreground, background) => {
    expect(ratio(theme, foreground, background)).toBeGreaterThanOrEqual(4.5);
  });

  test.each(shapePairs)('the shape %s on %s has at least 3:1', (foreground, background) => {
    expect(ratio(theme, foreground, background)).toBeGreaterThanOrEqual(3);
  });
});
