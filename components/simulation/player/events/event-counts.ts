import { useMemo, useRef } from 'preact/hooks';
import type { SimulationEvent } from '#model';
import { logLevelOf, type NarratedRun } from '#presentation';
import type { SimulationView } from '#stores';

export interface EventCounts {
  /** The number of events up to the playback position. */
  readonly occurred: number;
  /** The number of events that the reader has seen. Rewinding does not reduce it. */
  readonly seen: number;
  /** The number of events that the reader has seen, excluding minor events. */
  readonly seenWithoutMinor: number;
}

/** Returns the first `count` events of a run, leaving out the minor ones. */
export function withoutMinorEvents(
  { execution, plan }: NarratedRun,
  count: number,
): readonly SimulationEvent[] {
  return execution.occurrences
    .slice(0, count)
    .filter((event) => logLevelOf(plan, event) !== 'detail');
}

/** Counts the events that the reader has seen in the current run. */
export function useEventCounts({ narratedRun, cursor }: SimulationView): EventCounts {
  const { execution } = narratedRun;
  const nextIndex = execution.occurrences.findIndex(({ at }) => at > cursor);
  const occurred = nextIndex < 0 ? execution.occurrences.length : nextIndex;
  const furthest = useRef({ execution, reached: 0 });
  const previouslySeen = furthest.current.execution === execution ? furthest.current.reached : 0;
  const seen = Math.max(previouslySeen, occurred);
  furthest.current = { execution, reached: seen };
  const seenWithoutMinor = useMemo(
    () => withoutMinorEvents(narratedRun, seen).length,
    [narratedRun, seen],
  );
  return { occurred, seen, seenWithoutMinor };
}
