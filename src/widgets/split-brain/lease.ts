// Derives the time that is left on the leader lease from a run's events.
import { SPLIT_BRAIN_PRODUCTS } from './products.ts';
import type { SplitBrainEvent, SplitBrainRun } from './simulate.ts';

export interface LeaseCountdown {
  readonly secondsLeft: number;
  /** The time that is left just after a renewal. */
  readonly fullSeconds: number;
  /** True if the holder has missed a renewal. */
  readonly isOverdue: boolean;
}

/** Returns the lease's countdown, unless the product has no lease or its store has stopped. */
export function leaseCountdownAt(
  { product, fault }: SplitBrainRun,
  past: readonly SplitBrainEvent[],
  seconds: number,
): LeaseCountdown | undefined {
  const { lease } = SPLIT_BRAIN_PRODUCTS[product];
  const grant = past.findLast(({ arbiter }) => arbiter);
  if (!lease || (fault === 'stop-etcd' && !grant)) return undefined;
  // NODE1's last renewal is immediately before the fault. A later holder keeps renewing.
  const sinceRenewal = grant ? (seconds - grant.at) % lease.renewalSeconds : seconds;
  return {
    secondsLeft: lease.seconds - sinceRenewal,
    fullSeconds: lease.seconds,
    isOverdue: sinceRenewal > lease.renewalSeconds,
  };
}
