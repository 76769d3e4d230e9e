import type { Milliseconds } from '#model';
import { TIMEOUT_NAMES } from './outcome.ts';
import { timeoutBarsAt, type TimeoutBar, type TimeoutBarState, type TimeoutRace } from './race.ts';

/** A small figure shows only the status, so the status has to make sense alone. */
type BarLabel = readonly [status: string, detail: string];

const seconds = (time: Milliseconds): string => `${Math.max(1, Math.round(time / 1_000))} s`;

const WHY_UNAFFECTED: Readonly<Partial<Record<TimeoutBar['id'], string>>> = {
  lease: 'The lease has its own thread',
  heartbeat: 'The node still sends heartbeats',
};

export function timeoutBarLabel(bar: TimeoutBar, server: string): BarLabel {
  const { id, state, length, duration, used, after } = bar;
  const checker = {
    lease: server,
    session: 'the other replicas',
    heartbeat: 'the other nodes',
    health: server,
  }[id];
  const expired = `Expired at ${seconds(length)}`;
  const expiry = after > length ? `${expired}, detected at ${seconds(after)}` : expired;
  const labels: Record<TimeoutBarState, BarLabel> = {
    ready: [`${seconds(length)} of ${seconds(duration)} left`, `Checked by ${checker}`],
    unaffected: ['Not affected', WHY_UNAFFECTED[id] ?? 'Responses still arrive'],
    running: [`Expires in ${seconds(length - used)}`, `Checked by ${checker}`],
    reset: ['Did not expire', 'The freeze ended in time'],
    cancelled: [`Stopped at ${seconds(after)}`, 'The group went offline first'],
    unenforced: ['Expired, not enforced', 'A frozen server cannot act'],
    late: ['Detected too late', expiry],
    expired:
      id === 'session' ? ['Causes no failover', expired] : [expired, 'Another timeout was first'],
    decisive: ['Decides the outcome', expiry],
  };
  return labels[state];
}

/** Returns the text alternative of the bars. */
export const describeTimeoutRace = (race: TimeoutRace, elapsed: Milliseconds): string =>
  timeoutBarsAt(race, elapsed)
    .map((bar) => `The ${TIMEOUT_NAMES[bar.id]}: ${timeoutBarLabel(bar, race.server).join('. ')}.`)
    .join(' ');
