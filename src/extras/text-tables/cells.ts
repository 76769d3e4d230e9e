// Splits a line into cells, by a delimiter or by the positions of the headings.

/** A word and its position in a line. */
export interface Word {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Matches a word, a collection in braces, or a heading or state of two words. */
const WORD =
  /\{[^{}]{0,500}\}|Node ID\b|(?:Member|Operational) Servers|Service Down|Not (?:Supported|Present|Synchronizing)|Partially Online|O(?:n|ff)line Pending|\S+/gi;

export const wordsOf = (line: string): Word[] =>
  [...line.matchAll(WORD)].map(({ 0: text, index: start }) => ({
    text,
    start,
    end: start + text.length,
  }));

/** Reads a whole number, which a spreadsheet may have given thousands separators or zero decimals. */
export function parseCount(cell: string): number | undefined {
  const digits = /^(\d+|\d{1,3}(?:[,.' ]\d{3})+)(?:[.,]00?)?$/.exec(cell)?.[1];
  return digits === undefined ? undefined : Number(digits.replaceAll(/\D/g, ''));
}

/** Splits a CSV row. `isOpen` is true if its last cell is quoted and continues on the next line. */
export function splitDelimited(
  row: string,
  delimiter: string,
): { cells: string[]; isOpen: boolean } {
  const cells: string[] = [];
  for (let at = 0; at <= row.length;) {
    let quoteEnd = at;
    while (row[quoteEnd] === ' ') quoteEnd += 1;
    const isQuoted = row[quoteEnd] === '"';
    if (isQuoted) {
      quoteEnd = row.indexOf('"', quoteEnd + 1);
      while (quoteEnd >= 0 && row[quoteEnd + 1] === '"') quoteEnd = row.indexOf('"', quoteEnd + 2);
      if (quoteEnd < 0) return { cells: [...cells, row.slice(at + 1)], isOpen: true };
    }
    const next = row.indexOf(delimiter, quoteEnd);
    const cell = row.slice(at, next < 0 ? row.length : next).trim();
    cells.push(isQuoted ? cell.slice(1, -1).replaceAll('""', '"') : cell);
    at = next < 0 ? row.length + 1 : next + 1;
  }
  return { cells, isOpen: false };
}

/** Cuts a row at the starts of the headings. Numbers are right-aligned, so they can start earlier. */
export function cutAtColumns(row: string, headings: readonly Word[]): string[] {
  const starts = headings.map(({ start }) =>
    row[start] === ' ' || start >= row.length ? start : row.lastIndexOf(' ', start) + 1,
  );
  return starts.map((start, index) => row.slice(start, starts[index + 1]).trim());
}

/** Returns undefined unless every value lines up with the start or the end of its heading. */
export function alignedCells(row: string, headings: readonly Word[]): string[] | undefined {
  const cells: (Omit<Word, 'text'> | undefined)[] = [];
  let column = 0;
  for (const word of wordsOf(row)) {
    const nearest = headings.findIndex(({ end }) => end > word.start);
    const isBelowHeading = (headings[nearest]?.start ?? Infinity) < word.end;
    if (isBelowHeading || (nearest >= 0 && cells[column]?.end !== word.start - 1)) column = nearest;
    if (word.end > (headings[column + 1]?.start ?? Infinity)) return undefined;
    cells[column] = { start: cells[column]?.start ?? word.start, end: word.end };
  }
  // An empty cell leaves a gap. Without one, the words line up only by chance.
  if (!row.includes('  ') && headings.some((_, at) => !cells[at])) return undefined;
  const isAligned = headings.every(
    ({ start, end }, at) => !cells[at] || cells[at].start === start || cells[at].end === end,
  );
  return isAligned
    ? headings.map((_, at) => (cells[at] ? row.slice(cells[at].start, cells[at].end) : ''))
    : undefined;
}

/** The columns whose values can contain spaces, most likely first. */
const MULTI_WORD_KEYS = ['network', 'quorumresource', 'parentname', 'membername', 'name'];

/** Gives each column a word, and any extra words to the column that most likely has them. */
export function shareOutWords(words: readonly string[], keys: readonly string[]): string[] {
  const wide = MULTI_WORD_KEYS.map((key) => keys.indexOf(key)).find((index) => index >= 0) ?? 0;
  const end = wide + 1 + Math.max(0, words.length - keys.length);
  const cells = [...words.slice(0, wide), words.slice(wide, end).join(' '), ...words.slice(end)];
  return keys.map((_, column) => cells[column] ?? '');
}
