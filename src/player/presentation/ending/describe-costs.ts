import type { Instant } from '#model';
import type { Ending } from './types.ts';
import type { NarratedRun } from '../run/narrated-run.ts';
import { runCostsAt } from '../outcome/cost-labels.ts';

const WAITS = {
  repair: 'until repaired',
  restore: 'until restored',
  administrator: 'until an administrator acts',
  retry: 'until an administrator acts or the cluster retries',
} as const;

/** Returns the downtime and data loss at an ending, such as `Downtime: 45 s`. */
export function describeCosts(
  run: NarratedRun,
  stop: Instant,
  { state, waitsFor }: Ending,
): string[] {
  if (state === 'unfinished') return [];
  const { downtime, data } = runCostsAt(run, run.frameAt(stop));
  const outage = `Downtime: ${waitsFor ? WAITS[waitsFor] : (downtime ?? 'none')}`;
  if (data?.state === 'lost')
    return [outage, `Data lost: ${[data.amount, data.additionalLoss].filter(Boolean).join(' + ')}`];
  const isOver = state === 'restored' || state === 'repaired';
  return data && isOver ? [outage, 'Data lost: none'] : [outage];
}
