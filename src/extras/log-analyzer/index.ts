/** Finds events in logs and ranks their likely causes. Runs in Node and in the browser. */
export { MAX_LOG_LENGTH, parseLog } from './reading/log-reader.ts';
export type { ParsedLog } from './reading/log-reader.ts';
export { MAX_FILE_BYTES, readLogFile } from './reading/read-log-file.ts';
export type { LogFileResult } from './reading/read-log-file.ts';
export type { ProductMessagePattern } from './evidence/other-products.ts';
export { analyzeLogs } from './analyze-logs.ts';
export type {
  KnownCausesAndEventIds,
  LogAnalysis,
  UserAnswersAndSettings,
} from './analyze-logs.ts';
export type { KnownFailureCause } from './rank-causes.ts';
export { describeAnswer } from './follow-up-question.ts';
export type { FollowUpChoice, FollowUpQuestion } from './follow-up-question.ts';
export {
  LISTED_CAUSES,
  listCodes,
  listOtherNumbers,
  STATED_CAUSES,
} from './stated-causes/all-causes.ts';
export type { StatedFinding } from './stated-causes/order-causes.ts';
export { describeEntry } from './describe-entry.ts';
export { describeEvidenceGrades, parseEventIdTable } from './event-ids.ts';
export { isDiagnosticEvidence, isEventId, describeEvidenceList } from './evidence-keys.ts';
export type { LogEvidenceKey } from './evidence-keys.ts';
export {
  describeAffectedAndLoggingNode,
  withoutDuplicateEntries,
  formatEntryDateAndTime,
  formatEntryTime,
  formatEventTimes,
} from './time/event-times.ts';
export { formatDate, formatUtcOffset } from './time/format.ts';
export type {
  TimeInterpretationNote,
  DateAndTimeZoneOverrides,
} from './time/explain-inferences.ts';
export { ALL_UTC_OFFSETS } from './time/time-zones.ts';
export type { Timeline } from './time/timeline.ts';
export type { UnexplainedErrors } from './reading/unexplained-errors.ts';
export type { UnreadOutput } from './unread-output.ts';
export { isShortSearchQuery } from './evidence/free-text.ts';
