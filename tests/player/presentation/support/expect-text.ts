import { expect } from 'vitest';

/** Asserts that generated text is not empty and has no stray spaces or leaked values such as `NaN`. */
export function expectWellFormedText(text: string): void {
  expect(text.trim()).not.toBe('');
  expect(text).toBe(text.trim());
  // Sources must be named, because a bare document number means nothing to the reader.
  expect(text).not.toMatch(/\b(?:[a-z]{2}\d{6}|(?:KB )?Q?\d{6})\)?[.:]/);
  expect(text).not.toMatch(/undefined|null|NaN|Infinity|\[object|\{|\}|\s\s|\s[.,:;]/);
}
