/** The logic of the figures about which node may write to a shared disk. */
export { SPLIT_BRAIN_NOTE, SPLIT_BRAIN_PANELS } from './split-brain-panels.ts';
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
export { TAKEOVER_SETTINGS } from './settings.ts';
export type { TakeoverSettings } from './settings.ts';
