import { describeCount, formatCount } from '#helpers';
import {
  getPassiveCopy,
  countClients,
  databaseFilesOf,
  passiveCopyReportOf,
  getResourceState,
  resourcesNeededByOwner,
  type Instant,
  type Plan,
  type World,
} from '#model';
import { partitionHostingGroup, hostNodeOf, isNodeRunning } from '../state/service-state.ts';
import { seededPercentOf } from './replication/seed-progress.ts';

/** The progress of the operation that the cluster is waiting for. */
export interface PendingOperationProgressView {
  readonly completed: number;
  readonly total: number;
  /** The progress as text, such as `Replaying log 4 of 6`. */
  readonly label: string;
  /** True if the progress is drawn as one mark per item instead of as a bar. */
  readonly isDiscrete: boolean;
}

/** Longer counts are drawn as a progress bar instead of individual marks. */
const MAX_MARKS = 12;

function toProgress(done: number, total: number, label: string): PendingOperationProgressView {
  const clampedDone = Math.max(0, Math.min(done, total));
  return { completed: clampedDone, total, label, isDiscrete: total <= MAX_MARKS };
}

/** Returns the progress of a regroup or quorum check in seconds, preferring a challenger's wait. */
function regroupProgress(
  plan: Plan,
  world: World,
  at: Instant,
): PendingOperationProgressView | null {
  const leaders = world.nodes.filter(
    ({ id, membershipStage: stage, leader: leaderId }) =>
      stage.value !== 'settled' && leaderId === id && isNodeRunning(world, id),
  );
  const challenger = leaders.find(({ membershipStage }) => membershipStage.value === 'challenging');
  const leader = challenger ?? leaders[0];
  if (!leader) return null;
  const isRegroup = leader.membershipStage.value === 'regrouping';
  const from = isRegroup
    ? leader.stageEndsAt - plan.scenario.parameters.regroupDuration
    : leader.membershipStageSince;
  const seconds = Math.round((leader.stageEndsAt - from) / 1_000);
  const elapsedSeconds = Math.min(seconds, Math.floor((at - from) / 1_000));
  const quorumStage = challenger ? `${challenger.id} waits` : 'Quorum check';
  const operation = isRegroup ? 'Regroup' : quorumStage;
  return toProgress(elapsedSeconds, seconds, `${operation}: ${elapsedSeconds} of ${seconds} s`);
}

/** Returns the progress of a disk check, of log replay or else of resources coming online. */
function startupProgress(
  plan: Plan,
  world: World,
  at: Instant,
): PendingOperationProgressView | null {
  if (!isNodeRunning(world, hostNodeOf(plan, world))) return null;
  const partition = partitionHostingGroup(plan, world);
  const states = resourcesNeededByOwner({ world }, partition, plan.mainGroup).map((resource) => ({
    resource,
    state: getResourceState(partition, resource),
  }));
  const preparingEntry = states.find(({ state }) => state.preparing);
  if (preparingEntry?.resource.type === 'physical-disk') {
    const { stateSince, dueAt } = preparingEntry.state;
    const done = Math.floor((100 * (at - stateSince)) / (dueAt - stateSince));
    return toProgress(done, 100, `Disk check: ${done}%`);
  }
  if (preparingEntry) {
    const { logsToReplay: logs } = databaseFilesOf(world, preparingEntry.resource);
    const durationPerLog = plan.scenario.parameters.recoveryDurationPerLog;
    const log = Math.min(
      logs,
      Math.floor((at - preparingEntry.state.attemptSince) / durationPerLog) + 1,
    );
    return toProgress(log, logs, `Replaying log ${formatCount(log)} of ${formatCount(logs)}`);
  }
  const hasPendingResource = states.some(({ state }) => state.state.value.endsWith('-pending'));
  const online = states.filter(({ state }) => state.state.value === 'online').length;
  // Only a cluster has resources.
  return hasPendingResource && plan.quorum
    ? toProgress(
        online,
        states.length,
        `${online} of ${describeCount(states.length, 'resource')} online`,
      )
    : null;
}

function reconnectProgress(
  plan: Plan,
  world: World,
  at: Instant,
): PendingOperationProgressView | null {
  const { connected, onLocalCopy, waiting } = countClients(plan, world, at);
  const clientCount = connected + onLocalCopy + waiting;
  return world.clientsBackAt !== null && connected < clientCount
    ? toProgress(connected, clientCount, `${connected} of ${clientCount} users reconnected`)
    : null;
}

/** Returns the progress of log copying or database seeding, ignoring a single log in transit. */
function copyProgress(plan: Plan, world: World, at: Instant): PendingOperationProgressView | null {
  const [copy] = plan.copies;
  if (!copy) return null;
  const { copyQueue } = passiveCopyReportOf({ plan, world, copy }, at);
  const { files } = getPassiveCopy(world, copy);
  if (copyQueue > 1 && files.value === 'whole' && world.service.value === 'online')
    return toProgress(0, copyQueue, `${describeCount(copyQueue, 'log')} to copy`);
  const percent = seededPercentOf({ plan, world, copy }, at);
  return percent === null ? null : toProgress(percent, 100, `Seeding: ${percent}%`);
}

/** Returns the progress bar for the current regroup, startup, copy or reconnection, if any. */
export function pendingOperationProgressView(
  plan: Plan,
  world: World,
  at: Instant,
): PendingOperationProgressView | null {
  return (
    regroupProgress(plan, world, at) ??
    startupProgress(plan, world, at) ??
    copyProgress(plan, world, at) ??
    reconnectProgress(plan, world, at)
  );
}
