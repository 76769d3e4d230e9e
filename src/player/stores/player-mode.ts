import { isAtEnding } from './ending.ts';
import type { SimulationView } from './view.ts';

/**
 * - `idle`: no action has been performed, although normal operation may be playing.
 * - `refusal`: an action or a link was refused.
 * - `following`: the article's text has chosen the instant.
 * - `playing`: the key moments are playing, or paused.
 * - `stepping`: one step or key moment is being explained.
 * - `ending`: playback has reached the result.
 */
export type PlayerMode = 'idle' | 'refusal' | 'following' | 'playing' | 'stepping' | 'ending';

/** `isLedByText` is true if the player is on an article's stage, and the reader does not control it. */
export function playerModeOf(view: SimulationView, isLedByText = false): PlayerMode {
  const { notice, episode, narration, frame } = view;
  if (notice) return 'refusal';
  if (!episode) return 'idle';
  if (isLedByText && narration === 'steps' && frame.narratedEvent) return 'following';
  if (isAtEnding(view)) return 'ending';
  if (narration === 'summary') return 'playing';
  // Stepping back past the first action returns to the start.
  return frame.narratedEvent ? 'stepping' : 'idle';
}
