/** Turns the tables and lists in pasted command output into records. Runs in Node and in the browser. */
export { cutAtColumns, parseCount, splitDelimited } from './cells.ts';
export { possibleHeadings } from './headings.ts';
export type { Headings } from './headings.ts';
export { cleanLine } from './lines.ts';
export { RecordReader } from './record-reader.ts';
export { layoutOf, readRows } from './rows.ts';
export type { ColumnType, Line, TextItem, TextRecord, Vocabulary } from './types.ts';
