import { readFileSync } from 'node:fs';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import type { ImportWarning } from '../types.ts';

const INVALID_CHARACTER_MESSAGE = 'An invalid character in the file was replaced with "\uFFFD"';

/** Returns a warning with some context for each line that has a Unicode replacement character. */
function invalidCharacterWarnings(text: string): ImportWarning[] {
  return text.split('\n').flatMap((line, index) => {
    const detail = /.{0,20}\uFFFD.{0,20}/.exec(line)?.[0];
    return detail === undefined
      ? []
      : [{ message: INVALID_CHARACTER_MESSAGE, detail, line: index + 1 }];
  });
}

export function readTextFile(file: string): { text: string; warnings: ImportWarning[] } {
  const text = legacyHookDecode(readFileSync(file)).replaceAll(/\r\n?/g, '\n');
  return { text, warnings: invalidCharacterWarnings(text) };
}
