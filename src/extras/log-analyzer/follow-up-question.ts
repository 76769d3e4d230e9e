import { compareBySortKeys, type KnownFailureCause, type RankedCause } from './rank-causes.ts';
import {
  GROUP_MOVED_EVENT_ID,
  isEventId,
  identifiesWhatFailed,
  describeEvidenceList,
  listFormat,
  RESOURCE_TYPE_NAMES,
  type LogEvidenceKey,
} from './evidence-keys.ts';

/**
 * Event IDs that the reader is never asked about. They are too common to help, specific to old
 * Windows versions, or logged without their number.
 */
const NEVER_ASKED = ['1069', '1126', '1009', '1122', '1123', '1209', '35206', '35267'];
const TOP_CAUSE_COUNT = 4;
const isSqlServerId = (evidenceKey: LogEvidenceKey): boolean => Number(evidenceKey) > 17_000;

/**
 * Chooses the next event ID that the reader is asked to look for in their log. It prefers:
 * 1. The event that records a resource group move.
 * 2. A SQL Server ID if only Windows IDs are known so far, and a Windows ID otherwise.
 * 3. An ID that about half of the most likely causes produce.
 * 4. An ID that many causes produce.
 * @param asked The event IDs and other evidence already known to be present or absent.
 */
function chooseFollowUpEventId(
  ranked: readonly RankedCause[],
  causes: readonly KnownFailureCause[],
  asked: readonly LogEvidenceKey[],
): LogEvidenceKey | undefined {
  const topCauses = ranked.slice(0, TOP_CAUSE_COUNT).map(({ cause }) => cause);
  const countCausesLogging = (
    evidenceKey: LogEvidenceKey,
    causesToCount: readonly KnownFailureCause[],
  ): number =>
    causesToCount.filter(({ expectedEvidence }) => expectedEvidence.includes(evidenceKey)).length;
  const orderOf = (evidenceKey: LogEvidenceKey): number[] => [
    Number(evidenceKey !== GROUP_MOVED_EVENT_ID),
    Number(isSqlServerId(evidenceKey) === asked.some(isSqlServerId)),
    Math.abs(countCausesLogging(evidenceKey, topCauses) - topCauses.length / 2),
    -countCausesLogging(evidenceKey, causes),
  ];
  return [...new Set(ranked.slice(0, TOP_CAUSE_COUNT).flatMap(({ missing }) => missing))]
    .filter(
      (evidenceKey) => isEventId(evidenceKey) && ![...asked, ...NEVER_ASKED].includes(evidenceKey),
    )
    .map((evidenceKey) => ({ eventId: evidenceKey, order: orderOf(evidenceKey) }))
    .filter(({ order: [, , distanceFromHalf = 0] }) => distanceFromHalf < topCauses.length / 2)
    .sort(compareBySortKeys)[0]?.eventId;
}

export interface FollowUpChoice {
  readonly label: string;
  readonly confirmed?: readonly LogEvidenceKey[];
  readonly ruledOut?: readonly LogEvidenceKey[];
}

export interface FollowUpQuestion {
  readonly title: string;
  readonly description?: string | undefined;
  readonly choices: readonly FollowUpChoice[];
}

interface QuestionContext {
  /** Numbers in the log that may or may not be event IDs. */
  readonly unconfirmedIds: readonly LogEvidenceKey[];
  readonly evidence: readonly LogEvidenceKey[];
  /** Events that the reader says are not in the log. */
  readonly ruledOut: readonly LogEvidenceKey[];
  readonly ranked: readonly RankedCause[];
}

const UNKNOWN_TYPE = 'unknown-type';
const RESOURCE_TYPE_QUESTION: FollowUpQuestion = {
  title: 'Which resource type appears in event 1069?',
  choices: [
    ...Object.entries(RESOURCE_TYPE_NAMES).map(([type, label]) => ({ label, confirmed: [type] })),
    { label: 'Another type', confirmed: ['type other'] },
    { label: 'I don’t know', ruledOut: [UNKNOWN_TYPE] },
  ],
};

/** Returns a short name for the question that a choice answers. */
function questionTopicOf(choice: FollowUpChoice): string {
  if (RESOURCE_TYPE_QUESTION.choices.includes(choice)) return 'resource type';
  const evidence = choice.confirmed ?? choice.ruledOut ?? [];
  return evidence.join() === GROUP_MOVED_EVENT_ID ? 'group move' : describeEvidenceList(evidence);
}

/** Labels an answer that the reader has given, such as `Yes (event 1177)`. */
export function describeAnswer(choice: FollowUpChoice): string {
  return `${choice.label} (${questionTopicOf(choice)})`;
}

const yesOrNo = (evidence: readonly LogEvidenceKey[]): readonly FollowUpChoice[] => [
  { label: 'Yes', confirmed: evidence },
  { label: 'No', ruledOut: evidence },
];

/** Returns the question whose answer would narrow down the causes most. */
export function chooseFollowUpQuestion(
  { unconfirmedIds, evidence, ruledOut, ranked }: QuestionContext,
  {
    causes,
    meaning,
  }: {
    causes: readonly KnownFailureCause[];
    meaning: (evidenceKey: LogEvidenceKey) => string | undefined;
  },
): FollowUpQuestion | undefined {
  if (unconfirmedIds.length > 0) {
    const list = listFormat.format(unconfirmedIds);
    const title =
      unconfirmedIds.length > 1
        ? `Are ${list} cluster event IDs?`
        : `Is ${list} a cluster event ID?`;
    return { title, choices: yesOrNo(unconfirmedIds) };
  }
  const hasType = evidence.some(identifiesWhatFailed) || ruledOut.includes(UNKNOWN_TYPE);
  if (evidence.includes('1069') && !hasType) return RESOURCE_TYPE_QUESTION;
  const nextId = chooseFollowUpEventId(ranked, causes, [...evidence, ...ruledOut]);
  if (nextId === undefined) return undefined;
  return nextId === GROUP_MOVED_EVENT_ID
    ? { title: 'Did a resource group move to another node?', choices: yesOrNo([nextId]) }
    : {
        title: `Does your log also contain event ${nextId}?`,
        description: meaning(nextId),
        choices: yesOrNo([nextId]),
      };
}
