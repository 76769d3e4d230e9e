import { memoise } from '#helpers';
import { endingAt, type Ending } from '#presentation';
import type { SimulationView } from './view.ts';

/** True if playback has reached the ending, and no later event is being explained. */
export function isAtEnding({
  episode,
  cursor,
  narration,
  frame,
  narratedRun,
}: SimulationView): boolean {
  if (!episode || cursor < episode.until || narration === 'moment') return false;
  return cursor >= narratedRun.end || (frame.narratedEvent?.at ?? 0) <= episode.until;
}

/** Returns the ending that a view shows. It is computed on demand, because it simulates repairs. */
export const endingOf = memoise((view: SimulationView): Ending | null =>
  isAtEnding(view) ? endingAt(view.narratedRun, view.cursor) : null,
);
