import { databaseFilesOf, getResourceState, type Instant, type Plan, type World } from '#model';
import { partitionHostingGroup } from '../../state/service-state.ts';
import { animationProgress } from '../animation-progress.ts';
import type { LogReplayView } from './log-shipping-view.ts';
import { countLogsReplayedDuringMount } from '../resources/resource-boxes.ts';

/** Replay is played at high speed, so one box stands for all logs, and crosses only a few times. */
const MAX_TRIPS = 6;

/** Returns the log replay of the first mailbox database, or null if none is running. */
export function logReplayView(plan: Plan, world: World, at: Instant): LogReplayView | null {
  const [database] = plan.databases;
  if (!database) return null;
  const partition = partitionHostingGroup(plan, world);
  const replayed = countLogsReplayedDuringMount(plan, world, partition, database, at);
  const { logsToReplay: total } = databaseFilesOf(world, database);
  if (replayed === null || replayed >= total) return null;
  const logsPerTrip = Math.ceil(total / MAX_TRIPS);
  const before = replayed - (replayed % logsPerTrip);
  const count = Math.min(logsPerTrip, total - before);
  const perLog = plan.scenario.parameters.recoveryDurationPerLog;
  const leftAt = getResourceState(partition, database).attemptSince + before * perLog;
  return { replayed, total, progress: animationProgress(at - leftAt, count * perLog) };
}
