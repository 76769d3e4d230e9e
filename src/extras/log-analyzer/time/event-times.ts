import type { LogEvidenceKey } from '../evidence-keys.ts';
import { MS_PER_DAY, formatTimeOfDay, formatDate } from './format.ts';
import type { Timeline, TimelineEntry } from './timeline.ts';

const MAX_ENTRIES_SHOWN = 4;

/** Formats the time of an entry. `UTC` is added unless the time is local or as written. */
export const formatEntryTime = ({ at, hasSeconds, zone }: TimelineEntry): string =>
  formatTimeOfDay(at, hasSeconds) + (zone === 'utc' ? ' UTC' : '');

export const formatEntryDateAndTime = (entry: TimelineEntry, { hasYears }: Timeline): string =>
  `${formatDate(entry.at, hasYears)}, ${formatEntryTime(entry)}`;

/** Names what an entry is about and who logged it, in the form `N2 (logged by N1)`. */
export const describeAffectedAndLoggingNode = ({ names, loggedBy }: TimelineEntry): string =>
  `${names.join(', ')}${loggedBy === undefined ? '' : ` (logged by ${loggedBy})`}`.trim();

/** Leaves out repeats. An event's ID and its message are often two entries in the same second. */
export function withoutDuplicateEntries(entries: readonly TimelineEntry[]): TimelineEntry[] {
  const groups = Map.groupBy(
    entries,
    ({ at, zone, evidence, causes, quote, loggedBy }) =>
      `${Math.floor(at / 1000)} ${zone} ${evidence[0] ?? causes?.[0]?.slug ?? quote} ${loggedBy}`,
  );
  return [...groups.values()].flatMap((group) => {
    const named = group.filter(({ names }) => names.length > 0);
    const kept = named.length > 0 ? named : group;
    return [
      ...new Map(
        kept.map((event) => [`${event.names.join()} ${event.evidence.join()}`, event]),
      ).values(),
    ];
  });
}

/** Lists an event's times and nodes, in the form `03:12:04 N2 (logged by N1)`. */
export function formatEventTimes(
  { entries, hasYears }: Timeline,
  evidenceKey: LogEvidenceKey,
): string[] {
  const first = entries[0]?.at ?? 0;
  const last = entries.at(-1)?.at ?? 0;
  const hasSeveralDays = Math.floor(first / MS_PER_DAY) !== Math.floor(last / MS_PER_DAY);
  const needsYear = hasYears && last - first > 300 * MS_PER_DAY;
  const matchingEntries = withoutDuplicateEntries(
    entries.filter(({ evidence }) => evidence.includes(evidenceKey)),
  );
  const shown = matchingEntries.slice(0, MAX_ENTRIES_SHOWN).map((entry) => {
    const date = hasSeveralDays ? `${formatDate(entry.at, needsYear)}, ` : '';
    return `${date}${formatEntryTime(entry)} ${describeAffectedAndLoggingNode(entry)}`.trim();
  });
  const hiddenCount = matchingEntries.length - shown.length;
  return [...new Set(shown), ...(hiddenCount > 0 ? [`${hiddenCount} more`] : [])];
}
