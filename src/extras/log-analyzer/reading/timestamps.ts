import { MS_PER_DAY } from '../time/format.ts';
import { parseMonthName } from './month-names.ts';

/** A date as a log writes it, before the order of day and month is decided. */
export interface UnresolvedLogDate {
  readonly year: number | undefined;
  /** The month, unless `style` is set. */
  readonly first: number;
  /** The day, unless `style` is set. */
  readonly second: number;
  /** Set if either number could be the day. Dates that are written alike have the same style. */
  readonly style?: string;
}

export type TimestampFormat = 'cluster-log' | 'errorlog' | 'other';

export interface UnresolvedLogTimestamp extends UnresolvedLogDate {
  readonly msOfDay: number;
  readonly hasSeconds: boolean;
  /** The minutes ahead of UTC, if the timestamp states them. */
  readonly offset: number | undefined;
  readonly format: TimestampFormat;
}

export interface TimestampMatch {
  readonly time: UnresolvedLogTimestamp;
  readonly start: number;
  readonly end: number;
}

/** Matches a time of day, with an optional fraction, AM or PM, and time zone. */
const CLOCK =
  /(?<![\d.])(\d{1,2})(?::(\d\d)(?::(\d\d))?|\.(\d\d)\.(\d\d))(?!\d)(?:(?:\.|,(?=\d{3}[ \]]))(\d{1,9}))?(?: ?([ap])\.? ?m\b\.?)?(?:(Z)\b|(?: ?(?:UTC|GMT))? ?([+-])([01]\d):?(00|30|45)\b(?!:)| \(?(?:UTC|GMT)(?:([+-])(\d{1,2})(?::(\d\d))?)?\b\)?| (CES?T|JST|[EP][SD]T)\b)?/gi;
const NAMED_OFFSETS: Readonly<Record<string, number>> = {
  CET: 60,
  CEST: 120,
  JST: 540,
  EST: -300,
  EDT: -240,
  PST: -480,
  PDT: -420,
};
/** Matches the text between a date and its time. East Asian formats put AM or PM there. */
const BEFORE_CLOCK =
  /(?:T|[\s,;|:"-]{1,12}(?:(?:at|um|à|a las) )?|(?<=日))(?:(午前|上午|오전)|(午後|下午|오후))? ?$/;
const YEAR_FIRST = /(?<!\d)(\d{4}) ?[-/.年년] ?(\d{1,2}) ?[-/.月월] ?(\d{1,2}) ?[.日일]?$/;
const YEAR_LAST = /(?<![\d.])(\d{1,2})([-/.]) ?(\d{1,2})\2 ?(\d{4}|\d\d)$/;
const DAY_THEN_NAME =
  /(?<![\d\p{L}])(\d{1,2})(?:\.|st|nd|rd|th|er)?[ /-](?:de )?(\p{L}{3,12})\.?(?:,?[ /-](?:de )?(\d{4})|-(\d\d))?$/u;
const NAME_THEN_DAY = /(?<!\p{L})(\p{L}{3,12})\.? {1,2}(\d{1,2})(?:st|nd|rd|th)?(?:,? (\d{4}))?$/u;
/** Matches the year that follows the time in `Mon Sep 14 04:05:11 2026`. */
const YEAR_AFTER_CLOCK = /^ (20[0-3]\d)(?!\S)/;
/** Matches a time as Windows PowerShell writes it in JSON, in milliseconds since 1970 in UTC. */
const JSON_DATE = /^\\?\/Date\((\d{12,13})(?:[+-]\d{4})?\)/;
/** Matches a spreadsheet's serial date from 1995 to 2064. The fraction can be in a second cell. */
const SERIAL_DATE = /^(3[5-9]\d{3}|[45]\d{4})(?: 0)?[.,](\d+)$/;
const SERIAL_DATE_OF_1970 = 25_569;
const ERRORLOG_PROCESS = /^[\s|]+(?:spid\d|Serve(?:u?r)\b|Servidor\b|Logon\b|Backup\b|サーバー)/;
const CUT_OFF = /^:?\d? ?(?:[AP]|[ap]\.)?(?:\.\.\.|…|\uFFFD)/;
const MAX_DATE_LENGTH = 48;
const MAX_CLOCKS_TRIED = 6;
const monthDayYear = new Intl.DateTimeFormat('en-US', { timeZone: 'UTC' });

const fullYear = (digits: string | undefined): number | undefined =>
  digits === undefined ? undefined : Number(digits) + (digits.length === 2 ? 2000 : 0);

/** Returns the date at the end of a text, and the length of that date. */
function parseDateAtEnd(text: string, clockStyle: string): [UnresolvedLogDate, number] | undefined {
  const iso = YEAR_FIRST.exec(text);
  if (iso) {
    const date = { year: Number(iso[1]), first: Number(iso[2]), second: Number(iso[3]) };
    return [date, iso[0].length];
  }
  const numeric = YEAR_LAST.exec(text);
  if (numeric) {
    const [dateText, first, separator, second, year = ''] = numeric;
    const style = `${separator}${year.length}${clockStyle}`;
    const date = { year: fullYear(year), first: Number(first), second: Number(second), style };
    return [date, dateText.length];
  }
  const dayFirst = DAY_THEN_NAME.exec(text);
  const named = dayFirst ?? NAME_THEN_DAY.exec(text);
  const month = named ? parseMonthName(named[dayFirst ? 2 : 1] ?? '') : undefined;
  if (!named || month === undefined) return undefined;
  const day = Number(named[dayFirst ? 1 : 2]);
  return [{ year: fullYear(named[3] ?? named[4]), first: month, second: day }, named[0].length];
}

/** True if a day exists in a month. Without a year, 29 February exists. */
export function isValidCalendarDate(year: number | undefined, month: number, day: number): boolean {
  if (month < 1 || month > 12 || day < 1) return false;
  return Date.UTC(year ?? 2000, month - 1, day) < Date.UTC(year ?? 2000, month, 1);
}

function isPlausible({ year, first, second, style }: UnresolvedLogDate): boolean {
  if (year !== undefined && (year < 1990 || year > 2099)) return false;
  return (
    isValidCalendarDate(year, first, second) ||
    (style !== undefined && isValidCalendarDate(year, second, first))
  );
}

function parseOffset(clock: RegExpExecArray): number | undefined {
  const sign = clock[9] ?? clock[12];
  if (sign !== undefined) {
    const minutes = Number(clock[10] ?? clock[13]) * 60 + Number(clock[11] ?? clock[14] ?? 0);
    return sign === '-' ? 0 - minutes : minutes;
  }
  if (clock[15] !== undefined) return NAMED_OFFSETS[clock[15].toUpperCase()];
  return clock[8] !== undefined || /UTC|GMT/i.test(clock[0]) ? 0 : undefined;
}

function parseAtClock(line: string, clock: RegExpExecArray): TimestampMatch | undefined {
  const before = line.slice(Math.max(0, clock.index - MAX_DATE_LENGTH), clock.index);
  const gap = BEFORE_CLOCK.exec(before);
  if (!gap) return undefined;
  const meridiem = clock[7]?.toLowerCase() ?? (gap[1] && 'a') ?? (gap[2] && 'p');
  const [date, length = 0] =
    parseDateAtEnd(before.slice(0, gap.index), meridiem ? 'h12' : 'h24') ?? [];
  const writtenHour = Number(clock[1]);
  const hour =
    meridiem && writtenHour <= 12 ? (writtenHour % 12) + (meridiem === 'p' ? 12 : 0) : writtenHour;
  const minute = Number(clock[2] ?? clock[4]);
  const seconds = clock[3] ?? clock[5];
  if (!date || !isPlausible(date) || hour > 23 || minute > 59 || Number(seconds) > 59) {
    return undefined;
  }
  const clockEnd = clock.index + clock[0].length;
  const after = line.slice(clockEnd, clockEnd + 16);
  // Format-Table can cut off the AM or PM, and in an ANSI file it can be unreadable.
  if (date.style && !meridiem && hour <= 12 && CUT_OFF.test(after)) return undefined;
  const trailingYear = date.year === undefined ? YEAR_AFTER_CLOCK.exec(after) : null;
  const hasYearAndKnownDateOrder = date.style === undefined && date.year !== undefined;
  const isClusterLog = hasYearAndKnownDateOrder && gap[0] === '-' && before.at(-4) === '/';
  const isErrorLog =
    hasYearAndKnownDateOrder && (clock[6]?.length === 2 || ERRORLOG_PROCESS.test(after));
  const milliseconds = Math.floor(Number(`0.${clock[6] ?? 0}`) * 1000);
  const time: UnresolvedLogTimestamp = {
    year: date.year ?? fullYear(trailingYear?.[1]),
    first: date.first,
    second: date.second,
    ...(date.style !== undefined && { style: date.style }),
    msOfDay: ((hour * 60 + minute) * 60 + Number(seconds ?? 0)) * 1000 + milliseconds,
    hasSeconds: seconds !== undefined,
    offset: parseOffset(clock),
    format: isClusterLog ? 'cluster-log' : isErrorLog ? 'errorlog' : 'other',
  };
  const start = clock.index - gap[0].length - length;
  return { time, start, end: clockEnd + (trailingYear?.[0].length ?? 0) };
}

/** Finds the first date with a time of day in a line, starting at the given index. */
export function findTimestamp(line: string, from = 0): TimestampMatch | undefined {
  CLOCK.lastIndex = from;
  for (let tried = 0; tried < MAX_CLOCKS_TRIED; tried += 1) {
    const clock = CLOCK.exec(line);
    if (!clock) return undefined;
    const found = parseAtClock(line, clock);
    if (found) return found;
  }
  return undefined;
}

function timestampAt(at: number, offset: number | undefined): UnresolvedLogTimestamp {
  const [first = 0, second = 0, year] = monthDayYear.format(at).split('/').map(Number);
  return {
    year,
    first,
    second,
    msOfDay: at % MS_PER_DAY,
    hasSeconds: true,
    offset,
    format: 'other',
  };
}

/** Parses the value of a field or table cell that holds a time. */
export function parseTimeValue(value: string): UnresolvedLogTimestamp | undefined {
  const epochMs = JSON_DATE.exec(value)?.[1];
  if (epochMs !== undefined) return timestampAt(Number(epochMs), 0);
  const [, days, fraction] = SERIAL_DATE.exec(value) ?? [];
  if (days === undefined) return findTimestamp(value)?.time;
  // A spreadsheet usually saves five decimals, which is accurate to the nearest second.
  const at = (Number(`${days}.${fraction}`) - SERIAL_DATE_OF_1970) * MS_PER_DAY;
  return timestampAt(Math.round(at / 1000) * 1000, undefined);
}
