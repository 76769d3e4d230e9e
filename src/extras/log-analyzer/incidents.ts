import { isDiagnosticEvidence, PLANNED_ACTIONS_BY_EVIDENCE } from './evidence-keys.ts';
import { MS_PER_MINUTE } from './time/format.ts';
import { haveComparableTimestamps, type Timeline, type TimelineEntry } from './time/timeline.ts';

const HOUR = 60 * MS_PER_MINUTE;
const QUIET_PERIOD = 6 * HOUR;
/** UTC and local times whose order is unknown can be this much further apart than they look. */
const LARGEST_OFFSET = 14 * HOUR;
/** The events for a failed disk, file share or cloud witness. */
const WITNESS_FAILURE_IDS = ['1557', '1558', '1562', '1563', '1564', '1658', '1659'];

/** Entries that are close enough in time to have one cause. */
export type Incident = readonly TimelineEntry[];

/** Splits a timeline at long quiet periods, so that unrelated failures are not diagnosed as one. */
export function splitIntoIncidents({ entries, offset }: Timeline): Incident[] {
  const isOrderKnown = offset !== undefined || new Set(entries.map(({ zone }) => zone)).size < 2;
  const longestGap = QUIET_PERIOD + (isOrderKnown ? 0 : LARGEST_OFFSET);
  const incidents: TimelineEntry[][] = [];
  for (const entry of entries) {
    const current = incidents.at(-1);
    if (current && entry.at - (current.at(-1)?.at ?? 0) <= longestGap) current.push(entry);
    else incidents.push([entry]);
  }
  return incidents.filter((incident) =>
    incident.some(
      ({ evidence, causes }) =>
        causes !== undefined ||
        evidence.some(
          (evidenceKey) =>
            isDiagnosticEvidence(evidenceKey) || evidenceKey in PLANNED_ACTIONS_BY_EVIDENCE,
        ),
    ),
  );
}

/** True if two nodes removed each other from the cluster within a minute (a network partition). */
export function nodesRemovedEachOther(incident: Incident): boolean {
  const removals = new Map<string, number>();
  for (const { at, evidence, names, loggedBy } of incident) {
    if (!evidence.includes('1135') || loggedBy === undefined) continue;
    for (const name of names.filter(
      (nodeName) => nodeName.toLowerCase() !== loggedBy.toLowerCase(),
    )) {
      const reverseRemovalAt = removals.get(`${name} ${loggedBy}`.toLowerCase());
      if (reverseRemovalAt !== undefined && at - reverseRemovalAt <= MS_PER_MINUTE) return true;
      removals.set(`${loggedBy} ${name}`.toLowerCase(), at);
    }
  }
  return false;
}

/**
 * True if quorum was lost, and the witness had failed over a minute before any node left. A network
 * partition logs the same events, but there the witness is lost at about the same time as the node.
 */
export function witnessFailedBeforeQuorumLoss(incident: Incident, timeline: Timeline): boolean {
  const entriesWith = (...ids: string[]): Incident =>
    incident.filter(({ evidence }) => ids.some((id) => evidence.includes(id)));
  const [failure] = entriesWith(...WITNESS_FAILURE_IDS);
  if (!failure) return false;
  const losses = entriesWith('1135', '1177').filter((loss) =>
    haveComparableTimestamps(failure, loss, timeline),
  );
  return (
    losses.some(({ evidence }) => evidence.includes('1177')) &&
    losses.every(({ at }) => at - failure.at > MS_PER_MINUTE)
  );
}
