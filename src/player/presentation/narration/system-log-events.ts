import type { Execution, Instant } from '#model';
import {
  sqlErrorNumbersForEvent,
  windowsEventIdsForEvent,
  isEventIdDocumented,
  sentenceFor,
} from './event-messages.ts';

/** A Windows system log event or SQL Server error that a run produces. */
export interface SystemLogEvent {
  readonly id: number;
  readonly source: 'Windows' | 'SQL Server';
  /** False if the ID is documented only for a later version of Windows than the simulated one. */
  readonly isDocumented: boolean;
  /** A label of two or three words. */
  readonly label: string;
  /** The description of the first event with this ID. */
  readonly text: string;
  /** The time of the first event with this ID. */
  readonly at: Instant;
}

/** Returns the first entry for each event ID or error number in a run, in order. */
export function systemLogEventsOf({
  occurrences: events,
  run: { plan },
}: Execution): readonly SystemLogEvent[] {
  const { profile } = plan.scenario;
  const entriesById = new Map<number, SystemLogEvent>();
  if (!plan.quorum) return [];
  for (const event of events) {
    const errors = sqlErrorNumbersForEvent(event);
    for (const id of [...windowsEventIdsForEvent(event, profile, plan), ...errors]) {
      if (entriesById.has(id)) continue;
      entriesById.set(id, {
        id,
        source: errors.includes(id) ? 'SQL Server' : 'Windows',
        isDocumented: errors.includes(id) || isEventIdDocumented(id, profile),
        label: event.kind.replaceAll('-', ' '),
        text: sentenceFor(plan, event).text,
        at: event.at,
      });
    }
  }
  return [...entriesById.values()];
}

/** Returns search keywords for a run's failures that have no event ID of their own. */
export function systemLogKeywordsOf({
  occurrences: events,
  run: { plan },
}: Execution): readonly string[] {
  const resources = plan.scenario.groups.flatMap((group) => group.resources);
  const keywords = events.flatMap(({ kind, subject }) => {
    if (kind === 'health-silent' || kind === 'sql-server-missed') return [kind];
    if (kind !== 'resource-failed') return [];
    return resources.find(({ id }) => id === subject)?.type ?? [];
  });
  return [...new Set(keywords)];
}
