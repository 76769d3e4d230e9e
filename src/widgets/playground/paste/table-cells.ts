/** A word and its position in a line. */
export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Splits a line at spaces. A collection such as `{EX1, EX2}` counts as one word. */
export function wordsOf(line: string): readonly Word[] {
  return [...line.matchAll(/\{[^{}]*\}|\S+/g)].map(({ 0: text, index: start }) => ({
    text,
    start,
    end: start + text.length,
  }));
}

/** The columns whose values can contain spaces, most likely first. */
const MULTI_WORD_COLUMNS = ['network', 'quorumresource', 'parentname', 'membername', 'name'];

/** Splits a row whose alignment was lost, giving the extra words to the most likely column. */
function cellsByCount(words: readonly Word[], keys: readonly string[]): readonly string[] {
  const texts = words.map(({ text }) => text);
  const multiWordColumn =
    MULTI_WORD_COLUMNS.map((key) => keys.indexOf(key)).find((index) => index >= 0) ?? 0;
  const end = multiWordColumn + 1 + Math.max(0, words.length - keys.length);
  return [
    ...texts.slice(0, multiWordColumn),
    texts.slice(multiWordColumn, end).join(' '),
    ...texts.slice(end),
  ];
}

/** Splits an aligned row, in which a word belongs to the underline that it is nearest to. */
function cellsByPosition(words: readonly Word[], underlines: readonly Word[]): readonly string[] {
  const cells = underlines.map((): string[] => []);
  let column = 0;
  for (const [index, word] of words.entries()) {
    const gaps = underlines.map(({ start, end }) => Math.max(start - word.end, word.start - end));
    const nearest = gaps.indexOf(Math.min(...gaps));
    const continuesCell = words[index - 1]?.end === word.start - 1 && (gaps[nearest] ?? 0) >= 0;
    if (!continuesCell) column = nearest;
    cells[column]?.push(word.text);
  }
  return cells.map((cell) => cell.join(' '));
}

/** Splits a row of `Format-Table` output into one cell for each column. Missing cells are empty. */
export function cellsOf(
  line: string,
  keys: readonly string[],
  underlines: readonly Word[],
): readonly string[] {
  const gapSeparatedCells = line.trim().split(/ {2,}/);
  if (gapSeparatedCells.length === keys.length) return gapSeparatedCells;
  const words = wordsOf(line);
  if (words.length === keys.length) return words.map(({ text }) => text);
  // Without a Name column, only one column can contain spaces, so counting words splits the row.
  if (words.length > keys.length && !keys.includes('name')) return cellsByCount(words, keys);
  // A row whose values fill their columns has no wide gap, but a word starts in every column.
  const fillsColumns = underlines.every(({ start }) => words.some((word) => word.start === start));
  const isAligned =
    (gapSeparatedCells.length > 1 || fillsColumns) &&
    underlines.every(({ start }, index) => start > (underlines[index - 1]?.start ?? -1));
  return isAligned ? cellsByPosition(words, underlines) : cellsByCount(words, keys);
}

/** Splits a row at each separator that is not inside quotation marks. */
export function separatedCellsOf(line: string, separator: string): readonly string[] {
  const cells = [''];
  for (const [index, part] of line.split(/["“”]/).entries()) {
    const [first, ...others] = index % 2 === 1 ? [part] : part.split(separator);
    cells.push(`${cells.pop()}${first}`, ...others);
  }
  return cells.map((cell) => cell.trim());
}
