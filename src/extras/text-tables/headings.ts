// Finds the columns of a table.
import { splitDelimited, wordsOf, type Word } from './cells.ts';
import { RULE } from './lines.ts';
import type { Vocabulary } from './types.ts';

export interface Headings {
  readonly names: readonly string[];
  /** Undefined if the columns are aligned with spaces. */
  readonly delimiter?: string;
  /** The positions of the headings, if the columns are aligned with spaces. */
  readonly positions?: readonly Word[];
  /** True if an email program has wrapped the headings, and so also the rows. */
  readonly isWrapped?: boolean;
}

interface FoundHeadings extends Headings {
  /** The number of lines, including the underline. */
  readonly height: number;
}

/** The greatest number of lines in the headings of a table. */
export const MAX_HEIGHT = 4;
const MAX_LENGTH = 4_000;
const DELIMITERS = ['\t', ',', ';', '|'];

function alignedHeadings(line: string): Headings {
  const positions = wordsOf(line);
  return { names: positions.map(({ text }) => text), positions };
}

/** Returns the ways to read a line as headings, most likely first. */
export function possibleHeadings(line: string): Headings[] {
  if (line.length > MAX_LENGTH || line.includes(':') || /\d\b/.test(line)) return [];
  const delimited = DELIMITERS.filter((delimiter) => line.trim().includes(delimiter)).map(
    (delimiter) => ({
      names: splitDelimited(line, delimiter).cells,
      delimiter,
    }),
  );
  return /[,\\]/.test(line) ? delimited : [...delimited, alignedHeadings(line)];
}

/** Returns the number of columns that a line underlines, or 0 if it is not an underline. */
export const underlinedCount = (line = ''): number =>
  RULE.test(line) && !/[|+]/.test(line) && /\S\S/.test(line) ? line.trim().split(/\s+/).length : 0;

function underlinedHeadings([first = '', ...later]: readonly string[]): FoundHeadings | undefined {
  const [second = 0, third = 0, fourth = 0] = later.map(underlinedCount);
  const isWrapped = second === 0 && third > 0 && fourth > 0;
  const headings = alignedHeadings(isWrapped ? `${first} ${later[0]}` : first);
  if (headings.names.length !== (isWrapped ? third + fourth : second)) return undefined;
  return isWrapped ? { names: headings.names, height: 4, isWrapped } : { ...headings, height: 2 };
}

/** Tells the rest of the headings that Format-Table has wrapped from a row. */
function continuesHeadings(line: string, { names }: Headings, vocabulary: Vocabulary): boolean {
  const words = wordsOf(line).map(({ text }) => text);
  if (!/^[a-z\s]+$/i.test(line) || words.some(vocabulary.isState)) return false;
  return (
    words.length < names.length || vocabulary.isKnownKey(vocabulary.keyOf(`${names[0]}${words[0]}`))
  );
}

/** Recognises the headings of a table in the first of the lines. */
export function findHeadings(
  lines: readonly string[],
  vocabulary: Vocabulary,
): FoundHeadings | undefined {
  const { isTable } = vocabulary;
  const candidates = possibleHeadings(lines[0] ?? '');
  if (candidates.length === 0) return undefined;
  const underlined = lines.some((line) => RULE.test(line)) && underlinedHeadings(lines);
  if (underlined && isTable(underlined.names, 'underlined')) return underlined;
  const found = candidates.find(({ names, delimiter }) =>
    isTable(names, delimiter ? 'delimited' : 'plain'),
  );
  if (!found) return undefined;
  const last = lines.findIndex(
    (line, index) => index > 0 && !continuesHeadings(line, found, vocabulary),
  );
  const isUnderlined = last === 1 || underlinedCount(lines[last]) === found.names.length;
  return { ...found, height: isUnderlined && RULE.test(lines[last] ?? '') ? last + 1 : 1 };
}
