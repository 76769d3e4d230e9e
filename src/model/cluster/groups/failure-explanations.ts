import { describeCount } from '#helpers';
import { INITIAL_EVENT_ID } from '../../core/kernel/value-with-cause.ts';
import { resourceName } from '../../core/wording/names.ts';
import { describeDuration } from '../../core/wording/time.ts';
import type { ResolvedResourceGroup, ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import {
  failoverThresholdOf,
  restartActionOf,
  restartPeriodOf,
  restartThresholdOf,
} from '../properties/read.ts';
import { retryPeriodOf } from '../properties/retry-period.ts';
import { ONE_FAILOVER_PER_OTHER_NODE, RETRY_DISABLED } from '../properties/definitions.ts';
import { checkNodeNotPaused } from './owners.ts';

/* Describes the cluster's response to a failure, using the settings in effect at that time. */

/** Describes the automatic retry of a failed resource. Returns an empty string if there is none. */
function describeRetry(context: RunContext, resource: ResolvedResource): string {
  const { value } = retryPeriodOf(context, resource);
  return value === RETRY_DISABLED
    ? ''
    : `The cluster will wait ${describeDuration(value)} before it tries to start the resource again`;
}

/** True if no source confirms the assumption that this resource's failure causes no failover. */
function isNoFailoverAssumed({ parameters }: RunContext, { type }: ResolvedResource): boolean {
  if (type === 'mailbox-database') return parameters.databaseAffectsGroup === 0;
  const isService = type === 'system-attendant' || type === 'information-store';
  return isService && parameters.exchangeServicesAffectGroup === 0;
}

/** Says that the restart limit has been reached, or gives the limit. Omits the final full stop. */
function describeRestartLimit(
  name: string,
  failures: number,
  maxRestarts: number,
  periodMs: number,
): string {
  if (maxRestarts === 0) return `The restart policy of ${name} does not allow automatic restarts`;
  const policy = `The restart policy allows ${describeCount(maxRestarts, 'attempt')} within ${describeDuration(periodMs)}`;
  return failures > maxRestarts
    ? 'The restart limit has been reached'
    : `The cluster will try to restart the resource. ${policy}`;
}

/** Describes whether a failed resource is restarted, and what happens if it is not. */
export function describeFailureResponse(
  context: RunContext,
  resource: ResolvedResource,
  node: Node,
  failures: number,
): string {
  const maxRestarts = restartThresholdOf(context, resource).value;
  if (!context.plan.quorum)
    return failures > maxRestarts || resource.disk !== undefined
      ? ''
      : 'The simulation assumes that this standalone server restarts the failed component automatically.';
  const action = restartActionOf(context, resource);
  if (action.value === 'leave')
    return 'The resource is configured not to restart, so it remains in the failed state.';
  const name = resourceName(context.plan, resource.id);
  const limitText = describeRestartLimit(
    name,
    failures,
    maxRestarts,
    restartPeriodOf(context, resource).value,
  );
  if (failures <= maxRestarts && !checkNodeNotPaused(context, node, resource).holds)
    return `${node.id} is paused, so the resource is not restarted on that node. ${
      action.value === 'fail-over'
        ? 'The simulation assumes that the group fails over to another node.'
        : 'The resource remains in the failed state until an administrator resumes the node.'
    }`;
  if (failures <= maxRestarts) return `${limitText}.`;
  if (action.value === 'fail-over')
    return `${limitText}, so the cluster tries to fail over the whole resource group.`;
  const isAssumed = action.cause === INITIAL_EVENT_ID && isNoFailoverAssumed(context, resource);
  const noFailover = isAssumed
    ? 'the simulation assumes that this failure does not trigger a failover'
    : 'the resource is configured not to trigger a failover';
  const retry = describeRetry(context, resource);
  return `${limitText}, and ${noFailover}. ${retry || 'An administrator must intervene'}.`;
}

/** Explains why a group cannot fail over: no node is eligible, or it has reached its limit. */
function describeFailoverObstacle(
  context: RunContext,
  group: ResolvedResourceGroup,
  obstacle: 'used-up' | 'no-member',
): string {
  const { nodes } = context.plan;
  if (obstacle === 'no-member')
    return nodes.length > 1
      ? 'No other node can host the group. A group can move only to a possible owner that is running, is not paused and is not leaving the cluster.'
      : 'There is no other node to fail over to.';
  const limit = failoverThresholdOf(context, group).value;
  if (limit === 0)
    return 'The group is not allowed to fail over, because its FailoverThreshold is 0.';
  const failovers = limit === ONE_FAILOVER_PER_OTHER_NODE ? nodes.length - 1 : limit;
  return `The group cannot fail over again, because it has already reached its limit of ${describeCount(failovers, 'failover')}.`;
}

/** Explains why a group stays failed and how it can be recovered. */
export function describeFailedGroup(
  context: RunContext,
  resource: ResolvedResource,
  obstacle: 'used-up' | 'no-member',
): string {
  const retry = describeRetry(context, resource);
  return `${describeFailoverObstacle(context, resource.group, obstacle)} ${
    retry === ''
      ? 'An administrator must fix the problem and bring the group online.'
      : `${retry}. An administrator can bring the group online sooner.`
  }`;
}
