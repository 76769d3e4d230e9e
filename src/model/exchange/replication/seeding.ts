// Seeding copies the whole database to create or replace a passive copy.
import type { Instant } from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  checkStateHasValue,
  evaluateRule,
  eventReasonForUserAction,
  every,
  withFailureReason,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { EventOf, Node, ReadContext, RunContext } from '../../subsystem.ts';
import { createRefusal, refuseAlreadyInState, type Refusal } from '../../core/wording/refusals.ts';
import { describeDuration } from '../../core/wording/time.ts';
import {
  activeCopyHostOf,
  canAccessPassiveDisks,
  canReachActiveCopyHost,
  isReplicationServiceStarted,
  logShippingRule,
  passiveCopyHostOf,
} from './copy-status.ts';
import { currentLogPosition } from './copy-progress.ts';
import {
  isCopyMountable,
  listPassiveCopyContexts,
  type PassiveCopyRunContext,
  type LoggedChange,
} from './state.ts';

/** Marks a copy as needing a reseed when one of its disks is replaced. */
export function invalidateCopiesOnReplacedDisk(
  { plan, world }: RunContext,
  { id: cause, values }: EventOf<'disk-repaired'>,
): void {
  const disk = plan.parts[values.disk]?.index ?? -1;
  for (const copy of world.copies)
    if (copy.disks.includes(disk) && isCopyMountable(copy))
      copy.files = { value: 'unusable', cause };
}

/**
 * Applies a restore without the later logs: the copy needs a reseed, and a mailbox whose deletion
 * was in those logs is back.
 */
export function discardChangesAfterRestore(
  context: RunContext,
  { id: cause, subject, values }: EventOf<'restore-ended'>,
): void {
  if (values.hasLogs) return;
  for (const { copyState, group, files } of listPassiveCopyContexts(context, subject)) {
    if (isCopyMountable(copyState)) copyState.files = { value: 'unusable', cause };
    group.loggedChanges = group.loggedChanges.filter(
      ({ kind, at }) => kind !== 'purge' || at <= files.restoredUntil,
    );
  }
}

/** Ends replication when a database is mounted without the logs that the copy would need next. */
export function endReplicationAfterLogLoss(
  context: RunContext,
  { id: cause, subject }: EventOf<'resource-online'>,
): void {
  for (const { copyState, files } of listPassiveCopyContexts(context, subject)) {
    const logs = files.logsSinceBackup;
    const wereLostAfterSeeding = logs.value === 'gone' && logs.cause > copyState.files.cause;
    if (wereLostAfterSeeding && copyState.files.value === 'whole')
      copyState.files = { value: 'ended', cause };
  }
}

/**
 * Holds if seeding is possible: the database is mounted, and the copy is reachable and writable. For
 * a running seed, pass the time `at`: a server may then be frozen for less than `seedTimeout`.
 */
export function canSeed(
  copyContext: PassiveCopyRunContext<ReadContext>,
  at?: Instant,
): ConditionResult {
  const { seedTimeout } = copyContext.plan.scenario.parameters;
  const responds = ({ system, hungAt }: Node, copyName: string): ConditionResult =>
    withFailureReason(
      at !== undefined && at < hungAt + seedTimeout
        ? checkStateHasValue(system, 'up', 'shutting-down', 'hung')
        : checkStateHasValue(system, 'up', 'shutting-down'),
      `The server that holds the ${copyName} copy is not ${system.value === 'hung' ? 'responding' : 'running'}.`,
    );
  return every(
    withFailureReason(
      checkStateHasValue(copyContext.files.state, 'mounted'),
      'The database is not mounted.',
    ),
    responds(activeCopyHostOf(copyContext), 'active'),
    responds(passiveCopyHostOf(copyContext), 'passive'),
    isReplicationServiceStarted(copyContext),
    canAccessPassiveDisks(copyContext),
    withFailureReason(
      canReachActiveCopyHost(copyContext),
      'The two servers cannot reach each other over the network that is used for replication.',
    ),
  );
}

/** Returns the time at which a frozen server makes the seed time out, or Infinity if none is frozen. */
function timeoutOf(copyContext: PassiveCopyRunContext): Instant {
  const hangCauses = [activeCopyHostOf(copyContext), passiveCopyHostOf(copyContext)].map(
    ({ system, hungAt }) => (system.value === 'hung' ? hungAt : Infinity),
  );
  return Math.min(...hangCauses) + copyContext.context.parameters.seedTimeout;
}

/** Starts to copy the whole database. Refused while the copy is replicating normally. */
export function startSeeding(copyContext: PassiveCopyRunContext): Refusal | null {
  const { context, plan, copy, copyState, group } = copyContext;
  const { at, parameters } = context;
  const { id } = copy;
  if (copyState.seeding !== null) return refuseAlreadyInState(plan, id, 'being seeded');
  const logShipping = evaluateRule(logShippingRule, copyContext);
  if (logShipping.holds)
    return createRefusal(
      'copy-follows',
      `The passive copy of ${id} is replicating and does not need a reseed. To reseed it anyway, suspend replication first.`,
    );
  const seedCheck = canSeed(copyContext);
  if (!seedCheck.holds)
    return createRefusal('cannot-seed', `${id} cannot be seeded. ${seedCheck.why}`);
  const takesMs = parameters.copySeedDuration;
  const reason = eventReasonForUserAction(
    seedCheck,
    logShipping.result,
    copyState.files,
    copyState.suspended,
  );
  const { open: from, inspected } = currentLogPosition(copyContext);
  const values = { group: id, takesMs, skippedLogs: from - 1 - inspected };
  const cause = context.record('seeding-started', id, values, reason);
  copyState.seeding = { cause, endsAt: at + takesMs, from };
  copyState.files = { value: 'unusable', cause };
  copyState.copying = { from: null, next: from };
  copyState.replaying = { from: null, next: from };
  // The seeded database already contains the changes in all earlier logs.
  group.loggedChanges = group.loggedChanges.map((change): LoggedChange =>
    change.kind === 'purge' && change.log < from ? { ...change, isReplayed: true } : change,
  );
  context.schedule(at + takesMs, 'seeding-ends', copy);
  return null;
}

/** Completes seeding. Replication resumes automatically with the logs written since it started. */
export function endSeeding(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const { id } = copy;
  const { seeding } = copyState;
  if (seeding === null || seeding.endsAt > context.at) return;
  // A seed cannot end during a freeze. `recheckSeeding` ends it when the server responds again.
  if (timeoutOf(copyContext) < Infinity) return;
  const reason = { because: [seeding.cause], rule: 'seed-copy' };
  const cause = context.record('seeding-ended', id, { group: id }, reason);
  copyState.seeding = null;
  copyState.files = { value: 'whole', cause };
  copyState.divergedLogs = null;
  copyState.suspended = { value: false, cause };
  copyState.seedStartLog = seeding.from;
}

/** Schedules the interruption of a seed: now if it cannot continue, or when a freeze times out. */
export function recheckSeeding(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  if (copyState.seeding === null) return;
  const dueAt = canSeed(copyContext, context.at).holds ? timeoutOf(copyContext) : context.at;
  if (dueAt < Infinity) return context.schedule(dueAt, 'seeding-interruption', copy);
  context.cancel('seeding-interruption', copy);
  if (copyState.seeding.endsAt < context.at) context.schedule(context.at, 'seeding-ends', copy);
}

export function interruptSeeding(copyContext: PassiveCopyRunContext): void {
  const { context, copy, copyState } = copyContext;
  const seedCheck = canSeed(copyContext, context.at);
  if (copyState.seeding === null || seedCheck.holds) return;
  const timeoutNote =
    timeoutOf(copyContext) <= context.at
      ? ` The simulation assumes that seeding times out after ${describeDuration(context.parameters.seedTimeout)}.`
      : '';
  const reason = {
    because: causeIdsOf(copyState.seeding, seedCheck),
    rule: 'seed-copy',
    why: seedCheck.why + timeoutNote,
  };
  const cause = context.record('seeding-interrupted', copy.id, { group: copy.id }, reason);
  copyState.seeding = null;
  copyState.files = { value: 'unusable', cause };
  context.cancel('seeding-ends', copy);
}
