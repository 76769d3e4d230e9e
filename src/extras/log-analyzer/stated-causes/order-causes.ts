import type { LogEntryEvidence } from '../evidence/entry-evidence.ts';
import type { Incident } from '../incidents.ts';
import type { PlannedShutdownAnalysis } from '../planned-shutdowns.ts';
import { compareBySortKeys } from '../rank-causes.ts';
import { formatEntryDateAndTime } from '../time/event-times.ts';
import { MS_PER_MINUTE } from '../time/format.ts';
import { haveComparableTimestamps, type Timeline, type TimelineEntry } from '../time/timeline.ts';
import { STATED_CAUSES } from './all-causes.ts';
import type { CauseMatch } from './match-causes.ts';
import { LEVELS, type StatedCause } from './stated-cause.ts';

/** A cause that the log states, with the entry that states it. */
export interface StatedFinding {
  readonly slug: string;
  readonly cause: StatedCause;
  readonly quote: string;
  readonly time: string | undefined;
  /** False for an effect, a warning, or a fault whose time does not fit the outage. */
  readonly isCause: boolean;
  readonly isCommandOutput: boolean;
}

/** The evidence that a node left the cluster. Faults that start afterwards are its effects. */
const NODE_LOSS_EVIDENCE = ['1135', '1177', '41092'];
const OUTAGE_EVIDENCE = [...NODE_LOSS_EVIDENCE, '1069', '19407', 'health-silent'];
const MAX_DELAY_MS = 15 * MS_PER_MINUTE;
const CLOCK_TOLERANCE_MS = 5_000;
/** Matches a line that gives only an error number or event ID, before the line with the message. */
const NUMBER_ONLY = /^.{0,60}\d\W*$/;

/** Returns the first entry of each series of entries that have some of the given evidence. */
function findSeriesStarts(incident: Incident, evidenceKeys: readonly string[]): TimelineEntry[] {
  const starts: TimelineEntry[] = [];
  for (const entry of incident) {
    const startsNewSeries = entry.at - (starts.at(-1)?.at ?? -Infinity) > MAX_DELAY_MS;
    if (startsNewSeries && entry.evidence.some((evidenceKey) => evidenceKeys.includes(evidenceKey)))
      starts.push(entry);
  }
  return starts;
}

/**
 * True if the node that logged an entry was removed from the cluster earlier, and logged nothing
 * until shortly before the entry. A node logs a crash when it starts again, which can be hours later.
 */
function isLoggedOnReturn(entry: TimelineEntry, incident: Incident): boolean {
  const isNode = (name?: string): boolean => name?.toLowerCase() === entry.loggedBy?.toLowerCase();
  const removal = incident.findLast(
    ({ at, evidence, names }) => at <= entry.at && evidence.includes('1135') && names.some(isNode),
  );
  return (
    removal !== undefined &&
    !incident.some(
      ({ at, loggedBy }) =>
        at >= removal.at - CLOCK_TOLERANCE_MS && at < entry.at - MAX_DELAY_MS && isNode(loggedBy),
    )
  );
}

/**
 * Returns the first removal of each node, because each can have its own cause. Removals that a
 * removed node logs are left out, because they are its view of the same outage.
 */
function findNodeRemovals(incident: Incident): TimelineEntry[] {
  const removals = new Map<string | undefined, TimelineEntry>();
  for (const entry of incident) {
    const node = entry.names[0]?.toLowerCase();
    if (!entry.evidence.includes('1135') || node === undefined || removals.has(node)) continue;
    if (!removals.has(entry.loggedBy?.toLowerCase())) removals.set(node, entry);
  }
  return [...removals.values()];
}

/** Returns a test of whether an entry was logged at a time at which it can explain an outage. */
function createTimeCheck(incident: Incident, expectedErrors: Incident, timeline: Timeline) {
  const outages = [...findSeriesStarts(incident, OUTAGE_EVIDENCE), ...findNodeRemovals(incident)];
  // A fault at any time after a requested stop can be the reason that the service stays down.
  const [plannedOutage] = findSeriesStarts(expectedErrors, OUTAGE_EVIDENCE);
  const isLongBeforePlannedOutage = (entry: TimelineEntry): boolean =>
    plannedOutage !== undefined &&
    haveComparableTimestamps(entry, plannedOutage, timeline) &&
    entry.at < plannedOutage.at - MAX_DELAY_MS;
  return (entry: TimelineEntry, { isLoggedAfterRestart }: StatedCause): boolean =>
    (outages.length === 0 && !isLongBeforePlannedOutage(entry)) ||
    outages.some((outage) => {
      const mustPrecedeOutage =
        !isLoggedAfterRestart &&
        outage.evidence.some((evidenceKey) => NODE_LOSS_EVIDENCE.includes(evidenceKey));
      const delay = entry.at - outage.at;
      return (
        !haveComparableTimestamps(entry, outage, timeline) ||
        (delay >= -MAX_DELAY_MS && delay <= (mustPrecedeOutage ? CLOCK_TOLERANCE_MS : MAX_DELAY_MS))
      );
    }) ||
    (isLoggedAfterRestart === true && isLoggedOnReturn(entry, incident));
}

const reportsNoProblem = (slug: string): boolean =>
  ['reading', 'listing'].includes(STATED_CAUSES[slug]?.level ?? '');

function titleOf(cause: StatedCause, { title, queueLength }: CauseMatch): string {
  const withQueue = queueLength && cause.titleWithQueue?.(queueLength.toLocaleString('en-GB'));
  return title || withQueue || cause.title;
}

/** Moves each finding behind the last of the findings that it yields to. */
function putUrgentFirst(findings: readonly StatedFinding[]): StatedFinding[] {
  return findings
    .map((finding, index) => {
      const urgent = findings.findLastIndex(({ slug }) => finding.cause.yieldsTo?.includes(slug));
      return { finding, order: urgent > index ? [urgent, 1] : [index, 0] };
    })
    .sort(compareBySortKeys)
    .map(({ finding }) => finding);
}

/**
 * Lists the causes that the entries state, with a root cause before its consequences. Beside a
 * problem, the results that are not faults are listed apart, as `otherStates`.
 */
export function orderStatedCauses(
  { unexplained: incident, expectedErrors }: PlannedShutdownAnalysis,
  untimed: readonly LogEntryEvidence[],
  timeline: Timeline,
): { statedCauses: StatedFinding[]; otherStates: StatedFinding[] } {
  const fitsOutage = createTimeCheck(incident, expectedErrors, timeline);
  const matchesBySlug = Map.groupBy(
    [
      ...incident.flatMap((entry) => (entry.causes ?? []).map((match) => ({ ...match, entry }))),
      ...untimed.flatMap(({ causes = [] }) =>
        causes.map((cause) => ({ ...cause, entry: undefined })),
      ),
    ],
    ({ slug }) => slug,
  );
  const showsNoProblem =
    [...matchesBySlug.keys()].every(reportsNoProblem) &&
    [...incident, ...untimed].every(({ evidence }) => evidence.length === 0);
  const byLevel = Object.entries(STATED_CAUSES)
    .flatMap(([slug, cause]) => {
      const causeMatches = (matchesBySlug.get(slug) ?? []).toSorted(
        (a, b) => (b.queueLength ?? 0) - (a.queueLength ?? 0),
      );
      const fitting = causeMatches.filter(({ entry }) => !entry || fitsOutage(entry, cause));
      const candidates = fitting.length > 0 ? fitting : causeMatches;
      const match =
        candidates.find(({ isCommandOutput }) => isCommandOutput) ??
        candidates.find(({ quote }) => !NUMBER_ONLY.test(quote)) ??
        candidates[0];
      if (!match) return [];
      const level = fitting.length > 0 ? LEVELS.indexOf(cause.level) : LEVELS.length;
      const time = match.entry && formatEntryDateAndTime(match.entry, timeline);
      const isCause = level < LEVELS.indexOf('effect');
      return [
        {
          slug,
          cause: { ...cause, title: titleOf(cause, match) },
          quote: match.quote,
          time,
          isCause,
          isCommandOutput: match.isCommandOutput === true,
          order: [level],
        },
      ];
    })
    .sort(compareBySortKeys);
  if (showsNoProblem) return { statedCauses: byLevel, otherStates: [] };
  return {
    statedCauses: putUrgentFirst(byLevel.filter(({ slug }) => !reportsNoProblem(slug))),
    otherStates: byLevel.filter(
      ({ cause: { level }, isCommandOutput }) =>
        level === 'reading' || (level === 'listing' && isCommandOutput),
    ),
  };
}
