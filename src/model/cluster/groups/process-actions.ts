import { firstTickAtOrAfter } from '../../core/kernel/instant.ts';
import { eventReasonForUserAction } from '../../core/kernel/rule.ts';
import { atSentenceStart, witnessName } from '../../core/wording/names.ts';
import {
  refuseAlreadyInState,
  createRefusal,
  refuseWithCommand,
  describeState,
  refuseOperatingSystemNotRunning,
  type Refusal,
} from '../../core/wording/refusals.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { ResourceType } from '../../core/scenario/types.ts';
import type { ButtonContext, RunContext } from '../../subsystem.ts';
import { isServiceResponsive } from '../membership/members.ts';
import { noClusterRefusal } from '../membership/admin-requests.ts';
import { isAlivePollIntervalOf } from '../properties/read.ts';
import { RETRY_DISABLED } from '../properties/definitions.ts';
import {
  isWitnessAClusterResource,
  nodeMonitoringShareWitness,
} from '../quorum/failed-share-witness.ts';
import { shareWitnessCheckSchedule } from '../quorum/file-share-witness.ts';
import type { ResourceProcessState } from '../state.ts';
import { resourceContextOf, groupContextInRunningPartition } from './group-context.ts';
import { recordResourceEvent } from './resource-lifecycle.ts';

/* Actions that affect resource processes and health checks without going through the cluster. */

const PROCESS_RESOURCE_TYPES: readonly ResourceType[] = [
  'system-attendant',
  'information-store',
  'generic',
];

/** Maps each process action to its event kind, its valid starting states and its end state. */
const PROCESS_ACTIONS = {
  crash: { kind: 'resource-crashed', from: ['well', 'hung'], to: 'crashed' },
  hang: { kind: 'resource-hung', from: ['well'], to: 'hung' },
  stop: { kind: 'resource-stopped-outside', from: ['well'], to: 'stopped' },
  start: { kind: 'resource-started-outside', from: ['crashed', 'stopped'], to: 'well' },
} as const;

/** Returns the refusal for an action that requires an online resource. */
export function notOnlineRefusal({ name }: Pick<ResolvedResource, 'name'>, state: string): Refusal {
  const stateText = state === 'failed' ? 'has failed' : `is ${describeState(state)}`;
  return createRefusal(
    'not-online',
    `${atSentenceStart(name)} ${stateText}. This action requires an online resource.`,
  );
}

/** True if the component is an online resource whose process can crash. */
export function canCrash(context: ButtonContext): boolean {
  const resource = context.plan.resources[context.part];
  if (!resource || !PROCESS_RESOURCE_TYPES.includes(resource.type)) return false;
  const { owner, resourceState } = resourceContextOf(
    groupContextInRunningPartition(context, resource.group),
    resource,
  );
  return (
    owner.system.value === 'up' &&
    resourceState.state.value === 'online' &&
    PROCESS_ACTIONS.crash.from.some((health) => health === resourceState.health.value)
  );
}

/**
 * Crashes, hangs, stops or starts a resource's process. Refused if the resource has no process, is
 * not running, or is on a hung node.
 */
export function applyProcessAction(
  context: RunContext,
  resource: ResolvedResource,
  operation: keyof typeof PROCESS_ACTIONS,
): Refusal | null {
  const { kind, from, to } = PROCESS_ACTIONS[operation];
  if (!PROCESS_RESOURCE_TYPES.includes(resource.type))
    return createRefusal(
      'no-process',
      `${atSentenceStart(resource.name)} does not run as a process. This action applies only to services and generic resources.`,
    );
  const resourceContext = resourceContextOf(
    groupContextInRunningPartition(context, resource.group),
    resource,
  );
  const { id, system } = resourceContext.owner;
  const { state, health } = resourceContext.resourceState;
  // A resource that is still starting has a process. Only `start` needs the resource online.
  const hasProcess =
    state.value === 'online' || (operation !== 'start' && state.value.endsWith('-pending'));
  if (operation === 'start' && state.value === 'failed')
    return refuseWithCommand(
      'not-online',
      `${atSentenceStart(resource.name)} has failed. Bring it online instead`,
      `bring-online ${resource.id}`,
    );
  if (!hasProcess) return notOnlineRefusal(resource, state.value);
  if (system.value === 'hung') return refuseOperatingSystemNotRunning(id, system.value);
  if (!(from as readonly ResourceProcessState[]).includes(health.value))
    return refuseAlreadyInState(context.plan, resource.id, health.value);
  resourceContext.resourceState.health = {
    value: to,
    cause: recordResourceEvent(
      resourceContext,
      kind,
      eventReasonForUserAction(system, state, health),
    ),
  };
  return null;
}

/**
 * Hangs the health check of a resource or file share witness, starting at its next poll. The
 * resource keeps working. Windows Server 2008 waits for DeadlockTimeout. No timeout is known for
 * Windows Server 2003.
 */
export function hangHealthCheck(context: RunContext, part: string): Refusal | null {
  const { plan, world, parameters, at } = context;
  const resource = plan.resources[part];
  if (!resource && !isWitnessAClusterResource(plan))
    return createRefusal(
      'no-resource',
      `In this cluster, ${witnessName(plan)} is not a cluster resource, so it has no health check.`,
    );
  const resourceContext =
    resource &&
    resourceContextOf(groupContextInRunningPartition(context, resource.group), resource);
  const node = resourceContext ? resourceContext.owner : nodeMonitoringShareWitness(context);
  if (!node) return noClusterRefusal(plan, 'hang-check');
  const { value, cause: onlineCause } = resourceContext
    ? resourceContext.resourceState.state
    : world.witnessState;
  if (resourceContext && value !== 'online')
    return notOnlineRefusal(resourceContext.resource, value);
  if (!resourceContext && value !== 'there')
    return notOnlineRefusal({ name: witnessName(plan) }, 'failed');
  if (!isServiceResponsive(node))
    return node.system.value === 'hung'
      ? refuseOperatingSystemNotRunning(node.id, node.system.value)
      : createRefusal(
          'not-a-member',
          `The cluster service on ${node.id} is not responding, so it runs no health checks.`,
        );
  if (node.hungCheck)
    return createRefusal(
      'check-hangs',
      `A health check on ${node.id} is already hung. The simulation allows only one hung health check per node.`,
    );
  const values = { resource: part, node: node.id };
  const cause = context.record('check-hung', part, values, eventReasonForUserAction(onlineCause));
  const pollSchedule = resourceContext
    ? {
        base: resourceContext.resourceState.pollBase,
        period: isAlivePollIntervalOf(context, resourceContext.resource).value,
      }
    : shareWitnessCheckSchedule(context);
  const endsAt = firstTickAtOrAfter(pollSchedule, at) + parameters.deadlockTimeout;
  node.hungCheck = { part, cause, endsAt };
  if (parameters.deadlockTimeout < RETRY_DISABLED)
    context.schedule(endsAt, 'resource-host-ends', node);
  return null;
}
