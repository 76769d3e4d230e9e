import { findHeadings, MAX_HEIGHT, underlinedCount } from './headings.ts';
import { restoreLineBreaks } from './line-breaks.ts';
import { COMMAND, COMMAND_SYNTAX, EMPTY, PROPERTY, RULE } from './lines.ts';
import { OpenList } from './open-list.ts';
import { OpenTable } from './open-table.ts';
import { layoutOf } from './rows.ts';
import type { Line, TextItem, Vocabulary } from './types.ts';

/** The most empty lines to keep between two lines. */
const MAX_GAP = 100;

/**
 * Divides text into commands, records and other lines, in their original order. It holds only the
 * current record and the next few lines in memory, so it can read a large log.
 */
export class RecordReader {
  readonly #vocabulary: Vocabulary;
  readonly #emit: (item: TextItem) => void;
  /** The lines that have not been read yet. */
  readonly #queue: Line[] = [];
  #gap: string[] = [];
  #lineCount = 0;
  #open: OpenTable | OpenList | undefined;
  #isInCommand = false;

  constructor(vocabulary: Vocabulary, emit: (item: TextItem) => void) {
    this.#vocabulary = vocabulary;
    this.#emit = emit;
  }

  addLine(line: string): void {
    this.#lineCount += 1;
    for (const text of restoreLineBreaks(line, this.#vocabulary)) {
      if (!EMPTY.test(text)) {
        this.#queue.push({ number: this.#lineCount, text, gap: this.#gap });
        this.#gap = [];
      } else if (this.#gap.length < MAX_GAP) this.#gap.push(text);
    }
    while (this.#queue.length >= MAX_HEIGHT) this.#readNext();
  }

  /** Reads the remaining lines, and ends the current table or list. */
  flush(): void {
    while (this.#queue.length > 0) this.#readNext();
    this.#close();
  }

  #close(): void {
    this.#open?.end();
    this.#open = undefined;
  }

  #readNext(): void {
    const line = this.#queue.shift();
    if (!line) return;
    const { text } = line;
    // A name such as TEST-ADConnect looks like a cmdlet.
    const isCommand =
      this.#isInCommand ||
      (COMMAND.test(text) && (COMMAND_SYNTAX.test(text) || !this.#fitOf(line)));
    // PowerShell continues a command after a backtick, and Command Prompt after a caret.
    this.#isInCommand = isCommand && / [`^]$/.test(text);
    if (isCommand) this.#emitLine('command', line);
    else if (RULE.test(text)) {
      // The borders of a boxed table do not end it.
      if (/[|+]/.test(text)) this.#open?.end();
      else this.#close();
      this.#emit({ kind: 'rule', lines: [line] });
    } else if (!this.#readHeadings(line)) this.#readContent(line);
  }

  #fitOf(line: Line): ReturnType<OpenTable['fitOf']> {
    return this.#open instanceof OpenTable ? this.#open.fitOf(line) : undefined;
  }

  #readHeadings(line: Line): boolean {
    if (line.text.includes(':')) return false;
    const texts = [line, ...this.#queue].map(({ text }) => text.replaceAll(/[“”]/g, '"'));
    const headings = findHeadings(texts, this.#vocabulary);
    if (!headings) return false;
    const { keyOf, isKnownKey } = this.#vocabulary;
    // A rule below the last row looks like an underline.
    if (!headings.names.map(keyOf).some(isKnownKey) && this.#fitOf(line) === 'certain')
      return false;
    const spacing = this.#queue[0]?.gap.length ?? 0;
    this.#emitLine('headings', line);
    for (const rest of this.#queue.splice(0, headings.height - 1)) this.#emitLine('rule', rest);
    this.#open = new OpenTable(layoutOf(headings, this.#vocabulary), spacing, this.#emit);
    return true;
  }

  #readContent(line: Line): void {
    const startsOtherTable =
      this.#open && underlinedCount(this.#queue[0]?.text) > 1 && this.#fitOf(line) !== 'certain';
    if (!startsOtherTable && this.#open?.add(line)) return;
    if (!PROPERTY.test(line.text)) return this.#emitLine('text', line);
    this.#close();
    this.#open = new OpenList(this.#vocabulary, this.#emit);
    this.#open.add(line);
  }

  #emitLine(kind: 'command' | 'headings' | 'rule' | 'text', line: Line): void {
    this.#close();
    this.#emit({ kind, lines: [line] });
  }
}
