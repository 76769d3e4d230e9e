import {
  getPassiveCopy,
  databaseFilesOf,
  isCopyMountable,
  passiveCopyHostOf,
  passiveCopyReportOf,
  activeCopyHostOf,
  type Execution,
  type Instant,
  type World,
  type PassiveCopyContext,
} from '#model';
import { partitionHostingGroup } from '../../state/service-state.ts';
import { countLogsReplayedDuringMount } from '../resources/resource-boxes.ts';
import { logStreamView } from './log-stream.ts';
import { recentlyDiscardedLogs } from './log-files.ts';
import { logShippingView } from './log-shipping.ts';
import { failoverDataLossOf } from './failover-data-loss.ts';
import type { DataLossView } from './log-shipping-view.ts';
import { furtherMailLossOf, mailboxDeletionOf } from './other-data-loss.ts';
import { localDataLossOf } from './local-data-loss.ts';
import { databaseDisksView } from './copy-disks.ts';
import type { StorageGroupCopyView, VotesView } from '../types.ts';

/** Returns the logs in the replay queue of a copy that has stopped replicating to become active. */
function countLogsLeftFromActivation(
  { plan, world, copy }: PassiveCopyContext,
  at: Instant,
): number {
  const { activationOutcome } = getPassiveCopy(world, copy);
  if (activationOutcome) return activationOutcome.logsToReplay;
  const { database } = copy.group;
  const { replayStart, state, logsToReplay } = databaseFilesOf(world, database);
  if (replayStart !== 'copy' || state.value !== 'dirty') return 0;
  const partition = partitionHostingGroup(plan, world, database.group);
  return logsToReplay - (countLogsReplayedDuringMount(plan, world, partition, database, at) ?? 0);
}

/** Returns the view of the first replicated storage group, or null if there is none. */
export function storageGroupCopyView(
  execution: Execution,
  world: World,
  votes: VotesView | null,
  at: Instant,
): StorageGroupCopyView | null {
  const { plan } = execution.run;
  const [copy] = plan.copies;
  if (!copy) return null;
  const context = { plan, world, copy };
  const report = passiveCopyReportOf(context, at);
  const { copyStatus, copyQueue, replayQueue, changesAtRisk } = report;
  const passiveCopy = getPassiveCopy(world, copy);
  const files = databaseFilesOf(world, copy.group.database);
  const discarded = recentlyDiscardedLogs(execution, copy, at);
  const view = {
    group: copy.id,
    status: copyStatus,
    copyQueueLength: copyQueue,
    replayQueueLength: replayQueue + countLogsLeftFromActivation(context, at),
    atRisk: changesAtRisk,
    hasPassiveCopy: isCopyMountable(passiveCopy),
    hasDamagedPage: files.pages.value === 'damaged',
    activeDisks: databaseDisksView(plan, world, activeCopyHostOf(context), files.disks, at),
    passiveDisks: databaseDisksView(plan, world, passiveCopyHostOf(context), passiveCopy.disks, at),
    logStream: logStreamView(context, report, at),
  };
  const logShipping = logShippingView(execution, context, view, discarded, at);
  const activationLoss = (): DataLossView | null => {
    if (view.logStream) return { caption: view.logStream.caption, loss: null };
    return copy.kind.hostKind === 'cluster'
      ? failoverDataLossOf(context, votes, discarded, at)
      : localDataLossOf(execution, context, view, at);
  };
  const dataLoss =
    furtherMailLossOf(context, at) ?? activationLoss() ?? mailboxDeletionOf(logShipping);
  return { ...view, logShipping, dataLoss };
}
