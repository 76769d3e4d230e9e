import type { EventKind } from '#model';
import type { NarratedRun } from './narrated-run.ts';
import type { NarratedEvent } from '../timeline/narrated-events.ts';
import { isSplitBrain } from '../state/service-state.ts';

const DECIDING_EVENTS: readonly EventKind[] = [
  'quorum-forced',
  'group-taken',
  'quorum-taken',
  'quorum-defended',
  'votes-counted',
  'failover-started',
  'group-moved',
];

/**
 * Returns the event that decided a run, or else its result or its action. A tag without `at` shows
 * this event, so choosing it differently would change the figures of existing articles.
 */
export function eventThatDecidedOutcome(run: NarratedRun): NarratedEvent | undefined {
  const { execution, timeline, isRestored, end } = run;
  const [action, ...later] = timeline.captions.filter(({ at }) => at <= end);
  const hasKind = (...kinds: readonly EventKind[]) => {
    const events = execution.occurrences.filter(({ kind }) => kinds.includes(kind));
    return (moment: NarratedEvent): boolean => events.some(({ id }) => id === moment.id);
  };
  // A split-brain serves clients, but does not count as recovered.
  const isHealthy = isRestored && !isSplitBrain(run.worldAt(end));
  const restored = isHealthy && later.findLast(hasKind('service-restored'));
  const result = isRestored ? restored || later.at(-1) : undefined;
  const between = later.filter(({ at }) => at < (result?.at ?? Infinity));
  return between.find(hasKind(...DECIDING_EVENTS)) ?? between.at(-1) ?? result ?? action;
}
