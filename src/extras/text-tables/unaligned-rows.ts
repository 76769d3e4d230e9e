// Reads rows whose alignment was lost in an email or a forum, by matching the type of each word to
// the order of the headings.
import { parseCount, shareOutWords, wordsOf } from './cells.ts';
import type { Column, Vocabulary } from './types.ts';

type Columns = readonly Column[];

export interface RowValues {
  /** One value for each column. */
  readonly values: readonly string[];
  readonly text: string;
}

interface Word {
  readonly text: string;
  readonly type: 'state' | 'count' | 'collection' | 'capitalised' | 'other';
}

/** One way to assign words to the columns so far. */
interface Reading {
  /** The word in each column, except those that hold text. */
  readonly values: readonly (Word | undefined)[];
  /** The index of the word after the last value. */
  readonly next: number;
  /** The number of text columns since the last value. */
  readonly freeColumns: number;
  /** The number of missing and surplus words. */
  readonly cost: number;
}

const DATE_AND_TIME =
  /(?<!\S)\d{1,4}[/.-]\d\d?[/.-]\d{1,4}(?:[ T]\d\d?(?::\d{0,2}|(?=\.{3}))[\d:.]*(?: [AP](?:M|\.{3}))?)?(?: ?\.{3})?(?!\S)/g;
/** An unknown state is less likely than an empty cell, but more likely than a value in the wrong column. */
const UNKNOWN_STATE_COST = 1.5;
/** These limits keep the time for a line proportional to its length. */
const MAX_WORDS_IN_ROW = 80;
const MAX_SURPLUS_WORDS = 14;
const MAX_READINGS = 12;

function typeOf(text: string, { isState }: Vocabulary): Word['type'] {
  if (isState(text)) return 'state';
  if (parseCount(text) !== undefined) return 'count';
  if (text.startsWith('{')) return 'collection';
  return /^[A-Z][A-Za-z]+$/.test(text) ? 'capitalised' : 'other';
}

/** Returns the cost of giving the words before `end` to the text columns. */
function gapCost(words: readonly Word[], { next, freeColumns }: Reading, end: number): number {
  const surplus = end - next - freeColumns;
  if (surplus <= 0) return Math.abs(surplus);
  // A surplus state belongs to another row, which must not disappear into this row's name.
  const isImpossible =
    freeColumns === 0 || words.slice(next, end).some(({ type }) => type === 'state');
  return isImpossible ? Infinity : surplus;
}

function extend(reading: Reading, { type }: Column, words: readonly Word[]): Reading[] {
  const { values, next, freeColumns, cost } = reading;
  const skipped = { ...reading, values: [...values, undefined] };
  if (type === 'time') return [skipped];
  if (type === 'text') return [{ ...skipped, freeColumns: freeColumns + 1 }];
  const wanted = type === 'optional-state' ? 'state' : type;
  const readings: Reading[] = type === 'state' ? [] : [{ ...skipped, cost: cost + 1 }];
  const end = Math.min(words.length, next + freeColumns + MAX_SURPLUS_WORDS);
  for (let at = next; at < end; at += 1) {
    const word = words[at];
    const gap = gapCost(words, reading, at);
    if (gap === Infinity) break;
    const isUnknownState = wanted === 'state' && word?.type === 'capitalised';
    if (word?.type !== wanted && !isUnknownState) continue;
    const total = cost + gap + (isUnknownState ? UNKNOWN_STATE_COST : 0);
    readings.push({ values: [...values, word], next: at + 1, freeColumns: 0, cost: total });
  }
  return readings;
}

const byCost = (a: Reading, b: Reading): number => a.cost - b.cost;

/** Returns the best reading of one row. A cell on which equally good readings differ is left empty. */
function bestReading(words: readonly Word[], columns: Columns): Reading | undefined {
  const stateColumn = columns.findIndex(({ type }) => type === 'state');
  if (stateColumn >= 0 && !words.some(({ type }) => type === 'state')) return undefined;
  let readings: Reading[] = [{ values: [], next: 0, freeColumns: 0, cost: 0 }];
  for (const column of columns) {
    readings = readings.flatMap((reading) => extend(reading, column, words));
    if (readings.length > MAX_READINGS) readings = readings.sort(byCost).slice(0, MAX_READINGS);
  }
  const [best, ...others] = readings
    .map((reading) => ({ ...reading, cost: reading.cost + gapCost(words, reading, words.length) }))
    .filter(({ cost }) => cost < Infinity)
    .sort(byCost);
  if (!best) return undefined;
  const ties = others.filter(({ cost }) => cost === best.cost);
  const values = best.values.map((word, column) =>
    ties.every((tie) => tie.values[column]?.text === word?.text) ? word : undefined,
  );
  const isRow =
    stateColumn >= 0
      ? values[stateColumn]?.type === 'state'
      : values.some((word) => word && word.type !== 'capitalised');
  return isRow ? { ...best, values, next: words.length } : undefined;
}

/** Reads the first of several rows, which ends where another word would make it fit worse. */
function firstReading(words: readonly Word[], columns: Columns): Reading | undefined {
  const shortest = columns.filter(({ type }) => type !== 'time').length - 1;
  let best: Reading | undefined;
  for (let length = Math.max(1, shortest); length <= words.length; length += 1) {
    const reading = bestReading(words.slice(0, length), columns);
    if (best && (!reading || reading.cost > best.cost)) break;
    best = reading;
  }
  return best;
}

const textsOf = (words: readonly Word[]): string[] => words.map(({ text }) => text);

/** Shares out the words between two values among the text columns between them. */
function rowOf(words: readonly Word[], columns: Columns, placed: Reading['values']): RowValues {
  const values = columns.map((_, column) => placed[column]?.text ?? '');
  let textColumns: number[] = [];
  let start = 0;
  for (let column = 0; column <= columns.length; column += 1) {
    const word = placed[column];
    if (columns[column]?.type === 'text') textColumns.push(column);
    if (!word && column < columns.length) continue;
    const end = word ? words.indexOf(word) : words.length;
    const keys = textColumns.map((textColumn) => columns[textColumn]?.key ?? '');
    const cells = shareOutWords(textsOf(words.slice(start, end)), keys);
    for (const [index, textColumn] of textColumns.entries())
      values[textColumn] = cells[index] ?? '';
    [textColumns, start] = [[], end + 1];
  }
  return { values, text: textsOf(words).join(' ') };
}

/** Returns the rows in a line. There are several if the table has also lost its line breaks. */
export function readUnalignedRows(
  line: string,
  columns: Columns,
  vocabulary: Vocabulary,
): RowValues[] {
  const words = wordsOf(line.replaceAll(DATE_AND_TIME, ' ')).map(({ text }) => ({
    text,
    type: typeOf(text, vocabulary),
  }));
  const whole = words.length <= MAX_WORDS_IN_ROW ? bestReading(words, columns) : undefined;
  if (whole) return [{ ...rowOf(words, columns, whole.values), text: line }];
  if (words.filter(({ type }) => type === 'state').length < 2) return [];
  const rows: RowValues[] = [];
  let start = 0;
  while (start < words.length) {
    const next = words.slice(start, start + columns.length + MAX_SURPLUS_WORDS);
    const reading = firstReading(next, columns);
    if (!reading) break;
    rows.push(rowOf(next.slice(0, reading.next), columns, reading.values));
    start += reading.next;
  }
  if (start === words.length || rows.length === 0) return rows;
  // A surplus value in a single row shows that its cells are not the ones that the headings name.
  if (rows.length === 1 && columns.some(({ type }) => type === 'count')) return [];
  return [...rows, rowOf(words.slice(start), columns, [])];
}
