// Decides the time zone of each clock, from what the logs state or else from matching events.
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
  readonly asLocal: ReadonlySet<TimestampsWithoutUtcOffset>;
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
  [...new Set(times.map((at) => Math.floor(at / 1000)))].sort((one, other) => one - other);

/** Counts the local times that coincide with a different UTC time each, for every given offset. */
function countMatches(
  local: readonly number[],
  instants: readonly number[],
  offsets: readonly number[],
): { offset: number; count: number }[] {
  const [ownTime, otherTime] = [toSeconds(local), toSeconds(instants)];
  const counts = offsets.map((offset) => {
    let [count, next] = [0, 0];
    for (const second of ownTime) {
      const utc = second - offset * 60;
      while ((otherTime[next] ?? Infinity) < utc - MATCH_TOLERANCE_SECONDS) next += 1;
      if ((otherTime[next] ?? Infinity) > utc + MATCH_TOLERANCE_SECONDS) continue;
      count += 1;
      next += 1;
    }
    return { offset, count };
  });
  return counts.sort((one, other) => other.count - one.count);
}

/** Returns the offset that aligns clearly more events than any other. */
function inferOffset(
  local: readonly number[],
  instants: readonly number[],
  candidates: readonly number[],
): { offset: number; count: number } | undefined {
  const [best, next] = countMatches(local, instants, candidates);
  // Among all offsets, one match can be chance. It is enough if nothing has to be shifted.
  const needed = candidates === ALL_UTC_OFFSETS && best?.offset !== 0 ? 2 : 1;
  return best && best.count >= Math.max(needed, 2 * (next?.count ?? 0)) ? best : undefined;
}

const isUtcClusterLog = ({ section }: TimestampsWithoutUtcOffset): boolean =>
  section.format === 'cluster-log' && section.writtenIn !== 'local';
const matches = (count: number): string =>
  count === 1 ? 'one event that coincides' : `${count} events that coincide`;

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
  readonly asLocal = new Set<TimestampsWithoutUtcOffset>();
  shownOffset: number | undefined;
  readonly #clocks: readonly TimestampsWithoutUtcOffset[];
  readonly #stated: TimestampsWithUtcOffset;
  readonly #notes = new Map<TimestampsWithoutUtcOffset, TimeInterpretationNote>();

  constructor(
    clocks: readonly TimestampsWithoutUtcOffset[],
    stated: TimestampsWithUtcOffset,
    settings: DateAndTimeZoneOverrides,
  ) {
    this.#clocks = clocks;
    this.#stated = stated;
    for (const clock of clocks) this.#readStatement(clock, settings[clock.key]);
    this.shownOffset ??= stated.localOffset;
    const open = (): TimestampsWithoutUtcOffset[] =>
      clocks.filter((one) => !this.offsets.has(one) && one.times.length > 0);
    const headerless = open().filter(isUtcClusterLog);
    for (const clock of headerless) this.#placeHeaderlessClusterLog(clock);
    for (const clock of open()) this.#infer(clock);
    for (const clock of headerless) this.#describeHeaderlessClusterLog(clock);
    const unknown = open().filter((clock) => !this.asLocal.has(clock));
    for (const clock of unknown) this.#useClusterLogHeader(clock);
    for (const clock of unknown) if (!this.offsets.has(clock)) this.#describeUnknown(clock);
  }

  /** The notes in the order of the logs, so that a selector stays in place when it is changed. */
  get notes(): TimeInterpretationNote[] {
    return this.#clocks.flatMap((clock) => this.#notes.get(clock) ?? []);
  }

  #note(clock: TimestampsWithoutUtcOffset, text: string, isWarning = false): void {
    const setting = { kind: 'offset', key: clock.key } as const;
    this.#notes.set(clock, { text: `Times in ${clock.label} ${text}`, isWarning, setting });
  }

  #setLocal(clock: TimestampsWithoutUtcOffset, offset: number, reason: string): void {
    this.offsets.set(clock, offset);
    // A log without events matters only if it gives the timeline its time zone.
    if (clock.times.length === 0 && this.shownOffset !== undefined) return;
    this.shownOffset ??= offset;
    this.#note(clock, `are in ${formatUtcOffset(offset)}, ${reason}.`);
  }

  #instants(): number[] {
    const known = [...this.offsets].flatMap(([{ times }, offset]) =>
      times.map((at) => at - offset * MS_PER_MINUTE),
    );
    return [...this.#stated.instants, ...known];
  }

  #readStatement(clock: TimestampsWithoutUtcOffset, chosen: number | undefined): void {
    const [offset, ...others] = possibleOffsets(clock, clock.times);
    if (chosen === 0 || (chosen === undefined && clock.section.writtenIn === 'utc')) {
      this.offsets.set(clock, 0);
      this.#note(clock, `are in UTC, as ${chosen === 0 ? 'you selected' : 'its header states'}.`);
    } else if (chosen !== undefined) this.#setLocal(clock, chosen, 'as you selected');
    else if (offset !== undefined && others.length === 0 && !isUtcClusterLog(clock)) {
      const where = clock.section.format === 'cluster-log' ? 'header' : '“UTC adjustment” entry';
      this.#setLocal(clock, offset, `as its ${where} states`);
    }
  }

  /** A cluster log is in UTC by default, but -UseLocalTime leaves no trace in an excerpt. */
  #placeHeaderlessClusterLog(clock: TimestampsWithoutUtcOffset): void {
    const local = this.shownOffset;
    const found = local ? inferOffset(clock.times, this.#instants(), [0, local]) : undefined;
    if (found?.offset) {
      const reason = `as inferred from ${matches(found.count)} with the other logs. The cluster log was probably generated with the -UseLocalTime parameter`;
      this.#setLocal(clock, found.offset, reason);
    } else this.offsets.set(clock, 0);
  }

  #infer(clock: TimestampsWithoutUtcOffset): void {
    const possible = possibleOffsets(clock, clock.times);
    const candidates = possible.length > 0 ? possible : ALL_UTC_OFFSETS;
    const found = inferOffset(clock.times, this.#instants(), candidates);
    if (!found) return;
    const assumed = [...this.offsets.keys()].filter(
      (other) => isUtcClusterLog(other) && !other.section.writtenIn,
    );
    const hasOnlyAssumed = assumed.length === this.offsets.size && !this.#stated.instants.length;
    if (found.offset === 0 && hasOnlyAssumed) {
      for (const other of assumed) this.asLocal.add(other);
      for (const other of assumed) this.offsets.delete(other);
      return;
    }
    const reason = `as inferred from ${matches(found.count)} with the other logs at that offset`;
    this.#setLocal(clock, found.offset, reason);
  }

  #describeHeaderlessClusterLog(clock: TimestampsWithoutUtcOffset): void {
    if (this.asLocal.has(clock)) {
      const text =
        'coincide with the other logs and are shown as written. Either the cluster log was generated with the -UseLocalTime parameter, or the server uses UTC.';
      this.#note(clock, text);
    } else if (this.offsets.get(clock) === 0) {
      const text =
        'are assumed to be in UTC, which is the default. The header is missing, so this page cannot tell whether the log was generated with the -UseLocalTime parameter.';
      this.#note(clock, text);
    }
  }

  /** The header of a cluster log also states the time zone of the server's other logs. */
  #useClusterLogHeader(clock: TimestampsWithoutUtcOffset): void {
    if (clock.section.serverOffset !== undefined) return;
    const headers = this.#clocks.filter(({ section }) => section.format === 'cluster-log');
    const [offset, ...others] = new Set(
      headers.flatMap((one) => possibleOffsets(one, clock.times)),
    );
    if (offset === undefined || others.length > 0) return;
    this.offsets.set(clock, offset);
    this.shownOffset ??= offset;
    const text = `are assumed to be in ${formatUtcOffset(offset)}, which is the node’s time zone according to the cluster log’s header.`;
    this.#note(clock, text);
  }

  #describeUnknown(clock: TimestampsWithoutUtcOffset): void {
    const possible = possibleOffsets(clock, clock.times).map(formatUtcOffset);
    const why =
      possible.length > 0
        ? `The log’s time zone is ${possible[0]}, but daylight saving time may have changed the offset to ${possible[1]}`
        : 'The log does not state its time zone';
    const others = this.#clocks.filter((other) => other !== clock && other.times.length > 0);
    const hasUtc = this.#instants().length > 0;
    let effect = '';
    if (hasUtc && this.shownOffset === undefined) {
      effect = ', so these entries cannot be reliably ordered relative to the UTC entries';
    } else if (hasUtc) {
      effect = `, so the order of the timeline is correct only if these times are in ${formatUtcOffset(this.shownOffset ?? 0)}`;
    } else if (others.some((other) => !this.asLocal.has(other))) {
      effect =
        ', so the order of the timeline is correct only if all the logs use the same time zone';
    }
    this.#note(clock, `are shown as written. ${why}${effect}.`, hasUtc);
  }
}

export function resolveTimeZones(
  clocks: readonly TimestampsWithoutUtcOffset[],
  stated: TimestampsWithUtcOffset,
  settings: DateAndTimeZoneOverrides,
): ResolvedTimeZones {
  return new TimeZoneResolver(clocks, stated, settings);
}
