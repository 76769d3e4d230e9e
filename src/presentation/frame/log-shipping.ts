import {
  describeCount,
  getPassiveCopy,
  isCopyMountable,
  replicationStateOf,
  newestLogReports,
  logPositionOf,
  worldAt,
  activeCopyHostOf,
} from '#model';
import type {
  Execution,
  Instant,
  LogContent,
  LogReport,
  Milliseconds,
  PassiveCopyContext,
  DivergedLogs,
} from '#model';
import type { LogFileView, LogGenerationView, LogShippingView } from './log-shipping-view.ts';

/** CCR draws one log that both nodes have, six that a failover may lose, and the current log. */
const CCR_GENERATIONS = 8;
const LCR_GENERATIONS = 6;

/** The time for which discarded logs stay visible. In the model, they are deleted at once. */
const DISCARD_DURATION: Milliseconds = 5_000;

/** Returns the diverged transaction logs that the former active server just discarded, or null. */
export function recentlyDiscardedLogs(
  execution: Execution,
  copy: PassiveCopyContext['copy'],
  at: Instant,
): DivergedLogs | null {
  const event = execution.occurrences.findLast(
    (one) => one.kind === 'tail-discarded' && one.subject === copy.id && one.at <= at,
  );
  return event && at < event.at + DISCARD_DURATION
    ? getPassiveCopy(worldAt(execution, event.at - 1), copy).tail
    : null;
}

type GenerationSides = Pick<LogGenerationView, 'transfer' | 'isAtRisk'> & {
  readonly active: LogFileView | null;
  readonly passive: LogFileView | null;
};

/** The state of a log file in the active and passive copies at each stage of replication. */
const FILE_STATES: Readonly<
  Record<LogReport['copy'], readonly [LogFileView['state'], LogFileView['state'] | null]>
> = {
  replayed: ['safe', 'safe'],
  inspected: ['safe', 'inspected'],
  copying: ['at-risk', 'copying'],
  missing: ['at-risk', 'missing'],
  open: ['open', 'unclosed'],
  alone: ['at-risk', null],
};

/** Returns the state of a normally replicated log in both copies. */
function replicatedSides({ copy, isDamaged, ...log }: LogReport): GenerationSides {
  const [active, passive] = FILE_STATES[copy];
  return {
    active: { ...log, state: isDamaged ? 'damaged' : active },
    passive: passive && { ...log, state: passive },
    transfer: copy === 'copying' ? 'copying' : null,
    isAtRisk: active !== 'safe',
  };
}

/**
 * Returns the state, in both copies, of a log that was lost in a failover. A new log with the same
 * number is at risk, because only the active copy has it.
 */
function divergedSides(
  lost: LogContent,
  rewritten: LogReport | undefined,
  isDiscarded: boolean,
): GenerationSides {
  const state = rewritten?.copy === 'open' ? 'open' : 'at-risk';
  return {
    active: rewritten ? { ...rewritten, state } : { ...lost, state: 'never-copied' },
    passive: { ...lost, state: isDiscarded ? 'discarded' : 'lost' },
    transfer: isDiscarded ? 'copying' : rewritten ? 'diverged' : null,
    isAtRisk: true,
  };
}

const isWritten = ({ kept, messages, edits, copy }: LogReport): boolean =>
  copy !== 'open' || kept + messages + edits > 0;

/** Returns a note about logs that are not drawn, or an empty string if there are none. */
const describeHiddenLogs = (count: number, state: 'newer' | 'lost' | 'queued'): string => {
  if (count <= 0) return '';
  // On a phone, "142 more queued" would not fit beside the disks.
  return state === 'newer' ? describeCount(count, 'newer log') : `+${count} ${state}`;
};

/** Returns the logs of an LCR server or a CCR cluster, or null for a standby copy. */
export function logShippingView(
  context: PassiveCopyContext,
  discarded: DivergedLogs | null,
  at: Instant,
): LogShippingView | null {
  const { world, copy } = context;
  if (copy.kind.keptBy === 'standby') return null;
  const isClustered = copy.kind.keptBy === 'cluster';
  const count = isClustered ? CCR_GENERATIONS : LCR_GENERATIONS;
  const { open, inspected, replayed } = logPositionOf(replicationStateOf(context), at);
  const passiveCopy = getPassiveCopy(world, copy);
  const divergedLogs = isClustered ? (passiveCopy.tail ?? discarded) : null;
  const firstLostLog = divergedLogs?.logs[0]?.log ?? open;
  // Keep lost logs in the diagram, even after the new active node has written many more.
  const lastDrawnLog = divergedLogs
    ? firstLostLog - 1 + Math.min(divergedLogs.many, count - 1)
    : open;
  const reports = newestLogReports(context, at, count, lastDrawnLog).filter(
    (report) => !isClustered || isWritten(report),
  );
  const activeIndex = isClustered ? activeCopyHostOf(context).number : 0;
  const inColumns = <Item>(active: Item, passive: Item): readonly Item[] =>
    activeIndex === 0 ? [active, passive] : [passive, active];
  const generations = Array.from({ length: count }, (_, index): LogGenerationView => {
    const log = lastDrawnLog - count + 1 + index;
    const report = reports.find((one) => one.log === log);
    const lost = divergedLogs?.logs.find((one) => one.log === log);
    const sides = lost
      ? divergedSides(lost, report, discarded !== null)
      : // Both nodes still have the logs that precede the lost ones.
        report && replicatedSides(divergedLogs ? { ...report, copy: 'replayed' } : report);
    const { active = null, passive = null, transfer = null, isAtRisk = false } = sides ?? {};
    return { log, files: inColumns(active, passive), transfer, isAtRisk };
  });
  const isMountable = isCopyMountable(passiveCopy);
  const passiveNote = divergedLogs
    ? describeHiddenLogs(divergedLogs.many - (lastDrawnLog - firstLostLog + 1), 'lost')
    : isMountable
      ? describeHiddenLogs(lastDrawnLog - count - inspected, 'queued')
      : 'no usable copy';
  const [nextLogToCopy] = newestLogReports(context, at, 1, inspected + 1);
  return {
    activeIndex,
    generations,
    notes: inColumns(describeHiddenLogs(open - lastDrawnLog, 'newer'), passiveNote),
    isCopying: nextLogToCopy?.copy === 'copying',
    isReplaying: isMountable && passiveCopy.replaying.from !== null && replayed < inspected,
    lostLogs: discarded ? 0 : (divergedLogs?.many ?? 0),
    hasDiverged: generations.some(({ transfer }) => transfer === 'diverged'),
  };
}
