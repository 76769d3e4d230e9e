/** State stores for the live simulations on a page. They do not access the DOM. */
export { createRunComparisonStore } from './comparison.ts';
export type { RunComparisonStore, ComparisonView } from './comparison.ts';
export { endingOf, isAtEnding } from './ending.ts';
export type { Episode, EpisodeLimits } from './episode.ts';
export { createPlayback, spacedFrameScheduler } from './clock.ts';
export type { FrameScheduler, Playback } from './clock.ts';
export { stepsOf } from './navigation.ts';
export { PLAYBACK_SPEEDS, frameGapOf } from './playback.ts';
export type { PlaybackSpeed } from './playback.ts';
export { playerModeOf } from './player-mode.ts';
export type { PlayerMode } from './player-mode.ts';
export { shareLinkOf } from './share-link.ts';
export { reuseUnchanged } from './structural-sharing.ts';
export { createSimulation } from './simulation.ts';
export type { SimulationStore } from './simulation.ts';
export type { SimulationView } from './view.ts';
