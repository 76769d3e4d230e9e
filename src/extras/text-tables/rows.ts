// Reads the rows in one line of a table.
import { alignedCells, parseCount, shareOutWords, splitDelimited, wordsOf } from './cells.ts';
import type { Headings } from './headings.ts';
import { LOG_LINE } from './lines.ts';
import type { Column, Line, TextRecord, Vocabulary } from './types.ts';
import { readUnalignedRows, type RowValues } from './unaligned-rows.ts';

/** The headings of a table, with the meaning that a vocabulary gives to its columns. */
export interface Layout extends Headings {
  readonly columns: readonly Column[];
  readonly vocabulary: Vocabulary;
}

export function layoutOf(headings: Headings, vocabulary: Vocabulary): Layout {
  const { names } = headings;
  const keys = names.map(vocabulary.keyOf);
  const types = vocabulary.typesOf(keys);
  const columns = names.map((name, at) => ({
    name,
    key: keys[at] ?? '',
    type: types[at] ?? 'text',
  }));
  return { ...headings, columns, vocabulary };
}

export const holdsText = ({ type }: Column): boolean => type === 'text' || type === 'time';

/** Tells a row from other text that happens to line up with the headings. */
function suitColumns(values: readonly string[], { columns, vocabulary }: Layout): boolean {
  return columns.every(({ type }, column) => {
    const value = values[column] ?? '';
    if (type === 'count') return value === '' || parseCount(value) !== undefined;
    if (type === 'state' && value === '') return false;
    return !type.endsWith('state') || !value.includes(' ') || vocabulary.isState(value);
  });
}

/** Returns the rows in a line, or none if its values do not suit the columns. */
function findRows(text: string, layout: Layout): RowValues[] {
  const { delimiter, positions, columns, vocabulary } = layout;
  const rowOf = (values: readonly string[]): RowValues[] => [{ values, text: values.join(' ') }];
  const delimited = delimiter === undefined ? undefined : splitDelimited(text, delimiter);
  if (delimited) {
    const { cells, isOpen } = delimited;
    const isWhole = cells.length >= columns.length && !cells.slice(columns.length).some(Boolean);
    if (isWhole || (isOpen && cells.length > 1)) return rowOf(cells);
  }
  const betweenGaps = text.trim().split(/\s{2,}|\t/);
  // Without a column whose values are known, only the number of words can confirm a row.
  const words = columns.every(holdsText) ? text.trim().split(/\s+/) : [];
  const aligned = [positions && alignedCells(text, positions), betweenGaps, words].find(
    (values) => values?.length === columns.length && suitColumns(values, layout),
  );
  const byPosition = aligned ? rowOf(aligned) : [];
  const stateColumn = columns.findIndex(({ type }) => type === 'state');
  // In a row without gaps, a word can be below the heading of the state by chance.
  if (aligned && (betweenGaps.length > 1 || vocabulary.isState(aligned[stateColumn] ?? '')))
    return byPosition;
  // A row looks like a log line if its time comes before its state.
  const hasEarlyTime = columns.some(({ type }, column) => type === 'time' && column < stateColumn);
  if (LOG_LINE.test(text) && !hasEarlyTime) return byPosition;
  const byType = readUnalignedRows(delimited?.cells.join(' ') ?? text, columns, vocabulary);
  return byType.length > 0 ? byType : byPosition;
}

/** Returns the rows in a line. If its values do not suit the columns, returns one loose row. */
export function readRows(line: Line, layout: Layout): TextRecord[] {
  const text = line.text.replaceAll(/[“”]/g, '"');
  const { columns, delimiter } = layout;
  const recordOf = (kind: TextRecord['kind'], row: RowValues): TextRecord => ({
    kind,
    fields: columns.map(({ name, key }, column) => ({
      name,
      key,
      value: row.values[column] ?? '',
    })),
    text: row.text,
    lines: [line],
  });
  const rows = findRows(text, layout);
  if (rows.length > 0) return rows.map((row) => recordOf('row', row));
  const values = delimiter
    ? splitDelimited(text, delimiter).cells
    : shareOutWords(
        wordsOf(text).map((word) => word.text),
        columns.map(({ key }) => key),
      );
  return [recordOf('loose-row', { values, text })];
}
