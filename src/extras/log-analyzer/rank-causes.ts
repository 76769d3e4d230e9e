import {
  GROUP_MOVED_EVENT_ID,
  isDiagnosticEvidence,
  identifiesWhatFailed,
  RESOURCE_TYPE_NAMES,
  type LogEvidenceKey,
} from './evidence-keys.ts';

/** A possible cause, with the event IDs and other evidence that it logs when simulated. */
export interface KnownFailureCause {
  readonly slug: string;
  readonly expectedEvidence: readonly LogEvidenceKey[];
  /** True if this cause is simulated on Windows Server 2003. */
  readonly isWindows2003: boolean;
}

/** A possible cause, with the evidence found both in its simulated log and in the user's log. */
export interface RankedCause<Cause extends KnownFailureCause = KnownFailureCause> {
  readonly cause: Cause;
  readonly matchedEvidence: readonly LogEvidenceKey[];
  /**
   * Evidence from the simulated run that the reader's log lacks and the reader has not yet looked
   * for. This does not rule out the cause, because each node logs different IDs.
   */
  readonly missing: readonly LogEvidenceKey[];
}

const WINDOWS_2003_IDS = ['1009', '1122', '1123', '1209'];
/** These events report a failure without saying what failed. */
const GENERIC_FAILURE_IDS = ['1069', '1205', '1254'];

/** A lost replica connection, a failed witness and a crashed service each have many causes. */
const CONSEQUENCE_IDS = ['1562', '1563', '1564', '7031', '7034', '35206', '35267', '41131'];

/**
 * True if a cause matches only events that many different failures produce.
 * @param alsoGeneric Other evidence that is not enough in this log.
 */
export const matchesOnlyGenericEvents = (
  { matchedEvidence }: RankedCause,
  alsoGeneric: readonly LogEvidenceKey[] = [],
): boolean =>
  matchedEvidence.every(
    (evidenceKey) =>
      [...GENERIC_FAILURE_IDS, ...CONSEQUENCE_IDS, ...alsoGeneric, GROUP_MOVED_EVENT_ID].includes(
        evidenceKey,
      ) || evidenceKey in RESOURCE_TYPE_NAMES,
  );

/** Counts matching evidence. Event 1069 (resource failed) and its resource type count once. */
function countMatches(matchedEvidence: readonly LogEvidenceKey[]): number {
  const hasType = matchedEvidence.some(identifiesWhatFailed);
  return matchedEvidence.filter((evidenceKey) => !(hasType && evidenceKey === '1069')).length;
}

/** Compares two `order` arrays lexicographically. */
export function compareBySortKeys(a: Ordered, b: Ordered): number {
  const firstDifference = a.order.findIndex((value, index) => value !== b.order[index]);
  return (a.order[firstDifference] ?? 0) - (b.order[firstDifference] ?? 0);
}
interface Ordered {
  readonly order: readonly number[];
}

/**
 * Ranks the possible causes of the events in a log, by these criteria in order:
 * 1. Matching more than the events that any resource failure produces.
 * 2. The most evidence (event IDs and messages) in common with the log. Each expected item that
 *    the reader has ruled out counts as minus half a match.
 * 3. Being a usual cause of a logged event ID.
 * 4. The least evidence missing from the log.
 *
 * Windows Server 2003 causes lose ties unless the log is from that version. Causes with no matching
 * evidence are omitted. Generic failure events match only if the resource type does too.
 * @param denied The evidence that the reader says is not in the log.
 * @param usualCauses Returns the usual causes of a piece of evidence, most common first.
 */
export function rankCauses<Cause extends KnownFailureCause>(
  causes: readonly Cause[],
  evidence: readonly LogEvidenceKey[],
  denied: readonly LogEvidenceKey[],
  usualCauses: (evidenceKey: LogEvidenceKey) => readonly string[],
): RankedCause<Cause>[] {
  const isRelevant = (evidenceKey: LogEvidenceKey): boolean =>
    isDiagnosticEvidence(evidenceKey) || evidenceKey === GROUP_MOVED_EVENT_ID;
  const present = evidence.some(isDiagnosticEvidence) ? evidence.filter(isRelevant) : [];
  const types = present.filter(identifiesWhatFailed);
  const isWindows2003Log = WINDOWS_2003_IDS.some((evidenceKey) => evidence.includes(evidenceKey));
  return causes
    .map((cause) => {
      const isOtherResourceType =
        types.length > 0 && !types.some((type) => cause.expectedEvidence.includes(type));
      const matchedEvidence = present.filter(
        (evidenceKey) =>
          (cause.expectedEvidence.includes(evidenceKey) &&
            !(isOtherResourceType && GENERIC_FAILURE_IDS.includes(evidenceKey))) ||
          (isUnsimulated(evidenceKey) && usualCauses(evidenceKey).includes(cause.slug)),
      );
      const missing = cause.expectedEvidence.filter(
        (evidenceKey) => isRelevant(evidenceKey) && !present.includes(evidenceKey),
      );
      const usualCauseRanks = present
        .map((evidenceKey) => usualCauses(evidenceKey).indexOf(cause.slug))
        .filter((rank) => rank >= 0);
      const order = [
        Number(matchesOnlyGenericEvents({ cause, matchedEvidence, missing })),
        missing.filter((evidenceKey) => denied.includes(evidenceKey)).length / 2 -
          countMatches(matchedEvidence),
        Number(cause.isWindows2003 && !isWindows2003Log),
        Math.min(9, ...usualCauseRanks),
        missing.length,
      ];
      return {
        cause,
        matchedEvidence,
        missing: missing.filter((evidenceKey) => !denied.includes(evidenceKey)),
        order,
      };
    })
    .filter(({ matchedEvidence }) => matchedEvidence.length > 0)
    .sort(compareBySortKeys);

  /** True if no simulated run logs this evidence, so only the event ID table can explain it. */
  function isUnsimulated(evidenceKey: LogEvidenceKey): boolean {
    return !causes.some(({ expectedEvidence }) => expectedEvidence.includes(evidenceKey));
  }
}
