// Decides when the effects of an action are over. Playback and the recovery search share this rule,
// so a recovery plays exactly as it was simulated.
import {
  EVENT_MESSAGES,
  type EventKind,
  type IncrementalRun,
  type Instant,
  type Milliseconds,
  type SimulationEvent,
} from '#model';

/** The time between the last effect of an action and the end of playback. */
export const SETTLING_TIME: Milliseconds = 1_000;
/** After this long without an event, a delayed event starts a new incident. */
export const QUIET_TIME: Milliseconds = 60_000;
/** The longest wait for an effect. A log disk can take weeks to fill. */
const MAX_WAIT: Milliseconds = 30 * 24 * 3_600_000;
/** The event limit for one action, which stops a group that fails over endlessly. */
const MAX_EVENTS = 1_000;

/** The effects of a fault that can take hours to appear. */
const DELAYED_EFFECTS: ReadonlySet<EventKind> = new Set([
  'database-dismounted',

  'copying-stopped',
  'heartbeats-unanswered',
  'late-copy-hurried',
  'purge-noticed',
  'purge-replayed',
  'purge-replayed-late',
]);
/** Events that an administrator would not wait for. */
const DISTANT_EVENTS: ReadonlySet<EventKind> = new Set([
  'resource-retried',
  'quarantine-ended',
  'copy-disk-filled',
]);
/** Routine work that does not matter during an outage. */
const BACKGROUND_EVENTS: ReadonlySet<EventKind> = new Set([
  'quiet-log-closed',
  'copy-in-step',
  'copy-healthy',
  'purge-replayed',
  'backup-ended',
  'logs-deleted',
  'seeding-ended',
  'copying-started',
]);

/** What happens from an instant on, if no further action is performed. */
export interface Aftermath {
  /** The events that matter, in order. */
  readonly events: readonly SimulationEvent[];
  /** The time at which they are over. */
  readonly endsAt: Instant;
  /** The first event of a later incident or retry, if there is one. */
  readonly later?: SimulationEvent;
}

/**
 * Simulates a copy of a run from `from` until nothing that matters is left to happen. After a
 * fault, it waits for delayed effects for as long as the service has not been interrupted and no
 * decision is needed.
 */
export function aftermathOf(present: IncrementalRun, from: Instant, isFault: boolean): Aftermath {
  const run = present.copy();
  const events: SimulationEvent[] = [];
  let lastAt = from;
  let awaitsEffects = isFault && run.world.service.value === 'online';
  while (
    run.nextTaskAt !== undefined &&
    run.nextTaskAt <= from + MAX_WAIT &&
    events.length < MAX_EVENTS
  ) {
    const eventCount = run.events.length;
    run.advanceTo(run.nextTaskAt);
    const isOnline = run.world.service.value === 'online';
    for (const event of run.events.slice(eventCount)) {
      const { kind, at } = event;
      if (kind === 'cluster-not-found' || (!isOnline && BACKGROUND_EVENTS.has(kind))) continue;
      const isSeparate = DISTANT_EVENTS.has(kind) || (DELAYED_EFFECTS.has(kind) && !awaitsEffects);
      if (isSeparate && at > lastAt + QUIET_TIME)
        return { events, endsAt: lastAt + SETTLING_TIME, later: event };
      // One burst of packet loss shows what the others would do.
      awaitsEffects &&=
        isOnline && kind !== 'heartbeats-unanswered' && !EVENT_MESSAGES[kind].needsDecision;
      events.push(event);
      lastAt = at;
    }
  }
  return { events, endsAt: lastAt + SETTLING_TIME };
}
