// Chooses the few transaction logs that the diagram draws on each log disk.
import {
  getPassiveCopy,
  logPositionOf,
  newestLogReports,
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
import { memoise } from '../../memoise.ts';
import type { LogFileView } from './log-shipping-view.ts';

/** A disk shows an older log, the copy queue or another older log, and the current log. */
const LOGS_PER_DISK = 3;
/** A longer run of uncopied logs is drawn as one stack. */
const MAX_SEPARATE_LOGS = 2;
/** The time for which discarded logs stay visible. In the model, they are deleted at once. */
const DISCARD_DURATION: Milliseconds = 5_000;

type LogState = LogFileView['state'];

/** Returns `count` logs of the active copy, ending with `last`. */
export function logFilesUpTo(
  context: PassiveCopyContext,
  last: number,
  count: number,
  state: LogState,
  at: Instant,
): readonly LogFileView[] {
  if (count <= 0) return [];
  const { deeds } = replicationStateOf(context).group;
  return newestLogReports(context, at, count, last).map(
    ({ log, kept, messages, edits, isDamaged }) => ({
      log,
      kept,
      messages,
      edits,
      state: isDamaged ? 'damaged' : state,
      ...(state === 'current' && { isOpen: true }),
      ...(state === 'safe' && { isCopied: true }),
      count: 1,
      deletions: deeds.filter((change) => change.kind === 'purge' && change.log === log).length,
    }),
  );
}

/** Returns one or more logs whose contents are not drawn. */
export function stackOf(log: number, count: number, state: LogState): LogFileView {
  return { log, count, state, kept: 0, messages: 0, edits: 0, deletions: 0 };
}

/** Returns the closed logs after `lastCopied`. A damaged log that blocks the rest stays visible. */
function uncopiedLogsOf(
  context: PassiveCopyContext,
  lastCopied: number,
  count: number,
  at: Instant,
): readonly LogFileView[] {
  if (count <= MAX_SEPARATE_LOGS)
    return logFilesUpTo(context, lastCopied + count, count, 'at-risk', at);
  const first = lastCopied + 1;
  return replicationStateOf(context).damaged?.log === first
    ? [stackOf(first, 1, 'damaged'), stackOf(first + 1, count - 1, 'at-risk')]
    : [stackOf(first, count, 'at-risk')];
}

/** Returns the logs on both log disks, given the last log that both have (null if there is none). */
export function logsOnBothDisks(
  context: PassiveCopyContext,
  lastCopied: number | null,
  at: Instant,
): { readonly active: readonly LogFileView[]; readonly passive: readonly LogFileView[] } {
  const { open } = logPositionOf(replicationStateOf(context), at);
  const current = logFilesUpTo(context, open, 1, 'current', at);
  if (lastCopied === null) {
    const closed = logFilesUpTo(context, open - 1, LOGS_PER_DISK - 1, 'at-risk', at);
    return { active: [...closed, ...current], passive: [] };
  }
  // An activation also copies the current log, if it is readable.
  if (lastCopied >= open) {
    const all = logFilesUpTo(context, open, LOGS_PER_DISK, 'safe', at);
    return { active: all, passive: all };
  }
  const uncopied = uncopiedLogsOf(context, lastCopied, open - 1 - lastCopied, at);
  const missing = uncopied.length > 0 ? [stackOf(lastCopied + 1, 1, 'missing')] : [];
  const copied = logFilesUpTo(context, lastCopied, LOGS_PER_DISK - 1 - missing.length, 'safe', at);
  return {
    active: [...copied, ...uncopied, ...current],
    passive: [
      // A log that is damaged after it has been copied stays intact in the passive copy.
      ...copied.map((file): LogFileView => ({ ...file, state: 'safe' })),
      ...missing,
      { ...stackOf(open, 1, 'missing'), isOpen: true },
    ],
  };
}

export const hasChanges = ({ count, kept, messages, edits }: LogFileView): boolean =>
  count > 1 || kept + messages + edits > 0;

/** Marks the logs that only this disk had as lost, and gives the others a new state. */
export function withUncopiedLogsLost(
  logs: readonly LogFileView[],
  copiedState: LogState,
): readonly LogFileView[] {
  return logs.map((file) => {
    if (file.state === 'safe') return { ...file, state: copiedState };
    if (file.state === 'damaged' || file.state === 'missing') return file;
    // Only an activation asks the transport dumpster for mail, and that needs a surviving copy.
    const mail = copiedState === 'lost' && { kept: 0, messages: file.kept + file.messages };
    const emptyState = ['lost', 'destroyed'].includes(copiedState) ? 'destroyed' : 'unused';
    return { ...file, ...mail, state: hasChanges(file) ? 'lost' : emptyState };
  });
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
    ? getPassiveCopy(before.context.world, copy).tail
    : null;
}
