import { getById, getOrThrow } from '#helpers';
import {
  anyOf,
  every,
  checkConditionForEveryItem,
  checkStateHasValue,
  CONDITION_NOT_MET,
  not,
  withFailureReason,
  CONDITION_MET,
  type ConditionResult,
} from '../../core/kernel/rule.ts';
import type { ResolvedResource } from '../../core/scenario/group-plan.ts';
import type { Disk, Node, ResourceBehaviour, RunContext } from '../../subsystem.ts';
import { finishDiskCheck, diskCheckCondition } from '../../hardware/disk-checks/chkdsk.ts';
import { startChkdskIfNeeded, passesDirtyVolumeCheck } from '../disks/chkdsk.ts';
import {
  canReachOnNetwork,
  isInterfaceHealthy,
  canReachDisk,
} from '../../hardware/reachability.ts';
import {
  isReservationRenewedByOtherNode,
  releaseReservation,
  stopRenewingReservation,
  takeReservation,
} from '../disks/reservations.ts';
import { checkServiceResponsive } from '../membership/members.ts';
import { getGroupState, ownerOf, partitionOf, getResourceState } from '../partition.ts';

function diskOf({ world }: RunContext, { disk = '' }: ResolvedResource): Disk {
  return getById(world.disks, disk);
}

/** A physical disk resource cannot come online while another running node has reserved the disk. */
const physicalDisk: ResourceBehaviour = {
  canComeOnline(context, resource, node) {
    const disk = diskOf(context, resource);
    const reservedByOther = isReservationRenewedByOtherNode(context, node, disk);
    return every(
      withFailureReason(
        canReachDisk(context.plan, context.world, node, disk),
        'The disk does not respond.',
      ),
      withFailureReason(not(reservedByOther), 'Another node has reserved the disk.'),
      diskCheckCondition(disk),
    );
  },
  canBegin: (context, resource) => passesDirtyVolumeCheck(context, diskOf(context, resource)),
  onlineDuration: ({ diskOnlineDuration }) => diskOnlineDuration,
  offlineDuration: ({ diskOfflineDuration }) => diskOfflineDuration,
  failedAttemptDuration: ({ failedDiskAttemptDuration }) => failedDiskAttemptDuration,
  prepare: (context, resource, node, cause) =>
    startChkdskIfNeeded(context, diskOf(context, resource), node, cause),
  onPrepared: (context, resource) => finishDiskCheck(context, diskOf(context, resource)),
  onOnline: (context, resource, node, cause) =>
    takeReservation(context, node, diskOf(context, resource), cause),
  onOffline: (context, resource, node, cause) =>
    releaseReservation(context, node, diskOf(context, resource), cause),
  onTerminated: (context, resource, node, cause) =>
    stopRenewingReservation(context, node, diskOf(context, resource), cause),
};

const NO_NETWORK = 'The network interface for the IP address is disconnected.';

/** Holds if another running node is already using the IP address on this network (event 1049). */
function hasIpAddressConflict(
  context: RunContext,
  resource: ResolvedResource,
  node: Node,
  partition: number,
): ConditionResult {
  const { plan, world } = context;
  const { network = '' } = resource;
  if (world.partitions.length === 0) return CONDITION_NOT_MET;
  const partitionIndexes = [world, ...world.partitions].map((_, index) => index);
  const others = partitionIndexes.filter((other) => other !== partition);
  return anyOf(others, (otherPartition) => {
    const view = partitionOf(world, otherPartition);
    const owner = ownerOf(world, getGroupState(view, resource.group));
    const { state } = getResourceState(view, resource);
    if (owner === node) return CONDITION_NOT_MET;
    const online = checkStateHasValue(state, 'online');
    const reachable = every(
      online,
      checkServiceResponsive(owner),
      canReachOnNetwork(plan, world, node, owner, network),
    );
    return reachable.holds ? online : reachable;
  });
}

const ipAddress: ResourceBehaviour = {
  canComeOnline(context, resource, node, partition) {
    const { plan, world, parameters } = context;
    const conflict = hasIpAddressConflict(context, resource, node, partition);
    const noConflict = withFailureReason(
      not(conflict),
      'Another node is already using this IP address.',
    );
    return parameters.publicNetworkLossFailsAddress === 0
      ? noConflict
      : every(
          withFailureReason(
            isInterfaceHealthy(plan, world, node, resource.network ?? ''),
            NO_NETWORK,
          ),
          noConflict,
        );
  },
  onlineDuration: ({ ipAddressOnlineDuration }) => ipAddressOnlineDuration,
  offlineDuration: ({ ipAddressOfflineDuration }) => ipAddressOfflineDuration,
  failedAttemptDuration: ({ failedIpAddressAttemptDuration }) => failedIpAddressAttemptDuration,
};

/**
 * A cluster's network name needs the network to register itself and to check for duplicates. A
 * standalone server uses its own computer name, so its services start without the network.
 */
const networkName: ResourceBehaviour = {
  canComeOnline: () => CONDITION_MET,
  canBegin: ({ plan, world }, { dependsOn, dependsOnAny }, node) =>
    (dependsOnAny ? anyOf : checkConditionForEveryItem)(dependsOn, (provider) => {
      const { network } = getOrThrow(plan.resources, provider);
      return network === undefined || !plan.quorum
        ? CONDITION_MET
        : withFailureReason(isInterfaceHealthy(plan, world, node, network), NO_NETWORK);
    }),
  onlineDuration: ({ networkNameOnlineDuration }) => networkNameOnlineDuration,
  offlineDuration: ({ networkNameOfflineDuration }) => networkNameOfflineDuration,
  failedAttemptDuration: ({ failedNetworkNameAttemptDuration }) => failedNetworkNameAttemptDuration,
};

/** A generic resource: any application that the cluster starts, monitors and stops. */
const generic: ResourceBehaviour = {
  canComeOnline: () => CONDITION_MET,
  onlineDuration: ({ genericOnlineDuration }, resource) =>
    resource.onlineDuration ?? genericOnlineDuration,
  offlineDuration: ({ genericOfflineDuration }, resource) =>
    resource.offlineDuration ?? genericOfflineDuration,
  failedAttemptDuration: ({ failedServiceAttemptDuration }) => failedServiceAttemptDuration,
};

/** The resource types that are built into Windows. */
export const windowsResourceTypes = {
  'physical-disk': physicalDisk,
  'ip-address': ipAddress,
  'network-name': networkName,
  generic,
} as const;
