import { describeCount } from '#helpers';
import type { SimulationEvent } from '#model';

/**
 * Counts the commits that the forced failovers among the events lost and did not regain. Regaining
 * commits that were lost before these events does not reduce the count.
 */
export function commitsLostIn(events: readonly SimulationEvent[]): number {
  return events.reduce(
    (sum, { kind, values }) =>
      kind === 'failover-forced' || kind === 'forced-failover-found'
        ? Math.max(0, sum - values.regained) + values.gone
        : sum,
    0,
  );
}

/** Returns a sentence if a forced failover left transactions behind. */
export function describeLostTransactions(commits: number): string {
  return commits === 0
    ? ''
    : `The new primary replica is missing ${describeCount(commits, 'committed transaction')}.`;
}
