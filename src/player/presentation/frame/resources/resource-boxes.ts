import { describeList, formatCount, getOrThrow } from '#helpers';
import {
  databaseFilesOf,
  isAddressOfOtherSubnet,
  resourcesRunByOwner,
  getResourceState,
  hasOwnName,
  type Instant,
  type Partition,
  type Plan,
  type ResolvedResource,
  type World,
} from '#model';
import {
  isRepairedStandaloneDisk,
  isResourceUnresponsive,
  markUnusableDependents,
} from './resource-health.ts';
import {
  groupSummaryOf,
  RESOURCE_CATEGORIES,
  groupBoxesByCategory,
} from './resource-categories.ts';
import { animationProgress } from '../animation-progress.ts';
import type { StartFaultView, NodeView, DisplayStatus } from '../types.ts';
import { resourceRowsOf } from './resource-rows.ts';
import { layOutResourceStack, type ResourceBoxBeforeLayout } from './resource-stack.ts';

const TONES: Readonly<Record<string, DisplayStatus>> = {
  online: 'online',
  'online-pending': 'pending',
  'offline-pending': 'pending',
  offline: 'offline',
  failed: 'failed',
};

function labelOf({ mainGroup, quorum, diskOf }: Plan, resource: ResolvedResource): string {
  const { type, name, id, disk = '' } = resource;
  const isOnlyOfType = mainGroup.resources.every(
    (candidate) => candidate.id === id || candidate.type !== type,
  );
  if (type !== 'physical-disk' && hasOwnName(resource)) return name;
  if (type === 'information-store') return 'Information Store';
  if (type === 'system-attendant') return 'System Attendant';
  // A failover changes the owner of a shared disk, but the disk itself does not move.
  if (type === 'physical-disk' && quorum) return `Disk ${getOrThrow(diskOf, disk).letter}`;
  if (type === 'generic' || type === 'physical-disk' || !isOnlyOfType) return name;
  if (type === 'ip-address') return 'IP address';
  if (type === 'network-name') return 'Network name';
  return RESOURCE_CATEGORIES[type].label;
}

function onlineLabel({ mainGroup }: Plan, { type, address }: ResolvedResource): string {
  if (type === 'ip-address') return address ?? 'online';
  if (type === 'network-name') return mainGroup.name;
  return type === 'mailbox-database' ? 'mounted' : '';
}

/** Describes the fault that prevents a resource from starting, or returns null if there is none. */
function startFaultOf({ startFaults }: World, id: string): StartFaultView | null {
  const resourceFaults = startFaults.filter(({ part }) => part === id);
  if (resourceFaults.length === 0) return null;
  const nodes = resourceFaults.flatMap(({ onlyOnNode }) => onlyOnNode ?? []);
  const where = resourceFaults.length > nodes.length ? 'on any node' : `on ${describeList(nodes)}`;
  return {
    isRevealed: resourceFaults.some(({ isRevealed }) => isRevealed),
    label: `Cannot start ${where}`,
  };
}

/** Returns the number of logs replayed during a mount, or null if the database is not replaying. */
export function countLogsReplayedDuringMount(
  { scenario }: Plan,
  world: World,
  partition: Partition,
  database: ResolvedResource,
  at: Instant,
): number | null {
  const { state, preparing, attemptSince } = getResourceState(partition, database);
  if (state.value !== 'online-pending' || !preparing) return null;
  const replayedLogs = Math.floor((at - attemptSince) / scenario.parameters.recoveryDurationPerLog);
  return Math.min(replayedLogs, databaseFilesOf(world, database).logsToReplay);
}

function resourceBoxOf(
  plan: Plan,
  world: World,
  partition: Partition,
  resource: ResolvedResource,
  at: Instant,
): ResourceBoxBeforeLayout {
  const { state, stateSince, preparing, dueAt, standbyMoveEventId } = getResourceState(
    partition,
    resource,
  );
  const view = {
    id: resource.id,
    label: labelOf(plan, resource),
    tone: TONES[state.value] ?? 'offline',
    progress: null,
    startFault: startFaultOf(world, resource.id),
    dependsOn: standbyMoveEventId === null ? resource.dependsOn : [],
  };
  switch (state.value) {
    case 'online':
      return { ...view, statusText: onlineLabel(plan, resource) };
    case 'offline':
    case 'failed':
      return { ...view, statusText: state.value };
    case 'offline-pending':
      return {
        ...view,
        statusText: 'stopping',
        isStopping: true,
        progress: 1 - animationProgress(at - stateSince, dueAt - stateSince),
      };
    case 'online-pending': {
      const starting = {
        ...view,
        statusText: 'starting',
        progress: animationProgress(at - stateSince, dueAt - stateSince),
      };
      if (!preparing) return starting;
      if (resource.type === 'physical-disk') return { ...starting, statusText: 'checking' };
      const { logsToReplay } = databaseFilesOf(world, resource);
      const log = Math.min(
        (countLogsReplayedDuringMount(plan, world, partition, resource, at) ?? 0) + 1,
        logsToReplay,
      );
      const [current, total] = [log, logsToReplay].map(formatCount);
      return {
        ...starting,
        statusText: `log ${current} of ${total}`,
        replay: `${current}/${total}`,
      };
    }
  }
}

/** Returns the boxes drawn on a node: one per resource, the default rows and an overall summary. */
export function resourceBoxesOf(
  plan: Plan,
  world: World,
  partition: Partition,
  node: string,
  at: Instant,
): Pick<NodeView, 'resources' | 'rows' | 'groupSummary'> {
  const unmarkedBoxes = resourcesRunByOwner(partition, plan.mainGroup).map((resource) => {
    const box = resourceBoxOf(plan, world, partition, resource, at);
    if (box.tone === 'failed' && isRepairedStandaloneDisk(plan, world, node, resource))
      return { ...box, tone: 'offline' as const, statusText: 'offline' };
    return isResourceUnresponsive(plan, world, partition, node, resource)
      ? { ...box, tone: 'failed' as const, statusText: 'no reply', progress: null }
      : box;
  });
  const isUnused = ({ id }: ResourceBoxBeforeLayout): boolean =>
    isAddressOfOtherSubnet({ world }, partition, getOrThrow(plan.resources, id));
  const allBoxes = markUnusableDependents(plan, unmarkedBoxes);
  const boxes = allBoxes.filter((box) => !isUnused(box));
  return {
    resources:
      layOutResourceStack(
        allBoxes.map((box) => (isUnused(box) ? { ...box, statusText: 'other subnet' } : box)),
      ) ??
      layOutResourceStack(groupBoxesByCategory(plan, boxes)) ??
      [],
    rows: resourceRowsOf(plan, boxes),
    groupSummary: groupSummaryOf(plan, boxes),
  };
}
