import { getOrThrow } from '#helpers';
import type { Instant, Milliseconds } from '../../core/kernel/instant.ts';
import { causeIdsOf, eventReasonForUserAction } from '../../core/kernel/rule.ts';
import { createRefusal, type Refusal } from '../../core/wording/refusals.ts';
import type { ReadContext, RunContext } from '../../subsystem.ts';
import { copyReplayQueueLength } from './log-shipping.ts';
import {
  databaseCopiesOf,
  isMounted,
  logSourceOf,
  newestLogAtTime,
  serverHostingCopy,
  hasDatabaseFiles,
  type DatabaseCopy,
} from './state.ts';

/**
 * A lagged copy starts to replay its queued logs (automatic play-down) when the database has had
 * fewer healthy copies than this for `PLAY_DOWN_DELAY` (Exchange Team Blog, 3 March 2016).
 */
const MIN_HEALTHY_COPIES = 3;
const PLAY_DOWN_DELAY: Milliseconds = 86_400_000;

/** Returns the time at which a lagged copy replays a change written at the given time. */
function laggedReplayTimeOf(
  { plan }: ReadContext,
  copy: DatabaseCopy,
  writtenAt: Instant,
): Instant {
  const { lag, playDownStartsAt } = copy;
  const { logGenerationPeriod, replayDurationPerLog } = plan.scenario.parameters;
  if (playDownStartsAt === null) return writtenAt + lag;
  const queuedLogs = Math.ceil(
    Math.max(0, writtenAt - playDownStartsAt + lag) / logGenerationPeriod,
  );
  return Math.min(writtenAt + lag, playDownStartsAt + queuedLogs * replayDurationPerLog);
}

/** True if a copy is suspended or its server is not running. */
const isReplayPaused = ({ world }: ReadContext, copy: DatabaseCopy): boolean =>
  copy.movement.value === 'suspended' || serverHostingCopy(world, copy).system.value !== 'up';

/** Permanently deletes a mailbox from a mounted database, or returns why that is not possible. */
export function purgeMailbox(context: RunContext, database: string): Refusal | null {
  const { plan, world, at } = context;
  const { index } = getOrThrow(plan.parts, database);
  const copies = databaseCopiesOf(world, index);
  const mounted = copies.find(isMounted);
  if (!mounted)
    return createRefusal(
      'not-online',
      `${database} is not mounted, so you cannot delete a mailbox from it.`,
    );
  const earlier = world.purges[index];
  const isPending = (copy: DatabaseCopy): boolean =>
    copy.lag > 0 && hasDatabaseFiles(copy) && copy.replayedPurgeEventId !== earlier?.cause;
  if (earlier && copies.some(isPending))
    return createRefusal(
      'already-so',
      `You can simulate only one deletion at a time. Wait until the lagged copy of ${database} has replayed the previous deletion.`,
    );
  const reason = eventReasonForUserAction();
  const cause = context.record('purged-by-mistake', database, { database }, reason);
  const log = newestLogAtTime(context, mounted, at);
  const missedBy = copies.filter(({ logsSince }) => logsSince === null).map(({ id }) => id);
  world.purges = { ...world.purges, [index]: { at, cause, log, missedBy } };
  return null;
}

/** True if a mailbox was deleted and the log that contains the deletion has reached a copy. */
function hasReceivedPurge({ world }: ReadContext, copy: DatabaseCopy): boolean {
  const purge = world.purges[copy.database];
  if (!purge) return false;
  // A copy that missed the deletion can already have had the earlier part of the same log.
  return (
    copy.logsSince !== null || copy.log >= purge.log + Number(purge.missedBy.includes(copy.id))
  );
}

/** Undoes a mailbox deletion if a copy mounts without the log that contains it. */
export function discardLostPurge(context: RunContext, copy: DatabaseCopy): void {
  const { world } = context;
  if (hasReceivedPurge(context, copy) || databaseCopiesOf(world, copy.database).some(isMounted))
    return;
  const { [copy.database]: _lost, ...others } = world.purges;
  world.purges = others;
}

/** True if a copy has not yet replayed a mailbox deletion. Null if no mailbox was deleted. */
export function stillHasPurgedMailbox(
  readContext: ReadContext,
  copy: DatabaseCopy,
  at: Instant,
): boolean | null {
  const purge = readContext.world.purges[copy.database];
  if (!purge) return null;
  const isPaused =
    copy.lag > 0 && (isReplayPaused(readContext, copy) || !hasReceivedPurge(readContext, copy));
  return (
    copy.replayedPurgeEventId !== purge.cause &&
    (isPaused || laggedReplayTimeOf(readContext, copy, purge.at) > at)
  );
}

/** Ends or cancels automatic play-down. The logs that it has replayed stay replayed. */
function endPlayDown(context: RunContext, copy: DatabaseCopy): void {
  const { at } = context;
  if (copy.playDownStartsAt !== null && copy.playDownStartsAt <= at)
    copy.replayedLog =
      newestLogAtTime(context, copy, at) - copyReplayQueueLength(context, copy, at);
  copy.playDownStartsAt = null;
}

/** Schedules a lagged copy's automatic play-down and its delayed replay of a mailbox deletion. */
export function recheckLaggedCopy(context: RunContext, copy: DatabaseCopy): void {
  const { world, at } = context;
  if (copy.lag === 0) return;
  const purge = world.purges[copy.database];
  // A mounted copy applies a deletion immediately.
  if (purge && copy.state.value === 'mounted') copy.replayedPurgeEventId = purge.cause;
  if (copy.state.value !== 'passive') return context.cancel('play-down-starts', copy);
  const nonLaggedCopies = databaseCopiesOf(world, copy.database).filter(({ lag }) => lag === 0);
  const hasTooFewCopies =
    nonLaggedCopies.filter((other) => logSourceOf(context, other)).length < MIN_HEALTHY_COPIES;
  const isReplaying =
    copy.movement.value !== 'removed' && hasDatabaseFiles(copy) && !isReplayPaused(context, copy);
  if (hasTooFewCopies && isReplaying) copy.playDownStartsAt ??= at + PLAY_DOWN_DELAY;
  else endPlayDown(context, copy);
  if (copy.playDownStartsAt !== null && copy.playDownStartsAt > at)
    context.schedule(copy.playDownStartsAt, 'play-down-starts', copy);
  else context.cancel('play-down-starts', copy);
  if (
    purge &&
    isReplaying &&
    copy.replayedPurgeEventId !== purge.cause &&
    hasReceivedPurge(context, copy)
  )
    context.schedule(
      Math.max(at, laggedReplayTimeOf(context, copy, purge.at)),
      'lagged-purge-replay-due',
      copy,
    );
  else context.cancel('lagged-purge-replay-due', copy);
}

export function startPlayDown(context: RunContext, copy: DatabaseCopy): void {
  const because = causeIdsOf(
    databaseCopiesOf(context.world, copy.database).map(({ movement }) => movement),
  );
  const reason = { because, rule: 'play-down' };
  context.record('late-copy-hurried', copy.id, { copy: copy.id }, reason);
}

/** Replays a mailbox deletion on a lagged copy, when the lag has elapsed or the copy mounts. */
export function replayLaggedMailboxDeletion(context: RunContext, copy: DatabaseCopy): void {
  const purge = context.world.purges[copy.database];
  if (!purge || copy.replayedPurgeEventId === purge.cause || !hasReceivedPurge(context, copy))
    return;
  copy.replayedPurgeEventId = purge.cause;
  const values = { copy: copy.id, afterMs: context.at - purge.at };
  const reason = { because: causeIdsOf(purge), rule: 'replay-logs' };
  context.record('purge-replayed-late', copy.id, values, reason);
}
