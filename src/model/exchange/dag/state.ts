import type { ValueWithCause, EventId } from '../../core/kernel/value-with-cause.ts';
import type { Instant, Milliseconds } from '../../core/kernel/instant.ts';
import type { ScheduledTaskTarget } from '../../core/scenario/components.ts';
import type { ReadContext, Node, RunContext, World } from '../../subsystem.ts';
import {
  getResponsiveMembers,
  isServiceResponsive,
  peerStateOf,
} from '../../cluster/membership/members.ts';
import { canReachNode } from '../../hardware/reachability.ts';

/** The number of the newest log when a scenario begins. */
export const INITIAL_LOG_NUMBER = 1_000;

/** A copy of a database on one server, with its logs on the same disk. */
export interface DatabaseCopy extends ScheduledTaskTarget {
  /** The index of the database. `node` is the index of the server that holds this copy. */
  readonly database: number;
  readonly node: number;
  readonly preference: number;
  /** A replacement disk is `empty` until it is reseeded or a backup is restored to it. */
  disk: ValueWithCause<'works' | 'failed' | 'full' | 'empty' | 'restoring' | 'seeding'>;
  movement: ValueWithCause<'on' | 'suspended' | 'removed'>;
  /** Whether this copy may be activated automatically. An administrator can block that. */
  activation: ValueWithCause<'allowed' | 'blocked'>;
  state: ValueWithCause<'passive' | 'mounting' | 'mounted'>;
  /** The number of the copy's newest log at time `logsSince`, which is null while no logs arrive. */
  log: number;
  logsSince: Instant | null;
  /** The oldest log that this copy still needs, which the other copies must not truncate. */
  oldestRequiredLog: number | null;
  /** The time at which the copy finishes replaying its backlog. */
  replaysUntil: Instant;
  /** For each node that cannot reach this copy, the copy's newest log when it last could. */
  lastLogKnownTo: readonly (number | null)[];
  /** The replay lag of a lagged copy. */
  readonly lag: Milliseconds;
  /** The time at which a lagged copy's automatic play-down starts, or null. */
  playDownStartsAt: Instant | null;
  /** The newest log that a lagged copy has replayed early, by play-down or by being mounted. */
  replayedLog: number | null;
  /** The last permanent mailbox deletion that this copy has replayed. */
  replayedPurgeEventId: EventId | null;
  /** The number of logs missing when Active Manager refused to mount this copy, if it did. */
  missingLogsAtRefusal: number | null;
}

/** A permanent mailbox deletion, which a lagged copy replays later than the others. */
interface Purge {
  /** The newest log at the time of the deletion. */
  readonly log: number;
  /** The IDs of the copies that were receiving no logs at that time. */
  readonly missedBy: readonly string[];
  readonly at: Instant;
  readonly cause: EventId;
}

declare module '../../subsystem.ts' {
  interface World {
    readonly databaseCopies: readonly DatabaseCopy[];
    /** The latest permanent mailbox deletion in each database, keyed by database index. */
    purges: Readonly<Record<number, Purge>>;
  }
  interface Node {
    /** The active server of each database, according to this node's cluster database. */
    activeServers: readonly ValueWithCause<number>[];
    /** For each database, the last reported reasons why it cannot mount. Empty if none. */
    copyObstacles: readonly string[];
    /** True if Datacenter Activation Coordination allows this node to mount databases. */
    mayMount: ValueWithCause<boolean>;
    /** The event that last allowed this node to mount databases, before it restarted. */
    lastMountPermitEventId: EventId;
  }
}

export function serverHostingCopy({ nodes }: World, { node }: Pick<DatabaseCopy, 'node'>): Node {
  return nodes[node] as Node;
}

/** Returns the copies of a database, excluding removed ones. */
export function databaseCopiesOf(
  { databaseCopies }: World,
  database: number,
): readonly DatabaseCopy[] {
  return databaseCopies.filter(
    (copy) => copy.database === database && copy.movement.value !== 'removed',
  );
}

/** Returns the copies of a database on one side of a split cluster. */
export function copiesInPartition(
  world: World,
  database: number,
  partition: number,
): readonly DatabaseCopy[] {
  return databaseCopiesOf(world, database).filter(
    (copy) => serverHostingCopy(world, copy).partition === partition,
  );
}

/** True if the copy's disk holds the database and its logs. */
export const hasDatabaseFiles = ({ disk }: DatabaseCopy): boolean =>
  disk.value === 'works' || disk.value === 'full';

export const isMounted = ({ state }: DatabaseCopy): boolean => state.value === 'mounted';

/** True if the copy's own server records it as the active copy, whether or not it is mounted. */
export const isActiveCopy = (world: World, copy: DatabaseCopy): boolean =>
  serverHostingCopy(world, copy).activeServers[copy.database]?.value === copy.node;

/** Returns a copy's newest log at a given time. All databases fill logs at the same rate. */
export function newestLogAtTime(
  { plan }: ReadContext,
  { log, logsSince }: DatabaseCopy,
  at: Instant,
): number {
  const { logGenerationPeriod: period } = plan.scenario.parameters;
  return logsSince === null ? log : log + Math.floor(at / period) - Math.floor(logsSince / period);
}

/**
 * Returns the copy that this copy gets its logs from, which is normally the mounted one and may be
 * itself. If none is mounted, the active copy supplies its last logs as long as its server is
 * reachable and its disk is readable (Microsoft, Active Manager).
 */
export function logSourceOf(
  readContext: ReadContext,
  copy: DatabaseCopy,
): DatabaseCopy | undefined {
  const { plan, world } = readContext;
  const node = serverHostingCopy(world, copy);
  if (copy.disk.value !== 'works' || !isServiceResponsive(node)) return undefined;
  if (isMounted(copy)) return copy;
  if (copy.movement.value !== 'on') return undefined;
  const copies = databaseCopiesOf(world, copy.database);
  const mounted = copies.find(
    (other) =>
      isMounted(other) &&
      serverHostingCopy(world, other).partition === node.partition &&
      canReachNode(plan, world, serverHostingCopy(world, other), node).holds,
  );
  if (mounted) return mounted;
  if (isActiveCopy(world, copy)) return copy;
  return copies.find((other) => {
    const sourceServer = serverHostingCopy(world, other);
    return (
      other.node === node.activeServers[copy.database]?.value &&
      hasDatabaseFiles(other) &&
      other.state.value === 'passive' &&
      sourceServer.system.value === 'up' &&
      canReachNode(plan, world, sourceServer, node).holds
    );
  });
}

/** Returns the nodes on one side of a split cluster, or none while the membership is changing. */
export function partitionMembersIfStable(context: RunContext, partition: number): readonly Node[] {
  const { plan, world } = context;
  const members = getResponsiveMembers(context, partition);
  const isUnsettled = members.some(
    (node) =>
      node.membershipStage.value !== 'settled' ||
      // A change must reach every member, so one that is cut off has to be removed first.
      world.nodes.some((other) =>
        canReachNode(plan, world, node, other).holds
          ? other.service.value === 'joining'
          : other !== node && peerStateOf(node, other).value === 'up',
      ),
  );
  return isUnsettled ? [] : members;
}
