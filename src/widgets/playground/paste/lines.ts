import { InputError } from '../input-error.ts';

const MAX_PASTE_BYTES = 1_048_576;
/** Longer lines are cut, because no console is this wide. */
const MAX_LINE_LENGTH = 1_000;

export interface Line {
  /** The line's number in the pasted text, starting at 1. */
  readonly number: number;
  readonly text: string;
}

function utf8LengthOf(text: string): number {
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x1_0000 ? 3 : 4;
  }
  return bytes;
}

export function checkPasteSize(text: string): void {
  if (text.length <= MAX_PASTE_BYTES && utf8LengthOf(text) <= MAX_PASTE_BYTES) return;
  throw new InputError(
    'The pasted text exceeds the 1 MB limit. Paste only the output of the cluster commands.',
  );
}

/** Matches terminal colour codes, zero-width characters and control characters other than tabs. */
const INVISIBLE = /\p{Cc}\[[\d;]*m|\p{Cf}|[^\P{Cc}\t]/gu;

/** Removes what terminals, email and forums add to a line. */
function cleanLine(line: string): string {
  if (line === '') return line;
  const text = line
    .slice(0, MAX_LINE_LENGTH)
    .replace(INVISIBLE, '')
    .replace(/\p{Zs}/gu, ' ')
    .replaceAll('\t', '  ')
    .replace(/^(?: *(?:>|&gt;))+ ?/, '')
    .trimEnd();
  return /^\s*(?:```|~~~)/.test(text) ? '' : text;
}

/** Splits pasted text into clean lines. Throws `InputError` if the text is too large. */
export function linesOf(text: string): readonly Line[] {
  checkPasteSize(text);
  const lines = text
    .split(/\r{0,2}\n|\r/)
    .map((line, index): Line => ({ number: index + 1, text: cleanLine(line) }));
  const isBlank = (index: number): boolean => !lines[index]?.text;
  // Some editors insert an empty line after every line, which would end each table at its header.
  const isDoubleSpaced = lines.every((_, index) => isBlank(index) || isBlank(index + 1));
  return isDoubleSpaced ? lines.filter((_, index) => !isBlank(index) || isBlank(index - 1)) : lines;
}
