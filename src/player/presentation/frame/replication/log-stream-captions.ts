import { describeCount } from '#helpers';
import {
  canAccessPassiveDisks,
  canActivateCopy,
  passiveCopyHostOf,
  logReplayTime,
  activeCopyHostOf,
  describeAge,
  describeRoughly,
  type ReplicationState,
  type Instant,
  type Milliseconds,
  type PassiveCopyContext,
} from '#model';
import { diagramNameOf } from '../diagram-names.ts';
import type { LogStreamView } from './log-stream-view.ts';

interface LogStreamSummary extends Pick<
  LogStreamView,
  'state' | 'waiting' | 'uncopiedLogs' | 'usable'
> {
  /** The replay lag. `isByCount` is true if a minimum log count, not a time, determines it. */
  readonly lag: Milliseconds;
  readonly isByCount: boolean;
  /** The newest log that the standby has received. */
  readonly newestLog: number;
  /** Names the data that activating the standby lost. It is empty if none was lost. */
  readonly loss: string;
}

/** Returns the caption for the diagram of logs that are waiting for replay on the standby. */
export function describeLogStream(
  context: PassiveCopyContext,
  replication: ReplicationState,
  logStream: LogStreamSummary,
  at: Instant,
): string {
  const { plan, world } = context;
  const { state, waiting, uncopiedLogs, usable, lag, isByCount, newestLog, loss } = logStream;
  const source = diagramNameOf(plan, activeCopyHostOf(context).id);
  const standby = diagramNameOf(plan, passiveCopyHostOf(context).id);
  const waitingLogsText = describeCount(waiting, 'log');
  const describeReplayTime = (count: number): string =>
    describeRoughly(count * plan.scenario.parameters.recoveryDurationPerLog);
  const replayTime = describeReplayTime(waiting);
  if (state === 'activating')
    return `${source} is replaying ${waitingLogsText}: ${replayTime} left`;
  if (state === 'ended')
    return loss ? `Lost during activation: ${loss}` : `${source} has the only copy of the database`;
  if (world.service.value === 'down' && canActivateCopy(context))
    return `${standby} must first replay ${waitingLogsText} (${replayTime})`;
  if (!canAccessPassiveDisks(context).holds) return `The copy on ${standby} is unavailable`;
  const purges = replication.group.loggedChanges.filter(({ kind }) => kind === 'purge');
  const purge = purges.find(({ isReplayed }) => !isReplayed);
  if (purge) {
    const timeUntilReplay = logReplayTime(replication, purge.log) - at;
    const logsUntilReplay = replication.kind.lagLogs - Math.max(0, newestLog - purge.log);
    if (timeUntilReplay === Number.POSITIVE_INFINITY)
      return `To recover the mailbox, replay ${describeCount(usable, 'log')} (${describeReplayTime(usable)})`;
    const when =
      isByCount && logsUntilReplay > 0
        ? `after ${describeCount(logsUntilReplay, 'more log')} ${logsUntilReplay === 1 ? 'is' : 'are'} written`
        : `in ${describeRoughly(timeUntilReplay)}`;
    return `The standby copy will replay the deletion ${when}`;
  }
  if (purges.length > 0) return 'The permanently deleted mailbox exists only in a backup';
  if (state === 'stopped')
    return uncopiedLogs === 0
      ? `Log replay on ${standby} has stopped`
      : `${describeCount(uncopiedLogs, 'log')} not yet copied from ${source}`;
  return isByCount
    ? `Minimum replay lag on ${standby}: ${waitingLogsText} (${describeRoughly(lag)})`
    : `Replay lag on ${standby}: ${describeRoughly(lag)} (${waitingLogsText})`;
}

export const describeCopyAge = (age: Milliseconds): string => `${describeAge(age)} behind`;
