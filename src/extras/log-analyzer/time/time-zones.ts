// Determines the time zone of each clock: the timestamps in one log section that have no UTC
// offset. The zone comes from what the logs state, or else from events that coincide across logs.
import type { LogSection } from '../reading/log-sections.ts';
import { possibleDaylightSavingOffsets } from './daylight-saving.ts';
import { formatUtcOffset, MS_PER_MINUTE } from './format.ts';
import type { TimeInterpretationNote, DateAndTimeZoneOverrides } from './explain-inferences.ts';

/** The events of one section of a log whose timestamps state no offset. */
export interface TimestampsWithoutUtcOffset {
  readonly key: string;
  /** The name of these events in notes, such as "the cluster log in the pasted text". */
  readonly label: string;
  readonly section: LogSection;
  /** The times as written, in milliseconds and read as if they were UTC. */
  readonly times: readonly number[];
  /** The time, as written, at which the section's stated offset was correct. */
  readonly statedAt: number | undefined;
}

export interface ResolvedTimeZones {
  /** Each clock's offset from UTC in minutes. A clock with an unknown offset is missing. */
  readonly offsets: ReadonlyMap<TimestampsWithoutUtcOffset, number>;
  /** The offset in which the timeline is shown. Undefined if no local time zone is known. */
  readonly shownOffset: number | undefined;
  /** Cluster logs that may be in UTC or in local time, but that agree with the local logs. */
  readonly clocksShownAsWritten: ReadonlySet<TimestampsWithoutUtcOffset>;
  readonly notes: readonly TimeInterpretationNote[];
}

/** Times with an offset in each timestamp: the instants in UTC, and the first local offset. */
export interface TimestampsWithUtcOffset {
  readonly instants: readonly number[];
  readonly localOffset: number | undefined;
}

/** Every offset from UTC that is in use is a multiple of 15 minutes from −12 to +14 hours. */
export const ALL_UTC_OFFSETS: readonly number[] = Array.from(
  { length: 105 },
  (_, n) => (n - 48) * 15,
);
const MATCH_TOLERANCE_SECONDS = 3;

const toSeconds = (times: readonly number[]): number[] =>
  [...new Set(times.map((at) => Math.floor(at / 1000)))].sort((a, b) => a - b);

/**
 * For each offset, counts the local times that match a UTC time. Each UTC time is matched at most
 * once. The offset with the most matches comes first.
 */
function countMatches(
  localTimes: readonly number[],
  instants: readonly number[],
  offsets: readonly number[],
): { offset: number; count: number }[] {
  const localSeconds = toSeconds(localTimes);
  const utcSeconds = toSeconds(instants);
  const counts = offsets.map((offset) => {
    let count = 0;
    let utcIndex = 0;
    for (const second of localSeconds) {
      const utc = second - offset * 60;
      while ((utcSeconds[utcIndex] ?? Infinity) < utc - MATCH_TOLERANCE_SECONDS) utcIndex += 1;
      if ((utcSeconds[utcIndex] ?? Infinity) > utc + MATCH_TOLERANCE_SECONDS) continue;
      count += 1;
      utcIndex += 1;
    }
    return { offset, count };
  });
  return counts.sort((a, b) => b.count - a.count);
}

/** Returns the offset that aligns clearly more events than any other. */
function inferOffset(
  localTimes: readonly number[],
  instants: readonly number[],
  candidates: readonly number[],
): { offset: number; count: number } | undefined {
  const [best, runnerUp] = countMatches(localTimes, instants, candidates);
  // When every offset is a candidate, one match can be a coincidence, so require two unless the
  // best offset is 0.
  const minMatches = candidates === ALL_UTC_OFFSETS && best?.offset !== 0 ? 2 : 1;
  return best && best.count >= Math.max(minMatches, 2 * (runnerUp?.count ?? 0)) ? best : undefined;
}

const mayBeUtcClusterLog = ({ section }: TimestampsWithoutUtcOffset): boolean =>
  section.format === 'cluster-log' && section.writtenIn !== 'local';
const describeMatches = (count: number): string =>
  `because this offset aligns ${count === 1 ? 'one event' : `${count} events`} with the other logs`;

/** Returns the stated offset, followed by any that daylight saving time may have changed it to. */
function possibleOffsets(
  { section, statedAt }: TimestampsWithoutUtcOffset,
  times: readonly number[],
): number[] {
  const offset = section.serverOffset;
  if (offset === undefined) return [];
  const others = times.flatMap((at) => possibleDaylightSavingOffsets(offset, statedAt ?? at, at));
  return [offset, ...new Set(others)];
}

class TimeZoneResolver {
  readonly offsets = new Map<TimestampsWithoutUtcOffset, number>();
  readonly clocksShownAsWritten = new Set<TimestampsWithoutUtcOffset>();
  shownOffset: number | undefined;
  readonly #clocks: readonly TimestampsWithoutUtcOffset[];
  readonly #timesWithOffset: TimestampsWithUtcOffset;
  readonly #notes = new Map<TimestampsWithoutUtcOffset, TimeInterpretationNote>();

  constructor(
    clocks: readonly TimestampsWithoutUtcOffset[],
    timesWithOffset: TimestampsWithUtcOffset,
    overrides: DateAndTimeZoneOverrides,
  ) {
    this.#clocks = clocks;
    this.#timesWithOffset = timesWithOffset;
    for (const clock of clocks) this.#applyStatedOffset(clock, overrides[clock.key]);
    this.shownOffset ??= timesWithOffset.localOffset;
    const unresolvedClocks = (): TimestampsWithoutUtcOffset[] =>
      clocks.filter((clock) => !this.offsets.has(clock) && clock.times.length > 0);
    const headerless = unresolvedClocks().filter(mayBeUtcClusterLog);
    for (const clock of headerless) this.#resolveHeaderlessClusterLog(clock);
    for (const clock of unresolvedClocks()) this.#inferFromMatchingEvents(clock);
    for (const clock of headerless) this.#describeHeaderlessClusterLog(clock);
    const unknown = unresolvedClocks().filter((clock) => !this.clocksShownAsWritten.has(clock));
    for (const clock of unknown) this.#useClusterLogHeader(clock);
    for (const clock of unknown) if (!this.offsets.has(clock)) this.#describeUnknown(clock);
  }

  /**
   * The notes in log order, so that a time zone selector does not move when the user changes it.
   */
  get notes(): TimeInterpretationNote[] {
    return this.#clocks.flatMap((clock) => this.#notes.get(clock) ?? []);
  }

  #setNote(clock: TimestampsWithoutUtcOffset, text: string, isWarning = false): void {
    const setting = { kind: 'offset', key: clock.key } as const;
    this.#notes.set(clock, { text: `Times in ${clock.label} ${text}`, isWarning, setting });
  }

  #setLocalOffset(
    clock: TimestampsWithoutUtcOffset,
    offset: number,
    reason: string,
    verb = 'are',
  ): void {
    this.offsets.set(clock, offset);
    // A log without events matters only if it gives the timeline its time zone.
    if (clock.times.length === 0 && this.shownOffset !== undefined) return;
    this.shownOffset ??= offset;
    this.#setNote(clock, `${verb} in ${formatUtcOffset(offset)}, ${reason}.`);
  }

  #knownUtcTimes(): number[] {
    const known = [...this.offsets].flatMap(([{ times }, offset]) =>
      times.map((at) => at - offset * MS_PER_MINUTE),
    );
    return [...this.#timesWithOffset.instants, ...known];
  }

  #applyStatedOffset(clock: TimestampsWithoutUtcOffset, override: number | undefined): void {
    const [offset, ...others] = possibleOffsets(clock, clock.times);
    if (override === 0 || (override === undefined && clock.section.writtenIn === 'utc')) {
      this.offsets.set(clock, 0);
      this.#setNote(
        clock,
        `are in UTC, ${override === 0 ? 'as you selected' : 'according to the log’s header'}.`,
      );
    } else if (override !== undefined) this.#setLocalOffset(clock, override, 'as you selected');
    else if (offset !== undefined && others.length === 0 && !mayBeUtcClusterLog(clock)) {
      const offsetSource =
        clock.section.format === 'cluster-log' ? 'header' : '“UTC adjustment” entry';
      this.#setLocalOffset(clock, offset, `according to the log’s ${offsetSource}`);
    }
  }

  /** A cluster log is in UTC by default, but -UseLocalTime leaves no trace in an excerpt. */
  #resolveHeaderlessClusterLog(clock: TimestampsWithoutUtcOffset): void {
    const localOffset = this.shownOffset;
    const inferred = localOffset
      ? inferOffset(clock.times, this.#knownUtcTimes(), [0, localOffset])
      : undefined;
    if (inferred?.offset) {
      const reason = `${describeMatches(inferred.count)}. The cluster log was probably generated with the -UseLocalTime parameter`;
      this.#setLocalOffset(clock, inferred.offset, reason, 'are assumed to be');
    } else this.offsets.set(clock, 0);
  }

  #inferFromMatchingEvents(clock: TimestampsWithoutUtcOffset): void {
    const possible = possibleOffsets(clock, clock.times);
    const candidates = possible.length > 0 ? possible : ALL_UTC_OFFSETS;
    const inferred = inferOffset(clock.times, this.#knownUtcTimes(), candidates);
    if (!inferred) return;
    const assumedUtcClocks = [...this.offsets.keys()].filter(
      (other) => mayBeUtcClusterLog(other) && !other.section.writtenIn,
    );
    const hasOnlyAssumedUtc =
      assumedUtcClocks.length === this.offsets.size && !this.#timesWithOffset.instants.length;
    if (inferred.offset === 0 && hasOnlyAssumedUtc) {
      for (const other of assumedUtcClocks) this.clocksShownAsWritten.add(other);
      for (const other of assumedUtcClocks) this.offsets.delete(other);
      return;
    }
    const reason = describeMatches(inferred.count);
    this.#setLocalOffset(clock, inferred.offset, reason, 'are assumed to be');
  }

  #describeHeaderlessClusterLog(clock: TimestampsWithoutUtcOffset): void {
    if (this.clocksShownAsWritten.has(clock)) {
      const text =
        'match the times in the other logs and are shown as written. Either the cluster log was generated with the -UseLocalTime parameter, or the server uses UTC.';
      this.#setNote(clock, text);
    } else if (this.offsets.get(clock) === 0) {
      const text =
        'are assumed to be in UTC, which is the default. The header is missing, so this page cannot tell whether the log was generated with the -UseLocalTime parameter.';
      this.#setNote(clock, text);
    }
  }

  /** The header of a cluster log also states the time zone of the server's other logs. */
  #useClusterLogHeader(clock: TimestampsWithoutUtcOffset): void {
    if (clock.section.serverOffset !== undefined) return;
    const clusterLogClocks = this.#clocks.filter(({ section }) => section.format === 'cluster-log');
    const [offset, ...others] = new Set(
      clusterLogClocks.flatMap((other) => possibleOffsets(other, clock.times)),
    );
    if (offset === undefined || others.length > 0) return;
    this.offsets.set(clock, offset);
    this.shownOffset ??= offset;
    const text = `are assumed to be in ${formatUtcOffset(offset)}, which is the node’s time zone according to the cluster log’s header.`;
    this.#setNote(clock, text);
  }

  #describeUnknown(clock: TimestampsWithoutUtcOffset): void {
    const possible = possibleOffsets(clock, clock.times).map(formatUtcOffset);
    const why =
      possible.length > 0
        ? `The log’s time zone is ${possible[0]}, but daylight saving time may have changed the offset to ${possible[1]}`
        : 'The log does not state its time zone';
    const others = this.#clocks.filter((other) => other !== clock && other.times.length > 0);
    const hasUtc = this.#knownUtcTimes().length > 0;
    let effect = '';
    if (hasUtc && this.shownOffset === undefined) {
      effect = ', so these entries cannot be reliably ordered relative to the UTC entries';
    } else if (hasUtc) {
      effect = `, so the order of the timeline is correct only if these times are in ${formatUtcOffset(this.shownOffset ?? 0)}`;
    } else if (others.some((other) => !this.clocksShownAsWritten.has(other))) {
      effect =
        ', so the order of the timeline is correct only if all the logs use the same time zone';
    }
    this.#setNote(clock, `are shown as written. ${why}${effect}.`, hasUtc);
  }
}

export function resolveTimeZones(
  clocks: readonly TimestampsWithoutUtcOffset[],
  timesWithOffset: TimestampsWithUtcOffset,
  overrides: DateAndTimeZoneOverrides,
): ResolvedTimeZones {
  return new TimeZoneResolver(clocks, timesWithOffset, overrides);
}
