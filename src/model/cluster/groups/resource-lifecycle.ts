import { getById } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import {
  anyOf,
  causeIdsOf,
  every,
  checkConditionForEveryItem,
  conditionResultFromEvent,
  checkStateHasValue,
  withFailureReason,
  CONDITION_MET,
  type ConditionResult,
  type EventReason,
} from '../../core/kernel/rule.ts';
import { triggerStartFault } from '../../hardware/startup-faults/trigger.ts';
import type { Node, EventOf, EventPayloads, RunContext, Tasks } from '../../subsystem.ts';
import { pendingTimeoutOf, restartPeriodOf } from '../properties/read.ts';
import type { FailureRecord, ResourceState } from '../state.ts';
import type { FailureDetection, ResourceEvents } from './events.ts';
import {
  scheduleGroupReconcile,
  resourceContextOf,
  getResourceContext,
  getGroupContext,
  isResourceDown,
  resourceAtIndex,
  type ResourceContext,
  type GroupContext,
} from './group-context.ts';
import { isGroupOnIneligibleNode } from './owners.ts';
import { describeFailureResponse } from './failure-explanations.ts';

/* The state transitions of a resource on its owner node: online, offline, failed and terminated. */

type ResourceEventPayloads = ResourceEvents;
type NodeResourceEventKind = Exclude<
  {
    [Kind in keyof ResourceEventPayloads]: ResourceEventPayloads[Kind] extends { node: string }
      ? Kind
      : never;
  }[keyof ResourceEventPayloads],
  'resource-host-ended'
>;

/** Records an event for a resource, adding the fields in `extraValues` to the event's payload. */
export function recordResourceEvent<Kind extends NodeResourceEventKind>(
  { context, resource: { id }, owner }: ResourceContext,
  kind: Kind,
  reason: EventReason,
  extraValues?: Omit<ResourceEventPayloads[Kind], 'resource' | 'node'>,
): EventId {
  const values = { resource: id, node: owner.id, ...extraValues } as unknown as EventPayloads[Kind];
  return context.record(kind, id, values, reason);
}

function setResourceState(
  { context, resource, resourceState, owner, partitionIndex }: ResourceContext,
  value: ResourceState,
  cause: EventId,
): void {
  resourceState.state = { value, cause };
  resourceState.stateSince = context.at;
  // Only an online resource can have a hung health check, so any change of state ends the call.
  if (owner.hungCheck?.part === resource.id && owner.partition === partitionIndex) {
    owner.hungCheck = null;
    context.cancel('resource-host-ends', owner);
  }
}

function cancelResourceTasks(
  { context, resource, partitionIndex }: ResourceContext,
  ...tasks: (keyof Tasks)[]
): void {
  for (const task of tasks) context.cancel(task, resource, partitionIndex);
}

function scheduleTransitionEnd(
  { context, resource, partitionIndex, resourceState }: ResourceContext,
  duration: number,
): void {
  resourceState.dueAt = context.at + duration;
  context.schedule(resourceState.dueAt, 'resource-step-ends', resource, partitionIndex);
}

/** Holds if the resource's own requirements, such as disk access, are met on its owner node. */
export function canResourceRun({
  context,
  resource,
  owner,
  partitionIndex,
}: ResourceContext): ConditionResult {
  const { canComeOnline } = context.resourceTypes[resource.type];
  return canComeOnline(context, resource, owner, partitionIndex);
}

/** Holds if a resource passes both its run-time checks and its start-only checks. */
export function canResourceStart(resourceContext: ResourceContext): ConditionResult {
  const { context, resource, owner } = resourceContext;
  const startChecks =
    context.resourceTypes[resource.type].canBegin?.(context, resource, owner) ?? CONDITION_MET;
  return every(canResourceRun(resourceContext), startChecks);
}

/** Holds if all of a resource's dependencies are online (any one, for an OR dependency). */
export function areDependenciesOnline({
  partitionState,
  resource,
  resourceState,
}: ResourceContext): ConditionResult {
  const { dependsOnAny, providers } = resource;
  if (resourceState.standbyMoveEventId !== null)
    return conditionResultFromEvent(true, resourceState.standbyMoveEventId);
  const isOnline = (index: number): ConditionResult =>
    checkStateHasValue(resourceAtIndex(partitionState, index).state, 'online');
  const online = dependsOnAny
    ? anyOf(providers, isOnline)
    : checkConditionForEveryItem(providers, isOnline);
  return withFailureReason(online, 'A dependency of this resource is no longer online.');
}

/** Returns the time limit for a pending resource: PendingTimeout, capped by DeadlockTimeout. */
function pendingLimitOf({ context, resource }: ResourceContext): number {
  return Math.min(pendingTimeoutOf(context, resource).value, context.parameters.deadlockTimeout);
}

export function beginResourceOnline(
  resourceContext: ResourceContext,
  because: readonly EventId[],
): void {
  const { context, resource, resourceState, owner } = resourceContext;
  const { parameters } = context;
  const type = context.resourceTypes[resource.type];
  const attempt = resourceState.state.value === 'failed' ? resourceState.failures.length + 1 : 1;
  const reason = { because, rule: 'bring-online' };
  const cause = recordResourceEvent(resourceContext, 'resource-going-online', reason, { attempt });
  // This attempt replaces any retry scheduled for an earlier failure.
  cancelResourceTasks(resourceContext, 'retry-due');
  setResourceState(resourceContext, 'online-pending', cause);
  resourceState.attemptSince = context.at;
  if (resourceState.health.value !== 'well') resourceState.health = { value: 'well', cause };
  resourceState.preparing = false;
  resourceState.obstacle = null;
  const limit = pendingLimitOf(resourceContext);
  const canStart = canResourceStart(resourceContext);
  const fault = canStart.holds ? triggerStartFault(context, resource.id, owner.id, cause) : null;
  if (fault?.hangs) {
    resourceState.health = { value: 'hung', cause: fault.cause };
    return scheduleTransitionEnd(resourceContext, limit);
  }
  const startResult = fault?.startResult ?? canStart;
  if (!startResult.holds) {
    resourceState.obstacle = startResult;
    return scheduleTransitionEnd(
      resourceContext,
      Math.min(type.failedAttemptDuration(parameters, resource), limit),
    );
  }
  const preparationMs = type.prepare?.(context, resource, owner, cause) ?? 0;
  resourceState.preparing = preparationMs > 0;
  scheduleTransitionEnd(
    resourceContext,
    preparationMs || Math.min(type.onlineDuration(parameters, resource), limit),
  );
}

/** Starts taking a resource offline cleanly. */
export function beginResourceOffline(
  resourceContext: ResourceContext,
  because: readonly EventId[],
): void {
  const { context, resource, resourceState } = resourceContext;
  const cause = recordResourceEvent(resourceContext, 'resource-going-offline', {
    because,
    rule: 'take-offline',
  });
  setResourceState(resourceContext, 'offline-pending', cause);
  cancelResourceTasks(resourceContext, 'poll-due');
  const offlineMs = context.resourceTypes[resource.type].offlineDuration(
    context.parameters,
    resource,
  );
  scheduleTransitionEnd(
    resourceContext,
    Math.min(
      resourceState.health.value === 'hung' ? Infinity : offlineMs,
      pendingLimitOf(resourceContext),
    ),
  );
}

/** Completes a pending online or offline transition, with success or failure. */
export function finishResourceTransition(resourceContext: ResourceContext): void {
  const { value } = resourceContext.resourceState.state;
  if (value === 'offline-pending') finishOfflineTransition(resourceContext);
  else if (value === 'online-pending') finishOnlineAttempt(resourceContext);
  scheduleGroupReconcile(resourceContext);
}

function finishOfflineTransition(resourceContext: ResourceContext): void {
  const { context, resource, resourceState, owner } = resourceContext;
  const type = context.resourceTypes[resource.type];
  const canRun = canResourceRun(resourceContext);
  const endsAt = resourceState.stateSince + type.offlineDuration(context.parameters, resource);
  const isClean = canRun.holds && resourceState.health.value === 'well' && context.at >= endsAt;
  const because = causeIdsOf(resourceState.state, canRun, resourceState.health);
  const why = `${owner.id} stopped the resource cleanly.`;
  const cause = isClean
    ? recordResourceEvent(resourceContext, 'resource-offline', {
        because,
        rule: 'take-offline',
        why,
      })
    : recordUncleanStop(resourceContext, because, canRun);
  setResourceState(resourceContext, 'offline', cause);
  type[isClean ? 'onOffline' : 'onTerminated']?.(context, resource, owner, cause);
}

const UNCLEAN_STOP_REASONS = {
  crashed: 'This resource’s process crashed.',
  stopped: 'An administrator had already stopped the process.',
  hung: 'The process was not responding, so it could not be stopped cleanly.',
} as const;

/** Records an unclean stop. `canRun` says whether the resource was still able to run. */
function recordUncleanStop(
  resourceContext: ResourceContext,
  because: readonly EventId[],
  canRun: ConditionResult,
): EventId {
  const { state, health } = resourceContext.resourceState;
  const stopFailureReason = canRun.holds
    ? 'The resource did not stop within the timeout, so it was terminated.'
    : canRun.why;
  const stillStartingReason = 'The resource was stopped before it had finished starting.';
  const healthyProcessReason =
    state.value === 'online-pending' ? stillStartingReason : stopFailureReason;
  const why = health.value === 'well' ? healthyProcessReason : UNCLEAN_STOP_REASONS[health.value];
  return recordResourceEvent(resourceContext, 'resource-offline', {
    because,
    rule: 'terminate',
    why,
  });
}

/** Terminates a resource that is still starting or cannot stop cleanly. */
export function terminateResource(
  resourceContext: ResourceContext,
  because: readonly EventId[],
  canRun: ConditionResult,
): void {
  stopResourceAbruptly(resourceContext, recordUncleanStop(resourceContext, because, canRun));
  scheduleGroupReconcile(resourceContext);
}

function finishOnlineAttempt(resourceContext: ResourceContext): void {
  const { context, resource, resourceState, owner } = resourceContext;
  const { health, obstacle } = resourceState;
  const type = context.resourceTypes[resource.type];
  const onlineMs = type.onlineDuration(context.parameters, resource);
  const limit = pendingLimitOf(resourceContext);
  const isStuck = health.value === 'hung' || (obstacle === null && onlineMs > limit);
  if (isStuck && !resourceState.preparing && context.at - resourceState.stateSince >= limit) {
    const why = 'The resource did not come online within the timeout.';
    return failResource(resourceContext, { detectedBy: 'time-out', why, because: [health.cause] });
  }
  const startResult =
    obstacle ?? every(canResourceRun(resourceContext), areDependenciesOnline(resourceContext));
  if (!startResult.holds || health.value !== 'well') {
    const processEndedReason =
      'The resource did not come online, because its process stopped or hung.';
    const why = health.value === 'well' ? startResult.why : processEndedReason;
    return failResource(resourceContext, {
      detectedBy: 'attempt',
      why,
      because: [...startResult.causes, health.cause],
    });
  }
  if (resourceState.preparing) {
    resourceState.preparing = false;
    type.onPrepared?.(context, resource, resourceState.attemptSince);
    // The pending timeout starts again once preparation, such as log replay, has finished.
    resourceState.stateSince = context.at;
    return scheduleTransitionEnd(resourceContext, Math.min(onlineMs, limit));
  }
  const tookMs = context.at - resourceState.attemptSince;
  const reason = { because: causeIdsOf(resourceState.state, startResult), rule: 'bring-online' };
  const cause = recordResourceEvent(resourceContext, 'resource-online', reason, { tookMs });
  setResourceState(resourceContext, 'online', cause);
  resourceState.pollBase = context.at + resource.pollOffset;
  type.onOnline?.(context, resource, owner, cause);
}

/** Reschedules a pending transition when the resource's process crashes, stops or hangs. */
export function interruptResourceTransition(
  context: RunContext,
  { values }: EventOf<'resource-crashed' | 'resource-hung' | 'resource-stopped-outside'>,
): void {
  const resource = context.plan.resources[values.resource];
  if (!resource) return;
  const resourceContext = getResourceContext(
    context,
    resource,
    getById(context.world.nodes, values.node).partition,
  );
  const { state, stateSince, health } = resourceContext.resourceState;
  if (!state.value.endsWith('-pending')) return;
  const dueAt = health.value === 'hung' ? stateSince + pendingLimitOf(resourceContext) : context.at;
  scheduleTransitionEnd(resourceContext, Math.max(dueAt, context.at) - context.at);
}

/** Returns the resource failures or group failovers that happened after the time `from`. */
export function failuresSinceTime(
  records: readonly FailureRecord[],
  from: number,
): readonly FailureRecord[] {
  return records.filter(({ at }) => at > from);
}

/** Describes how a resource failure was detected and what caused it. */
export interface ResourceFailure {
  readonly detectedBy: FailureDetection;
  readonly why: string;
  readonly because: readonly EventId[];
}

export function lostReservationFailure(lossEventId: EventId): ResourceFailure {
  const why = 'The node could not renew its SCSI reservation on the disk.';
  return { detectedBy: 'reservation', why, because: [lossEventId] };
}

/** Marks a resource as failed. The group then stops its dependents and tries to recover it. */
export function failResource(
  resourceContext: ResourceContext,
  { detectedBy, why, because }: ResourceFailure,
): void {
  const { context, resource, resourceState, owner } = resourceContext;
  const recentFailures = failuresSinceTime(
    resourceState.failures,
    context.at - restartPeriodOf(context, resource).value,
  );
  const failures = recentFailures.length + 1;
  const reason = {
    because: causeIdsOf(because, resourceState.state),
    rule: 'fail-resource',
    why: `${why} ${describeFailureResponse(context, resource, owner, failures)}`.trim(),
  };
  const cause = recordResourceEvent(resourceContext, 'resource-failed', reason, {
    failures,
    how: detectedBy,
  });
  resourceState.failures = [...recentFailures, { at: context.at, id: cause }];
  abortResource(resourceContext, 'failed', cause);
  scheduleGroupReconcile(resourceContext);
}

function abortResource(
  resourceContext: ResourceContext,
  state: 'failed' | 'offline',
  cause: EventId,
): void {
  const { context, resource, resourceState, owner } = resourceContext;
  cancelResourceTasks(resourceContext, 'poll-due', 'resource-step-ends');
  setResourceState(resourceContext, state, cause);
  resourceState.preparing = false;
  context.resourceTypes[resource.type].onTerminated?.(context, resource, owner, cause);
}

/** Stops a resource immediately, without a clean shutdown. */
export function stopResourceAbruptly(resourceContext: ResourceContext, cause: EventId): void {
  // Cancel any restart or retry that is still queued from an earlier failure.
  cancelResourceTasks(resourceContext, 'restart-due', 'retry-due');
  if (resourceContext.resourceState.state.value !== 'offline')
    abortResource(resourceContext, 'offline', cause);
}

/** Stops all resources in a group immediately and clears their failure counts. */
export function stopGroupAbruptly(groupContext: GroupContext, cause: EventId): void {
  for (const resource of groupContext.group.startOrder) {
    const resourceContext = resourceContextOf(groupContext, resource);
    stopResourceAbruptly(resourceContext, cause);
    resourceContext.resourceState.failures = [];
  }
}

/** Stops all of a node's groups immediately. The next owner counts failures from zero. */
export function stopNodeGroupsAbruptly(context: RunContext, node: Node, cause: EventId): void {
  const why = `The resource stopped along with all other resources on ${node.id}.`;
  for (const group of context.plan.allGroups) {
    const groupContext = getGroupContext(context, group, node.partition);
    const { state } = groupContext;
    if (state.owner.value !== node.id) continue;
    state.movingTo = { value: null, cause };
    state.leftOfflineBy = [];
    // A group that failed because this node is not a possible owner stays failed after a restart.
    if (state.desiredState.value === 'failed' && !isGroupOnIneligibleNode(groupContext).holds)
      state.desiredState = { value: 'online', cause };
    for (const resource of group.startOrder.toReversed())
      recordAbruptResourceStop(resourceContextOf(groupContext, resource), cause, why);
    stopGroupAbruptly(groupContext, cause);
  }
}

/** Records that a resource went offline because its node, service or host process stopped. */
export function recordAbruptResourceStop(
  resourceContext: ResourceContext,
  cause: EventId,
  why: string,
  rule = 'end-with-service',
): void {
  const because = causeIdsOf(cause, resourceContext.resourceState.state);
  if (!isResourceDown(resourceContext.resourceState))
    recordResourceEvent(resourceContext, 'resource-offline', { because, rule, why });
}
