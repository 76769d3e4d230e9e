import type { ResolvedResourceGroup } from '#model';
import type { NodeGroupView, NodeView, ResourceRowView } from '#presentation';
import type { InspectedCluster } from '../../checks.ts';
import { ownerOfGroup, resourceStatesOf } from '../../group-status.ts';

const DISK_STATES = {
  online: ['online', ''],
  'online-pending': ['pending', 'starting'],
  'offline-pending': ['pending', 'stopping'],
  offline: ['offline', 'offline'],
  failed: ['failed', 'failed'],
} as const;

/** Gives each disk its own row, because the commands move the disks one at a time. */
function diskRowsOf(cluster: InspectedCluster, group: ResolvedResourceGroup): ResourceRowView[] {
  return resourceStatesOf(cluster, group)
    .filter(({ type }) => type === 'physical-disk')
    .map(({ id, name, state }) => {
      const [tone, statusText] = DISK_STATES[state];
      const labels = { label: name, shortLabel: name, statusText, shortStatusText: '' };
      return { id, kind: 'disks', tone, progress: null, startFault: null, ...labels };
    });
}

/** Shortens the labels that do not fit beside the dependency arrows. */
function shortened(row: ResourceRowView): ResourceRowView {
  if (row.kind === 'database') return row;
  if (row.kind === 'identity') return { ...row, label: 'Name and IP', shortLabel: 'Name, IP' };
  return { ...row, label: 'Services', shortLabel: 'Services' };
}

/** Returns the resource groups that a node owns, with the mailbox server's group first. */
export function groupsOnNode(cluster: InspectedCluster, node: NodeView): readonly NodeGroupView[] {
  const { allGroups, mainGroup } = cluster.plan;
  const dependencies = mainGroup.resources.flatMap(({ dependsOn }) => dependsOn);
  const serviceRows = node.rows.filter(({ kind }) => kind !== 'disks').map(shortened);
  return [mainGroup, ...allGroups.filter((group) => group !== mainGroup)]
    .filter((group) => ownerOfGroup(cluster, group) === node.id)
    .map((group) => {
      const disks = diskRowsOf(cluster, group);
      return {
        id: group.id,
        name: group === mainGroup ? `${group.name} group` : group.name,
        rows: group === mainGroup ? [...serviceRows, ...disks] : disks,
        requiredDisks: disks.map(({ id }) => id).filter((id) => dependencies.includes(id)),
      };
    });
}
