import type { LogEntryEvidence } from './evidence/entry-evidence.ts';
import { isEventId, type LogEvidenceKey } from './evidence-keys.ts';
import { STATED_CAUSES } from './stated-causes/all-causes.ts';

/**
 * Says what an entry of the timeline means, or quotes an entry that is not recognised.
 * @param inferred The event IDs that are not in the log, which are marked as inferred.
 */
export function describeEntry(
  { evidence, causes, quote }: LogEntryEvidence,
  meaning: (evidenceKey: LogEvidenceKey) => string | undefined,
  inferred: readonly LogEvidenceKey[],
): string {
  const evidenceKey =
    evidence.find((candidate) => meaning(candidate) !== undefined) ?? evidence[0] ?? '';
  const description =
    meaning(evidenceKey) ?? STATED_CAUSES[causes?.[0]?.slug ?? '']?.title ?? quote;
  const suffix = inferred.includes(evidenceKey) ? ' (inferred)' : '';
  const id = isEventId(evidenceKey) ? evidenceKey + suffix : '';
  return [id, description].filter(Boolean).join(': ');
}
