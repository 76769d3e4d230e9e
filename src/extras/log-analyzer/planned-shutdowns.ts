import type { LogEntryEvidence } from './evidence/entry-evidence.ts';
import type { Incident } from './incidents.ts';
import {
  isDiagnosticEvidence,
  PLANNED_ACTIONS_BY_EVIDENCE,
  type LogEvidenceKey,
} from './evidence-keys.ts';
import { STATED_CAUSES } from './stated-causes/all-causes.ts';
import { formatEntryDateAndTime } from './time/event-times.ts';
import { MS_PER_MINUTE } from './time/format.ts';
import { haveComparableTimestamps, type Timeline, type TimelineEntry } from './time/timeline.ts';

/** The maximum time between a shutdown request and the events that it causes. */
const MAX_SHUTDOWN_DURATION = 10 * MS_PER_MINUTE;
/** Allows for effects that are logged just before the stop, or by a node whose clock is behind. */
const CLOCK_TOLERANCE = 5_000;
const MAX_STOPS_DESCRIBED = 3;

const EFFECTS_ON_REPLICAS = ['35201', '35206', '35267'];
const EFFECTS_OF_SQL_STOP = [
  ...EFFECTS_ON_REPLICAS,
  '1069',
  'availability-group',
  'sql-server-missed',
  '19407',
  '41131',
];
const EFFECTS_OF_NODE_STOP = [
  ...EFFECTS_OF_SQL_STOP,
  '1123',
  '1126',
  '1135',
  '4113',
  '41092',
  '41144',
];
/** The cluster or an administrator may stop a service in response to these failures. */
const REASONS_TO_STOP = [...EFFECTS_OF_NODE_STOP, '1146', '1177', '1230', 'health-silent'];

const MOVES = ['manual-failover', 'manual-move', 'node-drain'];

const isFailure = ({ evidence, causes }: LogEntryEvidence): boolean =>
  causes !== undefined || evidence.some(isDiagnosticEvidence);
const isReasonToStop = ({ evidence }: LogEntryEvidence): boolean =>
  evidence.some((evidenceKey) => REASONS_TO_STOP.includes(evidenceKey));
const actionOf = ({ evidence }: LogEntryEvidence): LogEvidenceKey | undefined =>
  evidence.find((evidenceKey) => evidenceKey in PLANNED_ACTIONS_BY_EVIDENCE);
const nodeOf = (stop: TimelineEntry): string | undefined =>
  actionOf(stop) === '1063' ? (stop.names[0] ?? stop.loggedBy) : stop.loggedBy;

function effectsOf(action: LogEvidenceKey | undefined): readonly LogEvidenceKey[] {
  if (MOVES.includes(action ?? '')) return EFFECTS_ON_REPLICAS;
  return action === '17148' || action === 'sql-shutdown'
    ? EFFECTS_OF_SQL_STOP
    : EFFECTS_OF_NODE_STOP;
}

function follows(entry: TimelineEntry, stop: TimelineEntry, timeline: Timeline): boolean {
  const delay = entry.at - stop.at;
  return (
    haveComparableTimestamps(entry, stop, timeline) &&
    delay >= -CLOCK_TOLERANCE &&
    delay <= MAX_SHUTDOWN_DURATION
  );
}

function explains(stop: TimelineEntry, entry: TimelineEntry, timeline: Timeline): boolean {
  if (!follows(entry, stop, timeline)) return false;
  const effects = effectsOf(actionOf(stop));
  const node = nodeOf(stop)?.toLowerCase();
  const removed = entry.evidence.includes('1135') ? entry.names[0]?.toLowerCase() : undefined;
  // A node that shuts down loses quorum itself. On any other node, that is a failure.
  const isSameNode =
    node === undefined ? actionOf(stop) === '17147' : node === entry.loggedBy?.toLowerCase();
  // An entry with no diagnostic evidence is expected only if all its stated causes can follow a
  // stop. Any other entry is expected unless it states a cause that is more than an effect.
  const isExpected = entry.evidence.some(isDiagnosticEvidence)
    ? entry.causes?.every(({ slug }) => STATED_CAUSES[slug]?.level === 'effect') !== false
    : effects !== EFFECTS_ON_REPLICAS &&
      entry.causes?.every(({ slug }) => STATED_CAUSES[slug]?.followsStop) === true;
  return (
    isExpected &&
    (isSameNode || !entry.evidence.includes('41092')) &&
    entry.evidence
      .filter(isDiagnosticEvidence)
      .every((evidenceKey) => effects.includes(evidenceKey)) &&
    (node === undefined || removed === undefined || node === removed)
  );
}

function describeStop(stop: LogEntryEvidence, where = ''): string {
  const action = actionOf(stop) ?? '';
  const requester =
    stop.requester === undefined ? '' : ` The request was made by ${stop.requester}.`;
  return `${PLANNED_ACTIONS_BY_EVIDENCE[action]}${where}.${requester}`;
}

function describeMissingRequester(stops: readonly LogEntryEvidence[]): string[] {
  if (stops.length === 0 || stops.some(({ requester }) => requester !== undefined)) return [];
  const isShutdown = stops.some((stop) => effectsOf(actionOf(stop)) === EFFECTS_OF_NODE_STOP);
  const hint = isShutdown
    ? ' If Windows was restarted, event 1074 in the node’s System log identifies the user and the program that requested the restart.'
    : '';
  return [`These log entries do not show who requested the shutdown or failover.${hint}`];
}

/** Returns the stops that did not follow a failure, and the failures that those stops account for. */
function attributeFailures(
  stops: Incident,
  failures: Incident,
  timeline: Timeline,
): { unprompted: Incident; explained: ReadonlySet<TimelineEntry> } {
  const unprompted: TimelineEntry[] = [];
  const explained = new Set<TimelineEntry>();
  const reasons = failures.filter(isReasonToStop);
  for (const stop of stops) {
    const isPrompted = reasons.some(
      (entry) =>
        entry.at < stop.at - CLOCK_TOLERANCE &&
        !explained.has(entry) &&
        follows(stop, entry, timeline),
    );
    if (isPrompted) continue;
    unprompted.push(stop);
    for (const entry of failures)
      if (!explained.has(entry) && explains(stop, entry, timeline)) explained.add(entry);
  }
  return { unprompted, explained };
}

/** True unless the first failure that no stop accounts for is known to precede the stop. */
function mayBeFirst(stop: TimelineEntry, unexplained: Incident, timeline: Timeline): boolean {
  const failure = unexplained.find(isReasonToStop);
  return (
    !failure ||
    !haveComparableTimestamps(failure, stop, timeline) ||
    stop.at <= failure.at + CLOCK_TOLERANCE
  );
}

export interface PlannedShutdownAnalysis {
  /** Sentences that say what was stopped, when, by whom and with what effect. */
  readonly statements: readonly string[];
  /** The entries that no requested stop accounts for. */
  readonly unexplained: Incident;
  /** The entries that a requested stop accounts for. */
  readonly expectedErrors: Incident;
  readonly isFollowedByQuorumLoss: boolean;
  /** True if a stop did not follow a failure, so that it may have started the incident. */
  readonly isUnprompted: boolean;
}

/**
 * Finds the requested stops in an incident and the events that they account for.
 * @param untimed Evidence without a timestamp, which cannot be related to other events.
 */
export function analyzePlannedStopsAndMoves(
  incident: Incident,
  untimed: readonly LogEntryEvidence[],
  timeline: Timeline,
): PlannedShutdownAnalysis {
  const failures = incident.filter(isFailure);
  const stops = incident.filter((entry) => actionOf(entry) !== undefined);
  const { unprompted, explained } = attributeFailures(stops, failures, timeline);
  const unexplainedCount = failures.length - explained.size;
  const untimedStops = untimed.filter((entry) => actionOf(entry) !== undefined);
  const hasUntimedFailures = untimed.some(isFailure);
  const hasFailures = failures.length > 0 || hasUntimedFailures;
  const distinctStops = [
    ...Map.groupBy(stops, (stop) => `${actionOf(stop)} ${nodeOf(stop)} ${stop.requester}`).values(),
  ].flatMap((duplicates) => duplicates.slice(0, 1));
  const statements = [
    ...distinctStops.slice(0, MAX_STOPS_DESCRIBED).map((stop) => {
      const node = nodeOf(stop) === undefined ? '' : ` on ${nodeOf(stop)}`;
      return describeStop(stop, `${node} (${formatEntryDateAndTime(stop, timeline)})`);
    }),
    ...(stops.length > 0 ? [] : untimedStops.slice(0, 1).map((stop) => describeStop(stop))),
    ...describeMissingRequester([...stops, ...untimedStops]),
  ];
  if (explained.size > 0) {
    statements.push(
      'A deliberate shutdown or failover normally logs some errors. The log analyser ignores these expected errors if they occur within ten minutes of the shutdown or failover.',
    );
  }
  if (stops.length > 0 && unexplainedCount > 0) {
    const canCompare = failures.every((failure) =>
      stops.every((stop) => haveComparableTimestamps(failure, stop, timeline)),
    );
    statements.push(
      canCompare
        ? 'The log also contains errors that may be unrelated to the deliberate shutdown or failover.'
        : 'The logs show both errors and a deliberate shutdown or failover. The log analyser cannot tell whether the errors came first, because the time zones of the logs are unknown.',
    );
  } else if (stops.length === 0 ? untimedStops.length > 0 && hasFailures : hasUntimedFailures) {
    statements.push(
      'The log shows errors and a deliberate shutdown or failover. Some entries have no timestamp, so the log analyser cannot tell whether the errors are related to the shutdown or failover.',
    );
  }
  const unexplained = incident.filter((entry) => !explained.has(entry));
  return {
    statements,
    unexplained,
    expectedErrors: incident.filter((entry) => explained.has(entry)),
    isUnprompted:
      unprompted.some((stop) => mayBeFirst(stop, unexplained, timeline)) || untimedStops.length > 0,
    isFollowedByQuorumLoss: failures.some(
      (entry) =>
        entry.evidence.includes('1177') &&
        unprompted.some((stop) => follows(entry, stop, timeline)),
    ),
  };
}
