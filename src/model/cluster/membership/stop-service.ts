import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  causeIdsOf,
  checkStateHasValue,
  evaluateRule,
  eventReasonFromRule,
  type Rule,
} from '../../core/kernel/rule.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { stopAllReservationRenewals } from '../disks/reservations.ts';
import { stopNodeGroupsAbruptly } from '../groups/resource-lifecycle.ts';
import { clearWitnessFailureIfClusterDown } from '../quorum/failed-share-witness.ts';
import { clearFixQuorumMode } from '../quorum/forced-quorum-state.ts';
import { promoteRunningPartition } from '../quorum/forced-quorum-partitions.ts';
import { stopAllHeartbeatMonitoring } from './heartbeats.ts';
import { isServiceResponsive } from './members.ts';
import type { ServiceStopTrigger, StopReason } from './stop-reasons.ts';

/** Stops a node's cluster service, along with any resources that the node still hosts. */
export function stopClusterService(
  context: RunContext,
  node: Node,
  reason: StopReason,
  because: readonly EventId[],
  trigger?: ServiceStopTrigger,
): EventId {
  const cause = context.record(
    'cluster-service-stopped',
    node.id,
    { node: node.id, reason, ...(trigger && { after: trigger }) },
    { because: causeIdsOf(because, node.service), rule: reason },
  );
  node.restartBase = context.at + context.parameters.clusterServiceRestartDelay;
  const actionAfterLeaving = node.leaving.value;
  cleanUpStoppedService(context, node, cause);
  // Complete a requested stop or shutdown, even if something else stopped the service first.
  if (actionAfterLeaving !== 'no')
    finishServiceStopOrNodeShutdown(context, node, actionAfterLeaving, cause);
  return cause;
}

/** The action that a node takes after it leaves the cluster cleanly. */
export type ActionAfterLeavingCluster = 'stop' | 'shut-down' | 'restart';

/** After a node leaves the cluster, keeps its service stopped or schedules its shutdown. */
export function finishServiceStopOrNodeShutdown(
  context: RunContext,
  node: Node,
  actionAfterLeaving: ActionAfterLeavingCluster,
  cause: EventId,
): void {
  if (actionAfterLeaving === 'stop') node.autoRestart = { value: false, cause };
  else context.schedule(context.at + context.parameters.shutdownDuration, 'shut-down-ends', node);
}

/** Stops the cluster service on several nodes, skipping any that are hung. */
export function stopClusterServices(
  context: RunContext,
  nodes: readonly Node[],
  reason: StopReason,
  because: readonly EventId[],
  trigger?: ServiceStopTrigger,
): void {
  for (const node of nodes)
    if (isServiceResponsive(node) || node.service.value === 'forming')
      stopClusterService(context, node, reason, because, trigger);
}

const CLUSTER_SERVICE_TASKS = [
  'regroup-ends',
  'disk-reserve-due',
  'disk-arbitration-ends',
  'share-lock-due',
  'share-arbitration-ends',
  'vote-count-ends',
  'join-ends',
  'shut-down-allowance-ends',
  'watchdog-ends',
  'wait-for-networks-ends',
  'voter-join-check',
  'resource-host-ends',
  'share-check-due',
] as const;

/** Cleans up after a cluster service has stopped, whatever the cause. */
export function cleanUpStoppedService(context: RunContext, node: Node, cause: EventId): void {
  const { world } = context;
  if (node.service.value === 'stopped') return;
  node.service = { value: 'stopped', cause };
  node.membershipStage = { value: 'settled', cause };
  node.leader = node.id;
  node.staleResources = [];
  node.forced = false;
  node.hungCheck = null;
  node.hostStartsAt = 0;
  if (node.leaving.value !== 'no') node.leaving = { value: 'no', cause };
  for (const task of CLUSTER_SERVICE_TASKS) context.cancel(task, node);
  stopAllHeartbeatMonitoring(context, node);
  stopNodeGroupsAbruptly(context, node, cause);
  stopAllReservationRenewals(context, node, cause);
  if (world.witnessHolder.value === node.id) world.witnessHolder = { value: null, cause };
  if (world.witnessLostBy === node.id) world.witnessLostBy = null;
  if (node.reservationKey.value === 'registered') node.reservationKey = { value: 'none', cause };
  clearFixQuorumMode(context);
  clearWitnessFailureIfClusterDown(context, node, cause);
  promoteRunningPartition(context, cause);
}

/** A standalone server needs no quorum, so it starts its resources as soon as it has booted. */
const startStandaloneRule: Rule<Node> = {
  name: 'start-alone',
  conditions: {
    'the operating system is running': ({ system }) => checkStateHasValue(system, 'up'),
    'the services are stopped': ({ service }) => checkStateHasValue(service, 'stopped'),
  },
};

export function startStandaloneServices(context: RunContext, node: Node): void {
  const verdict = evaluateRule(startStandaloneRule, node);
  if (!verdict.holds) return;
  const values = { node: node.id };
  const cause = context.record(
    'services-started',
    node.id,
    values,
    eventReasonFromRule(startStandaloneRule, verdict),
  );
  node.service = { value: 'running', cause };
  for (const group of context.plan.allGroups)
    context.schedule(context.at, 'group-reconcile', group);
}
