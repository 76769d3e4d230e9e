import { cutAtColumns, parseCount, wordsOf } from './cells.ts';
import { indentOf, LOG_LINE, PLAIN_WORDS, PROPERTY, SENTENCE } from './lines.ts';
import { holdsText, readRows, type Layout } from './rows.ts';
import type { Line, TextRecord } from './types.ts';

/** The most lines that one row can be wrapped onto. */
const MAX_LINES = 200;

/** Decides which of the lines after a table's headings are its rows. */
export class OpenTable {
  readonly #layout: Layout;
  readonly #emit: (row: TextRecord) => void;
  /** The number of empty lines that follow every line, as in text that was copied from a web page. */
  readonly #spacing: number;
  /** The last row, which the next line may continue. */
  #last: TextRecord | undefined;

  constructor(layout: Layout, spacing: number, emit: (row: TextRecord) => void) {
    this.#layout = layout;
    this.#spacing = spacing;
    this.#emit = emit;
  }

  /** Returns false if the line does not belong to this table. */
  add(line: Line): boolean {
    const rows = readRows(line, this.#layout);
    const last = this.#last;
    const isAfterGap = line.gap.length > this.#spacing;
    const isLoose = rows[0]?.kind === 'loose-row';
    if (last && !isAfterGap && last.lines.length < MAX_LINES) {
      const joined =
        this.#joinWrappedRow(last, line) ?? (isLoose && this.#joinWrappedCells(last, line));
      if (joined) {
        this.#last = joined;
        return true;
      }
    }
    const { text } = line;
    if (PROPERTY.test(text) || (isLoose && (LOG_LINE.test(text) || SENTENCE.test(text))))
      return false;
    if (last && this.#isRemark(text.trim(), last)) return false;
    if (last && isAfterGap && !rows.some((row) => this.#resembles(row, last))) return false;
    for (const row of rows) {
      this.end();
      this.#last = row;
    }
    return true;
  }

  /** Says how well a line suits the columns. Only a known state or a count makes a row certain. */
  fitOf(line: Line): 'certain' | 'possible' | undefined {
    const { columns, vocabulary } = this.#layout;
    const [row] = readRows(line, this.#layout);
    if (row?.kind !== 'row') return undefined;
    const values = row.fields.map(({ value }) => value);
    const isCertain = columns.some((column, at) => {
      const value = values[at] ?? '';
      return !holdsText(column) && (vocabulary.isState(value) || parseCount(value) !== undefined);
    });
    if (isCertain) return 'certain';
    return line.gap.length <= this.#spacing && values.slice(1).some(Boolean)
      ? 'possible'
      : undefined;
  }

  /** Emits the last row. */
  end(): void {
    if (this.#last) this.#emit(this.#last);
    this.#last = undefined;
  }

  /** Joins a row that an email program has wrapped onto a second line. */
  #joinWrappedRow(row: TextRecord, line: Line): TextRecord | undefined {
    const { names, delimiter, isWrapped } = this.#layout;
    const [first] = row.lines;
    if (delimiter !== undefined || row.lines.length > 1) return undefined;
    const text = `${first.text.trim()}  ${line.text.trim()}`;
    const isShort = row.kind === 'loose-row' || row.fields.some(({ value }) => value === '');
    if (!isShort || !(isWrapped || wordsOf(text).length === names.length)) return undefined;
    const [joined, ...others] = readRows({ ...first, text }, this.#layout);
    return joined?.kind === 'row' && others.length === 0
      ? { ...joined, lines: [first, line] }
      : undefined;
  }

  /** Joins the text that Format-Table has wrapped within its columns. */
  #joinWrappedCells(row: TextRecord, line: Line): TextRecord | undefined {
    const { positions, columns } = this.#layout;
    if (!positions || indentOf(line.text) <= indentOf(row.lines[0].text)) return undefined;
    const cells = cutAtColumns(line.text, positions);
    if (columns.some((column, at) => !holdsText(column) && cells[at])) return undefined;
    const fields = row.fields.map((field, at) => ({
      ...field,
      value: `${field.value} ${cells[at] ?? ''}`.trim(),
    }));
    const text = fields.map(({ value }) => value).join(' ');
    return { ...row, fields, text, lines: [...row.lines, line] };
  }

  /** Tells text such as "Thanks in advance" from a row with an unknown state. */
  #isRemark(text: string, last: TextRecord): boolean {
    const { columns, vocabulary } = this.#layout;
    if (columns.every(holdsText) || !PLAIN_WORDS.test(text)) return false;
    if (wordsOf(text).some((word) => vocabulary.isState(word.text))) return false;
    return / \p{Ll}/u.test(text) || !PLAIN_WORDS.test(last.fields[0]?.value ?? '');
  }

  /** Tells a row after an empty line from the text after the table. */
  #resembles({ fields, lines: [{ text }] }: TextRecord, last: TextRecord): boolean {
    const { delimiter, vocabulary } = this.#layout;
    const pairs = fields.map(({ value }, column) => [value, last.fields[column]?.value ?? '']);
    const hasGaps = text.trim().includes(delimiter ?? '  ');
    const hasNewSpaces = pairs.some(
      ([value, previous]) => value?.includes(' ') && !previous?.includes(' '),
    );
    // A sentence such as "SQL1 is down" also ends with a state.
    if (!hasGaps && (delimiter !== undefined || hasNewSpaces)) return false;
    const isCount = (value: string): boolean => parseCount(value) !== undefined;
    return pairs.some(
      (pair, column) =>
        (column > 0 && pair[0] !== '' && pair[0] === pair[1]) ||
        pair.every(vocabulary.isState) ||
        pair.every(isCount),
    );
  }
}
