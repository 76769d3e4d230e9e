import { readFileSync } from 'node:fs';
import { readSymptoms, simulateSymptom } from '#authoring';
import {
  analyzeLogs,
  formatEventTimes,
  parseEventIdTable,
  parseLog,
  type LogEvidenceKey,
  type ParsedLog,
  type UserAnswersAndSettings,
} from '#log-analyzer';

const eventIdTable = parseEventIdTable(
  readFileSync('src/extras/log-analyzer/event-ids.md', 'utf8'),
);
export const knowledgeBase = {
  causes: readSymptoms().symptoms.map(simulateSymptom),
  meaning: (evidenceKey: LogEvidenceKey) => eventIdTable.get(evidenceKey)?.meaning,
  usualCauses: (evidenceKey: LogEvidenceKey) => eventIdTable.get(evidenceKey)?.usualCauses ?? [],
};

/** Analyses pasted text or parsed files, and adds the results as the page displays them. */
export function analyze(
  input: string | readonly ParsedLog[],
  userInput: UserAnswersAndSettings = {},
) {
  const logs = typeof input === 'string' ? [parseLog(input)] : input;
  const analysis = analyzeLogs(logs, knowledgeBase, userInput);
  const { eventIds, timeline, rankedCauses, unreadOutput } = analysis;
  return {
    ...analysis,
    statedSlugs: analysis.statedCauses.map(({ slug }) => slug),
    /** The lines and columns that were not interpreted. */
    unread: [...(unreadOutput?.lines ?? []), ...(unreadOutput?.columns ?? [])],
    slugs: rankedCauses.map(({ cause }) => cause.slug),
    /** Each event ID followed by its times, such as `1135 04:05:11 N2 (logged by N1)`. */
    times: eventIds.map((id) => `${id} ${formatEventTimes(timeline, id).join(' · ')}`.trim()),
    timeNotes: timeline.notes.map(({ text }) => text).join('\n'),
    warnings: timeline.notes.flatMap(({ text, isWarning }) => (isWarning ? [text] : [])).join('\n'),
  };
}
