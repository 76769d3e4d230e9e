// The cost of a run in numbers. Every text that states downtime or data loss is built from it.
import type { Instant, Milliseconds } from '#model';
import type { NarratedRun } from '../run/narrated-run.ts';
import { findOutages } from '../timeline/timeline.ts';
import { dataBalanceIn, type DataBalance } from './data-balance.ts';
import { totalDowntimeOf, type Outage } from '../state/downtime.ts';

export interface RunCost extends DataBalance {
  readonly downtimeMs: Milliseconds;
  readonly outages: readonly Outage[];
}

const outagesUntil = (run: NarratedRun, at: Instant): readonly Outage[] =>
  findOutages(run.timeline.service)
    .filter(({ from }) => from <= at)
    .map(({ from, to }) => ({ from, to: Math.min(to, at) }));

export const downtimeUntil = (run: NarratedRun, at: Instant): Milliseconds =>
  totalDowntimeOf(outagesUntil(run, at));

/** Returns the downtime and data loss of a run up to an instant. */
export function runCostAt(run: NarratedRun, at: Instant = run.end): RunCost {
  const outages = outagesUntil(run, at);
  const events = run.execution.occurrences.filter((event) => event.at <= at);
  return {
    downtimeMs: totalDowntimeOf(outages),
    outages,
    ...dataBalanceIn({ plan: run.plan, world: run.worldAt(at), at, events }),
  };
}
