/** The playground's logic: pasted output and the failure analysis. */
export { changesBetween, OUTCOMES, resultsOf } from '#widgets/failure-report.ts';
export type {
  FailureMatrix,
  FailureReport,
  FailureResult,
  ResultChange,
} from '#widgets/failure-report.ts';
export { analyseInSteps } from './analysis/analyse.ts';
export type { Analysis } from './analysis/analyse.ts';
export { replicaLimitWarning } from './analysis/assumptions.ts';
export { describeCluster } from './analysis/describe.ts';
export { reportToMarkdown } from './analysis/markdown.ts';
export { clusterReport } from './analysis/report.ts';
export { readClusterOutput, SUGGESTED_COMMANDS } from './paste/findings.ts';
export type { Findings } from './paste/findings.ts';
export { fitsPasteLimit } from './paste/lines.ts';
export { completeFindings } from './paste/questions.ts';
export type { Answers, Option } from './paste/questions.ts';
