/** A line that has content. */
export interface Line {
  /** The line's number in the text, starting at 1. */
  readonly number: number;
  readonly text: string;
  /** The empty lines just before this line. */
  readonly gap: readonly string[];
}

/** A cell of a row, or a property in a list. */
interface Field {
  /** The heading or property name, as printed. */
  readonly name: string;
  readonly key: string;
  /** Empty if the value is missing or could not be told from its neighbours. */
  readonly value: string;
  /** In a list, the property's own line and the lines onto which it is wrapped. */
  readonly lines?: readonly Line[];
}

/** One row of a table, or one object in a list. */
export interface TextRecord {
  /** A `loose-row` has values that do not suit their columns, so its fields are only a guess. */
  readonly kind: 'row' | 'loose-row' | 'object';
  readonly fields: readonly Field[];
  /** The record's values on one line. */
  readonly text: string;
  /** The rows of a table that has lost its line breaks share a line. */
  readonly lines: readonly [Line, ...Line[]];
}

/** A part of the text. A `rule` is any other line that only frames a table. */
export type TextItem =
  | TextRecord
  | { readonly kind: 'command' | 'headings' | 'rule' | 'text'; readonly lines: readonly [Line] };

/** The kind of value in a column. It places the words of a row that has lost its alignment. */
export type ColumnType = 'state' | 'optional-state' | 'count' | 'collection' | 'time' | 'text';

export interface Column {
  readonly name: string;
  readonly key: string;
  readonly type: ColumnType;
}

/** What the caller knows about the output that it reads. */
export interface Vocabulary {
  /** Converts a heading or property name to the caller's key for it. */
  readonly keyOf: (name: string) => string;
  readonly isKnownKey: (key: string) => boolean;
  /** True if these headings start a table that the caller reads. */
  readonly isTable: (
    names: readonly string[],
    form: 'underlined' | 'delimited' | 'plain',
  ) => boolean;
  readonly typesOf: (keys: readonly string[]) => readonly ColumnType[];
  readonly isState: (word: string) => boolean;
}
