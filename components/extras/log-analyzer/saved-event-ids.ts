// Keeps the event IDs of the added logs in the history entry, for a reader who leaves the page and
// comes back. Log text, file names, server names and times are never saved.
import { isEventId, type LogEvidenceKey, type ParsedLog } from '#log-analyzer';
import { readFromHistory, saveInHistory } from '../../browser/history-state.ts';

/** Returns undefined if no log was added, and an empty list if the logs had no known event ID. */
export function readSavedEventIds(): readonly string[] | undefined {
  return readFromHistory('eventIds') as readonly string[] | undefined;
}

/** Saves the recognised event IDs that occur in the logs, or clears them if there are no logs. */
export function saveEventIds(
  logs: readonly ParsedLog[],
  recognised: readonly LogEvidenceKey[],
): void {
  const isInLogs = (id: LogEvidenceKey): boolean =>
    logs.some(
      ({ events, mentioned }) =>
        mentioned.includes(id) || events.some(({ evidence }) => evidence.includes(id)),
    );
  const eventIds = logs.length > 0 ? recognised.filter(isEventId).filter(isInLogs) : undefined;
  // Browsers limit how often a page can replace its history entry.
  if (eventIds?.join() !== readSavedEventIds()?.join()) saveInHistory('eventIds', eventIds);
}
