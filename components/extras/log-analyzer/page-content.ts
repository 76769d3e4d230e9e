import {
  formatEventTimes,
  type KnownCausesAndEventIds,
  type LogAnalysis,
  type KnownFailureCause,
  type LogEvidenceKey,
} from '#log-analyzer';
import type { ProductLogMessage } from './ProductLogMessageList.tsx';

export interface ListedSymptom extends KnownFailureCause {
  readonly title: string;
  readonly explanation: string;
}

export function requireElement<Found extends HTMLElement>(selector: string): Found {
  const found = document.querySelector<Found>(`.troubleshoot ${selector}`);
  if (!found) throw new Error(`The page has no ${selector}`);
  return found;
}

const splitOnSpaces = (list = ''): string[] => list.split(' ').filter((word) => word !== '');

export const findEventIdRow = (eventId: LogEvidenceKey): HTMLElement | null =>
  document.getElementById(`event-${eventId}`);

export const symptomTitle = (slug: string): string | undefined =>
  document.getElementById(slug)?.querySelector('h2')?.textContent ?? undefined;

/** Returns the page's link to an article section, or undefined if the author has removed it. */
export const articleHref = (url: string): string | undefined =>
  document.querySelector<HTMLAnchorElement>(`.known-cause a[href$="${url}"]`)?.href;

/** Reads the known causes and event IDs from the page's HTML, to avoid a second download. */
export function readKnowledgeBaseFromPage(): KnownCausesAndEventIds<ListedSymptom> {
  return {
    causes: [...document.querySelectorAll<HTMLElement>('.symptom')].map((element) => ({
      title: symptomTitle(element.id) ?? '',
      explanation: element.querySelector('.symptom-explanation')?.textContent ?? '',
      slug: element.id,
      expectedEvidence: splitOnSpaces(element.dataset['evidence']),
      isWindows2003: 'old' in element.dataset,
    })),
    meaning: (evidenceKey) =>
      findEventIdRow(evidenceKey)?.querySelector('.event-meaning')?.textContent ?? undefined,
    usualCauses: (evidenceKey) =>
      splitOnSpaces(findEventIdRow(evidenceKey)?.dataset['usualCauses']),
  };
}

export const readProductMessagesFromPage = (): readonly ProductLogMessage[] =>
  JSON.parse(
    document.querySelector<HTMLElement>('.troubleshoot')?.dataset['productMessages'] ?? '[]',
  ) as ProductLogMessage[];

/** Returns a packed scenario. */
export const readScenarioFromPage = (name: string): string =>
  (JSON.parse(requireElement('[data-scenarios]').textContent) as Record<string, string>)[name] ??
  '';

/** Adds the logged times to each event's row, and marks an ID that was only inferred. */
export function showEventTimes({
  timeline,
  eventIds,
  inferredIds,
}: LogAnalysis<KnownFailureCause>): void {
  for (const old of document.querySelectorAll('.row .event-times, .row .inferred')) old.remove();
  for (const eventId of eventIds) {
    const timesElement = document.createElement('span');
    timesElement.className = 'event-times';
    for (const [index, text] of formatEventTimes(timeline, eventId).entries()) {
      const entry = document.createElement('span');
      entry.textContent = text;
      timesElement.append(index > 0 ? ' · ' : '', entry);
    }
    const row = findEventIdRow(eventId);
    row?.querySelector('.event-meaning')?.after(timesElement);
    if (!inferredIds.includes(eventId)) continue;
    const label = document.createElement('span');
    label.className = 'inferred';
    label.textContent = ' (inferred)';
    row?.querySelector('dt')?.append(label);
  }
}
