import { splitDelimited } from '#text-tables';
import {
  isErrorLevel,
  parseFieldLine,
  restoreRecordLineBreaks,
  type LogRecordField,
} from './field-names.ts';
import { parseXmlOrJsonLine, type XmlOrJsonItem } from './xml-json-and-html.ts';
import {
  parseTableRowWithoutHeader,
  parseTableHeader,
  parseTableRow,
  type TableHeader,
} from './event-tables.ts';
import {
  findTimestamp,
  parseTimeValue,
  type TimestampMatch,
  type UnresolvedLogTimestamp,
} from './timestamps.ts';

/** One log line, table row, multi-line record or paragraph of other text. */
export interface RawEntry {
  kind: 'line' | 'record' | 'prose';
  text: string;
  time?: UnresolvedLogTimestamp | undefined;
  /** The same instant in UTC, which Event Viewer adds when it copies an event as text. */
  utcTime?: UnresolvedLogTimestamp | undefined;
  id?: string | undefined;
  source?: string | undefined;
  computer?: string | undefined;
  /** True if a field or column gives the level as Error or Critical. */
  isError?: boolean;
}

interface OpenEntry extends RawEntry {
  /** The names of the fields so far. A repeated name starts the next record. */
  fields?: Set<string>;
  /** A date whose time of day is in another field. */
  date?: string;
  /** Later paragraphs, which may be a person's comment and so do not get the entry's time. */
  tail?: string;
  /** True once text that is not a field has followed the fields, which ends the record's header. */
  hasLooseText?: boolean;
  isMail?: boolean;
  /** True for output of `wevtutil /f:text`, which can put a Z after a local time. */
  ignoresZone?: boolean;
}

const MAX_TEXT_LENGTH = 8_000;
const MAX_LINES_PER_ROW = 200;
const PREPOSITION =
  /(?:^|[\s(])(?:at|on|until|since|from|to|of|is|was|around|about|after|before|am|um|seit|bis|le|à|el|desde|hasta)(?: \p{L}{2,10}\.?,?)? ['‘"(]?$/iu;
const SENTENCE = /(?:\p{L}{2,20},? ){3}['‘"(]?$|\p{L}: ['‘"]?$|[=(]$/u;
/** Matches a line that is an entry of its own, although its timestamp is missing or unreadable. */
const UNDATED_ENTRY =
  /^.{0,40}?\d:\d\d:\d\d|^\s*(?:DBG|INFO|WARN|ERR) +\S|^.{0,60}? (?:(?:DBG|INFO|WARN|ERR) +\[|Error: \d+, Severity)|^\s*event ?id\b/i;
/** Matches the paragraph in which events 1194 and 1207 give their error. */
const ERROR_PARAGRAPH = /^\s*The text for the associated error code is/i;
const DECORATION = /^(?:[\s[\]{},=|+-]*|#TYPE .*|sep=.)$/;

/** True if a timestamp is part of a sentence, such as "quarantined until 2026/09/14-06:05:11". */
function isInRunningText(line: string, { start, end, time }: TimestampMatch): boolean {
  const before = line.slice(Math.max(0, start - 80), start);
  if (before.endsWith('::')) return false;
  if (
    time.format !== 'other' &&
    /^ +(?:DBG|INFO|WARN|ERR|spid\d+\w?|Server) /.test(line.slice(end))
  ) {
    return false;
  }
  return PREPOSITION.test(before) || SENTENCE.test(before);
}

/** Groups the lines of a log into entries, holding only the current entry in memory. */
export class EntrySplitter {
  readonly #emit: (entry: RawEntry) => void;
  #currentEntry: OpenEntry | undefined;
  #header: TableHeader | undefined;
  /** The lines of a CSV row whose quoted cell has not ended yet. */
  #pendingRowLines: string[] = [];
  /** The source that Format-Table prints above a group of rows. */
  #groupSource: string | undefined;
  #isAfterBlank = false;

  constructor(emit: (entry: RawEntry) => void) {
    this.#emit = emit;
  }

  addLine(line: string): void {
    if (this.#addTableLine(line)) return;
    for (const part of restoreRecordLineBreaks(line) ?? [line]) this.#addOtherLine(part);
  }

  /** Ends the current entry. */
  flush(): void {
    if (this.#pendingRowLines.length > 0) this.#endRow();
    const current = this.#currentEntry;
    this.#currentEntry = undefined;
    if (!current) return;
    if (current.fields?.size === 1 && current.fields.has('providername'))
      this.#groupSource = current.source;
    // Any list can have a field named "id".
    if (current.fields?.size === 1 && current.fields.has('id')) {
      this.#emit({ kind: 'prose', text: `${current.id} ${current.text}` });
    } else this.#emit(current.isMail ? { kind: 'prose', text: current.text } : current);
    if (current.tail) this.#emit({ kind: 'prose', text: current.tail, source: current.source });
  }

  #start(entry: OpenEntry): OpenEntry {
    this.flush();
    this.#currentEntry = entry;
    return entry;
  }

  #addTableLine(line: string): boolean {
    const delimiter = this.#header?.delimiter;
    if (this.#header && delimiter && this.#pendingRowLines.length > 0) {
      // A complete row shows that the previous one was cut off inside its quotes.
      if (parseTableRow(line, this.#header)?.time && this.#parseRow(this.#pendingRowLines)?.time) {
        this.#endRow();
      } else {
        this.#pendingRowLines.push(line);
        const isOpen =
          !line.includes('"') || splitDelimited(this.#pendingRowLines.join('\n'), delimiter).isOpen;
        if (!isOpen || this.#pendingRowLines.length >= MAX_LINES_PER_ROW) this.#endRow();
        return true;
      }
    }
    const header = parseTableHeader(line);
    if (header) {
      this.flush();
      this.#header = header;
      return true;
    }
    if (delimiter && line.includes('"') && splitDelimited(line, delimiter).isOpen) {
      this.#pendingRowLines = [line];
      return true;
    }
    return this.#startRow([line]);
  }

  #parseRow(lines: readonly string[]): ReturnType<typeof parseTableRow> {
    return this.#header && parseTableRow(lines.join('\n'), this.#header);
  }

  #startRow(lines: readonly string[]): boolean {
    const row = this.#parseRow(lines);
    if (!row) return false;
    this.flush();
    this.#currentEntry = { ...row, kind: 'line', source: row.source ?? this.#groupSource };
    this.#isAfterBlank = false;
    return true;
  }

  #endRow(): void {
    const lines = this.#pendingRowLines;
    this.#pendingRowLines = [];
    if (!this.#startRow(lines)) for (const line of lines) this.#addOtherLine(line);
  }

  #addOtherLine(line: string): void {
    if (DECORATION.test(line)) {
      // Format-List indents the empty lines inside a message.
      this.#isAfterBlank ||= !/^ {8,}$/.test(line) && !/[[\]{}]/.test(line);
      return;
    }
    const items = parseXmlOrJsonLine(line);
    const field = items ? undefined : parseFieldLine(line);
    if (items) this.#addMarkup(items, line);
    else if (field && this.#isFieldOfRecord(field, line)) this.#addField(field);
    else if (/^Event\[\d+\]:?\s*$/.test(line)) {
      this.#start({ kind: 'record', text: '', fields: new Set(), ignoresZone: true });
    } else if (!this.#addTimestampedLine(line)) this.#addText(line);
    this.#isAfterBlank = false;
  }

  /** Tells a field from a table row or message line that happens to start with a field name. */
  #isFieldOfRecord({ role }: LogRecordField, line: string): boolean {
    if (role === 'time') return true;
    const current = this.#currentEntry;
    if (role === 'mail')
      return current?.kind !== 'record' || current.isMail === true || this.#isAfterBlank;
    return !(/^\s/.test(line) && current?.fields?.has('message') && !/ :|ProviderName/.test(line));
  }

  #addMarkup(items: readonly XmlOrJsonItem[], line: string): void {
    // JSON from other programs also has fields such as "id" and "time".
    const isJsonOfWindows = /"(?:Time(?:Created|Generated)|event_?id|provider_?name)"/i.test(line);
    if (/^\s*\{"/.test(line) && !isJsonOfWindows && !line.includes('"Message"')) {
      this.#start({ kind: 'line', text: line, time: findTimestamp(line)?.time });
      return;
    }
    this.#isAfterBlank = false;
    for (const item of items) {
      const current = this.#currentEntry;
      if ('name' in item) this.#addField(item);
      else if (item.role === 'data') {
        if (current && current.text.length < MAX_TEXT_LENGTH) current.text += `\n${item.value}`;
      } else if (
        current?.fields &&
        /xml[^\n]{0,20}:\s*$/i.test((current.tail ?? current.text).slice(-40))
      ) {
        // The XML repeats the event that precedes it, so all the text so far was its message.
        current.text += current.tail ?? '';
        Object.assign(current, { tail: '', fields: new Set(), hasLooseText: false });
      } else this.#start({ kind: 'record', text: '', fields: new Set() });
    }
  }

  #addField({ name, role, value }: LogRecordField): void {
    let current = this.#currentEntry;
    const isComplete =
      current?.isMail || (current?.text.trim() && (current.id ?? current.time) !== undefined);
    const isOtherKind = role === 'mail' && !current?.isMail && current?.id !== undefined;
    if (
      !current?.fields ||
      current.fields.has(name) ||
      isOtherKind ||
      (isComplete && (this.#isAfterBlank || (role === 'time' && current.hasLooseText)))
    ) {
      current = this.#start({ kind: 'record', text: '', fields: new Set() });
    }
    if (current.isMail && role !== 'mail' && role !== 'time') {
      current = this.#start({ kind: 'record', text: '', fields: new Set() });
    }
    current.fields?.add(name);
    if (role === 'time') setTime(current, value);
    else if (role === 'source' || role === 'computer') current[role] ??= value;
    else if (role === 'id') {
      const [, id, rest = ''] = /^(\d+)(.*)/s.exec(value) ?? [];
      current.id ??= id;
      current.text += rest;
    } else if (role === 'detail') current.isError ||= isErrorLevel(value);
    else current.text += `\n${value}`;
    if (role === 'mail') current.isMail = true;
  }

  #addTimestampedLine(line: string): boolean {
    let found = findTimestamp(line);
    if (!found || isInRunningText(line, found)) return false;
    const row = found.time.format === 'other' ? parseTableRowWithoutHeader(line, found) : undefined;
    // Logs record seconds. A time without them is more likely the date of a post or a mail.
    if (!found.time.hasSeconds && !row) return false;
    if (!/[\p{L}\d]/u.test(line.slice(0, found.start) + line.slice(found.end))) {
      const value = line.slice(found.start, found.end);
      if (this.#currentEntry?.time) this.flush();
      this.#addField({ name: 'timestamp', role: 'time', value });
      return true;
    }
    for (let from = 0; found;) {
      const next = findNextEntry(line, found);
      const text = `${line.slice(from, found.start)} ${line.slice(found.end, next?.start)}`;
      const cells =
        from === 0 ? row : parseTableRowWithoutHeader(line.slice(0, next?.start), found);
      this.flush();
      const source = cells && (cells.source ?? this.#groupSource);
      this.#currentEntry = { kind: 'line', text, time: found.time, id: cells?.id, source };
      [from, found] = [next?.start ?? 0, next];
    }
    return true;
  }

  #addText(line: string): void {
    const current = this.#currentEntry;
    const isIndented = /^\s{4}/.test(line);
    const isUndated = UNDATED_ENTRY.test(line) && current?.kind !== 'record' && !isIndented;
    const isFull = (current?.text.length ?? 0) + (current?.tail?.length ?? 0) > MAX_TEXT_LENGTH;
    const isNewParagraph =
      this.#isAfterBlank && (current?.kind !== 'record' || current.isMail === true);
    if (!current || isUndated || isFull || (isNewParagraph && current.source === undefined)) {
      this.#start({ kind: 'prose', text: line, source: isFull ? current?.source : undefined });
      return;
    }
    const hasEnded =
      current.kind === 'line'
        ? this.#isAfterBlank || /[.!?]\s*$/.test(current.text.slice(-20))
        : this.#isAfterBlank && current.text.trim() !== '';
    current.hasLooseText ||= !current.fields?.has('message') && !/^\s|^[^.]{1,40}[:=]/.test(line);
    const isContinuation = isIndented || ERROR_PARAGRAPH.test(line);
    if (current.tail || (hasEnded && !isContinuation))
      current.tail = `${current.tail ?? ''}\n${line}`;
    else current.text += `\n${line}`;
  }
}

/** Finds the next entry in a line, for logs whose line breaks were lost. */
function findNextEntry(line: string, found: TimestampMatch): TimestampMatch | undefined {
  for (let next = findTimestamp(line, found.end); next; next = findTimestamp(line, next.end)) {
    const isSameFormat =
      next.time.format === found.time.format && next.time.style === found.time.style;
    const hasText = next.start - found.end > 12 && line.length - next.end > 12;
    if (isSameFormat && hasText && next.time.hasSeconds && !isInRunningText(line, next))
      return next;
  }
  return undefined;
}

function setTime(entry: OpenEntry, value: string): void {
  const time = parseTimeValue(value) ?? parseTimeValue(`${entry.date ?? ''} ${value}`);
  if (!time) entry.date = value;
  else if (!entry.time) entry.time = entry.ignoresZone ? { ...time, offset: undefined } : time;
  else if (time.offset === 0 && entry.time.offset === undefined) entry.utcTime = time;
}
