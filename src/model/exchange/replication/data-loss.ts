import { countDeliveredMessages, type MailSequencePosition } from '../mail.ts';
import { databaseFilesOf } from '../state.ts';
import { seededRandomStartOffset } from '../../core/kernel/random.ts';
import { countTicksInInterval, type Instant } from '../../core/kernel/instant.ts';
import {
  conditionResult,
  withFailureReason,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { CopyStatus } from '../../core/scenario/types.ts';
import type { World } from '../../subsystem.ts';
import { replicationStateOf, logPositionOf } from './copy-progress.ts';
import {
  hasLogQueues,
  isCopyMountable,
  getStorageGroup,
  type PassiveCopy,
  type LogContent,
  type DataLoss,
  type PassiveCopyContext,
  type StorageGroup,
} from './state.ts';
import { canReadActiveLogs, copyStatusOf } from './copy-status.ts';
import {
  logStartTime,
  currentLogAtTime,
  type LogNumber,
  type LogStreamSegment,
} from './log-stream.ts';

/* Calculates which changes each transaction log contains, and the data lost by activating a copy. */

/** Counts of messages and of other changes, such as drafts, flags and appointments. */
interface Changes {
  readonly messages: number;
  readonly edits: number;
}

/** Returns the position, in the sequence of delivered mail, at which the given log begins. */
export function mailPositionBeforeLog(
  { stream, deliveries }: StorageGroup,
  log: LogNumber,
): MailSequencePosition {
  const [{ from, filled }] = stream as readonly [LogStreamSegment];
  const logOpenedAt = logStartTime(stream, log);
  // A log that was open before the run began has no start time, so use the stream's start.
  const at = logOpenedAt === Number.NEGATIVE_INFINITY ? from - filled : logOpenedAt;
  // A burst of mail is spread evenly over several logs, so count the share in earlier logs.
  const after = deliveries.reduce((sum, { at: deliveredAt, first, last, messages }) => {
    if (deliveredAt !== at || log <= first) return sum;
    return sum + Math.min(messages, Math.ceil(((log - first) * messages) / (last - first + 1)));
  }, 0);
  return { at, after };
}

/** Counts the changes from a log onwards, assuming that all mail goes to this database. */
function changesFrom(
  plan: Plan,
  world: World,
  group: StorageGroup,
  log: LogNumber,
  at: Instant,
): Changes {
  const { id, stream, loggedChanges } = group;
  const { at: from, after } = mailPositionBeforeLog(group, log);
  if (from > at) return { messages: 0, edits: 0 };
  const { seed, parameters } = plan.scenario;
  const period = parameters.otherChangePeriod;
  const editSchedule = { base: seededRandomStartOffset(seed, 'change', id, period), period };
  const edits = stream.reduce((sum, segment, index) => {
    if (segment.period === null) return sum;
    const begin = index === 0 ? from : Math.max(segment.from, from);
    const end = Math.min(stream[index + 1]?.from ?? at + 1, at + 1);
    return sum + countTicksInInterval(editSchedule, begin, end);
  }, 0);
  const purges = loggedChanges.filter(
    (change) => change.kind === 'purge' && change.log >= log,
  ).length;
  return {
    messages: countDeliveredMessages(plan, world, from, at + 1) - after,
    edits: edits + purges,
  };
}

const FORCED_WITHOUT_LOGS = withFailureReason(
  conditionResult(false, []),
  'The activation was forced, so the remaining logs were not copied.',
);

/** The newest delivered mail, which the transport dumpster still holds. */
interface Dumpster {
  readonly messages: number;
  readonly from: MailSequencePosition;
}

/**
 * Returns the contents of the transport dumpsters. Each Hub Transport server keeps the newest mail
 * of a storage group, up to a size and age limit (aa997963). Messages use the servers in turn.
 */
export function transportDumpsterContents(
  plan: Plan,
  world: World,
  { dumpsterMinServicePack }: { readonly dumpsterMinServicePack: number },
  at: Instant,
): Dumpster {
  const { exchangeServicePack, hubTransportServers, messageSize, dumpsterSize, dumpsterTime } =
    plan.scenario.parameters;
  if (exchangeServicePack < dumpsterMinServicePack)
    return { messages: 0, from: { at: at + 1, after: 0 } };
  const capacity = hubTransportServers * Math.floor(dumpsterSize / messageSize);
  const deliveredSince = (from: Instant): number =>
    countDeliveredMessages(plan, world, from, at + 1);
  let keptFrom = at + 1;
  let droppedAt = Math.max(at - dumpsterTime, -1);
  if (deliveredSince(droppedAt) <= capacity)
    return { messages: deliveredSince(droppedAt), from: { at: droppedAt, after: 0 } };
  while (keptFrom - droppedAt > 1) {
    const middle = Math.floor((droppedAt + keptFrom) / 2);
    if (deliveredSince(middle) <= capacity) keptFrom = middle;
    else droppedAt = middle;
  }
  // If a batch was delivered at the cut-off time, its last messages may still be held.
  const from =
    deliveredSince(keptFrom) === capacity
      ? { at: keptFrom, after: 0 }
      : { at: droppedAt, after: deliveredSince(droppedAt) - capacity };
  return { messages: capacity, from };
}

/**
 * Returns the last log that an activated copy can use, and why. This is the current log if all logs
 * are readable. If `copiesLastLogs` is false (a forced activation), only copied logs count.
 */
export function lastUsableLogOfCopy(
  copyContext: PassiveCopyContext,
  at: Instant,
  copiesLastLogs = true,
): {
  readonly log: LogNumber;
  readonly result: ConditionResult;
  readonly damaged: LogNumber | null;
} {
  const replicationState = replicationStateOf(copyContext);
  const { open, inspected } = logPositionOf(replicationState, at);
  const result = copiesLastLogs ? canReadActiveLogs(copyContext) : FORCED_WITHOUT_LOGS;
  const lastReadableLog = result.holds ? open : inspected;
  const damaged = replicationState.damaged?.log ?? Number.POSITIVE_INFINITY;
  return damaged <= lastReadableLog
    ? { log: damaged - 1, result, damaged }
    : { log: lastReadableLog, result, damaged: null };
}

/**
 * Returns the loss if all logs after `lastKeptLog` are discarded. Mail in the transport dumpster is
 * redelivered, and everything else in those logs is lost.
 */
export function dataLossAfterLog(
  { plan, world, copy }: PassiveCopyContext,
  lastKeptLog: LogNumber,
  at: Instant,
): DataLoss {
  const replicationState = replicationStateOf({ plan, world, copy });
  const { group, kind } = replicationState;
  const { open } = logPositionOf(replicationState, at);
  const lost = changesFrom(plan, world, group, lastKeptLog + 1, at);
  const inCurrentLog = changesFrom(plan, world, group, open, at);
  const mailSentAgain = Math.min(
    lost.messages,
    transportDumpsterContents(plan, world, kind, at).messages,
  );
  return {
    logsLost: Math.max(0, open - 1 - lastKeptLog),
    openLogLost: lastKeptLog < open && inCurrentLog.messages + inCurrentLog.edits > 0,
    mailSentAgain,
    mailLost: lost.messages - mailSentAgain,
    editsLost: lost.edits,
  };
}

/** A log of the active copy. */
export interface LogReport extends LogContent {
  /** True if the log is corrupt at its source, so it cannot be copied or replayed. */
  readonly isDamaged: boolean;
}

/** Returns the contents of one log, given that the dumpster holds the newest `dumpsterMessages`. */
export function logContentOf(
  copyContext: PassiveCopyContext,
  log: LogNumber,
  dumpsterMessages: number,
  at: Instant,
): LogContent {
  const { plan, world, copy } = copyContext;
  const group = getStorageGroup(world, copy.group);
  const fromThisLog = changesFrom(plan, world, group, log, at);
  const fromNextLog = changesFrom(plan, world, group, log + 1, at);
  const redeliverable =
    Math.min(fromThisLog.messages, dumpsterMessages) -
    Math.min(fromNextLog.messages, dumpsterMessages);
  const messages = fromThisLog.messages - fromNextLog.messages - redeliverable;
  return { log, redeliverable, messages, edits: fromThisLog.edits - fromNextLog.edits };
}

/** Reports on the current log of a storage group, or on log `upTo` if that is older. */
export function logReportOf(
  copyContext: PassiveCopyContext,
  at: Instant,
  upTo: LogNumber = Number.POSITIVE_INFINITY,
): LogReport {
  const { plan, world } = copyContext;
  const replicationState = replicationStateOf(copyContext);
  const { group, kind } = replicationState;
  const log = Math.min(logPositionOf(replicationState, at).open, upTo);
  const { messages: dumpsterMessages } = transportDumpsterContents(plan, world, kind, at);
  const { damagedLogs } = databaseFilesOf(world, copyContext.copy.group.database);
  const isDamaged = damagedLogs.some((damage) => currentLogAtTime(group.stream, damage.at) === log);
  return { ...logContentOf(copyContext, log, dumpsterMessages, at), isDamaged };
}

/** The status of a passive copy at a given time. */
export interface PassiveCopyReport extends DataLoss {
  readonly copyStatus: CopyStatus;
  /** The number of closed logs not yet copied, and of copied logs not yet replayed. */
  readonly copyQueue: number;
  readonly replayQueue: number;
  /** The number of changes that only the active copy has. Null if there is no usable copy. */
  readonly changesAtRisk: number | null;
  /** The number of the current log. */
  readonly openLog: number;
  /** The actor that activated the copy, or null if it has not been activated. */
  readonly acted: 'administrator' | 'cluster' | null;
  /** The kind of reseed that the remaining passive copy needs. */
  readonly reseed: 'none' | 'incremental' | 'full';
  /** The number of logs that the copy had to replay before it was mounted. */
  readonly replayAtMount: number;
  /** True if a backup has truncated logs. */
  readonly oldLogsDeleted: boolean;
  readonly purgeInCopyLogs: boolean;
  readonly purgeInCopyDatabase: boolean;
}

const NO_LOSS: DataLoss = {
  logsLost: 0,
  openLogLost: false,
  mailSentAgain: 0,
  mailLost: 0,
  editsLost: 0,
};

/** Returns the kind of reseed that a copy needs. `incremental` only discards diverged logs. */
function reseedOf({
  files,
  activationOutcome,
  divergedLogs,
  hasDiscardedDivergedLogs,
}: PassiveCopy): PassiveCopyReport['reseed'] {
  if (files.value !== 'whole' || activationOutcome) return 'full';
  return divergedLogs || hasDiscardedDivergedLogs ? 'incremental' : 'none';
}

export function passiveCopyReportOf(
  copyContext: PassiveCopyContext,
  at: Instant,
): PassiveCopyReport {
  const { plan, world } = copyContext;
  const replicationState = replicationStateOf(copyContext);
  const { group, copy } = replicationState;
  const { open, inspected, replayed } = logPositionOf(replicationState, at);
  const uncopiedChanges = changesFrom(plan, world, group, inspected + 1, at);
  const hasQueues = hasLogQueues(copy);
  const purgeLog =
    group.loggedChanges.findLast((change) => change.kind === 'purge')?.log ?? Infinity;
  return {
    ...(copy.loss ?? NO_LOSS),
    copyStatus: copyStatusOf(copyContext),
    copyQueue: hasQueues ? open - 1 - inspected : 0,
    replayQueue: hasQueues ? inspected - replayed : 0,
    changesAtRisk: isCopyMountable(copy) ? uncopiedChanges.messages + uncopiedChanges.edits : null,
    openLog: open,
    acted: copy.activatedBy,
    reseed: reseedOf(copy),
    replayAtMount: copy.replayQueueAtActivation,
    oldLogsDeleted: group.hasTruncatedLogs,
    purgeInCopyLogs: purgeLog <= inspected,
    purgeInCopyDatabase: purgeLog <= replayed,
  };
}
