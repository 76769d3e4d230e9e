import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import {
  refuseAlreadyInState,
  createRefusal,
  refuseWithCommand,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { Plan } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { takeOverGroups } from '../quorum/complete-quorum-decision.ts';
import { freezeClusterService } from './hung-nodes.ts';
import { forcedQuorumNodeBlockingJoin } from './joining.ts';
import { groupsOwnedBy, beginLeavingCluster, describeUnnotifiedPeers } from './clean-exit.ts';
import { isReportedAsJoining } from './start-service.ts';
import { cleanUpStoppedService, stopClusterService } from './stop-service.ts';

/** Returns the refusal for an action that requires a running cluster. */
export function noClusterRefusal({ quorum, nodes, copies: [copy] }: Plan, verb: string): Refusal {
  const code = 'no-cluster';
  if (quorum)
    return createRefusal(
      code,
      'This action requires a running cluster, but no node is currently a cluster member.',
    );
  const situation =
    nodes.length === 1 ? 'This is a standalone server' : 'These servers are not clustered';
  const text = `${situation}, and this action applies only to clusters.`;
  return verb === 'move' && nodes.length > 1 && copy
    ? refuseWithCommand(
        code,
        `${text} Activate the passive copy instead`,
        `activate-copy ${copy.id}`,
      )
    : createRefusal(code, text);
}

/** Returns the refusal for an action that requires a running cluster member. */
export function notAMemberRefusal({ id }: Node): Refusal {
  return createRefusal(
    'not-a-member',
    `${id} is not currently a cluster member. This action requires a node whose cluster service is running.`,
  );
}

/** Refuses an action if the node's operating system or cluster service is not running. */
function memberRefusal(node: Node): Refusal | null {
  const system = node.system.value;
  if (system !== 'up') return refuseOperatingSystemNotRunning(node.id, system);
  const { service } = node;
  return service.value === 'running' ? null : notAMemberRefusal(node);
}

/** Pauses or resumes a node. A paused node keeps its groups but accepts no others. */
export function setNodePaused(context: RunContext, node: Node, isPaused: boolean): Refusal | null {
  const refusal = memberRefusal(node);
  if (refusal) return refusal;
  if (node.paused.value === isPaused)
    return refuseAlreadyInState(context.plan, node.id, isPaused ? 'paused' : 'not paused');
  const kind = isPaused ? 'node-paused' : 'node-resumed';
  const cause = context.record(
    kind,
    node.id,
    { node: node.id },
    eventReasonForUserAction(node.paused, node.service),
  );
  node.paused = { value: isPaused, cause };
  // The resumed node may be the only eligible owner of a group that is waiting.
  if (!isPaused) takeOverGroups(context, node);
  return null;
}

/** Starts a stopped cluster service, which then tries to join or form a cluster. */
export function requestClusterServiceStart(context: RunContext, node: Node): Refusal | null {
  const { system } = node;
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(node.id, system.value);
  if (node.quarantine.value)
    return refuseWithCommand(
      'in-quarantine',
      `${node.id} is quarantined, so it cannot join the cluster. End the quarantine first`,
      `clear-quarantine ${node.id}`,
    );
  if (isReportedAsJoining(context.plan, node))
    return refuseAlreadyInState(context.plan, node.id, 'joining');
  if (node.service.value !== 'stopped')
    return refuseAlreadyInState(context.plan, node.id, node.service.value);
  const blockingNode = forcedQuorumNodeBlockingJoin(context, node);
  if (blockingNode !== null)
    return createRefusal(
      'kept-out',
      `${node.id} cannot join while ${blockingNode.id} is running with forced quorum. First restart the cluster service on ${blockingNode.id} without forcing quorum.`,
    );
  const cause = context.record(
    'cluster-service-start-requested',
    node.id,
    { node: node.id },
    eventReasonForUserAction(node.service, system),
  );
  node.autoRestart = { value: true, cause };
  node.isDisabled = false;
  node.restartBase = context.at;
  return null;
}

function ownedGroupIds(context: RunContext, node: Node): string {
  return groupsOwnedBy(context, node)
    .map(({ group }) => group.id)
    .join(' ');
}

/**
 * Stops a cluster service cleanly, even one that is still trying to join or form a cluster. With
 * `disable`, it stays stopped after a restart.
 */
export function requestClusterServiceStop(
  context: RunContext,
  node: Node,
  disable: boolean,
): Refusal | null {
  const isStarting = isReportedAsJoining(context.plan, node) || node.service.value === 'forming';
  const refusal = isStarting && node.system.value === 'up' ? null : memberRefusal(node);
  if (refusal) return refusal;
  if (node.leaving.value !== 'no') return refuseAlreadyInState(context.plan, node.id, 'stopping');
  const hosts = ownedGroupIds(context, node);
  const values = { node: node.id, hosts, ...(disable && { disable }) };
  // A service that is still starting has tried to find a cluster, so that attempt is a cause too.
  const lastFailedJoin = isStarting ? [node.joinFailureEventId] : [];
  const cause = context.record(
    'cluster-service-stopping',
    node.id,
    values,
    eventReasonForUserAction(node.service, ...lastFailedJoin),
  );
  node.isDisabled = disable;
  beginLeavingCluster(context, node, 'stop', cause);
  return null;
}

/** Hangs a node's cluster service. The network driver keeps sending heartbeats. */
export function hangClusterService(context: RunContext, node: Node): Refusal | null {
  const refusal = memberRefusal(node);
  if (refusal) return refusal;
  const cause = context.record(
    'cluster-service-hung',
    node.id,
    { node: node.id },
    eventReasonForUserAction(node.service),
  );
  freezeClusterService(context, node, cause);
  return null;
}

/**
 * Shuts down or restarts a node's operating system, which must be up. If Windows notifies the
 * cluster service of shutdowns, the service moves its groups first. Otherwise it stops immediately
 * (KB Q252974).
 */
export function shutDown(context: RunContext, node: Node, restart: boolean): Refusal | null {
  const { parameters } = context;
  const { system, service } = node;
  if (system.value !== 'up') return refuseOperatingSystemNotRunning(node.id, system.value);
  const values = {
    node: node.id,
    restart,
    service: service.value,
    hosts: ownedGroupIds(context, node),
  };
  const why = describeUnnotifiedPeers(context, node);
  const reason = { ...eventReasonForUserAction(system, service), why };
  const cause = context.record('node-shutting-down', node.id, values, reason);
  node.system = { value: 'shutting-down', cause };
  // With this flag, the node powers on again as soon as it has shut down.
  node.waitsForPower = restart;
  if (service.value === 'running' && parameters.shutdownIsAnnounced === 1) {
    beginLeavingCluster(context, node, restart ? 'restart' : 'shut-down', cause);
    return null;
  }
  if (!context.plan.quorum) cleanUpStoppedService(context, node, cause);
  else if (service.value !== 'stopped')
    stopClusterService(context, node, 'node-shut-down', [cause]);
  context.schedule(context.at + parameters.shutdownDuration, 'shut-down-ends', node);
  return null;
}
