/** The logic of the figures about which node may write to a database. */
export { SPLIT_BRAIN_NOTE, SPLIT_BRAIN_PANELS } from './split-brain-panels.ts';
export { TAKEOVER_QUESTION, takeoverDesignOf, takeoverTextOf, verdictOf } from './shared-disk.ts';
export type { SharedDiskState, TakeoverResults } from './shared-disk.ts';
export { takeoverResultsOf } from './takeover.ts';
export { TAKEOVER_SETTINGS } from './settings.ts';
export type { TakeoverSettings } from './settings.ts';
