import { firstTickAtOrAfter, type Instant } from '../../core/kernel/instant.ts';
import {
  causeIdsOf,
  every,
  conditionResultFromEvent,
  conditionResult,
  checkStateHasValue,
  CONDITION_NOT_MET,
  not,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import { isQuorumDisk } from '../../core/scenario/plan.ts';
import { canStart } from '../../hardware/startup-faults/state.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { isInterfaceHealthy } from '../../hardware/reachability.ts';
import { isServiceResponsive, membershipViewCauseIds, peerStateOf } from '../membership/members.ts';
import { partitionOf, getResourceState } from '../partition.ts';
import { RETRY_DISABLED } from '../properties/definitions.ts';
import {
  isAlivePollIntervalOf,
  looksAlivePollIntervalOf,
  restartActionOf,
  restartThresholdOf,
} from '../properties/read.ts';
import { retryPeriodOf } from '../properties/retry-period.ts';
import { nodeMonitoringShareWitness } from '../quorum/failed-share-witness.ts';
import {
  scheduleGroupReconcile,
  resourceContextOf,
  getResourceContext,
  getGroupContext,
  isResourceDown,
  groupContextInRunningPartition,
  type ResourceContext,
} from './group-context.ts';
import {
  canResourceStart,
  stopResourceAbruptly,
  failResource,
  areDependenciesOnline,
  recordAbruptResourceStop,
} from './resource-lifecycle.ts';
import { checkNodeNotPaused } from './owners.ts';

/* Simulates the resource monitor. Health checks that would find nothing wrong are not scheduled. */

/** Schedules the health checks that will detect a failure, and the retries that will succeed. */
export function recheckResourceMonitors(context: RunContext): void {
  const { plan, world } = context;
  for (let partition = 0; partition <= world.partitions.length; partition += 1) {
    const view = partitionOf(world, partition);
    for (const resource of plan.allResources) {
      const { state, health } = getResourceState(view, resource);
      const cannotFailPoll = resource.network === undefined && health.value === 'well';
      if (state.value === 'online' && !cannotFailPoll) {
        const at = nextDetectedFault(getResourceContext(context, resource, partition))?.at;
        if (at !== undefined) context.schedule(at, 'poll-due', resource, partition);
      } else if (state.value === 'failed') {
        const at = nextRetry(getResourceContext(context, resource, partition));
        if (at !== null) context.schedule(at, 'retry-due', resource, partition);
      }
    }
  }
}

/**
 * Returns the fault of an online resource and the time of the poll that detects it, or null.
 * LooksAlive detects a stopped process or a disconnected IP address, and only IsAlive detects a
 * hang (both assumptions). If both polls are due together, only IsAlive runs.
 */
function nextDetectedFault(
  resourceContext: ResourceContext,
): { readonly result: ConditionResult; readonly at: Instant } | null {
  const { context, resource, resourceState, owner } = resourceContext;
  const { state, health, pollBase: base } = resourceState;
  if (state.value !== 'online' || !isServiceResponsive(owner)) return null;
  // A hung health check never returns a result.
  if (owner.hungCheck?.part === resource.id) return null;
  const networkLost = health.value === 'well' ? detectsLostNetwork(context, resource, owner) : null;
  if (networkLost && !networkLost.holds) return null;
  const nextPollAt = (interval: typeof isAlivePollIntervalOf): Instant =>
    firstTickAtOrAfter({ base, period: interval(context, resource).value }, context.at);
  const nextIsAliveAt = nextPollAt(isAlivePollIntervalOf);
  const firstPollAt = Math.min(nextIsAliveAt, nextPollAt(looksAlivePollIntervalOf));
  if (networkLost) return { result: networkLost, at: firstPollAt };
  // For a generic service, both polls test only whether the process is running (KB 914458).
  if (health.value === 'hung' && resource.type === 'generic') return null;
  const at = health.value === 'hung' ? nextIsAliveAt : firstPollAt;
  return { result: conditionResultFromEvent(false, health.cause), at };
}

/**
 * Holds if an IP address resource would fail its next poll because of a lost network. Normally the
 * interface must first be declared failed (KB 914458). If the network carries no heartbeats or the
 * node has no peers, a lost link is enough.
 */
function detectsLostNetwork(
  context: RunContext,
  { network }: ResolvedResource,
  node: Node,
): ConditionResult {
  const { plan, world, parameters } = context;
  if (network === undefined || parameters.publicNetworkLossFailsAddress === 0)
    return CONDITION_NOT_MET;
  const interfaceHealthy = isInterfaceHealthy(plan, world, node, network);
  if (interfaceHealthy.holds) return not(interfaceHealthy);
  const interfaceState = node.interfaces[plan.internalNetworks.indexOf(network)];
  const hasPeers = world.nodes.some(
    (other) => other !== node && peerStateOf(node, other).value === 'up',
  );
  const linkLossSuffices = conditionResult(
    true,
    interfaceState ? membershipViewCauseIds(node) : [],
  );
  return every(
    not(interfaceHealthy),
    interfaceState && hasPeers ? checkStateHasValue(interfaceState, 'failed') : linkLossSuffices,
  );
}

/** Runs a health check, and fails the resource if the check detects a fault. */
export function pollResource(resourceContext: ResourceContext): void {
  const fault = nextDetectedFault(resourceContext);
  if (!fault || fault.at > resourceContext.context.at) return;
  const because = causeIdsOf(
    fault.result,
    checkStateHasValue(resourceContext.owner.system, 'up', 'shutting-down'),
  );
  failResource(resourceContext, {
    detectedBy: 'poll',
    why: describeFailedPoll(resourceContext),
    because,
  });
}

function describeFailedPoll({ context, resource }: ResourceContext): string {
  if (!context.plan.quorum)
    return 'This server is not clustered, but the simulation uses the same health checks as a cluster to detect the failure.';
  return resource.type === 'ip-address'
    ? 'A health check found that the network interface is disconnected.'
    : 'The resource did not pass its health check.';
}

/** Tests whether retrying a failed resource would succeed. Only successful retries are run. */
function wouldRetrySucceed(resourceContext: ResourceContext): ConditionResult | null {
  const { context, state: groupState, resource, resourceState, owner } = resourceContext;
  if (resourceState.state.value !== 'failed' || resourceState.desiredState.value === 'offline')
    return null;
  if (
    groupState.desiredState.value === 'offline' ||
    groupState.movingTo.value !== null ||
    !isServiceResponsive(owner)
  )
    return null;
  const isGroupFailed = groupState.desiredState.value === 'failed';
  const hasStoppedRestarting =
    isGroupFailed || resourceState.failures.length > restartThresholdOf(context, resource).value;
  if (!hasStoppedRestarting || restartActionOf(context, resource).value === 'leave') return null;
  const noStartFault = canStart(context.world, resource.id, owner.id);
  const canComeOnline = every(
    canResourceStart(resourceContext),
    noStartFault,
    checkNodeNotPaused(context, owner, resource),
  );
  return isGroupFailed
    ? canComeOnline
    : every(canComeOnline, areDependenciesOnline(resourceContext));
}

/** Returns the time of the next retry that will succeed (RetryPeriodOnFailure), or null. */
function nextRetry(resourceContext: ResourceContext): Instant | null {
  const period = retryPeriodOf(resourceContext.context, resourceContext.resource).value;
  if (period === RETRY_DISABLED || !wouldRetrySucceed(resourceContext)?.holds) return null;
  const base = resourceContext.resourceState.stateSince + period;
  return firstTickAtOrAfter({ base, period }, Math.max(resourceContext.context.at, base));
}

/** Retries a resource that was left failed, together with its group. */
export function retryFailedResource(resourceContext: ResourceContext): void {
  const { context, state: groupState, resource, resourceState } = resourceContext;
  const retrySucceeds = wouldRetrySucceed(resourceContext);
  const period = retryPeriodOf(context, resource);
  if (!retrySucceeds?.holds || period.value === RETRY_DISABLED) return;
  const failures = resourceState.failures.map(({ id }) => id);
  const because = causeIdsOf(
    resourceState.state,
    groupState.desiredState,
    groupState.owner,
    failures,
    period,
    retrySucceeds,
  );
  const reason = { because, rule: 'retry-resource' };
  const values = { resource: resource.id };
  const cause = context.record('resource-retried', resource.id, values, reason);
  resourceState.state = { value: 'offline', cause };
  resourceState.failures = [];
  if (groupState.desiredState.value === 'failed')
    groupState.desiredState = { value: 'online', cause };
  scheduleGroupReconcile(resourceContext);
}

/**
 * Terminates the resource host process, and all resources in it, after a health check hangs
 * (dd354047). The checked resource fails and runs in a separate process from then on
 * (SeparateMonitor).
 */
export function terminateResourceHost(context: RunContext, node: Node): void {
  const { world, plan, parameters } = context;
  const { hungCheck } = node;
  if (!hungCheck || !isServiceResponsive(node)) return;
  node.hungCheck = null;
  const { part } = hungCheck;
  const resource = plan.resources[part];
  const checkedResource = resource && getResourceContext(context, resource, node.partition);
  const isStillOnNode = resource
    ? groupContextInRunningPartition(context, resource.group).owner === node
    : nodeMonitoringShareWitness(context) === node;
  // The resource may have moved or stopped in the meantime, which ends the hung call.
  if (!isStillOnNode || (checkedResource && checkedResource.resourceState.state.value !== 'online'))
    return;
  const currentState = checkedResource ? checkedResource.resourceState.state : world.witnessState;
  const hasOwnProcess = world.separatelyHostedResources.includes(part);
  const values = {
    node: node.id,
    resource: part,
    waitedMs: parameters.deadlockTimeout,
    isAlone: hasOwnProcess,
  };
  const reason = { because: causeIdsOf(hungCheck, currentState), rule: 'end-resource-host' };
  const cause = context.record('resource-host-ended', node.id, values, reason);
  const failure = {
    detectedBy: 'time-out',
    why: 'The resource did not respond to its health check.',
    because: [cause],
  } as const;
  if (hasOwnProcess) return checkedResource && failResource(checkedResource, failure);
  world.separatelyHostedResources = [...world.separatelyHostedResources, part];
  node.hostStartsAt = context.at + parameters.resourceHostRestart;
  for (const group of plan.allGroups) {
    if (groupContextInRunningPartition(context, group).owner !== node) continue;
    const groupContext = getGroupContext(context, group, node.partition);
    for (const groupResource of group.startOrder.toReversed()) {
      const resourceContext = resourceContextOf(groupContext, groupResource);
      // The quorum disk stays reserved and therefore online (assumption).
      if (isResourceDown(resourceContext.resourceState) || isQuorumDisk(plan, groupResource.disk))
        continue;
      if (groupResource === resource) {
        failResource(resourceContext, failure);
        continue;
      }
      if (world.separatelyHostedResources.includes(groupResource.id)) continue;
      recordAbruptResourceStop(
        resourceContext,
        cause,
        'The resource stopped because its host process was terminated.',
        'end-with-host',
      );
      stopResourceAbruptly(resourceContext, cause);
    }
    scheduleGroupReconcile(groupContext);
  }
}
