import {
  GROUP_MOVED_EVENT_ID,
  isDiagnosticEvidence,
  isResourceType,
  RESOURCE_TYPE_NAMES,
} from './evidence-keys.ts';
import type { LogEvidenceKey } from './evidence-keys.ts';

/** A possible cause, with the event IDs and other evidence that it logs when simulated. */
export interface KnownFailureCause {
  readonly slug: string;
  readonly expectedEvidence: readonly LogEvidenceKey[];
  /** True if this cause is simulated on Windows Server 2003. */
  readonly isWindows2003: boolean;
}

/** A possible cause, with the evidence found both in its simulated log and in the user's log. */
export interface RankedCause<Of extends KnownFailureCause = KnownFailureCause> {
  readonly cause: Of;
  readonly both: readonly LogEvidenceKey[];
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
  { both }: RankedCause,
  alsoGeneric: readonly LogEvidenceKey[] = [],
): boolean =>
  both.every(
    (signal) =>
      [...GENERIC_FAILURE_IDS, ...CONSEQUENCE_IDS, ...alsoGeneric, GROUP_MOVED_EVENT_ID].includes(
        signal,
      ) || signal in RESOURCE_TYPE_NAMES,
  );

/** Counts matching evidence. Event 1069 (resource failed) and its resource type count once. */
function pointsOf(both: readonly LogEvidenceKey[]): number {
  const hasType = both.some(isResourceType);
  return both.filter((signal) => !(hasType && signal === '1069')).length;
}

/** Compares two `order` arrays lexicographically. */
export function compareBySortKeys(one: Ordered, other: Ordered): number {
  const first = one.order.findIndex((value, index) => value !== other.order[index]);
  return (one.order[first] ?? 0) - (other.order[first] ?? 0);
}
interface Ordered {
  readonly order: readonly number[];
}

/**
 * Ranks the possible causes of the events in a log, by these criteria in order:
 * 1. Matching more than the events that any resource failure produces.
 * 2. The most evidence (event IDs and messages) in common with the log.
 * 3. Being a usual cause of a logged event ID.
 * 4. The least evidence missing from the log.
 *
 * Windows Server 2003 causes lose ties unless the log is from that version. Causes with no matching
 * evidence are omitted. Generic failure events match only if the resource type does too.
 * @param denied The evidence that the reader says is not in the log.
 * @param usually Returns the usual causes of a piece of evidence, most common first.
 */
export function rankCauses<Of extends KnownFailureCause>(
  causes: readonly Of[],
  evidence: readonly LogEvidenceKey[],
  denied: readonly LogEvidenceKey[],
  usualCauses: (signal: LogEvidenceKey) => readonly string[],
): RankedCause<Of>[] {
  const isRelevant = (signal: LogEvidenceKey): boolean =>
    isDiagnosticEvidence(signal) || signal === GROUP_MOVED_EVENT_ID;
  const present = evidence.some(isDiagnosticEvidence) ? evidence.filter(isRelevant) : [];
  const types = present.filter(isResourceType);
  const isOld = WINDOWS_2003_IDS.some((signal) => evidence.includes(signal));
  return causes
    .map((cause) => {
      const isOther =
        types.length > 0 && !types.some((type) => cause.expectedEvidence.includes(type));
      const both = present.filter(
        (signal) =>
          (cause.expectedEvidence.includes(signal) &&
            !(isOther && GENERIC_FAILURE_IDS.includes(signal))) ||
          (isInNoRun(signal) && usualCauses(signal).includes(cause.slug)),
      );
      const missing = cause.expectedEvidence.filter(
        (signal) => isRelevant(signal) && !present.includes(signal),
      );
      const places = present
        .map((signal) => usualCauses(signal).indexOf(cause.slug))
        .filter((at) => at >= 0);
      const order = [
        Number(matchesOnlyGenericEvents({ cause, both, missing })),
        missing.filter((signal) => denied.includes(signal)).length / 2 - pointsOf(both),
        Number(cause.isWindows2003 && !isOld),
        Math.min(9, ...places),
        missing.length,
      ];
      return { cause, both, missing: missing.filter((signal) => !denied.includes(signal)), order };
    })
    .filter(({ both }) => both.length > 0)
    .sort(compareBySortKeys);

  /** True if no simulated run logs this evidence, so only the event ID table can explain it. */
  function isInNoRun(signal: LogEvidenceKey): boolean {
    return !causes.some(({ expectedEvidence }) => expectedEvidence.includes(signal));
  }
}
