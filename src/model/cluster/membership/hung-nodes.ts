import { crashNode } from '../../hardware/power-feeds.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { firstTickAtOrAfter } from '../../core/kernel/instant.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { reservationRenewalSchedule } from '../disks/reservations.ts';
import {
  nodeReportsResourceOnline,
  getGroupState,
  partitionOf,
  getResourceState,
} from '../partition.ts';
import { RETRY_DISABLED } from '../properties/definitions.ts';
import { getQuorumStrategy } from '../quorum/index.ts';
import { restartHeartbeatMonitoring, stopAllHeartbeatMonitoring } from './heartbeats.ts';
import { cleanUpStoppedService, stopClusterService } from './stop-service.ts';

/** True if the node's cluster service is joining, or leading a regroup or quorum decision. */
function isRunningMembershipStep({ service, membershipStage, leader, id }: Node): boolean {
  if (service.value === 'hung') return false;
  return service.value === 'joining' || (membershipStage.value !== 'settled' && leader === id);
}

function pendingResourcesOn(context: RunContext, node: Node): readonly ResolvedResource[] {
  const view = partitionOf(context.world, node.partition);
  return context.plan.allGroups
    .filter((group) => getGroupState(view, group).owner.value === node.id)
    .flatMap(({ resources }) => resources)
    .filter((resource) => getResourceState(view, resource).state.value.endsWith('-pending'));
}

/** Suspends the scheduled work of a node that has hung. */
export function suspendHungNodeTasks(context: RunContext, node: Node): void {
  if (isRunningMembershipStep(node)) context.cancel(node.stageTask, node);
  const { partition } = node;
  for (const resource of pendingResourcesOn(context, node))
    context.cancel('resource-step-ends', resource, partition);
  for (const disk of context.world.disks)
    if (disk.renewer.value === node.id) context.cancel('renewal-due', disk);
  stopAllHeartbeatMonitoring(context, node);
  context.cancel('watchdog-ends', node);
  context.cancel('wait-for-networks-ends', node);
  context.cancel('shut-down-allowance-ends', node);
}

/** Resumes a hung node: postpones its tasks by the hang's length and resets heartbeat timeouts. */
export function resumeHungNodeTasks(context: RunContext, node: Node, cause: EventId): void {
  const { world, plan } = context;
  const hungMs = context.at - node.hungAt;
  if (isRunningMembershipStep(node)) {
    node.stageEndsAt += hungMs;
    context.schedule(node.stageEndsAt, node.stageTask, node);
  }
  const view = partitionOf(world, node.partition);
  for (const resource of pendingResourcesOn(context, node)) {
    const state = getResourceState(view, resource);
    state.dueAt += hungMs;
    context.schedule(state.dueAt, 'resource-step-ends', resource, node.partition);
  }
  for (const group of plan.allGroups)
    context.schedule(context.at, 'group-reconcile', group, node.partition);
  restartHeartbeatMonitoring(context, node, cause);
  runOverdueRenewals(context, node);
  const { clusterServiceHangTimeout, shutdownAllowance } = context.parameters;
  if (plan.quorum) getQuorumStrategy(context).memberResumed(context, node);
  if (node.hungCheck && context.parameters.deadlockTimeout < RETRY_DISABLED)
    context.schedule(Math.max(context.at, node.hungCheck.endsAt), 'resource-host-ends', node);
  if (node.service.value === 'hung')
    context.schedule(context.at + clusterServiceHangTimeout, 'watchdog-ends', node);
  if (node.leaving.value !== 'no' && node.leaving.value !== 'stop')
    context.schedule(context.at + shutdownAllowance, 'shut-down-allowance-ends', node);
}

/**
 * Runs the reservation renewals that became overdue during a hang (assumption: an overdue timer
 * fires immediately). The node keeps the disks that it still has and discovers which it has lost.
 */
function runOverdueRenewals(context: RunContext, node: Node): void {
  const { world, plan } = context;
  for (const disk of world.disks) {
    const resource = plan.resourceOfDisk[disk.id];
    if (disk.renewer.value === node.id) {
      const isOverdue =
        firstTickAtOrAfter(reservationRenewalSchedule(context, disk), node.hungAt + 1) <=
        context.at;
      if (isOverdue) disk.renewalBase = context.at;
    } else if (resource && nodeReportsResourceOnline(world, node, resource))
      context.schedule(context.at, 'lost-disk-renewal-due', disk, node.index);
  }
}

/**
 * Handles the watchdog timeout for a hung cluster service. Windows Server 2003 terminates the
 * service, and Windows Server 2008 stops the whole node (HangRecoveryAction).
 */
export function handleWatchdogTimeout(context: RunContext, node: Node): void {
  const { service, system } = node;
  if (service.value !== 'hung') return;
  if (isWindows2008OrLater(context.plan.scenario.profile))
    cleanUpStoppedService(context, node, crashNode(context, node, [service.cause, system.cause]));
  else stopClusterService(context, node, 'hung', [service.cause, system.cause]);
}

/** Hangs the cluster service, but not the operating system, and starts the watchdog timer. */
export function freezeClusterService(context: RunContext, node: Node, cause: EventId): void {
  if (isRunningMembershipStep(node)) context.cancel(node.stageTask, node);
  stopAllHeartbeatMonitoring(context, node);
  node.service = { value: 'hung', cause };
  context.schedule(
    context.at + context.parameters.clusterServiceHangTimeout,
    'watchdog-ends',
    node,
  );
}
