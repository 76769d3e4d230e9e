// Chooses the logs for the two places on each log disk: the older log or stack, and then the newer.
import { memoise } from '#helpers';
import {
  getPassiveCopy,
  logPositionOf,
  logReportOf,
  replicationStateOf,
  worldAt,
  type DivergedLogs,
  type Execution,
  type Instant,
  type Milliseconds,
  type PassiveCopyContext,
  type SimulationEvent,
  type World,
} from '#model';
import type { LogFileView } from './log-shipping-view.ts';

/** The time for which discarded logs stay visible. In the model, they are deleted at once. */
const DISCARD_DURATION: Milliseconds = 5_000;

type LogState = LogFileView['state'];

/** Returns one log of the active copy, with its contents. */
export function logFileOf(
  context: PassiveCopyContext,
  log: number,
  state: LogState,
  at: Instant,
): LogFileView {
  const { loggedChanges } = replicationStateOf(context).group;
  const { redeliverable, messages, edits, isDamaged } = logReportOf(context, at, log);
  return {
    log,
    redeliverable,
    messages,
    edits,
    state: isDamaged ? 'damaged' : state,
    ...(state === 'current' && { isOpen: true }),
    ...(state === 'safe' && { isCopied: true }),
    count: 1,
    deletions: loggedChanges.filter((change) => change.kind === 'purge' && change.log === log)
      .length,
  };
}

/** Returns one or more logs whose contents are not drawn. */
function stackOf(log: number, count: number, state: LogState): LogFileView {
  return { log, count, state, redeliverable: 0, messages: 0, edits: 0, deletions: 0 };
}

/** Returns the logs on both log disks, given the last log that both have (null if there is none). */
export function logsOnBothDisks(
  context: PassiveCopyContext,
  lastCopied: number | null,
  at: Instant,
): { readonly active: readonly LogFileView[]; readonly passive: readonly LogFileView[] } {
  const replication = replicationStateOf(context);
  const { open } = logPositionOf(replication, at);
  const fileOf = (log: number, state: LogState): LogFileView => logFileOf(context, log, state, at);
  const current = fileOf(open, 'current');
  if (lastCopied === null) return { active: [fileOf(open - 1, 'at-risk'), current], passive: [] };
  // An activation also copies the current log, if it is readable.
  if (lastCopied >= open) {
    const both = [fileOf(open - 1, 'safe'), fileOf(open, 'safe')];
    return { active: both, passive: both };
  }
  const next = lastCopied + 1;
  const queued = open - next;
  const copied = fileOf(lastCopied, 'safe');
  const queue =
    queued > 1
      ? stackOf(next, queued, replication.damaged?.log === next ? 'damaged' : 'at-risk')
      : fileOf(next, 'at-risk');
  return {
    active: [queued > 0 ? queue : copied, current],
    passive: [
      // A log that is damaged after it has been copied stays intact in the passive copy.
      { ...copied, state: 'safe' },
      { ...stackOf(next, Math.max(1, queued), 'missing'), isOpen: queued === 0 },
    ],
  };
}

const hasChanges = ({ count, redeliverable, messages, edits }: LogFileView): boolean =>
  count > 1 || redeliverable + messages + edits > 0;

/** Marks the logs that only this disk had as lost, and gives the others a new state. */
export function withUncopiedLogsLost(
  logs: readonly LogFileView[],
  copiedState: 'safe' | 'unused' | 'destroyed',
): readonly LogFileView[] {
  return logs.map((file) => {
    if (file.state === 'safe') return { ...file, state: copiedState };
    if (file.state === 'missing' || (file.state === 'damaged' && file.count === 1)) return file;
    const isIntact = copiedState !== 'destroyed';
    if (hasChanges(file)) return { ...file, state: 'lost', isIntact };
    return { ...file, state: isIntact ? 'unused' : 'destroyed' };
  });
}

/** Returns the logs of a failed disk if no other copy is left. */
export function withEveryLogLost(logs: readonly LogFileView[]): readonly LogFileView[] {
  return withUncopiedLogsLost(logs, 'destroyed').map((file, place): LogFileView =>
    place === 0
      ? { ...stackOf(1, file.log + file.count - 1, 'lost'), isEveryLog: true }
      : // Only an activation asks the transport dumpster for mail, and that needs a surviving copy.
        { ...file, redeliverable: 0, messages: file.redeliverable + file.messages },
  );
}

/** Caches the world just before an event, because every later frame needs it. */
const worldBefore = memoise((execution: Execution, event: SimulationEvent): World =>
  worldAt(execution, event.at - 1),
);

/** Returns the state of a copy just before its latest event of a kind, or null if it has none. */
export function stateBeforeLatest(
  execution: Execution,
  copy: PassiveCopyContext['copy'],
  kind: 'copy-activated' | 'tail-discarded',
  at: Instant,
): { readonly context: PassiveCopyContext; readonly at: Instant } | null {
  const event = execution.occurrences.findLast(
    (candidate) => candidate.kind === kind && candidate.subject === copy.id && candidate.at <= at,
  );
  if (!event) return null;
  const world = worldBefore(execution, event);
  return { context: { plan: execution.run.plan, world, copy }, at: event.at - 1 };
}

/** Returns the diverged transaction logs that the former active server just discarded, or null. */
export function recentlyDiscardedLogs(
  execution: Execution,
  copy: PassiveCopyContext['copy'],
  at: Instant,
): DivergedLogs | null {
  const before = stateBeforeLatest(execution, copy, 'tail-discarded', at);
  return before && at <= before.at + DISCARD_DURATION
    ? getPassiveCopy(before.context.world, copy).divergedLogs
    : null;
}
