import type { Instant, Milliseconds } from '../../core/kernel/instant.ts';
import type { Parameters } from '../../core/parameters/types.ts';

/** A log generation number. Log file names show the same number in hexadecimal. */
export type LogNumber = number;

/** A period in which logs fill at a constant rate. */
export interface LogStreamSegment {
  readonly from: Instant;
  /** The number of the log that was open just before this segment began. */
  readonly until: LogNumber;
  /** The number of the log that is open when this segment begins. */
  readonly log: LogNumber;
  /** The time that the open log had already spent filling when this segment began. */
  readonly filled: Milliseconds;
  /** The time to fill one log. Null while the database is idle. */
  readonly period: Milliseconds | null;
}

/** The history of log generation, in time order. The first segment covers all earlier times. */
export type LogStream = readonly LogStreamSegment[];

function segmentAt(stream: LogStream, at: Instant): LogStreamSegment {
  return (stream.findLast(({ from }) => from <= at) ?? stream[0]) as LogStreamSegment;
}

/** Returns the current log at a given time: the one being written, which is not yet copied. */
export function currentLogAtTime(stream: LogStream, at: Instant): LogNumber {
  const { from, log, filled, period } = segmentAt(stream, at);
  return period === null ? log : log + Math.floor((at - from + filled) / period);
}

/** Returns how long the current log has been filling at a given time. */
function filledAt(stream: LogStream, at: Instant): Milliseconds {
  const { from, filled, period } = segmentAt(stream, at);
  return period === null ? filled : (at - from + filled) % period;
}

/** Returns the time at which a log closes, or Infinity if the database stays idle. */
export function logCloseTime(stream: LogStream, log: LogNumber): Instant {
  const index = Math.max(
    0,
    stream.findLastIndex((segment) => segment.log <= log),
  );
  const { from, filled, period, log: first } = stream[index] as LogStreamSegment;
  const isBeforeSegment = log < first;
  const closesAt =
    period === null
      ? isBeforeSegment
        ? Number.NEGATIVE_INFINITY
        : Number.POSITIVE_INFINITY
      : from - filled + (log - first + 1) * period;
  const next = stream[index + 1];
  return next && next.log > log ? Math.min(closesAt, next.from) : closesAt;
}

export function logStartTime(stream: LogStream, log: LogNumber): Instant {
  return logCloseTime(stream, log - 1);
}

/** Changes the fill rate from a given time, keeping the same current log. */
export function withLogFillPeriod(
  stream: LogStream,
  at: Instant,
  period: Milliseconds | null,
): LogStream {
  // Clamp the progress so that a nearly full log does not overflow at the new rate.
  const filled = Math.min(filledAt(stream, at), (period ?? Number.POSITIVE_INFINITY) - 1);
  const open = currentLogAtTime(stream, at);
  return [...stream, { from: at, until: open, log: open, filled, period }];
}

/** Adds `load` milliseconds of user activity instantly, which can fill several logs. */
export function withBurstOfLogWrites(
  stream: LogStream,
  at: Instant,
  { load, fillPeriod }: { readonly load: Milliseconds; readonly fillPeriod: Milliseconds },
): LogStream {
  const { period } = segmentAt(stream, at);
  const filled = filledAt(stream, at) + load;
  const open = currentLogAtTime(stream, at);
  const log = open + Math.floor(filled / fillPeriod);
  return [...stream, { from: at, until: open, log, filled: filled % fillPeriod, period }];
}

/** Closes the current log before it is full and starts a new one. */
export function withLogRoll(stream: LogStream, at: Instant): LogStream {
  const { period } = segmentAt(stream, at);
  const open = currentLogAtTime(stream, at);
  return [...stream, { from: at, until: open, log: open + 1, filled: 0, period }];
}

/** Discards everything after the given log, and continues the stream from there. */
export function discardLaterLogs(stream: LogStream, log: LogNumber, at: Instant): LogStream {
  const kept = stream.filter((segment) => segment.log <= log);
  const from = Math.max(kept.at(-1)?.from ?? 0, Math.min(at, logCloseTime(stream, log)));
  return [...kept, { from, until: log, log: log + 1, filled: 0, period: null }];
}

/** Returns the time between log closes while users are active. */
export function logFillPeriodOf(parameters: Parameters): Milliseconds {
  const { logGenerationPeriod, quietLogPeriod, quietLogReading } = parameters;
  // If the `quietLogReading` parameter is 1 (as Microsoft describes), a partly filled log closes
  // only when the database is idle. With other values, it also closes at a maximum age.
  return quietLogReading === 1
    ? logGenerationPeriod
    : Math.min(logGenerationPeriod, quietLogPeriod);
}

/*
 * Copying and replay process logs one at a time. Their progress is computed in closed form, so
 * simulating a year costs no more than simulating a second.
 */

/** The progress of copying or replay through a log stream. */
export interface LogProgress {
  /** The time at which copying or replay started. Null while it is stopped. */
  readonly from: Instant | null;
  /** The first log that had not been copied or replayed at the time `from`. */
  readonly next: LogNumber;
}

/** The time to process each log, and the time at which each log becomes available. */
export interface LogProcessingTimes {
  readonly durationPerLog: Milliseconds;
  readonly arrival: (log: LogNumber) => Instant;
  /** Logs at which the arrival rate changes. Between them, arrival times are linear or convex. */
  readonly rateChangeLogs: readonly LogNumber[];
}

/**
 * Returns the time at which a log has been copied or replayed. Logs are processed in order, so this
 * is the latest value of (arrival time + remaining work) over all logs up to this one. Only the
 * first log, this log and the logs at a rate change can give that maximum.
 */
export function logProcessingEndTime(
  { from, next }: LogProgress,
  times: LogProcessingTimes,
  log: LogNumber,
): Instant {
  if (log < next) return Number.NEGATIVE_INFINITY;
  if (from === null) return Number.POSITIVE_INFINITY;
  const { durationPerLog, arrival, rateChangeLogs } = times;
  const endTimeFrom = (firstLog: LogNumber): Instant =>
    Math.max(from, arrival(firstLog)) + (log - firstLog + 1) * durationPerLog;
  const rateChanges = rateChangeLogs.filter((changeLog) => changeLog > next && changeLog < log);
  return Math.max(endTimeFrom(next), endTimeFrom(log), ...rateChanges.map(endTimeFrom));
}

/** Returns the newest log that has been processed by a given time, up to `newest`. */
export function lastLogProcessedByTime(
  progress: LogProgress,
  times: LogProcessingTimes,
  newest: LogNumber,
  at: Instant,
): LogNumber {
  let lastProcessed = progress.next - 1;
  let firstUnprocessed = Math.max(lastProcessed, newest) + 1;
  while (firstUnprocessed - lastProcessed > 1) {
    const middle = (lastProcessed + firstUnprocessed) >> 1;
    if (logProcessingEndTime(progress, times, middle) <= at) lastProcessed = middle;
    else firstUnprocessed = middle;
  }
  return lastProcessed;
}

/** Recomputes log copy or replay progress from time `at`, keeping work done on a partial log. */
export function recalculateLogProgress(
  progress: LogProgress,
  times: LogProcessingTimes,
  newest: LogNumber,
  at: Instant,
): LogProgress {
  if (progress.from === null) return progress;
  const next = lastLogProcessedByTime(progress, times, newest, at) + 1;
  return {
    from: Math.min(at, logProcessingEndTime(progress, times, next) - times.durationPerLog),
    next,
  };
}
