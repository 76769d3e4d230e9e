import {
  currentBranch,
  formatAction,
  type Instant,
  type Milliseconds,
  type TimedAction,
} from '#model';
import type { SimulationView } from './view.ts';

const startOf = (actions: readonly TimedAction[]): Instant =>
  Math.min(...actions.map(({ at }) => at));

const actionsWithin = (actions: readonly TimedAction[], elapsed: Milliseconds): string =>
  actions
    .filter(({ at }) => at <= startOf(actions) + elapsed)
    .map(({ action }) => formatAction(action))
    .join();

/** True if the reader's own run has passed an instant of another. Each counts from its first action. */
export function hasWatched(
  { history, cursor }: SimulationView,
  actions: readonly TimedAction[],
  at: Instant,
): boolean {
  const watched = currentBranch(history);
  const elapsed = at - startOf(actions);
  return (
    !watched.isLoadedByArticle &&
    elapsed >= 0 &&
    elapsed < cursor - startOf(watched.actions) &&
    actionsWithin(actions, elapsed) === actionsWithin(watched.actions, elapsed)
  );
}
