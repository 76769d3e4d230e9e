import type { Instant, Milliseconds } from '../../core/kernel/instant.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import type { ReadContext, RunContext } from '../../subsystem.ts';
import {
  databaseCopiesOf,
  isMounted,
  newestLogAtTime,
  serverHostingCopy,
  logSourceOf,
  type DatabaseCopy,
} from './state.ts';
import { canReachNode } from '../../hardware/reachability.ts';

/*
 * Log shipping and truncation in a DAG. A log is truncated once every copy has replayed it, except
 * that a lagged copy only needs to have received it (Microsoft, Manage mailbox database copies).
 */

/** Sets the newest log of a copy, and adds any new logs to its replay queue. */
function setNewestLog(context: RunContext, copy: DatabaseCopy, log: number): void {
  const { at, parameters } = context;
  const added = log - newestLogAtTime(context, copy, at);
  copy.log = log;
  if (copy.lag === 0 && added > 0)
    copy.replaysUntil = Math.max(copy.replaysUntil, at) + added * parameters.replayDurationPerLog;
}

/** Returns the newest log that a copy would have after fetching the last logs from its source. */
export function newestLogAfterFinalCopy(context: RunContext, copy: DatabaseCopy): number {
  const source = logSourceOf(context, copy) ?? copy;
  return Math.max(
    newestLogAtTime(context, copy, context.at),
    newestLogAtTime(context, source, context.at),
  );
}

/** Fetches the last logs of a dismounted database ("attempt copy last logs"). */
export function fetchLastLogs(context: RunContext, copy: DatabaseCopy): void {
  if (copy.logsSince === null) setNewestLog(context, copy, newestLogAfterFinalCopy(context, copy));
}

/**
 * Brings a copy's newest log in line with its source, discarding logs that a mounted source lacks.
 * If the source is dismounted, only a copy that was disconnected from it catches up.
 */
export function updateCopyLogPosition(context: RunContext, copy: DatabaseCopy): void {
  const { at } = context;
  const source = logSourceOf(context, copy);
  const isSourceMounted = source !== undefined && isMounted(source);
  const newestLog = newestLogAtTime(context, copy, at);
  if (isSourceMounted !== (copy.logsSince !== null)) {
    setNewestLog(context, copy, isSourceMounted ? newestLogAtTime(context, source, at) : newestLog);
    copy.logsSince = isSourceMounted ? at : null;
  }
  if (copy.oldestRequiredLog !== null) fetchLastLogs(context, copy);
  if (!source) copy.oldestRequiredLog ??= newestLog;
  else if (copy.replaysUntil <= at) copy.oldestRequiredLog = null;
}

/** Notes how far each copy had got when a node lost touch with its server. */
export function updateKnownLogs(context: RunContext): void {
  const { plan, world, at } = context;
  const reaches = world.nodes.map((from) =>
    world.nodes.map((to) => from === to || canReachNode(plan, world, from, to).holds),
  );
  for (const copy of world.databaseCopies)
    copy.lastLogKnownTo = copy.lastLogKnownTo.map((log, node) =>
      reaches[node]?.[copy.node] ? null : (log ?? newestLogAtTime(context, copy, at)),
    );
}

/** Returns the replay time that a copy needs before it can mount, including any replay lag. */
export function remainingReplayTime(
  readContext: ReadContext,
  copy: DatabaseCopy,
  at: Instant,
): Milliseconds {
  const { logGenerationPeriod, replayDurationPerLog } = readContext.plan.scenario.parameters;
  const { lag, playDownStartsAt, replaysUntil, replayedLog } = copy;
  if (lag === 0) return Math.max(0, replaysUntil - at);
  const queuedLogs = Math.min(
    newestLogAtTime(readContext, copy, at) - (replayedLog ?? -Infinity),
    Math.floor(lag / logGenerationPeriod),
  );
  const playedDownFor = at - Math.min(playDownStartsAt ?? at, at);
  return Math.max(0, queuedLogs * replayDurationPerLog - playedDownFor);
}

/** Returns the number of logs that a copy has received but not yet replayed. */
export function copyReplayQueueLength(
  readContext: ReadContext,
  copy: DatabaseCopy,
  at: Instant,
): number {
  const { replayDurationPerLog } = readContext.plan.scenario.parameters;
  return Math.ceil(remainingReplayTime(readContext, copy, at) / replayDurationPerLog);
}

/** Returns the other database copies that block log truncation because they still need logs. */
function copiesBlockingTruncation(
  context: ReadContext & Pick<RunContext, 'at'>,
  copy: DatabaseCopy,
): readonly DatabaseCopy[] {
  const newest = copy.logsSince === null ? newestLogAtTime(context, copy, context.at) : Infinity;
  return databaseCopiesOf(context.world, copy.database).filter(
    ({ oldestRequiredLog }) => oldestRequiredLog !== null && oldestRequiredLog < newest,
  );
}

/** Returns the number of logs that a copy keeps on its disk because another copy still needs them. */
export function untruncatedLogCount(
  context: ReadContext & Pick<RunContext, 'at'>,
  copy: DatabaseCopy,
): number {
  const newest = newestLogAtTime(context, copy, context.at);
  const needed = copiesBlockingTruncation(context, copy).map(
    ({ oldestRequiredLog }) => oldestRequiredLog ?? newest,
  );
  return newest - Math.min(newest, ...needed);
}

/** Returns when the given copies will all have caught up, or Infinity if one is disconnected. */
function caughtUpAt(context: RunContext, blockingCopies: readonly DatabaseCopy[]): Instant {
  return Math.max(
    context.at,
    ...blockingCopies.map((copy) => (logSourceOf(context, copy) ? copy.replaysUntil : Infinity)),
  );
}

/** Schedules the time at which a copy's disk fills with untruncated logs, or has space again. */
export function recheckCopyDiskSpace(context: RunContext, copy: DatabaseCopy): void {
  const { at, parameters } = context;
  const { logGenerationPeriod, copyDiskRoom } = parameters;
  // A capacity of 0 means that the disk never fills, so there is nothing to schedule or cancel.
  if (copyDiskRoom === 0) return;
  const blockingCopies = copiesBlockingTruncation(context, copy);
  const isFull = copy.disk.value === 'full';
  const isFilling = copy.disk.value === 'works' && copy.logsSince !== null;
  const oldestNeededLog = Math.min(
    ...blockingCopies.map(({ oldestRequiredLog }) => oldestRequiredLog ?? Infinity),
  );
  const logsUntilFull = Math.max(
    0,
    oldestNeededLog + copyDiskRoom - newestLogAtTime(context, copy, at),
  );
  const fullAt = isFilling ? at + logsUntilFull * logGenerationPeriod : Infinity;
  const freeAt = caughtUpAt(context, blockingCopies);
  scheduleOrCancel(context, 'copy-disk-fills', copy, fullAt < freeAt ? fullAt : Infinity);
  scheduleOrCancel(context, 'copy-disk-empties', copy, isFull ? freeAt : Infinity);
}

function scheduleOrCancel(
  context: RunContext,
  task: 'copy-disk-fills' | 'copy-disk-empties',
  copy: DatabaseCopy,
  at: Instant,
): void {
  if (at === Infinity) context.cancel(task, copy);
  else context.schedule(at, task, copy);
}

export function markCopyDiskFull(context: RunContext, copy: DatabaseCopy): void {
  const [blockingCopy] = copiesBlockingTruncation(context, copy).toSorted(
    (a, b) => Number(a.oldestRequiredLog) - Number(b.oldestRequiredLog),
  );
  if (!blockingCopy || copy.disk.value !== 'works') return;
  const { service } = serverHostingCopy(context.world, blockingCopy);
  const because = causeIdsOf(blockingCopy.movement, blockingCopy.disk, service);
  const reason = { because, rule: 'keep-logs' };
  const values = { copy: copy.id, for: blockingCopy.id };
  copy.disk = { value: 'full', cause: context.record('copy-disk-filled', copy.id, values, reason) };
}

export function truncateLogsOnFullDisk(context: RunContext, copy: DatabaseCopy): void {
  const { world, at } = context;
  if (copy.disk.value !== 'full') return;
  if (caughtUpAt(context, copiesBlockingTruncation(context, copy)) > at) return;
  const copies = world.databaseCopies.filter(({ database }) => database === copy.database);
  const because = causeIdsOf(
    copy.disk,
    copies.flatMap((other) => [other.movement, serverHostingCopy(world, other).service]),
  );
  const reason = { because, rule: 'delete-logs' };
  const cause = context.record('copy-disk-emptied', copy.id, { copy: copy.id }, reason);
  copy.disk = { value: 'works', cause };
}
