import { formatEventTimes, isEventId, describeEvidenceList } from '#log-analyzer';
import type {
  KnownCausesAndEventIds,
  LogAnalysis,
  KnownFailureCause,
  LogEvidenceKey,
} from '#log-analyzer';
import type { ProductLogMessage } from './ProductLogMessageList.tsx';

export interface LogCauseWithElement extends KnownFailureCause {
  readonly element: HTMLDetailsElement;
  readonly cost: string;
}

const words = (list = ''): string[] => list.split(' ').filter((word) => word !== '');

export const findEventIdRow = (number: LogEvidenceKey): HTMLElement | null =>
  document.getElementById(`event-${number}`);

export const symptomTitle = (slug: string): string | undefined =>
  document.getElementById(slug)?.querySelector('h3')?.textContent ?? undefined;

/** Reads the known causes and event IDs from the page's HTML, to avoid a second download. */
export function readKnowledgeBaseFromPage(): KnownCausesAndEventIds<LogCauseWithElement> {
  return {
    causes: [...document.querySelectorAll<HTMLDetailsElement>('.cause')].map((element) => ({
      element,
      cost: element.querySelector('summary small')?.textContent ?? '',
      slug: element.id,
      expectedEvidence: words(element.dataset['has']),
      isWindows2003: 'old' in element.dataset,
    })),
    meaning: (evidenceKey) =>
      findEventIdRow(evidenceKey)?.querySelector('.says')?.textContent ?? undefined,
    usualCauses: (evidenceKey) => words(findEventIdRow(evidenceKey)?.dataset['usually']),
  };
}

export const readProductMessagesFromPage = (): readonly ProductLogMessage[] =>
  JSON.parse(
    document.querySelector<HTMLElement>('.log')?.dataset['productMessages'] ?? '[]',
  ) as ProductLogMessage[];

/** Shows which of a cause's event IDs appear in the log and which are missing. */
function showMatchSummary(
  element: HTMLElement,
  both: readonly LogEvidenceKey[],
  missing: readonly LogEvidenceKey[],
  inferred: readonly LogEvidenceKey[],
): void {
  const more =
    missing.length > 0
      ? ` To confirm it, search your logs for ${describeEvidenceList(missing.slice(0, 4))}, which the simulation also logs.`
      : '';
  element
    .querySelector('summary small')
    ?.replaceChildren(`This cause would explain ${describeEvidenceList(both, inferred)}.${more}`);
}

/** Replaces the summary of each shown cause with how it matches, and restores the others. */
export function showCauseMatchSummaries(
  all: readonly LogCauseWithElement[],
  shown: LogAnalysis<LogCauseWithElement>['ranked'],
  inferred: readonly LogEvidenceKey[],
): void {
  for (const { element, cost } of all)
    element.querySelector('summary small')?.replaceChildren(cost);
  for (const { cause, both, missing } of shown)
    showMatchSummary(cause.element, both, missing, inferred);
}

/** Adds the logged times below each event ID, and hides the IDs that are not in the log. */
export function showEventTimes({
  timeline,
  numbers,
  inferred,
}: LogAnalysis<KnownFailureCause>): void {
  for (const row of document.querySelectorAll('.log .row')) {
    const id = row.id.replace('event-', '');
    const isShown = isEventId(id) && !(inferred.includes(id) && numbers.includes(id));
    row.querySelector('dt')?.replaceChildren(isShown ? id : 'No ID');
  }
  for (const old of document.querySelectorAll('.log .when')) old.remove();
  for (const number of numbers) {
    const when = document.createElement('span');
    when.className = 'when';
    for (const [index, text] of formatEventTimes(timeline, number).entries()) {
      const entry = document.createElement('span');
      entry.textContent = text;
      when.append(index > 0 ? ' · ' : '', entry);
    }
    findEventIdRow(number)?.querySelector('.says')?.after(when);
  }
}
