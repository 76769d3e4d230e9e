// Derives the leader lease, and the timers that stop NODE1 before it expires, from a run's events.
import { PATRONI_TIMES } from './products.ts';
import {
  faultAtTime,
  nodeStatesAtTime,
  type SplitBrainEvent,
  type SplitBrainRun,
} from './simulate.ts';
import { isDown } from './traffic.ts';
import type { Countdown, Delivery, NodeKey } from './types.ts';

export interface LeasePicture {
  readonly holder: NodeKey;
  /** The length of the lease. */
  readonly seconds: number;
  /** Undefined while etcd is stopped. */
  readonly lease: Countdown | undefined;
  /** NODE1's renewal, unless it no longer holds the lease. */
  readonly renewal: Delivery | undefined;
  /** The timers that run on NODE1. */
  readonly patroni: Countdown;
  readonly watchdog: Countdown | undefined;
}

/** The smallest etcd cluster that survives the loss of a machine. */
export const ETCD_MACHINES = 3;

const { lease: LEASE, renewal: RENEWAL, demotion: DEMOTION, watchdog: WATCHDOG } = PATRONI_TIMES;

function countdownOf(limit: number, elapsed: number, running: string, expired: string): Countdown {
  const left = Math.max(0, limit - elapsed);
  const text = left > 0 ? `${running} in ${Math.ceil(left)} s` : `${expired} at ${limit} s`;
  return { limit, left, text, tone: elapsed > 0 ? 'pending' : 'online' };
}

/** NODE1's last renewal is immediately before the fault. A later holder keeps renewing. */
export function leasePictureAt(
  run: SplitBrainRun,
  past: readonly SplitBrainEvent[],
  seconds: number,
): LeasePicture {
  const grant = past.findLast(({ leaseHolder }) => leaseHolder);
  const holder = grant?.leaseHolder ?? 'first';
  const { first } = nodeStatesAtTime(past, seconds);
  const fault = faultAtTime(run, seconds);
  const isRenewing = !run.fault || grant?.leaseHolder === 'first';
  const sinceRenewal = grant ? (seconds - grant.at) % RENEWAL : seconds;
  const isHung = run.fault === 'hang' && first !== 'passive';
  const idle = (limit: number, text: string): Countdown => ({
    limit,
    left: 0,
    text,
    tone: 'offline',
  });
  const patroni = (): Countdown => {
    if (first === 'passive') return idle(DEMOTION, 'Follows NODE2');
    if (isDown(first)) return idle(DEMOTION, 'Stopped');
    if (isHung)
      return { limit: DEMOTION, left: DEMOTION, text: 'Hung: not counting', tone: 'failed' };
    return countdownOf(DEMOTION, isRenewing ? 0 : seconds, 'Read-only', 'Read-only');
  };
  const watchdog =
    isHung || first === 'active'
      ? countdownOf(WATCHDOG, isHung ? seconds : 0, 'Restart', 'Restarted')
      : idle(WATCHDOG, 'Not in use');
  const lease = countdownOf(LEASE, sinceRenewal, 'Expires', 'Expired');
  const lostRenewal = isHung ? 'unsent' : 'lost';
  return {
    holder,
    seconds: LEASE,
    lease:
      run.fault === 'stop-etcd' && !grant
        ? undefined
        : { ...lease, ...(grant && { tone: 'online' }) },
    renewal: holder === 'second' && !fault ? undefined : isRenewing ? 'received' : lostRenewal,
    patroni: patroni(),
    watchdog: run.choices[0] ? watchdog : undefined,
  };
}
