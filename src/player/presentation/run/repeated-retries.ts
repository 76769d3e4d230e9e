import { isCausedByAction, type SimulationEvent } from '#model';
import type { NarratedRun } from './narrated-run.ts';

/** Returns a key that is equal for repeats of one retry step, or null for any other event. */
function retryKeyOf({ kind, subject, values }: SimulationEvent): string | null {
  if (kind === 'failover-started') return [kind, subject, values.to].join();
  if (kind === 'resource-failed') return [kind, subject, values.node].join();
  if (kind !== 'resource-going-online') return null;
  return [kind, subject, values.node, values.attempt > 1].join();
}

/**
 * Returns, for each caption, whether it repeats a retry shown since the reader's last action.
 * The last retry of a series is not counted, because it explains why the retries end.
 */
export function repeatedRetriesOf({
  timeline,
  execution,
}: Pick<NarratedRun, 'timeline' | 'execution'>): readonly boolean[] {
  const shown = new Set<string>();
  const repeats = timeline.captions.map(({ id }) => {
    const event = execution.occurrences[id];
    if (event && isCausedByAction(event)) shown.clear();
    const retry = event && retryKeyOf(event);
    if (!retry) return false;
    const isRepeat = shown.has(retry);
    shown.add(retry);
    return isRepeat;
  });
  return repeats.map((isRepeat, index) => isRepeat && repeats[index + 1] === true);
}
