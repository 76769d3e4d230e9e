import { getById, getOrThrow } from '#helpers';
import type { Milliseconds } from '../kernel/instant.ts';
import type { ResourceGroupConfig, ResolvedResource } from './group-plan.ts';
import type { ScheduledTaskTarget } from './components.ts';
import type { CopyDefinition, Scenario } from './types.ts';

/** The settings that distinguish local, cluster and standby continuous replication. */
export interface ReplicationType {
  /** The number of newer logs that must exist before a log is replayed. */
  readonly lagLogs: number;
  readonly lagTime: Milliseconds;
  /** The host of the copy: the same server, the passive cluster node or a standby server. */
  readonly hostKind: 'server' | 'cluster' | 'standby';
  /** The first service pack in which the transport dumpster supports this kind of copy. */
  readonly dumpsterMinServicePack: number;
}

/** Local continuous replication (LCR) replays logs immediately and is activated manually. */
const LOCAL: ReplicationType = {
  lagLogs: 0,
  lagTime: 0,
  hostKind: 'server',
  dumpsterMinServicePack: 1,
};

/** Cluster continuous replication (CCR) fails over automatically and has a transport dumpster. */
const CLUSTER: ReplicationType = {
  lagLogs: 0,
  lagTime: 0,
  hostKind: 'cluster',
  dumpsterMinServicePack: 0,
};

/** Standby continuous replication lags by at least 50 logs. No transport dumpster (assumption). */
const standbyTypeFor = ({ replayLagTime }: Scenario['parameters']): ReplicationType => ({
  lagLogs: 50,
  lagTime: replayLagTime,
  hostKind: 'standby',
  dumpsterMinServicePack: Number.POSITIVE_INFINITY,
});

/** Returns the replication type (local, cluster or standby) from where the copy is hosted. */
function kindOf({ server }: CopyDefinition, { quorum, parameters }: Scenario): ReplicationType {
  if (server === undefined) return LOCAL;
  return quorum === null ? standbyTypeFor(parameters) : CLUSTER;
}

/** An Exchange storage group whose logs are shipped to a passive copy. */
export interface ResolvedStorageGroup extends ScheduledTaskTarget {
  readonly database: ResolvedResource;
}

/** A copy of a storage group. It has the same ID as the storage group. */
export interface ResolvedPassiveCopy extends ScheduledTaskTarget {
  readonly group: ResolvedStorageGroup;
  readonly kind: ReplicationType;
  /** The index of the database's initial owner, which hosts a passive copy on shared disks. */
  readonly initialOwnerIndex: number;
  /** The indexes of the disks that hold the copy at the start. */
  readonly initialDisks: readonly number[];
}

/** Precomputed data about storage groups and their copies. */
export interface ReplicationConfig {
  readonly storageGroups: readonly ResolvedStorageGroup[];
  /** The passive copy of each storage group, at the same index as in `storageGroups`. */
  readonly copies: readonly ResolvedPassiveCopy[];
}

/** Precomputes the data about replicated storage groups and their passive copies. */
export function buildReplicationConfig(
  scenario: Scenario,
  parts: Readonly<Record<string, ScheduledTaskTarget>>,
  { resources }: ResourceGroupConfig,
): ReplicationConfig {
  const { copies, nodes } = scenario;
  const storageGroups = copies.map(({ id, database }) => ({
    ...getOrThrow(parts, id),
    database: getOrThrow(resources, database),
  }));
  return {
    storageGroups,
    copies: storageGroups.map((group, index) => ({
      id: group.id,
      fileOrder: group.fileOrder,
      index,
      group,
      kind: kindOf(getById(copies, group.id), scenario),
      initialOwnerIndex: nodes.findIndex(({ id }) => id === group.database.group.owner),
      initialDisks: getById(copies, group.id).disks.map((disk) => getOrThrow(parts, disk).index),
    })),
  };
}
