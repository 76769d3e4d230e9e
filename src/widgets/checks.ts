import { capitalised, getById } from '#helpers';
import {
  cableId,
  canAccessDisk,
  canReachStorageArray,
  describeDuration,
  getGroupState,
  getResourceState,
  resourcesNeededByOwner,
  isConnectedToNetwork,
  nameOf,
  type Node,
  type Plan,
  type ResolvedResourceGroup,
  type World,
} from '#model';
import { partitionHostingGroup, type DisplayStatus, type Frame } from '#presentation';

export interface InspectedCluster {
  readonly plan: Plan;
  readonly world: World;
  readonly frame: Frame;
}

/** One row of a check's output, and what it reveals in the diagram. */
export interface Finding {
  /** The ID of the part that the row describes. */
  readonly part: string;
  /** The cells before the status. */
  readonly cells: readonly string[];
  readonly status: string;
  readonly tone: DisplayStatus;
}

interface Check {
  readonly label: string;
  /** The real command, whose output is shortened. Without one, the wording is the simulator's. */
  readonly command?: string;
  readonly needs?: 'cluster' | 'passive copy' | 'disks';
  readonly headings?: readonly string[];
  readonly run: (state: InspectedCluster) => readonly Finding[];
  /** Returns a remark of the simulator's, to follow the output. */
  readonly note?: (state: InspectedCluster) => string | undefined;
}

type Status = Pick<Finding, 'status' | 'tone'>;

const good = (status: string): Status => ({ status, tone: 'online' });
const doubtful = (status: string): Status => ({ status, tone: 'pending' });
const bad = (status: string): Status => ({ status, tone: 'failed' });
const inactive = (status: string): Status => ({ status, tone: 'offline' });

const isUp = ({ system }: Node): boolean => system.value === 'up';
export const isMember = (node: Node): boolean => isUp(node) && node.service.value === 'running';

function nodeStatus(node: Node): Status {
  if (node.service.value === 'joining') return doubtful('Joining');
  if (node.system.value === 'booting') return doubtful('Down (starting)');
  if (!isMember(node)) return bad('Down');
  return node.paused.value ? doubtful('Paused') : good('Up');
}

/**
 * True if the Cluster Group's owner has no public network, where its IP address fails (KB 914458).
 * Scenarios can leave that resource out, so the model does not report it.
 */
function hasClusterAddressFailed({ plan, world, frame }: InspectedCluster): boolean {
  const group = plan.quorum?.group;
  if (!group || group.resources.some(({ type }) => type === 'ip-address')) return false;
  const { owner } = getGroupState(partitionHostingGroup(plan, world, group), group);
  const node = getById(world.nodes, owner.value);
  return isMember(node) && !isConnectedToNetwork(plan, world, node, frame.publicNetwork.id).holds;
}

function checkGroup(cluster: InspectedCluster, group: ResolvedResourceGroup): Finding {
  const { plan, world } = cluster;
  const partition = partitionHostingGroup(plan, world, group);
  const owner = getGroupState(partition, group).owner.value;
  const row = { part: group.id, cells: [group.name, nameOf(plan, owner)] };
  const states = resourcesNeededByOwner({ world }, partition, group).map(
    (resource) => getResourceState(partition, resource).state.value,
  );
  if (!isMember(getById(world.nodes, owner))) return { ...row, ...bad('Offline') };
  const lacksAddress = group === plan.quorum?.group && hasClusterAddressFailed(cluster);
  if (lacksAddress || states.includes('failed')) return { ...row, ...bad('Failed') };
  if (states.some((state) => state.endsWith('pending'))) return { ...row, ...doubtful('Pending') };
  if (states.every((state) => state === 'online')) return { ...row, ...good('Online') };
  return { ...row, ...(states.includes('online') ? doubtful('Partially Online') : bad('Offline')) };
}

function checkInterfaces({ plan, world }: InspectedCluster): Finding[] {
  return world.nodes.flatMap((node) =>
    plan.scenario.networks.map(({ id }) => {
      const link = isConnectedToNetwork(plan, world, node, id).holds ? good('Up') : bad('Failed');
      return {
        part: cableId(node.id, id),
        cells: [nameOf(plan, node.id), capitalised(id)],
        ...(isMember(node) ? link : inactive('Unavailable')),
      };
    }),
  );
}

/** A disk's health is known only if a running server can reach its array. */
function checkStorage({ plan, world }: InspectedCluster): Finding[] {
  const servers = world.nodes.filter(isUp);
  return plan.scenario.arrays.flatMap(({ name }, array) => {
    const connected = servers.filter(
      (node) => canReachStorageArray(plan, world, node, array).holds,
    );
    const cables = world.nodes.flatMap((node) =>
      (plan.paths[node.id] ?? [])
        .filter((path) => path.array === array)
        .map(({ id }) => {
          const link = world.paths[id]?.value === 'cut' ? bad('No link') : good('Connected');
          return {
            part: id,
            cells: [name, `${nameOf(plan, node.id)} cable`],
            ...(isUp(node) ? link : inactive('Unavailable')),
          };
        }),
    );
    const disks = world.disks
      .filter(({ index }) => plan.arrayOf[index] === array)
      .map((disk) => {
        const isReadable = connected.some((node) => canAccessDisk(plan, world, node, disk).holds);
        const health = isReadable ? good('Healthy') : bad('Failed');
        const { letter, holds } = getById(plan.scenario.disks, disk.id);
        return {
          part: disk.id,
          cells: ['', `${letter} ${capitalised(holds)}`],
          ...(connected.length > 0 ? health : doubtful('Unreachable')),
        };
      });
    return [...cables, ...disks];
  });
}

function checkCopy({ frame: { copy } }: InspectedCluster): Finding[] {
  if (!copy) return [];
  const { group: part, status, copyQueueLength, replayQueueLength, hasPassiveCopy } = copy;
  const summary = status === 'Healthy' ? good : status === 'Failed' ? bad : doubtful;
  const queues = Object.entries({
    CopyQueueLength: copyQueueLength,
    ReplayQueueLength: replayQueueLength,
  });
  return [
    { part, cells: ['SummaryCopyStatus'], ...summary(status) },
    ...(hasPassiveCopy ? queues : []).map(([name, length]) => ({
      part: `${part} ${name}`,
      cells: [name],
      ...(length > 0 ? doubtful : good)(String(length)),
    })),
  ];
}

export const CHECK_IDS = ['nodes', 'groups', 'interfaces', 'copy', 'disks'] as const;
export type CheckId = (typeof CHECK_IDS)[number];

/** The ways to investigate. State names follow TechNet cc783967, cc738028 and aa997676. */
export const CHECKS: Readonly<Record<CheckId, Check>> = {
  nodes: {
    label: 'Check the nodes',
    command: 'cluster node',
    needs: 'cluster',
    headings: ['Node', 'Node ID', 'Status'],
    run: ({ plan, world }) =>
      world.nodes.map((node) => ({
        part: node.id,
        cells: [nameOf(plan, node.id), String(node.index + 1)],
        ...nodeStatus(node),
      })),
  },
  groups: {
    label: 'Check the groups',
    command: 'cluster group',
    needs: 'cluster',
    headings: ['Group', 'Node', 'Status'],
    run: (state) => state.plan.allGroups.map((group) => checkGroup(state, group)),
    note: (state) =>
      hasClusterAddressFailed(state)
        ? 'The cluster’s own IP address has failed. Windows would also try that group on another node, which the simulation leaves out.'
        : undefined,
  },
  interfaces: {
    label: 'Check the networks',
    command: 'cluster netinterface',
    needs: 'cluster',
    headings: ['Node', 'Network', 'Status'],
    run: checkInterfaces,
  },
  copy: {
    label: 'Check the passive copy',
    command: 'Get-StorageGroupCopyStatus',
    needs: 'passive copy',
    run: checkCopy,
    note: ({ plan }) =>
      `Copying one log takes ${describeDuration(plan.scenario.parameters.copyDurationPerLog)}.`,
  },
  disks: {
    label: 'Check the disks',
    needs: 'disks',
    headings: ['Storage', 'Part', 'Status'],
    run: checkStorage,
  },
};

/** Returns the output of a check, which is empty if no server can answer. */
export function runCheck(id: CheckId, state: InspectedCluster): readonly Finding[] {
  const { needs, run } = CHECKS[id];
  return state.world.nodes.some(needs === 'cluster' ? isMember : isUp) ? run(state) : [];
}
