import type { LogEntryEvidence } from '../evidence/entry-evidence.ts';
import {
  OCCURRENCES_KEPT_AT_EACH_END,
  type LogEvent,
  type ParsedLog,
} from '../reading/log-reader.ts';
import type { LogSection } from '../reading/log-sections.ts';
import type { UnresolvedLogTimestamp } from '../reading/timestamps.ts';
import { resolveAmbiguousDates } from './dates.ts';
import { possibleDaylightSavingOffsets } from './daylight-saving.ts';
import { formatUtcOffset, MS_PER_MINUTE } from './format.ts';
import type { TimeInterpretationNote, DateAndTimeZoneOverrides } from './explain-inferences.ts';
import { resolveTimeZones, type TimestampsWithoutUtcOffset } from './time-zones.ts';

export interface TimelineEntry extends LogEntryEvidence {
  /** The time to show in milliseconds, read as if it were UTC. */
  readonly at: number;
  /** Whether `at` is in UTC, in the timeline's local time zone, or as the log wrote it. */
  readonly zone: 'utc' | 'local' | 'unknown';
  readonly hasSeconds: boolean;
  /** The computer that logged the entry. */
  readonly loggedBy: string | undefined;
  readonly file: string;
}

export interface Timeline {
  readonly entries: readonly TimelineEntry[];
  /** The offset from UTC of the entries in the local time zone. */
  readonly offset: number | undefined;
  readonly hasYears: boolean;
  readonly notes: readonly TimeInterpretationNote[];
}

interface DatedEvent {
  readonly event: LogEvent;
  readonly section: LogSection;
  readonly written: number;
  /** The offset that the entry itself states. */
  readonly offset: number | undefined;
}

const QUARTER_HOUR = 15 * MS_PER_MINUTE;
const MAX_OFFSET = 14 * 60 * MS_PER_MINUTE;
const FORMAT_NAMES = {
  'cluster-log': 'the cluster log',
  errorlog: 'the ERRORLOG',
  other: 'the other log entries',
};

function labelOf(section: LogSection, siblings: readonly LogSection[]): string {
  const others = siblings.filter((other) => other !== section && other.file === section.file);
  if (others.length === 0) return section.file;
  const sameFormatSections = siblings.filter(({ format }) => format === section.format);
  const partSuffix =
    sameFormatSections.length > 1 ? ` (part ${sameFormatSections.indexOf(section) + 1})` : '';
  const qualifier = section.computer === undefined ? partSuffix : ` of ${section.computer}`;
  return `${FORMAT_NAMES[section.format]}${qualifier} in ${section.file}`;
}

/** Returns the offset of an entry that gives its time both in local time and in UTC. */
function offsetBetween(written: number, utc: number): number | undefined {
  const offset = Math.round((written - utc) / QUARTER_HOUR) * QUARTER_HOUR;
  const isSameInstant = Math.abs(written - utc - offset) < 2_000 && Math.abs(offset) <= MAX_OFFSET;
  return isSameInstant ? offset / MS_PER_MINUTE + 0 : undefined;
}

function describeTimeline(
  logs: readonly ParsedLog[],
  datedEvents: readonly DatedEvent[],
  { entries, offset }: Pick<Timeline, 'entries' | 'offset'>,
): TimeInterpretationNote[] {
  const filesWithOffsets = datedEvents
    .filter((event) => event.offset !== undefined)
    .map(({ section }) => section.file);
  const timedEvidence = new Set(entries.flatMap(({ evidence }) => evidence));
  const hasUntimed = logs.some(({ events }) =>
    events.some(({ evidence }) =>
      evidence.some((evidenceKey) => /^\d/.test(evidenceKey) && !timedEvidence.has(evidenceKey)),
    ),
  );
  const omitted = logs.reduce((sum, log) => sum + log.omittedCount, 0);
  const first = entries[0]?.at ?? 0;
  const last = entries.at(-1)?.at ?? 0;
  const texts = [
    ...[...new Set(filesWithOffsets)].map(
      (file) => `Entries in ${file} include their offset from UTC.`,
    ),
    offset !== undefined && `Times in the timeline use the time zone ${formatUtcOffset(offset)}.`,
    offset !== undefined &&
      possibleDaylightSavingOffsets(offset, last, first).length > 0 &&
      'Daylight saving time may have started or ended during the period that the logs cover. If so, some times in the timeline can differ from the server’s clock by one hour.',
    hasUntimed && 'The timeline omits events that have no readable timestamp.',
    omitted > 0 &&
      `${omitted.toLocaleString('en-GB')} ${omitted === 1 ? 'entry was' : 'entries were'} omitted. For each event in a file, only the first ${OCCURRENCES_KEPT_AT_EACH_END} and the last ${OCCURRENCES_KEPT_AT_EACH_END} entries are analysed.`,
    entries.some(({ at, evidence }, index) => {
      const next = entries[index + 1];
      return next && Math.abs(next.at - at) < 1_000 && next.evidence.join() !== evidence.join();
    }) && 'The order of events logged within the same second is uncertain.',
  ];
  return texts.flatMap((text) => (text ? [{ text, isWarning: false }] : []));
}

/** Lists the events that have a timestamp, and groups the times without a UTC offset by section. */
function dateEvents(
  logs: readonly ParsedLog[],
  dateResolver: ReturnType<typeof resolveAmbiguousDates>,
) {
  const datedEvents: DatedEvent[] = [];
  const clocks = new Map<LogSection, TimestampsWithoutUtcOffset>();
  for (const [index, { name, events, sections }] of logs.entries()) {
    const toMs = (time: UnresolvedLogTimestamp): number =>
      dateResolver.dayOf(index, time) + time.msOfDay;
    const logEvents = events.flatMap((event) => {
      const section = sections[event.section ?? -1];
      if (!event.time || !section) return [];
      const written = toMs(event.time);
      const impliedOffset = event.utcTime && offsetBetween(written, toMs(event.utcTime));
      return [{ event, section, written, offset: event.time.offset ?? impliedOffset }];
    });
    for (const event of logEvents) datedEvents.push(event);
    const bySection = Map.groupBy(logEvents, ({ section }) => section);
    const usedSections = sections.filter(
      (section) => bySection.has(section) || section.serverOffset !== undefined,
    );
    for (const [sectionIndex, section] of usedSections.entries()) {
      clocks.set(section, {
        key: `offset ${name} ${sectionIndex}`,
        label: labelOf(section, usedSections),
        section,
        times: (bySection.get(section) ?? []).flatMap((event) =>
          event.offset === undefined ? [event.written] : [],
        ),
        statedAt: section.statedAt && toMs(section.statedAt),
      });
    }
  }
  return { datedEvents, clocks };
}

/** Merges the events of several logs in chronological order, and states how times were read. */
export function buildTimeline(
  logs: readonly ParsedLog[],
  overrides: DateAndTimeZoneOverrides,
): Timeline {
  const dateResolver = resolveAmbiguousDates(logs, overrides);
  const { datedEvents, clocks } = dateEvents(logs, dateResolver);
  const timesWithOffset = {
    instants: datedEvents.flatMap(({ written, offset }) =>
      offset === undefined ? [] : [written - offset * MS_PER_MINUTE],
    ),
    localOffset: datedEvents.find(({ offset }) => offset)?.offset,
  };
  const zones = resolveTimeZones([...clocks.values()], timesWithOffset, overrides);
  const entries = datedEvents
    .map(({ event, section, written, offset: entryOffset }): TimelineEntry => {
      const clock = clocks.get(section);
      const offset = entryOffset ?? (clock && zones.offsets.get(clock));
      const { evidence, names, requester, causes, quote, time, computer } = event;
      return {
        evidence,
        names,
        ...(requester !== undefined && { requester }),
        ...(causes && { causes }),
        ...(quote !== undefined && { quote }),
        at:
          offset === undefined
            ? written
            : written + ((zones.shownOffset ?? 0) - offset) * MS_PER_MINUTE,
        zone: offset === undefined ? 'unknown' : zones.shownOffset ? 'local' : 'utc',
        hasSeconds: time?.hasSeconds ?? true,
        loggedBy: (computer || section.computer)?.replace(/^(\d*[a-z][\w-]*)\..*/i, '$1'),
        file: section.file,
      };
    })
    .sort((a, b) => a.at - b.at);
  const offset = zones.shownOffset;
  const notes = [
    ...dateResolver.notes,
    ...zones.notes,
    ...describeTimeline(logs, datedEvents, { entries, offset }),
  ];
  return {
    entries,
    offset,
    hasYears: dateResolver.hasYears,
    notes: entries.length > 0 ? notes : [],
  };
}

/**
 * True if the time between two entries is meaningful: the timeline has a known time zone, or both
 * entries have the same `zone`.
 */
export const haveComparableTimestamps = (
  a: TimelineEntry,
  b: TimelineEntry,
  { offset }: Timeline,
): boolean => offset !== undefined || a.zone === b.zone;
