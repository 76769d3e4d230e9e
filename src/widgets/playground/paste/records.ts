// Reads the objects in PowerShell output: tables, lists, CSV and the value of a single property.
import type { Line } from './lines.ts';
import { cellsOf, wordsOf } from './table-cells.ts';
import { keyOf } from './vocabulary.ts';

/** One object in the output. */
export interface OutputRecord {
  /** The values by lower-case English property name. A table row has an entry for every column. */
  readonly fields: ReadonlyMap<string, string>;
  /** The last `Get-` cmdlet on the preceding command line, in lower case, or an empty string. */
  readonly cmdlet: string;
  /** The object's first line. */
  readonly line: Line;
}

type Block = { readonly records: readonly Omit<OutputRecord, 'cmdlet'>[]; readonly end: number };
type BlockReader = (lines: readonly Line[], start: number) => Block | null;

/** Tables with more columns than this are not cluster output. */
const MAX_COLUMNS = 40;

const UNDERLINE = /^[-–—− ]*[-–—−]$/;
const COMMAND = /^\s*(?:(?:\[[^\]]*\]:? *)?PS\b[^>]*>|\[PS\]|(?:[$(]|\w+ ?= ?)*get-[a-z])/i;
const LIST_ITEM = /^\s*([\p{L}\d]+) *:(?: +(.*))?$/u;

const textAt = (lines: readonly Line[], index: number): string => lines[index]?.text ?? '';

/** Returns the index of the first line from `start` that fails the test, or the line count. */
function endOfMatchingLines(
  lines: readonly Line[],
  start: number,
  test: (index: number) => boolean,
): number {
  let end = start;
  while (end < lines.length && test(end)) end += 1;
  return end;
}

/** True if a line is empty, or starts a command or another table. */
function endsBlock(lines: readonly Line[], index: number): boolean {
  const text = textAt(lines, index);
  return text === '' || COMMAND.test(text) || UNDERLINE.test(textAt(lines, index + 1));
}

const fieldsOf = (keys: readonly string[], cells: readonly string[]): OutputRecord['fields'] =>
  new Map(keys.map((key, index) => [key, cells[index] ?? '']));

/** Estimates the cells in a line. A table that is wide enough to wrap has gaps between its columns. */
function cellCountOf(text: string, isWide: boolean): number {
  const gapSeparatedCount = text.trim().split(/ {2,}/).length;
  return isWide && gapSeparatedCount > 1 ? gapSeparatedCount : wordsOf(text).length;
}

/** Joins the rows that an email program has wrapped onto a second line. */
function joinWrappedRows(
  rows: readonly Line[],
  columns: number,
  isHeaderWrapped: boolean,
): readonly Line[] {
  const joined: Line[] = [];
  for (const row of rows) {
    const previous = joined.at(-1);
    const previousCellCount = previous ? cellCountOf(previous.text, isHeaderWrapped) : columns;
    const fits = isHeaderWrapped || previousCellCount + wordsOf(row.text).length === columns;
    if (previous && previousCellCount < columns && fits)
      joined[joined.length - 1] = {
        ...previous,
        text: `${previous.text.trim()}  ${row.text.trim()}`,
      };
    else joined.push(row);
  }
  return joined;
}

/** Reads `Format-Table` output. The header and its underline can each be wrapped onto two lines. */
const readTable: BlockReader = (lines, start) => {
  const isUnderline = (offset: number): boolean => UNDERLINE.test(textAt(lines, start + offset));
  const headerHeight = isUnderline(1) ? 1 : isUnderline(2) && isUnderline(3) ? 2 : 0;
  const wordsFrom = (first: number) =>
    lines.slice(first, first + headerHeight).flatMap(({ text }) => wordsOf(text));
  const keys = wordsFrom(start).map(({ text }) => keyOf(text));
  const underlines = wordsFrom(start + headerHeight);
  if (headerHeight === 0 || keys.length !== underlines.length || keys.length > MAX_COLUMNS)
    return null;
  const end = endOfMatchingLines(
    lines,
    start + 2 * headerHeight,
    (index) => !endsBlock(lines, index),
  );
  const rows = joinWrappedRows(
    lines.slice(start + 2 * headerHeight, end),
    keys.length,
    headerHeight > 1,
  );
  const records = rows.map((line) => ({
    line,
    fields: fieldsOf(keys, cellsOf(line.text, keys, underlines)),
  }));
  return { records, end };
};

/** Reads `ConvertTo-Csv` output, in which every value is quoted. */
const readCsv: BlockReader = (lines, start) => {
  const separator = /^"[^"]+"([,;])"/.exec(textAt(lines, start))?.[1];
  if (!separator) return null;
  const split = (text: string): readonly string[] =>
    text
      .split(new RegExp(`${separator}(?="|${separator}|$)`), MAX_COLUMNS)
      .map((cell) => cell.replaceAll('"', ''));
  const keys = split(textAt(lines, start)).map(keyOf);
  const end = endOfMatchingLines(lines, start + 1, (index) => !endsBlock(lines, index));
  const records = lines
    .slice(start + 1, end)
    .map((line) => ({ line, fields: fieldsOf(keys, split(line.text)) }));
  return { records, end };
};

/** Reads one object of `Format-List` output. A line without a property name continues a value. */
const readList: BlockReader = (lines, start) => {
  const line = lines[start];
  if (!line || !LIST_ITEM.test(line.text)) return null;
  const fields = new Map<string, string>();
  let lastKey = '';
  const end = endOfMatchingLines(lines, start, (index) => {
    const [, name, value = ''] = LIST_ITEM.exec(textAt(lines, index)) ?? [];
    const key = name === undefined ? null : keyOf(name);
    // A repeated name starts the next object, if the empty line between the objects was lost.
    const isRepeated = key === 'name' && name?.toLowerCase() !== 'nodename' && fields.has(key);
    if (index > start && (isRepeated || endsBlock(lines, index))) return false;
    if (key !== null) fields.set((lastKey = key), value);
    else if (!fields.get(lastKey)) fields.set(lastKey, textAt(lines, index).trim());
    return true;
  });
  return { records: [{ line, fields }], end };
};

export function recordsIn(lines: readonly Line[]): readonly OutputRecord[] {
  const records: OutputRecord[] = [];
  let command = '';
  let cmdlet = '';
  for (let index = 0, line = lines[0]; line; line = lines[index]) {
    const isCommand = COMMAND.test(line.text);
    const block =
      isCommand || line.text === ''
        ? null
        : (readTable(lines, index) ?? readCsv(lines, index) ?? readList(lines, index));
    if (isCommand) {
      command = line.text;
      cmdlet =
        command
          .toLowerCase()
          .match(/get-[a-z]+/g)
          ?.at(-1) ?? '';
    }
    for (const record of block?.records ?? []) records.push({ ...record, cmdlet });
    // `(Get-Cluster).WitnessDynamicWeight` prints only a number.
    const property = /^\s*\d+$/.test(line.text) ? /\)\.(\w+)$/.exec(command)?.[1] : undefined;
    if (property)
      records.push({ line, cmdlet, fields: fieldsOf([keyOf(property)], [line.text.trim()]) });
    index = block?.end ?? index + 1;
  }
  return records;
}
