import { getOrThrow } from '#helpers';
import { canReachDisk } from '../../hardware/reachability.ts';
import type { EventId } from '../../core/kernel/value-with-cause.ts';
import { TASK_PRIORITY } from '../../core/kernel/instant.ts';
import { causeIdsOf } from '../../core/kernel/rule.ts';
import { isQuorumDisk } from '../../core/scenario/plan.ts';
import { isWindows2008OrLater } from '../../core/scenario/windows-versions.ts';
import type { Disk, Node, RunContext } from '../../subsystem.ts';
import { getResourceContext } from '../groups/group-context.ts';
import {
  failResource,
  lostReservationFailure,
  type ResourceFailure,
} from '../groups/resource-lifecycle.ts';
import { isUnreachableByClients } from '../membership/lost-networks.ts';
import { isServiceResponsive, membershipViewCauseIds } from '../membership/members.ts';
import { stopClusterServices, stopClusterService } from '../membership/stop-service.ts';
import { nodeReportsResourceOnline } from '../partition.ts';
import { getQuorumStrategy } from '../quorum/index.ts';
import {
  isReservationChallenged,
  scheduleReservationRenewal,
  getQuorumDiskState,
  removeChallengerReservationKeys,
  nodeRenewingReservation,
} from './reservations.ts';

/**
 * Schedules the disk reservation renewals, skipping any that would change nothing. A standalone
 * server has no reservations. It detects a lost disk at its next write, which is immediate.
 */
export function recheckReservationRenewals(context: RunContext): void {
  const { world, plan } = context;
  for (const disk of world.disks) {
    const node = nodeRenewingReservation(context, disk);
    if (node === null || node.system.value === 'hung') continue;
    const reservation = disk.reservation.value;
    const isHealthy = reservation === node.id && canReachDisk(plan, world, node, disk).holds;
    if (isHealthy && !isReservationChallenged(context, disk)) continue;
    if (
      disk.releaseEventId === disk.reservation.cause &&
      shouldYieldQuorumDisk(context, node, disk)
    )
      continue;
    // If the renewal due at this exact time has already run, schedule the following one.
    const hasRenewalRun = context.priority > TASK_PRIORITY.periodic;
    if (!plan.quorum) context.schedule(context.at, 'renewal-due', disk);
    else scheduleReservationRenewal(context, disk, hasRenewalRun ? context.at + 1 : context.at);
  }
}

/**
 * Renews a disk's SCSI reservation. A renewal restores the reservation after a bus reset or, with
 * persistent reservations, removes challengers' keys.
 *
 * If the disk is unreachable, its resource fails or, for the quorum disk, the cluster service
 * stops. On a standalone server, the next write fails instead.
 */
export function renewReservation(context: RunContext, disk: Disk): void {
  const { world, plan } = context;
  const { renewer, reservation } = disk;
  const node = nodeRenewingReservation(context, disk);
  if (node === null || node.system.value === 'hung') return;
  if (shouldYieldQuorumDisk(context, node, disk)) return yieldQuorumDisk(context, node, disk);
  const access = canReachDisk(plan, world, node, disk);
  const because = causeIdsOf(renewer, reservation, node.system, access);
  if (access.holds && reservation.value === node.id) {
    removeChallengerReservationKeys(context, node, disk, because);
  } else if (access.holds && reservation.value === null) {
    const values = { node: node.id, disk: disk.id };
    const reason = { because, rule: 'renew-reservation' };
    const cause = context.record('reservation-renewed', disk.id, values, reason);
    disk.reservation = { value: node.id, cause };
  } else if (!plan.quorum) {
    failDisk(context, node, disk, {
      detectedBy: 'access',
      why: 'The disk does not respond.',
      because,
    });
  } else if (isServiceResponsive(node)) {
    loseReservation(context, node, disk, because);
  }
}

const RESERVED_BY_ANOTHER_NODE = 'Another node has reserved the disk.';

function recordReservationLost(
  context: RunContext,
  node: Node,
  disk: Disk,
  reason: { because: readonly EventId[]; why: string },
): EventId {
  const values = { node: node.id, disk: disk.id };
  const fullReason = { ...reason, rule: 'renew-reservation' };
  return context.record('reservation-lost', disk.id, values, fullReason);
}

function loseReservation(
  context: RunContext,
  node: Node,
  disk: Disk,
  because: readonly EventId[],
): void {
  const { plan } = context;
  const isQuorum = isQuorumDisk(plan, disk.id);
  const quorumDiskCauses = plan.quorum?.disk ? [getQuorumDiskState(context).renewer.cause] : [];
  const why = canReachDisk(plan, context.world, node, disk).holds
    ? RESERVED_BY_ANOTHER_NODE
    : 'The node can no longer reach the disk.';
  const cause = recordReservationLost(context, node, disk, {
    because: causeIdsOf(because, quorumDiskCauses),
    why,
  });
  const nodesToStop = isQuorum && getQuorumStrategy(context).nodesToStopOnDiskLoss(context, node);
  if (!nodesToStop) return failDisk(context, node, disk, lostReservationFailure(cause));
  stopClusterServices(context, nodesToStop, 'quorum-lost', [
    cause,
    ...membershipViewCauseIds(node),
  ]);
}

function failDisk(
  context: RunContext,
  { partition }: Node,
  disk: Disk,
  failure: ResourceFailure,
): void {
  const resource = context.plan.resourceOfDisk[disk.id];
  if (resource !== undefined)
    failResource(getResourceContext(context, resource, partition), failure);
}

/**
 * Handles the renewal attempt of a node whose disk was taken over while it was hung. Losing the
 * quorum disk stops its cluster service. Losing another disk ends its claim to that disk's group.
 */
export function handleLostDiskReservation(context: RunContext, disk: Disk, node: Node): void {
  const { world, plan } = context;
  const resource = getOrThrow(plan.resourceOfDisk, disk.id);
  const isTakenOver = disk.renewer.value !== node.id;
  if (
    !isTakenOver ||
    !isServiceResponsive(node) ||
    !nodeReportsResourceOnline(world, node, resource)
  )
    return;
  const because = causeIdsOf(disk.reservation, node.system, canReachDisk(plan, world, node, disk));
  const cause = recordReservationLost(context, node, disk, {
    because,
    why: RESERVED_BY_ANOTHER_NODE,
  });
  const hadClaim = node.staleResources.includes(resource.id);
  const groupResourceIds = resource.group.resources.map(({ id }) => id);
  node.staleResources = node.staleResources.filter((claim) => !groupResourceIds.includes(claim));
  if (plan.quorum?.model === 'disk' && isQuorumDisk(plan, disk.id))
    stopClusterService(context, node, 'quorum-lost', [cause]);
  else if (!hadClaim)
    failResource(
      getResourceContext(context, resource, node.partition),
      lostReservationFailure(cause),
    );
}

/**
 * True if the owner gives up the quorum disk because clients can reach a challenger but not the
 * owner (Windows Server 2003). It does so by not renewing its reservation after a bus reset.
 */
function shouldYieldQuorumDisk(context: RunContext, node: Node, disk: Disk): boolean {
  const { plan, parameters, world } = context;
  return (
    parameters.disconnectedOwnerGivesWay === 1 &&
    !isWindows2008OrLater(plan.scenario.profile) &&
    plan.quorum?.model === 'disk' &&
    isQuorumDisk(plan, disk.id) &&
    disk.reservation.value === null &&
    isServiceResponsive(node) &&
    node.membershipStage.value !== 'settled' &&
    isUnreachableByClients(context, node).holds &&
    world.nodes.some(
      (other) =>
        other.membershipStage.value === 'challenging' &&
        !isUnreachableByClients(context, other).holds,
    )
  );
}

/** Makes the owner node release the quorum disk. Repeated calls have no effect. */
function yieldQuorumDisk(context: RunContext, node: Node, disk: Disk): void {
  const { renewer, reservation } = disk;
  if (disk.releaseEventId === reservation.cause) return;
  const unreachable = isUnreachableByClients(context, node);
  const because = causeIdsOf(renewer, reservation, node.membershipStage, unreachable);
  const values = { node: node.id, disk: disk.id };
  const cause = context.record('quorum-given-up', disk.id, values, { because, rule: 'give-way' });
  disk.reservation = { value: null, cause };
  disk.releaseEventId = cause;
}
