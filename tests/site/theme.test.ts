import { runInNewContext } from 'node:vm';
import { themeScript } from '#site';
import { nextTheme } from '#site/browser';
import { describe, expect, test } from 'vitest';

/** Runs the inline theme script with a mock `localStorage`. */
function openPage(getItem: () => string | null) {
  const dataset: { theme?: string } = {};
  const window = new EventTarget();
  runInNewContext(themeScript, {
    document: { documentElement: { dataset } },
    localStorage: { getItem },
    addEventListener: window.addEventListener.bind(window),
  });
  return { dataset, window };
}

const themeAfter = (getItem: () => string | null): string | undefined =>
  openPage(getItem).dataset.theme;

test.each(['pageshow', 'storage'])('a page adopts the theme chosen elsewhere on "%s"', (type) => {
  let stored: string | null = 'light';
  const { dataset, window } = openPage(() => stored);
  for (stored of ['dark', null]) {
    window.dispatchEvent(new Event(type));
    expect(dataset.theme).toBe(stored ?? undefined);
  }
});

test.each([
  ['light', 'dark'],
  ['dark', 'light'],
] as const)('on a %s system, nextTheme starts its cycle with %s', (system, other) => {
  const prefersDark = system === 'dark';
  expect(nextTheme('system', prefersDark)).toBe(other);
  expect(nextTheme(other, prefersDark)).toBe(system);
  expect(nextTheme(system, prefersDark)).toBe('system');
});

describe('the inline theme script', () => {
  test.each(['light', 'dark'])(
    'the inline theme script applies the stored theme "%s"',
    (stored) => {
      expect(themeAfter(() => stored)).toBe(stored);
    },
  );

  test.each([null, '', 'system', 'LIGHT', '<script>', '{"theme":"dark"}'])(
    'the inline theme script sets no theme for the stored value %j',
    (stored) => {
      expect(themeAfter(() => stored)).toBeUndefined();
    },
  );

  test('the inline theme script keeps the system theme if local storage is unavailable', () => {
    const throwingGetItem = () => {
      throw new Error('denied');
    };
    expect(themeAfter(throwingGetItem)).toBeUndefined();
  });
});

test('the theme script is safe to inline in HTML', () => {
  expect(themeScript).not.toContain('</');
});
