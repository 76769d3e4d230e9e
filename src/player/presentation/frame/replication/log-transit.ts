import {
  isCopyMountable,
  logCloseTime,
  logCopyTime,
  logPositionOf,
  logReplayTime,
  type Instant,
  type ReplicationState,
} from '#model';
import { animationProgress } from '../animation-progress.ts';
import type { Fraction } from '../display-status.ts';
import type { LogStage, LogTransit } from './log-shipping-view.ts';

/** The model times copying and inspection as one step. These shares divide it for display only. */
const CLOSE_SHARE: Fraction = 0.2;
const INSPECT_SHARE: Fraction = 0.3;

/** Returns the time at which a log is drawn as copied, and its inspection begins. */
export const logArrivalTime = (replication: ReplicationState, log: number): Instant =>
  logCopyTime(replication, log) - INSPECT_SHARE * replication.parameters.copyDurationPerLog;

/** Returns the log that is being closed, copied, inspected or replayed, or null if there is none. */
export function logInTransit(replication: ReplicationState, at: Instant): LogTransit | null {
  const { copy, group, kind, parameters } = replication;
  if (!isCopyMountable(copy)) return null;
  const { inspected, replayed } = logPositionOf(replication, at);
  const during = (log: number, stage: LogStage, from: Instant, to: Instant): LogTransit | null =>
    from <= at && at < to
      ? { log, stage, progress: animationProgress(at - from, to - from) }
      : null;

  const { copyDurationPerLog: duration, replayDurationPerLog } = parameters;
  const next = inspected + 1;
  const inspectedAt = logCopyTime(replication, next);
  const startsAt = inspectedAt - duration;
  // A log that waited in the copy queue was closed earlier.
  const hasJustClosed = logCloseTime(group.stream, next) === startsAt;
  const leavesAt = startsAt + (hasJustClosed ? CLOSE_SHARE * duration : 0);
  const arrivesAt = logArrivalTime(replication, next);
  const shipping =
    during(next, 'close', startsAt, leavesAt) ??
    during(next, 'copy', leavesAt, arrivesAt) ??
    during(next, 'inspect', arrivesAt, inspectedAt);
  // A standby copy shows replay in its stack of delayed logs instead.
  if (shipping || kind.hostKind === 'standby') return shipping;
  const replayedAt = logReplayTime(replication, replayed + 1);
  return during(replayed + 1, 'replay', replayedAt - replayDurationPerLog, replayedAt);
}
