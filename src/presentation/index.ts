/**
 * The presentation layer turns a run into a timeline, narration and diagram frames. The event log,
 * screen reader, static fallback and tests all use it, so their wording is the same.
 */
export { ownershipClaimIntervals } from './timeline.ts';
export {
  brokenInvariants,
  checkExpectation,
  checkExpectations,
  describeFailedExpectations,
} from './expectations.ts';
export type { ExpectationResult } from './expectations.ts';
export { causeChainOf } from './cause-chain.ts';
export { nodeActivityOf, buildTimeline, findOutages, intervalValueAtTime } from './timeline.ts';
export type { Timeline, NodeActivity, Interval } from './timeline.ts';
export { STATE_CODES } from './state-codes.ts';
export { RUN_LABELS, nameRuns } from './compared-run-labels.ts';
export { compareRunOutages } from './run-comparison.ts';
export type { RunDifference } from './run-comparison.ts';
export type { DifferenceRow } from './run-comparison-rows.ts';
export { sampleQueueLengths } from './queue-lengths.ts';
export type * from './frame/component-menu-view.ts';
export { componentMenuOf, componentMenusOf } from './frame/component-menus.ts';
export { applicableScriptedRuns, startChoicesOf } from './offered-actions.ts';
export type { RunChoice, StartChoice } from './offered-actions.ts';
export type { Recovery } from './recovery-actions.ts';
export {
  describeRecovery,
  summariseRecoveryCost,
  findLeastCostlyRecovery,
} from './recovery-actions.ts';
export { describeRecoveryCost } from './recovery-cost.ts';
export { hasDagDatabases } from './frame/dag-databases.ts';
export type * from './frame/dag-databases.ts';
export type * from './frame/log-stream-view.ts';
export type * from './frame/heartbeat-view.ts';
export type * from './frame/log-shipping-view.ts';
export type * from './frame/mail-view.ts';
export { logInTransit } from './frame/log-transit.ts';
export { hasReplicas } from './frame/replicas/index.ts';
export { timeoutsExpiredInLatestOutage } from './frame/replicas/expired-timeouts.ts';
export type { TimeoutExpiry } from './frame/replicas/expired-timeouts.ts';
export { formatDecimalSeconds } from './frame/replicas/format-seconds.ts';
export type * from './frame/replicas/types.ts';
export type * from './frame/types.ts';
export type { PendingOperationProgressView } from './frame/pending-operation-progress.ts';
export { MAX_LINK_LENGTH } from './share-link-limit.ts';
export { cleanUrlFragment } from './clean-url-fragment.ts';
export { buildSimulateShellCommand, buildShareLinkFragment, withAutoplay } from './share-link.ts';
export { parseShareLink } from './parse-share-link.ts';
export type { ParsedShareLink } from './parse-share-link.ts';
export { systemLogEventsOf, systemLogKeywordsOf } from './system-log-events.ts';
export type { SystemLogEvent } from './system-log-events.ts';
export {
  nodesClaimingOwnership,
  partitionHostingGroup,
  ownerOf,
  serviceOf,
} from './service-state.ts';
export type { ServiceStatus } from './service-state.ts';
export { captionReadingTimeMs } from './narration.ts';
export type { NarratedEvent } from './narration.ts';
export { finalOutcomeOfRun, outcomeOf } from './outcome.ts';
export type { Outcome } from './outcome.ts';
export { describeResultBriefly } from './result-summary.ts';
export {
  describeReplicationDiagram,
  describeFrame,
  describeOutdatedNodes,
} from './describe-frame.ts';
export { runCostsAt } from './run-costs.ts';
export type { DataCost, RunCosts } from './run-costs.ts';
export { describeLoss } from './describe-loss.ts';
export { describeOutcome } from './describe-outcome.ts';
export { describeElapsedTime } from './elapsed-time.ts';
export type { PhaseKey } from './failover-phases.ts';
export {
  runMetricForDisplay,
  isPointInTimeMetric,
  PASSIVE_COPY_METRICS,
  RUN_METRIC_NAMES,
  phaseAt,
  formatRunMetric,
} from './run-metrics.ts';
export type { RunMetricName } from './run-metrics.ts';
export { narrateRun, NarratedRun } from './narrated-run.ts';
export type { DowntimeStep } from './downtime-steps.ts';
export {
  windowsEventIdsForEvent,
  eventMessageWithoutEventIds,
  sentenceFor,
  logLevelOf,
} from './event-messages.ts';
export { runSnapshotAt } from './run-snapshot.ts';
export type { RunSnapshot } from './run-snapshot.ts';
export { mergeStartupSteps } from './timeline-steps.ts';
export type { TimelineStep, TimelineStepKind } from './timeline-steps.ts';
export { describeSeconds, outageBreakdownOf } from './outage-breakdown.ts';
export type { OutageStepDuration } from './outage-breakdown.ts';
export { eventThatDecidedOutcome, storyboardOf, transcriptOf } from './storyboard.ts';
export type { TranscriptLine } from './storyboard.ts';
export { timelineStepsAfterFirstAction, buildWaterfallChartBars } from './waterfall-chart.ts';
export { witnessIntervalsOf } from './witness-intervals.ts';
export { repeatedRetriesOf } from './repeated-retries.ts';
export { withUnitsSpelledOut } from './spelled-out-units.ts';
export { inThirdPerson } from './third-person.ts';
export { focusOf } from './attention/focus.ts';
export { DIAGRAM_LAYERS, layerChangeTimesOf } from './attention/layers.ts';
export type { DiagramLayer } from './attention/layers.ts';
export { PART_NAMES, partsNamed } from './attention/part-names.ts';
export type { DiagramParts, PartName } from './attention/part-names.ts';
