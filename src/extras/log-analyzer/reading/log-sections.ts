import type { TimestampFormat, UnresolvedLogTimestamp } from './timestamps.ts';

/** A part of a log whose timestamps all come from one clock, and what the log says about it. */
export interface LogSection {
  /** The name of the file or pasted text. */
  readonly file: string;
  readonly format: TimestampFormat;
  /** The server's offset from UTC in minutes, if the log states it. */
  serverOffset?: number;
  /** A time at which `serverOffset` was correct. */
  statedAt?: UnresolvedLogTimestamp;
  /** Whether the cluster log's header says that its timestamps are in UTC or in local time. */
  writtenIn?: 'utc' | 'local';
  /** The server that wrote the section. */
  computer?: string;
}

interface OpenSection {
  readonly index: number;
  readonly section: LogSection;
  first?: UnresolvedLogTimestamp;
  last?: UnresolvedLogTimestamp;
  /** In a newest-first log, the time of the log's header, which ends the section. */
  endsAt?: UnresolvedLogTimestamp;
  /** Negative if most entries are older than the entry before them. */
  trend: number;
}

const CLUSTER_HEADER =
  /^\s*(?:(\[=== Cluster ===\])|UTC = localtime .*? is (-?\d+) minutes|The logs were generated using (local|Coordinated)|Current node: name \(([^)]{1,63})\))/;
/** Matches "UTC adjustment: -7:00" in any language, by the term UTC and the form of the value. */
const UTC_ADJUSTMENT = /^[^:]{0,60}\bUTC\b[^:\d]{0,24}: ?([+-]?)(\d{1,2}):-?([034][05]?)[\s"]*$/;
/** Outside an ERRORLOG, the same form could be a time of day. */
const ADJUSTMENT_WORD = /adjust|anpass|ajust|調整/i;
const SQL_SERVER_NAME = /(?:Server name|local node that is running the server) is '([\w-]{1,63})/;
/** Matches the name that Get-ClusterLog gives to a node's log. */
const NODE_IN_FILE_NAME = /(?:^|[\\/])([a-z\d-]{1,63})(?:\.[\w.-]+)?_cluster\.log$/i;
/** SQL Server's threads can write their entries slightly out of order. */
const MAX_BACKWARD_STEP = 5_000;
/** SQL Server writes its version banner and then its UTC adjustment within this time. */
const MAX_HEADER_DURATION = 1_000;

const isSameDay = (a: UnresolvedLogTimestamp, b: UnresolvedLogTimestamp): boolean =>
  a.first === b.first && a.second === b.second;
const sortKeyOf = ({ year = 0, first, second, msOfDay }: UnresolvedLogTimestamp): number =>
  Date.UTC(year, first - 1, second) + msOfDay;
const isSameHeader = (a: UnresolvedLogTimestamp, b: UnresolvedLogTimestamp): boolean =>
  Math.abs(sortKeyOf(a) - sortKeyOf(b)) <= MAX_HEADER_DURATION;

/** Tracks the sections of a log, which can be several servers' logs pasted one after the other. */
export class LogSectionTracker {
  readonly sections: LogSection[] = [];
  readonly #name: string;
  readonly #openSections = new Map<string, OpenSection>();

  constructor(name: string) {
    this.#name = name;
  }

  static isHeaderLine(line: string): boolean {
    return CLUSTER_HEADER.test(line);
  }

  /** Reads a line of the header that Get-ClusterLog writes. Returns false for any other line. */
  readHeaderLine(line: string, grepFile: string): boolean {
    const [header, title, bias, zone, node] = CLUSTER_HEADER.exec(line) ?? [];
    if (header === undefined) return false;
    const key = `${grepFile} cluster-log`;
    const open = this.#openSections.get(key);
    const isNew = !open || open.last !== undefined || title !== undefined;
    const { section } = isNew ? this.#startSection(key, grepFile, 'cluster-log') : open;
    // The header gives the minutes to add to local time, which is the opposite of an offset.
    if (bias !== undefined) section.serverOffset = 0 - Number(bias);
    if (zone !== undefined) section.writtenIn = zone === 'local' ? 'local' : 'utc';
    if (node !== undefined) section.computer = node;
    return true;
  }

  /** Returns the index of the section that an entry belongs to. */
  assignSection(time: UnresolvedLogTimestamp, text: string, grepFile: string): number {
    const { format } = time;
    const key = `${grepFile} ${format}${time.style ?? ''}`;
    let open = this.#openSections.get(key) ?? this.#startSection(key, grepFile, format);
    if (open.endsAt && !isSameHeader(open.endsAt, time))
      open = this.#startSection(key, grepFile, format);
    const { last, section } = open;
    open.last = time;
    if (format === 'cluster-log') {
      // The header was written after the newest entry.
      if (sortKeyOf(time) > sortKeyOf(section.statedAt ?? { ...time, year: 0 })) {
        section.statedAt = time;
      }
      return open.index;
    }
    if (last && isSameDay(last, time)) open.trend += Math.sign(time.msOfDay - last.msOfDay);
    const stepBack = last && format === 'errorlog' ? sortKeyOf(last) - sortKeyOf(time) : 0;
    if (section.computer !== undefined && stepBack > MAX_BACKWARD_STEP) {
      // An ERRORLOG is in time order, so this entry is probably from another server.
      open = this.#startSection(key, grepFile, format);
    }
    const mayStateOffset =
      text.includes('UTC') && (format === 'errorlog' || ADJUSTMENT_WORD.test(text));
    const [, sign, hours, minutes] = (mayStateOffset && UTC_ADJUSTMENT.exec(text)) || [];
    if (hours !== undefined) {
      const isNewestFirst = format === 'other' && open.trend < 0;
      const isAtStartOfOpenSection =
        open.section.serverOffset === undefined && isSameHeader(open.first ?? time, time);
      if (!isNewestFirst && !isAtStartOfOpenSection)
        open = this.#startSection(key, grepFile, format);
      const offset = Number(hours) * 60 + Number(minutes);
      Object.assign(open.section, { serverOffset: sign === '-' ? 0 - offset : offset });
      open.section.statedAt = time;
      if (isNewestFirst) open.endsAt = time;
    }
    const server = format === 'errorlog' ? SQL_SERVER_NAME.exec(text)?.[1] : undefined;
    if (server !== undefined) open.section.computer = server;
    open.first ??= time;
    open.last = time;
    return open.index;
  }

  #startSection(key: string, grepFile: string, format: TimestampFormat): OpenSection {
    const file = grepFile === '' ? this.#name : grepFile;
    const node = format === 'cluster-log' ? NODE_IN_FILE_NAME.exec(file)?.[1] : undefined;
    const section = { file, format, ...(node !== undefined && { computer: node }) };
    const open = { index: this.sections.push(section) - 1, section, trend: 0 };
    this.#openSections.set(key, open);
    return open;
  }
}
