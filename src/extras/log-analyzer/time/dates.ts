// Resolves the day/month order and missing years, once for each date format in a log.
import type { ParsedLog } from '../reading/log-reader.ts';
import { isValidCalendarDate, type UnresolvedLogDate } from '../reading/timestamps.ts';
import { MS_PER_DAY, formatDate } from './format.ts';
import type { TimeInterpretationNote, DateAndTimeZoneOverrides } from './explain-inferences.ts';

/**
 * A day/month order is inferred only if the dates then span no more than this time, and the two
 * orders give spans that differ by at least `MIN_SPAN_DIFFERENCE_MS`.
 */
const MAX_INCIDENT_SPAN_MS = 14 * MS_PER_DAY;
const MIN_SPAN_DIFFERENCE_MS = 20 * MS_PER_DAY;
/** A leap year that stands in when no log gives the year. It is never shown. */
const PLACEHOLDER_YEAR = 2000;

interface OrderDecision {
  readonly isDayFirst: boolean;
  /** A clause that justifies the order or, for a warning, a sentence that qualifies it. */
  readonly reason: string;
  readonly isWarning: boolean;
}

/** Returns midnight of a date. A date that exists in only one order is read in that order. */
function toDay(
  { year = PLACEHOLDER_YEAR, first, second }: UnresolvedLogDate,
  isDayFirst: boolean,
): number {
  const swap = isDayFirst
    ? isValidCalendarDate(year, second, first)
    : !isValidCalendarDate(year, first, second);
  return swap ? Date.UTC(year, second - 1, first) : Date.UTC(year, first - 1, second);
}

const isUnambiguous = ({ style, first, second }: UnresolvedLogDate): boolean =>
  style === undefined || first === second || first > 12 || second > 12;

const distanceTo = (day: number, others: readonly number[]): number =>
  others.reduce((least, other) => Math.min(least, Math.abs(other - day)), Infinity);

function decideOrder(
  dates: readonly UnresolvedLogDate[],
  knownDays: readonly number[],
): OrderDecision {
  const style = dates[0]?.style ?? '';
  const hasDayFirst = dates.some(({ first }) => first > 12);
  const hasMonthFirst = dates.some(({ second }) => second > 12);
  if (hasDayFirst !== hasMonthFirst) {
    return {
      isDayFirst: hasDayFirst,
      reason: 'because at least one date is valid only in that order',
      isWarning: false,
    };
  }
  if (style.startsWith('.') && !hasMonthFirst) {
    return {
      isDayFirst: true,
      reason: 'which is the usual order for dates written with dots',
      isWarning: false,
    };
  }
  const [monthFirstSpan = 0, dayFirstSpan = 0] = [false, true].map((isDayFirst) => {
    const days = dates.map((date) => toDay(date, isDayFirst));
    const earliest = Math.min(...days);
    const latest = Math.max(...days);
    const gap = Math.min(distanceTo(earliest, knownDays), distanceTo(latest, knownDays));
    return latest - earliest + (knownDays.length > 0 ? gap : 0);
  });
  const isClear =
    Math.min(monthFirstSpan, dayFirstSpan) <= MAX_INCIDENT_SPAN_MS &&
    Math.abs(monthFirstSpan - dayFirstSpan) >= MIN_SPAN_DIFFERENCE_MS;
  if (isClear && !hasDayFirst) {
    const reason = 'because the entries would otherwise be weeks apart';
    return { isDayFirst: dayFirstSpan < monthFirstSpan, reason, isWarning: false };
  }
  const reason = hasDayFirst
    ? 'Some dates might be wrong, because the log has both day-first and month-first dates.'
    : 'The log’s date format is ambiguous, so check that this is correct.';
  return { isDayFirst: !style.endsWith('h12'), reason, isWarning: true };
}

/** Returns the day for a date without a year that is nearest to the known days. */
function toNearestDay(
  date: UnresolvedLogDate,
  knownDays: readonly number[],
  isAroundNewYear: boolean,
): number {
  const [reference] = knownDays;
  if (reference === undefined) {
    const year = PLACEHOLDER_YEAR - Number(isAroundNewYear && date.first > 6);
    return toDay({ ...date, year }, false);
  }
  const year = 1970 + Math.floor(reference / (365.25 * MS_PER_DAY));
  return [year - 1, year, year + 1]
    .map((candidate) => toDay({ ...date, year: candidate }, false))
    .reduce((best, day) => (Math.abs(day - reference) < Math.abs(best - reference) ? day : best));
}

export interface LogDateResolver {
  /** Returns midnight of a date in the log with the given index, read as if it were UTC. */
  readonly dayOf: (logIndex: number, date: UnresolvedLogDate) => number;
  readonly hasYears: boolean;
  readonly notes: readonly TimeInterpretationNote[];
}

export function resolveAmbiguousDates(
  logs: readonly ParsedLog[],
  overrides: DateAndTimeZoneOverrides,
): LogDateResolver {
  const allDates = logs.flatMap(({ dates }) => dates);
  const datesWithYear = allDates.filter(({ year }) => year !== undefined);
  const knownDays = datesWithYear.filter(isUnambiguous).map((date) => toDay(date, false));
  const isDayFirstByStyle = new Map<string, boolean>();
  const notes: TimeInterpretationNote[] = [];
  for (const [index, { name, dates, events }] of logs.entries()) {
    for (const [style, sameStyleDates] of Map.groupBy(dates, (date) => date.style)) {
      if (style === undefined) continue;
      const key = `order ${name} ${style}`;
      const override = overrides[key];
      const { isDayFirst, reason, isWarning } =
        override === undefined
          ? decideOrder(sameStyleDates, knownDays)
          : { isDayFirst: override === 1, reason: 'as you selected', isWarning: false };
      isDayFirstByStyle.set(`${index} ${style}`, isDayFirst);
      const eventTimes = events.flatMap(({ time }) => (time?.style === style ? [time] : []));
      const example = eventTimes.find((time) => !isUnambiguous(time));
      if (style[1] === '2' && eventTimes.length > 0) {
        const text = `Dates in ${name} have a two-digit year. The year is assumed to come after the day and month.`;
        notes.push({ text, isWarning: false });
      }
      if (!example) continue;
      const [justification, warning] = isWarning ? ['', ` ${reason}`] : [`, ${reason}`, ''];
      const text = `Dates in ${name} are interpreted as ${isDayFirst ? 'day/month' : 'month/day'}${justification}. For example, ${example.first}${style[0]}${example.second} is shown as ${formatDate(toDay(example, isDayFirst), false)}.${warning}`;
      notes.push({ text, isWarning, setting: { kind: 'date-order', key } });
    }
    if (events.some(({ time }) => time && time.year === undefined)) {
      const yearSource =
        datesWithYear.length > 0 ? ', so the year is taken from the other entries' : '';
      notes.push({ text: `Some dates in ${name} have no year${yearSource}.`, isWarning: false });
    }
  }
  const dayOfDateWithYear = (logIndex: number, date: UnresolvedLogDate): number =>
    toDay(date, isDayFirstByStyle.get(`${logIndex} ${date.style}`) ?? false);
  const referenceDays = logs.flatMap(({ dates }, logIndex) =>
    dates.filter(({ year }) => year !== undefined).map((date) => dayOfDateWithYear(logIndex, date)),
  );
  const isAroundNewYear = [1, 12].every((month) => allDates.some(({ first }) => first === month));
  return {
    dayOf: (logIndex, date) =>
      date.year === undefined
        ? toNearestDay(date, referenceDays, isAroundNewYear)
        : dayOfDateWithYear(logIndex, date),
    hasYears: datesWithYear.length > 0,
    notes,
  };
}
