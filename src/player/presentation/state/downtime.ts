import type { Instant, Milliseconds, SimulationEvent } from '#model';

export interface Outage {
  readonly from: Instant;
  readonly to: Instant;
}

/** Lists the outages that some events have ended, for callers that have no timeline. */
export const endedOutagesIn = (events: readonly SimulationEvent[]): readonly Outage[] =>
  events.flatMap(({ kind, at, values }) =>
    kind === 'service-restored' && values.outageMs > 0
      ? { from: at - values.outageMs, to: at }
      : [],
  );

export const totalDowntimeOf = (outages: readonly Outage[]): Milliseconds =>
  outages.reduce((sum, { from, to }) => sum + to - from, 0);
