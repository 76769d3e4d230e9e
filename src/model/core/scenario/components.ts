import { indexById } from '#helpers';
import { SITE_LINK_ID } from './site-plan.ts';
import type { NetworkDefinition, Scenario } from './types.ts';

/** The kind of a cluster component, which determines the actions that can target it. */
export type ClusterComponentKind =
  | 'node'
  | 'feed'
  | 'switch'
  | 'network'
  | 'link'
  | 'cable'
  | 'path'
  | 'controller'
  | 'array'
  | 'disk'
  | 'witness'
  | 'group'
  | 'resource'
  | 'storage-group'
  | 'service'
  | 'sql-server'
  | 'database'
  | 'database-copy';

/** A simulated object, such as a node or disk, that a scheduled task can apply to. */
export interface ScheduledTaskTarget {
  readonly id: string;
  /** The component's position in the scenario file, used to order tasks that are due together. */
  readonly fileOrder: number;
  /** The component's index among those of the same kind, used to look up its state. */
  readonly index: number;
}

export interface ClusterComponent extends ScheduledTaskTarget {
  readonly kind: ClusterComponentKind;
}

/** Returns the ID of a node's network cable, which is also the ID of its interface. */
export const cableId = (node: string, network: string): string => `${node}.${network}`;

const storagePathId = (node: string, pathNumber = 1): string => `${node}.path-${pathNumber}`;

/** Returns the ID of a node's Replication service. A single server needs no node prefix. */
export function replicationServiceId(
  nodes: readonly { readonly id: string }[],
  node: string,
): string {
  return nodes.length === 1 ? 'replication' : `${node}.replication`;
}

export const sqlServerId = (node: string): string => `${node}.sql`;

export const databaseCopyId = (database: string, node: string): string => `${database}.${node}`;

/** Returns the IDs of a node's cables to a network: one, or two if the adapters are teamed. */
export function networkCableIds(
  node: string,
  { id, teamed }: Pick<NetworkDefinition, 'id' | 'teamed'>,
): string[] {
  const first = cableId(node, id);
  return teamed ? [first, `${first}-2`] : [first];
}

interface NodeWithPaths {
  readonly id: string;
  readonly paths: number;
}

/**
 * Returns the IDs of a node's storage paths to an array, such as `NODE1.path-1` for the first array
 * or `NODE1.array-2` for another.
 */
export function storagePathIdsToArray(
  arrays: Scenario['arrays'],
  array: number,
  { id, paths }: NodeWithPaths,
): string[] {
  const localNode = arrays[array]?.node;
  if (localNode !== undefined && localNode !== id) return [];
  if (array > 0) return [cableId(id, arrays[array]?.id ?? '')];
  return Array.from({ length: paths }, (_, index) => storagePathId(id, index + 1));
}

/** Returns the IDs of a node's paths to all arrays. */
export function storagePathsOf(
  { arrays }: Pick<Scenario, 'arrays'>,
  node: NodeWithPaths,
): string[] {
  return arrays.flatMap((_, array) => storagePathIdsToArray(arrays, array, node));
}

/** Lists a scenario's nodes, disks, networks and other objects, by kind and then in file order. */
export function listClusterComponents(scenario: Scenario): ClusterComponent[] {
  const { nodes, networks, arrays, disks, witness, groups, copies, feeds, switches, sites } =
    scenario;
  const { replicas, databases } = scenario;
  const withKind = (
    kind: ClusterComponentKind,
    ids: readonly string[],
  ): [string, ClusterComponentKind][] => ids.map((id) => [id, kind]);
  const idsOf = (list: readonly { readonly id: string }[]): string[] => list.map(({ id }) => id);
  const counts: Partial<Record<ClusterComponentKind, number>> = {};
  const nextIndexOf = (kind: ClusterComponentKind): number =>
    (counts[kind] = (counts[kind] ?? -1) + 1);
  return [
    ...withKind('node', idsOf(nodes)),
    ...withKind('feed', idsOf(feeds)),
    ...withKind('switch', idsOf(switches)),
    ...withKind('network', idsOf(networks)),
    ...withKind('link', sites.length > 0 ? [SITE_LINK_ID] : []),
    ...withKind(
      'cable',
      nodes.flatMap(({ id }) => networks.flatMap((network) => networkCableIds(id, network))),
    ),
    ...withKind(
      'path',
      nodes.flatMap((node) => storagePathsOf(scenario, node)),
    ),
    ...withKind(
      'controller',
      arrays.flatMap(({ controllers }) => controllers),
    ),
    ...withKind('array', idsOf(arrays)),
    ...withKind('disk', idsOf(disks)),
    ...withKind('witness', witness ? [witness.id] : []),
    ...groups.flatMap((group) => [
      ...withKind('group', [group.id]),
      ...withKind('resource', idsOf(group.resources)),
    ]),
    ...withKind('storage-group', idsOf(copies)),
    ...withKind(
      'service',
      copies.length > 0 ? nodes.map(({ id }) => replicationServiceId(nodes, id)) : [],
    ),
    ...withKind(
      'sql-server',
      replicas.map(({ node }) => sqlServerId(node)),
    ),
    ...withKind(
      'database-copy',
      databases.flatMap(({ id, copies: databaseCopies }) =>
        databaseCopies.map(({ node }) => databaseCopyId(id, node)),
      ),
    ),
    ...withKind('database', idsOf(databases)),
  ].map(([id, kind], fileOrder) => ({ id, kind, fileOrder, index: nextIndexOf(kind) }));
}

export function componentsById(scenario: Scenario): Readonly<Record<string, ClusterComponent>> {
  return indexById(listClusterComponents(scenario));
}
