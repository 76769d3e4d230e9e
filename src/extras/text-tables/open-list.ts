import { wordsOf } from './cells.ts';
import { indentOf, PROPERTY } from './lines.ts';
import type { Line, TextRecord, Vocabulary } from './types.ts';

interface OpenField {
  readonly name: string;
  readonly key: string;
  value: string;
  readonly lines: [Line, ...Line[]];
}

/** The most lines in one object. */
const MAX_LINES = 500;

/** Collects the objects in the output of Format-List or ConvertTo-Json. */
export class OpenList {
  readonly #vocabulary: Vocabulary;
  readonly #emit: (object: TextRecord) => void;
  #fields: OpenField[] = [];
  #lineCount = 0;
  /** The properties that start and end an object. A list that follows can have another order. */
  #firstName: string | undefined;
  #lastName: string | undefined;
  /** The number of empty lines that follow every line, as in text that was copied from a web page. */
  #spacing: number | undefined;

  constructor(vocabulary: Vocabulary, emit: (object: TextRecord) => void) {
    this.#vocabulary = vocabulary;
    this.#emit = emit;
  }

  /** Returns false if the line does not belong to this list. */
  add(line: Line): boolean {
    if (this.#fields.length > 0) this.#spacing ??= line.gap.length;
    const isAfterGap = line.gap.length > (this.#spacing ?? 0);
    const previousName = this.#fields.at(-1)?.name;
    this.#lineCount += 1;
    if (isAfterGap || this.#lineCount > MAX_LINES) this.end();
    const [prefix, name = ''] = PROPERTY.exec(line.text) ?? [];
    if (prefix === undefined) return this.#continueField(line);
    const startsObject =
      name === this.#firstName && (this.#lastName ??= previousName) === previousName;
    if (startsObject || this.#fields.some((field) => field.name === name)) this.end();
    this.#firstName ??= name;
    const value = line.text
      .slice(prefix.length)
      .trim()
      .replaceAll(/^"|"?,?$/g, '');
    this.#fields.push({ name, key: this.#vocabulary.keyOf(name), value, lines: [line] });
    return true;
  }

  /** Emits the current object. */
  end(): void {
    const fields = this.#fields;
    const [first, ...others] = fields.flatMap(({ lines }) => lines);
    this.#fields = [];
    this.#lineCount = 0;
    if (!first) return;
    const known = fields.filter(({ key }) => this.#vocabulary.isKnownKey(key));
    const text = known.map(({ name, value }) => `${name}: ${value}`).join(', ');
    this.#emit({ kind: 'object', fields, text, lines: [first, ...others] });
  }

  /** Format-List indents the rest of a long value. An email program does not. */
  #continueField(line: Line): boolean {
    const field = this.#fields.at(-1);
    if (!field) return false;
    const isIndented = indentOf(line.text) > field.lines[0].text.indexOf(':');
    const isUnfinished =
      /^(?:\{[^}]*)?$/.test(field.value) &&
      !wordsOf(line.text).some(({ text }) => this.#vocabulary.isState(text));
    if (!isIndented && !isUnfinished) return false;
    field.value = `${field.value} ${line.text.trim()}`.trim();
    field.lines.push(line);
    return true;
  }
}
