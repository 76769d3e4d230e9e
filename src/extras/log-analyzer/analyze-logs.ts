import { chooseFollowUpQuestion, type FollowUpQuestion } from './follow-up-question.ts';
import {
  nodesRemovedEachOther,
  splitIntoIncidents,
  witnessFailedBeforeQuorumLoss,
  type Incident,
} from './incidents.ts';
import type { LogEntryEvidence } from './evidence/entry-evidence.ts';
import { analyzePlannedStopsAndMoves, type PlannedShutdownAnalysis } from './planned-shutdowns.ts';
import {
  matchesOnlyGenericEvents,
  rankCauses,
  type KnownFailureCause,
  type RankedCause,
} from './rank-causes.ts';
import type { ParsedLog } from './reading/log-reader.ts';
import type { UnexplainedErrors } from './reading/unexplained-errors.ts';
import {
  identifiesWhatFailed,
  isDiagnosticEvidence,
  isEventId,
  describeEvidenceList,
  type LogEvidenceKey,
} from './evidence-keys.ts';
import { STATED_CAUSES } from './stated-causes/all-causes.ts';
import { causesWithNumber } from './stated-causes/match-causes.ts';
import { orderStatedCauses, type StatedFinding } from './stated-causes/order-causes.ts';
import type { DateAndTimeZoneOverrides } from './time/explain-inferences.ts';
import { buildTimeline, type Timeline } from './time/timeline.ts';
import { findUnreadOutput, type UnreadOutput } from './unread-output.ts';

/** The causes and event IDs that the page documents. */
export interface KnownCausesAndEventIds<Cause extends KnownFailureCause> {
  readonly causes: readonly Cause[];
  /** Returns the meaning of an event ID, or undefined if it is not in the table. */
  readonly meaning: (evidenceKey: LogEvidenceKey) => string | undefined;
  readonly usualCauses: (evidenceKey: LogEvidenceKey) => readonly string[];
}

/** The reader's answers and settings, which supplement the logs. */
export interface UserAnswersAndSettings {
  /** The events that the reader has confirmed in follow-up questions. */
  readonly confirmed?: readonly LogEvidenceKey[];
  /** The events that the reader has ruled out. */
  readonly ruledOut?: readonly LogEvidenceKey[];
  readonly timeSettings?: DateAndTimeZoneOverrides;
  /** The index of the incident to diagnose. */
  readonly incidentIndex?: number | undefined;
}

export interface LogAnalysis<Cause extends KnownFailureCause> {
  /** The recognised event IDs in time order. Those without a timestamp come last. */
  readonly eventIds: readonly LogEvidenceKey[];
  /** The event IDs that were recognised from a message and are not in the logs. */
  readonly inferredIds: readonly LogEvidenceKey[];
  readonly timeline: Timeline;
  readonly incidents: readonly Incident[];
  /** The index of the incident that `rankedCauses` and `plannedStops` are about. */
  readonly incidentIndex: number;
  readonly plannedStops: readonly string[];
  /** True if the reader typed numbers or a short phrase instead of providing a log. */
  readonly isLookup: boolean;
  /** The causes that the log states outright, with a root cause before its consequences. */
  readonly statedCauses: readonly StatedFinding[];
  /** The results that are not faults, if the logs also show a problem. */
  readonly otherStates: readonly StatedFinding[];
  /** True if a requested stop may have started the incident and the log states no root cause. */
  readonly isStopFirst: boolean;
  readonly rankedCauses: readonly RankedCause<Cause>[];
  /** True if one possible cause stands out, and the log states nothing but its effects. */
  readonly isRankingFirst: boolean;
  /** A warning that is set if the log does not clearly favour the top-ranked cause. */
  readonly rankingCaveat: string | undefined;
  /** Messages shown above the list of possible causes, such as a warning about unknown event IDs. */
  readonly notes: readonly string[];
  readonly unreadOutput: UnreadOutput | undefined;
  /** The unrecognised errors in all logs, except one that a note already quotes. */
  readonly unexplainedErrors: UnexplainedErrors;
  /** The indices of the product messages in the logs. */
  readonly productMessages: readonly number[];
  /** True if the log comes from another product and has no message that the site knows. */
  readonly isFromOtherProduct: boolean;
  readonly question?: FollowUpQuestion | undefined;
}

const QUORUM_LOST_ID = '1177';
const evidenceOf = (
  entries: readonly { evidence: readonly LogEvidenceKey[] }[],
): LogEvidenceKey[] => [...new Set(entries.flatMap(({ evidence }) => evidence))];

/** True if an entry states a cause that is more than an effect or a warning. */
const statesCause = ({ causes = [] }: LogEntryEvidence): boolean =>
  causes.some(({ slug }) => ['root', 'failure'].includes(STATED_CAUSES[slug]?.level ?? ''));

/** Returns the latest incident with evidence for a cause, or else the latest incident. */
function chooseIncident(
  incidents: readonly Incident[],
  hasCause: (evidenceKey: LogEvidenceKey) => boolean,
): number {
  const index = incidents.findLastIndex(
    (incident) =>
      incident.some(statesCause) ||
      evidenceOf(incident).some(
        (evidenceKey) => isDiagnosticEvidence(evidenceKey) && hasCause(evidenceKey),
      ),
  );
  return index < 0 ? incidents.length - 1 : index;
}

/** Returns the event IDs of the entries in which nothing at all is recognised. */
function listUnknownIds(
  evidence: readonly LogEvidenceKey[],
  entries: readonly LogEntryEvidence[],
  isKnown: (evidenceKey: LogEvidenceKey) => boolean,
): LogEvidenceKey[] {
  const recognised = evidenceOf(
    entries.filter(
      (entry) => entry.causes ?? entry.evidence.some((evidenceKey) => !isEventId(evidenceKey)),
    ),
  );
  return evidence.filter(
    (evidenceKey) =>
      isEventId(evidenceKey) && !isKnown(evidenceKey) && !recognised.includes(evidenceKey),
  );
}

/**
 * Returns the simulated causes that illustrate a stated cause. If the log also shows a loss of
 * quorum, the causes that explain it come first, starting with the best match.
 */
function simulatedCausesFor<Cause extends KnownFailureCause>(
  ranked: readonly RankedCause<Cause>[],
  { symptom, symptomsOnQuorumLoss = [] }: StatedFinding['cause'],
): RankedCause<Cause>[] {
  const withSlug = (slug: string | undefined): RankedCause<Cause>[] =>
    ranked.filter(({ cause }) => cause.slug === slug);
  const onQuorumLoss = symptomsOnQuorumLoss
    .flatMap(withSlug)
    .filter(({ matchedEvidence }) => matchedEvidence.includes(QUORUM_LOST_ID))
    .toSorted((a, b) => b.matchedEvidence.length - a.matchedEvidence.length);
  return [...onQuorumLoss, ...withSlug(symptom)];
}

/**
 * Removes the simulated causes that the log does not support. If the log states a cause, keeps only
 * the simulations of that cause. Otherwise, drops causes that match only generic events. Event 1135
 * (node removed) counts as generic if the log has an unrecognised error or event ID. If the type of
 * a failed resource is the only clue, keeps the causes in which that type fails.
 */
function keepSupported<Cause extends KnownFailureCause>(
  ranked: readonly RankedCause<Cause>[],
  stated: readonly StatedFinding[],
  hasUnexplained: boolean,
): RankedCause<Cause>[] {
  const leading = stated.find(({ isCause }) => isCause);
  if (leading) return simulatedCausesFor(ranked, leading.cause);
  const specific = ranked.filter(
    (match) => !matchesOnlyGenericEvents(match, hasUnexplained ? ['1135'] : []),
  );
  if (specific.length > 0 || stated.length > 0 || hasUnexplained) return specific;
  return ranked.filter(({ matchedEvidence }) => matchedEvidence.some(identifiesWhatFailed));
}

/** Returns the evidence that only several entries together provide. */
const deriveEvidence = (stops: PlannedShutdownAnalysis, timeline: Timeline): LogEvidenceKey[] => [
  ...(nodesRemovedEachOther(stops.unexplained) ? ['split'] : []),
  ...(stops.isFollowedByQuorumLoss ? ['stop-then-quorum-loss'] : []),
  ...(witnessFailedBeforeQuorumLoss(stops.unexplained, timeline)
    ? ['witness-then-quorum-loss']
    : []),
];

/** Returns the event IDs that neither the logs nor the reader's answers contain. */
function listInferredIds(
  evidence: readonly LogEvidenceKey[],
  logs: readonly ParsedLog[],
  confirmed: readonly LogEvidenceKey[],
): LogEvidenceKey[] {
  const written = new Set([...logs.flatMap(({ writtenIds }) => writtenIds), ...confirmed]);
  return evidence.filter((evidenceKey) => isEventId(evidenceKey) && !written.has(evidenceKey));
}

const describeUnrecognised = (error: string): string =>
  `The following error is not recognised, but it may indicate the cause: “${error}”`;

function describeUnsimulated(unsimulated: string, hasCauses: boolean): string {
  const effect = hasCauses ? ', so the actual cause might be missing from this list' : '';
  return `The simulations on this page do not cover ${unsimulated}${effect}.`;
}

const describeInconclusive = (eventCount: number): string =>
  `${eventCount > 1 ? 'These events alone do' : 'This event alone does'} not identify the root cause. Look for earlier events in your logs.`;

function describeWeakRanking(
  [best, next]: readonly RankedCause[],
  hasStatedCause: boolean,
): string | undefined {
  if (!hasStatedCause && best && matchesOnlyGenericEvents(best)) {
    return 'These events show that a resource failed, but not why. The list below might not include the actual cause, so check the log for earlier events.';
  }
  return best && next && best.matchedEvidence.join() === next.matchedEvidence.join()
    ? 'The log matches more than one possible cause. To narrow down the list, follow the steps under “How to confirm” for each cause.'
    : undefined;
}

const isEffectOf = (ranked: RankedCause, { cause, isCommandOutput }: StatedFinding): boolean =>
  cause.level === 'effect' &&
  !isCommandOutput &&
  ranked.matchedEvidence.some((evidenceKey) => cause.evidenceKeys?.includes(evidenceKey));

function explainsAllFindings(
  ranked: readonly RankedCause[],
  stated: readonly StatedFinding[],
): boolean {
  const [best] = ranked;
  if (!best || describeWeakRanking(ranked, false) !== undefined) return false;
  return stated.every((finding) => isEffectOf(best, finding));
}

/** Returns false for a typed phrase, which is a search and is not expected to contain an event. */
function describeNoEvents(logs: readonly ParsedLog[]): string | false {
  if (logs.every(({ isPhrase }) => isPhrase)) return false;
  return logs.some(({ isAboutClusters }) => isAboutClusters)
    ? 'The text appears to come from a cluster, SQL Server or Exchange, but the log analyser did not recognise any events in it.'
    : 'The text contains no event ID or error number that the log analyser recognises, such as 1135 or 19407.';
}

/** Returns the causes stated by typed numbers that neither the table nor their message explains. */
function lookUpTypedNumbers(
  { isTyped, writtenIds, events }: ParsedLog,
  isKnown: (evidenceKey: LogEvidenceKey) => boolean,
): LogEntryEvidence[] {
  if (!isTyped || events.some(({ causes }) => causes)) return [];
  return writtenIds
    .filter((id) => !isKnown(id))
    .map((id) => ({ evidence: [id], names: [], causes: causesWithNumber(id) }))
    .filter(({ causes }) => causes.length > 0);
}

/** Returns the first unrecognised error that the timeline does not place outside the incident. */
function findUnrecognisedError(
  logs: readonly ParsedLog[],
  {
    timeline,
    incidents,
    incidentIndex,
  }: Pick<LogAnalysis<KnownFailureCause>, 'timeline' | 'incidents' | 'incidentIndex'>,
): string | undefined {
  const incident = incidents[incidentIndex] ?? timeline.entries;
  return logs
    .flatMap(({ unrecognisedError }) => unrecognisedError ?? [])
    .find(
      (error) =>
        incident.some(({ quote }) => quote === error) ||
        !timeline.entries.some(({ quote }) => quote === error),
    );
}

function listOtherErrors(
  logs: readonly ParsedLog[],
  quoted: string | undefined,
): UnexplainedErrors {
  const lists = logs.map(({ unexplainedErrors }) => unexplainedErrors);
  return {
    listed: lists.flatMap(({ listed }) => listed).filter(({ quote }) => quote !== quoted),
    omittedCount: lists.reduce((total, { omittedCount }) => total + omittedCount, 0),
  };
}

/** Returns the evidence without a timestamp, except any that is also in a timestamped entry. */
function listUntimedEvidence(
  logs: readonly ParsedLog[],
  timed: readonly LogEvidenceKey[],
  isKnown: (evidenceKey: LogEvidenceKey) => boolean,
): LogEntryEvidence[] {
  const mentioned = logs.flatMap((log) =>
    log.mentioned.filter((evidenceKey) => log.isTyped || isKnown(evidenceKey)),
  );
  return [
    ...logs.flatMap(({ events }) => events.filter(({ time }) => !time)),
    { evidence: mentioned, names: [] },
    ...logs.flatMap((log) => lookUpTypedNumbers(log, isKnown)),
  ].map((event) => ({
    ...event,
    evidence: event.evidence.filter((evidenceKey) => !timed.includes(evidenceKey)),
  }));
}

function createEvidenceChecks({
  causes,
  meaning,
  usualCauses,
}: KnownCausesAndEventIds<KnownFailureCause>) {
  const simulatedEvidence = new Set(causes.flatMap(({ expectedEvidence }) => expectedEvidence));
  const isKnown = (evidenceKey: LogEvidenceKey): boolean =>
    meaning(evidenceKey) !== undefined || simulatedEvidence.has(evidenceKey);
  const hasCause = (evidenceKey: LogEvidenceKey): boolean =>
    simulatedEvidence.has(evidenceKey) || usualCauses(evidenceKey).length > 0;
  const isListed = (evidenceKey: LogEvidenceKey): boolean =>
    isKnown(evidenceKey) || !isEventId(evidenceKey);
  return { isKnown, hasCause, isListed };
}

/** Returns the evidence that no simulation covers. They log a failed witness only as event 1562. */
function listUnsimulated(
  evidence: readonly LogEvidenceKey[],
  { hasCause, isListed }: ReturnType<typeof createEvidenceChecks>,
  ranked: readonly RankedCause[],
): LogEvidenceKey[] {
  const coversWitness = ranked.some(({ cause }) => cause.expectedEvidence.includes('1562'));
  return evidence.filter(
    (key) => !hasCause(key) && isListed(key) && !(key === 'file-share-witness' && coversWitness),
  );
}

/** Collects the evidence for one incident from the logs and the reader's answers. */
function collectEvidence(
  logs: readonly ParsedLog[],
  { isKnown, hasCause }: ReturnType<typeof createEvidenceChecks>,
  {
    confirmed = [],
    ruledOut = [],
    timeSettings = {},
    incidentIndex: chosenIndex = -1,
  }: UserAnswersAndSettings,
) {
  const timeline = buildTimeline(logs, timeSettings);
  const incidents = splitIntoIncidents(timeline);
  const incidentIndex = incidents[chosenIndex] ? chosenIndex : chooseIncident(incidents, hasCause);
  const timed = evidenceOf(timeline.entries);
  const untimed = listUntimedEvidence(logs, timed, isKnown);
  const stops = analyzePlannedStopsAndMoves(incidents[incidentIndex] ?? [], untimed, timeline);
  const derived = deriveEvidence(stops, timeline);
  const evidence = evidenceOf([
    ...stops.unexplained,
    ...untimed,
    { evidence: [...derived, ...confirmed] },
  ]);
  const allEvidence = [...new Set([...timed, ...evidence])];
  const unconfirmedIds = [...new Set(logs.flatMap(({ doubtful }) => doubtful))].filter(
    (evidenceKey) =>
      isKnown(evidenceKey) && !allEvidence.includes(evidenceKey) && !ruledOut.includes(evidenceKey),
  );
  return {
    timeline,
    incidents,
    incidentIndex,
    untimed,
    stops,
    evidence,
    allEvidence,
    unconfirmedIds,
  };
}

/** Exchange 2007 and DAGs have different commands, so a log gets the procedures for only one of them. */
function withApplicableProcedures(
  findings: readonly StatedFinding[],
  logs: readonly ParsedLog[],
): readonly StatedFinding[] {
  const isDag = logs.some(({ isFromDag }) => isFromDag);
  return findings.map(({ cause, ...finding }) => {
    const procedures = (cause.procedures ?? []).filter(
      ({ isForDag = false }) => isForDag === isDag,
    );
    return { ...finding, cause: { ...cause, procedures } };
  });
}

/** Analyses one or more logs. It lists the causes that they state, and ranks other possible ones. */
export function analyzeLogs<Cause extends KnownFailureCause>(
  logs: readonly ParsedLog[],
  known: KnownCausesAndEventIds<Cause>,
  answers: UserAnswersAndSettings = {},
): LogAnalysis<Cause> {
  const { causes, meaning, usualCauses } = known;
  const { confirmed = [], ruledOut = [] } = answers;
  const checks = createEvidenceChecks(known);
  const { isKnown, hasCause } = checks;
  const { untimed, stops, evidence, allEvidence, unconfirmedIds, ...incidentsAndTimeline } =
    collectEvidence(logs, checks, answers);
  const { timeline } = incidentsAndTimeline;
  const productMessages = [...new Set(logs.flatMap((log) => log.productMessages))];
  const hasNoEvents = allEvidence.length + unconfirmedIds.length + productMessages.length === 0;
  const hasEntries = logs.some(({ events }) => events.length > 0);
  const isFromOtherProduct =
    hasNoEvents && !hasEntries && logs.some((log) => log.hasOtherPrograms && !log.isPhrase);
  const eventIds = allEvidence.filter((evidenceKey) => meaning(evidenceKey) !== undefined);
  const inferredIds = listInferredIds(allEvidence, logs, confirmed);
  const { statedCauses, otherStates } = orderStatedCauses(stops, untimed, timeline);
  const diagnostic = evidence.filter(isDiagnosticEvidence);
  const unreadOutput = findUnreadOutput(logs, statedCauses, diagnostic.some(hasCause));
  const unknownIds = listUnknownIds(diagnostic, [...timeline.entries, ...untimed], isKnown);
  const error = findUnrecognisedError(logs, incidentsAndTimeline);
  const isLookup = logs.every(({ isTyped }) => isTyped);
  const matching = rankCauses(causes, evidence, ruledOut, usualCauses);
  const hasUnexplained = unknownIds.length > 0 || error !== undefined;
  const rankedCauses =
    isLookup || confirmed.length > 0
      ? matching
      : keepSupported(matching, statedCauses, hasUnexplained);
  const hasStatedCause = statedCauses.some(({ isCause }) => isCause);
  const isAnswered = hasStatedCause || (statedCauses.length > 0 && rankedCauses.length === 0);
  const unsimulated = isAnswered ? [] : listUnsimulated(diagnostic, checks, rankedCauses);
  const results = [unsimulated, rankedCauses, statedCauses, stops.statements];
  const hasFindings = unreadOutput !== undefined || results.some((list) => list.length > 0);
  const suspectedError = hasStatedCause || rankedCauses.length > 0 ? undefined : error;
  const notes = [
    unknownIds.length > 0 &&
      `The log analyser does not recognise ${describeEvidenceList(unknownIds)}.`,
    suspectedError !== undefined && describeUnrecognised(suspectedError),
    unsimulated.length > 0 &&
      describeUnsimulated(describeEvidenceList(unsimulated, inferredIds), rankedCauses.length > 0),
    eventIds.length > 0 && !hasFindings && describeInconclusive(eventIds.length),
    hasNoEvents && !hasFindings && !isFromOtherProduct && describeNoEvents(logs),
  ].filter((note) => typeof note === 'string');
  const question = chooseFollowUpQuestion(
    { unconfirmedIds, evidence, ruledOut, ranked: rankedCauses },
    known,
  );
  return {
    eventIds,
    inferredIds,
    ...incidentsAndTimeline,
    plannedStops: stops.statements,
    isLookup,
    statedCauses: withApplicableProcedures(statedCauses, logs),
    otherStates,
    isStopFirst: stops.isUnprompted && !hasStatedCause,
    rankedCauses,
    isRankingFirst: !isLookup && explainsAllFindings(rankedCauses, statedCauses),
    rankingCaveat: isLookup ? undefined : describeWeakRanking(rankedCauses, hasStatedCause),
    notes,
    unreadOutput,
    unexplainedErrors: listOtherErrors(logs, suspectedError),
    productMessages,
    isFromOtherProduct,
    question: unsimulated.length > 0 || hasStatedCause ? undefined : question,
  };
}
