/** The data and text alternatives of the pictures that illustrate an idea instead of playing a run. */
export { describeDesign, designOf } from '../design-picture.ts';
export type { Design, DesignServer } from '../design-picture.ts';
export {
  BACKUP_SCENARIO,
  EXCHANGE_DESIGNS,
  passiveCopyBackupOf,
  SPLIT_BRAIN_NOTE,
  SPLIT_BRAIN_PANELS,
} from './split-brain-panels.ts';
export type { PassiveCopyBackup } from './split-brain-panels.ts';
export {
  HANDOFF_NOTE,
  HANDOFF_SCENARIO,
  describeOutageBar,
  outageBarsOf,
} from '../failover-steps/handoff.ts';
export {
  HEARTBEATS_SCENARIO,
  HEARTBEATS_TITLE,
  simulateThresholds,
  thresholdTableOf,
} from '../failover-steps/heartbeats.ts';
export type { Silence, ThresholdResult } from '../failover-steps/heartbeats.ts';
export {
  FAILURE_TITLES,
  TAKEOVER_NOTE,
  TAKEOVER_QUESTION,
  TAKEOVER_RULES,
  takeoverTableOf,
  verdictOf,
} from './shared-disk.ts';
export type { SharedDiskState, TakeoverResults } from './shared-disk.ts';
export { TAKEOVER_SCENARIO, takeoverResultsOf } from './takeover.ts';
