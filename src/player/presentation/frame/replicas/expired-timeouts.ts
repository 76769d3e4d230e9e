import type { TimeoutReport, Instant, SimulationEvent, EventId, EventKind } from '#model';
import type { Timeline } from '../../timeline/timeline.ts';

type TimeoutId = TimeoutReport['id'];

const TIMEOUT_BY_EVENT: Readonly<Partial<Record<EventKind, TimeoutId>>> = {
  'lease-expired': 'lease',
  'lease-found-expired': 'lease',
  'session-lost': 'session',
  'node-declared-down': 'heartbeat',
  'health-silent': 'health',
};

export interface TimeoutExpiry {
  /** The event that recorded the expiry. */
  readonly eventId: EventId;
  readonly id: TimeoutId;
  /** The node that did not respond. */
  readonly node: string;
  readonly at: Instant;
  readonly isEnforced: boolean;
  /** True if the other replica closed the session, which therefore did not time out. */
  readonly wasClosed: boolean;
}

/** The node that was primary when the latest outage began, and the timeouts expired since then. */
export interface TimeoutsExpiredInOutage {
  readonly node: string;
  readonly expiries: readonly TimeoutExpiry[];
  /** The timeout whose expiry made the replica lose its primary role, or null. */
  readonly decidingExpiry: TimeoutExpiry | null;
}

/** True if an event records a session that the other replica closed before it could time out. */
export const isSessionClosure = ({ values }: SimulationEvent): boolean =>
  'silentMs' in values && values.silentMs === 0;

/** Returns the timeouts that expired between two times, in order, for the primary on `node`. */
function expiriesFor(
  events: readonly SimulationEvent[],
  node: string,
  from: Instant,
  until: Instant,
): readonly TimeoutExpiry[] {
  return events.flatMap((event) => {
    const { kind, at, values } = event;
    const id = TIMEOUT_BY_EVENT[kind];
    if (!id || at < from || at > until || !('node' in values)) return [];
    // A node that loses all its networks declares the others down without waiting for heartbeats.
    if ('missed' in values && values.missed === 0) return [];
    // A session timeout can expire on either replica, so it is not filtered by node.
    if ((id === 'lease' || id === 'health') && values.node !== node) return [];
    return [
      {
        eventId: event.id,
        id,
        node: values.node,
        at,
        isEnforced: !('isHeard' in values) || values.isHeard,
        wasClosed: isSessionClosure(event),
      },
    ];
  });
}

/** Returns the timeouts that expired since the latest outage began, or null before any outage. */
export function timeoutsExpiredInLatestOutage(
  events: readonly SimulationEvent[],
  { service, owner }: Timeline,
  at: Instant,
): TimeoutsExpiredInOutage | null {
  const isOutage = (index: number): boolean => (service[index]?.value ?? 'online') !== 'online';
  const outageIndex = service.findLastIndex(
    (interval, index) => interval.from <= at && isOutage(index) && !isOutage(index - 1),
  );
  const from = service[outageIndex]?.from;
  if (from === undefined) return null;
  const node = owner.findLast((interval) => interval.from < from)?.value ?? '';
  const expiries = expiriesFor(events, node, from, at);
  const decidingExpiry =
    expiries.find(
      (expiry) => expiry.id !== 'session' && expiry.node === node && expiry.isEnforced,
    ) ?? null;
  return { node, expiries, decidingExpiry };
}
