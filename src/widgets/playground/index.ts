/** The playground's logic: cluster descriptions, links, pasted output and the failure analysis. */
export { changesBetween, OUTCOMES, resultsOf } from '../failure-report.ts';
export type {
  FailureMatrix,
  FailureReport,
  FailureResult,
  ResultChange,
} from '../failure-report.ts';
export { analyseInSteps } from './analysis/analyse.ts';
export type { Analysis } from './analysis/analyse.ts';
export { replicaLimitWarning } from './analysis/assumptions.ts';
export { describeCluster } from './analysis/describe.ts';
export { reportToMarkdown } from './analysis/markdown.ts';
export { clusterReport } from './analysis/report.ts';
export {
  DEFAULT_CLUSTER,
  hasTwoSites,
  HEARTBEAT_SETTING_NAMES,
  HEARTBEAT_SETTINGS,
  MAX_NODES,
  MIN_NODES,
  nodesIn,
  REPLICA_MODES,
  startsWithTieBreaker,
  WINDOWS_VERSION_IDS,
  WINDOWS_VERSIONS,
  WITNESS_CHOICE_IDS,
  WITNESS_CHOICES,
  witnessChoiceOf,
} from '../playground-link/cluster.ts';
export type { Cluster, ClusterNode, ReplicaMode } from '../playground-link/cluster.ts';
export { applyDesignSettings, canResize, designParametersOf } from '../playground-link/designs.ts';
export type { DesignSettings, ParameterRanges } from '../playground-link/designs.ts';
export {
  withNodeCount,
  withNodeSettings,
  withWitness,
  withWorkload,
} from '../playground-link/edit-cluster.ts';
export { InputError, quoted } from '../playground-link/input-error.ts';
export { formatPlaygroundLink, parsePlaygroundLink } from '../playground-link/link.ts';
export type { ClusterState, DesignState, PlaygroundState } from '../playground-link/link.ts';
export { readClusterOutput, SUGGESTED_COMMANDS } from './paste/findings.ts';
export type { Findings } from './paste/findings.ts';
export { fitsPasteLimit } from './paste/lines.ts';
export { completeFindings } from './paste/questions.ts';
export type { Answers, Option } from './paste/questions.ts';
export { clusterScenario } from '../playground-link/scenario.ts';
export type { DefaultParameters } from '../playground-link/scenario.ts';
export { validated } from '../playground-link/validate.ts';
export { WORKLOAD_IDS, WORKLOADS } from '../playground-link/workloads.ts';
