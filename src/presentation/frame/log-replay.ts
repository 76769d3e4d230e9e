import { databaseFilesOf, getResourceState } from '#model';
import type { Instant, Plan, World } from '#model';
import { partitionHostingGroup } from '../service-state.ts';
import { animationProgress } from './animation-progress.ts';
import { stackOf } from './log-files.ts';
import type { LogReplayView } from './log-shipping-view.ts';
import { countLogsReplayedDuringMount } from './resource-boxes.ts';

/** Replay is played at high speed, so the logs travel in a few stacks instead of one by one. */
const MAX_STACKS = 6;

/** Returns the log replay of the first mailbox database, or null if none is running. */
export function logReplayView(plan: Plan, world: World, at: Instant): LogReplayView | null {
  const [database] = plan.databases;
  if (!database) return null;
  const partition = partitionHostingGroup(plan, world);
  const replayed = countLogsReplayedDuringMount(plan, world, partition, database, at);
  const { logsToReplay: total, countedFrom } = databaseFilesOf(world, database);
  if (replayed === null || replayed >= total) return null;
  const stackSize = Math.ceil(total / MAX_STACKS);
  const before = replayed - (replayed % stackSize);
  const count = Math.min(stackSize, total - before);
  const perLog = plan.scenario.parameters.recoveryDurationPerLog;
  const leftAt = getResourceState(partition, database).attemptSince + before * perLog;
  return {
    replayed,
    total,
    isFromBackup: countedFrom === 'backup',
    travelling: stackOf(before + 1, count, 'safe'),
    progress: animationProgress(at - leftAt, count * perLog),
  };
}
