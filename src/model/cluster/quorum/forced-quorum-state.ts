import { getOrThrow } from '#helpers';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { getQuorumConfig, type Plan } from '../../core/scenario/plan.ts';
import type { Node, RunContext } from '../../subsystem.ts';
import { getGroupState, partitionOf, getResourceState } from '../partition.ts';
import { isMajority } from './vote-arithmetic.ts';

/** True if quorum was forced on one of the members, in which case votes are not counted. */
export function hasForcedQuorum(members: readonly Node[]): boolean {
  return members.some(({ forced }) => forced);
}

/** Ends forced quorum once the members have a majority (dd197500; assumed for 2003). */
export function endForcedQuorumIfMajority(context: RunContext, members: readonly Node[]): void {
  if (getQuorumConfig(context.plan).model !== 'disk' && isMajority(context, members))
    for (const node of members) node.forced = false;
}

/** True if forcing quorum means /fixquorum, as on Windows Server 2003 with a quorum disk. */
export function usesFixQuorumSwitch({ scenario, quorum }: Plan): boolean {
  return scenario.profile === 'windows-server-2003' && quorum?.model === 'disk';
}

/**
 * Keeps availability groups offline after a forced quorum. The cluster's replica data may be
 * outdated, so an administrator must also force a failover (Perform a forced manual failover).
 */
export function holdAvailabilityGroupsOffline(
  context: RunContext,
  node: Node,
  cause: EventId,
): void {
  const view = partitionOf(context.world, node.partition);
  for (const group of context.plan.allGroups) {
    if (group.resources.every(({ type }) => type !== 'availability-group')) continue;
    const state = getGroupState(view, group);
    state.desiredState = { value: 'offline', cause };
    state.needsForcedFailover = true;
  }
}

/**
 * After a start with /fixquorum, only the cluster IP address and name come online. Everything else
 * stays offline until an administrator brings it online (KB 258078).
 */
export function applyFixQuorumMode(context: RunContext, node: Node, cause: EventId): void {
  if (!usesFixQuorumSwitch(context.plan)) return;
  const view = partitionOf(context.world, node.partition);
  node.fixQuorumEventId = cause;
  const quorum = getQuorumConfig(context.plan);
  const disk = getOrThrow(context.plan.resourceOfDisk, quorum.disk ?? '');
  const otherGroups = context.plan.allGroups.filter((group) => group !== quorum.group);
  // Skip groups and resources that were taken offline manually, so they stay offline afterwards.
  for (const state of [
    ...otherGroups.map((group) => getGroupState(view, group)),
    getResourceState(view, disk),
  ])
    if (state.desiredState.value !== 'offline') state.desiredState = { value: 'offline', cause };
}

/** Undoes /fixquorum once the cluster service has stopped, so that its next start is normal. */
export function clearFixQuorumMode(context: RunContext): void {
  for (const node of context.world.nodes) {
    const { fixQuorumEventId, service } = node;
    if (fixQuorumEventId === null || service.value !== 'stopped') continue;
    node.fixQuorumEventId = null;
    const { groups, resources } = partitionOf(context.world, node.partition);
    for (const state of [...groups, ...resources])
      if (state.desiredState.cause === fixQuorumEventId)
        state.desiredState = { value: 'online', cause: service.cause };
  }
}
