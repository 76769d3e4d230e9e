// How long an ending's button waits for an administrator and for spare parts. Both times are assumptions.
import {
  HOUR,
  MINUTE,
  parseAction,
  type Action,
  type EventKind,
  type Instant,
  type Milliseconds,
  type Plan,
} from '#model';
import type { RunSoFar } from './recovery-cost.ts';

export const ADMIN_RESPONSE_MS: Milliseconds = 10 * MINUTE;
export const REPAIR_TIME_MS: Milliseconds = 4 * HOUR;

const STORAGE_FAILURES: ReadonlySet<EventKind> = new Set([
  'disk-failed',
  'array-failed',
  'controller-failed',
  'copy-disk-failed',
]);

const STORAGE_REPAIRS: ReadonlySet<EventKind> = new Set([
  'disk-repaired',
  'array-repaired',
  'controller-repaired',
  'copy-disk-replaced',
]);

/**
 * Returns the earliest time for an administrator's action. Each wait is a deadline, so several
 * actions share it. Spare parts count from the failure, even if the service is online. During an
 * outage, the response time counts from its start, and again once the storage has been replaced.
 */
function readyTimeOfAction({ world, at, events }: RunSoFar, { verb, part }: Action): Instant {
  const isReplacement = verb === 'repair';
  const failure =
    isReplacement &&
    events.findLast(({ kind, subject }) => subject === part && STORAGE_FAILURES.has(kind));
  const call =
    world.service.value !== 'online' &&
    events.findLast(
      ({ kind }) => kind === 'service-lost' || (!isReplacement && STORAGE_REPAIRS.has(kind)),
    );
  return Math.max(
    at + 1,
    call ? call.at + ADMIN_RESPONSE_MS : 0,
    failure ? failure.at + REPAIR_TIME_MS : 0,
  );
}

/** Parses the text of a button, which has one action per line. */
export const actionsIn = (plan: Plan, text: string): readonly Action[] =>
  text.split('\n').map((line) => parseAction(plan, line));

/** Returns the earliest time for all the actions of a button. */
export const readyTimeOf = (run: RunSoFar, text: string): Instant =>
  Math.max(...actionsIn(run.plan, text).map((action) => readyTimeOfAction(run, action)));
