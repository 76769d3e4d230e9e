import { getById } from '#helpers';
import type { ValueWithCause } from '../core/kernel/value-with-cause.ts';
import type { Instant } from '../core/kernel/instant.ts';
import { every, checkStateHasValue, type ConditionResult } from '../core/kernel/rule.ts';
import type { ResolvedResource } from '../core/scenario/group-plan.ts';
import type { ScheduledTaskTarget } from '../core/scenario/components.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { ReplicaDefinition } from '../core/scenario/types.ts';
import { taskHandlerFactory, type TaskHandler } from '../handlers.ts';
import { getResourceContext, type ResourceContext } from '../cluster/groups/group-context.ts';
import type { ReadContext, Node, RunContext } from '../subsystem.ts';
import { branchAt, type Branch } from './branches.ts';

/** A SQL Server instance on a node, with its replica of the databases. */
export interface SqlServer extends ScheduledTaskTarget, Omit<ReplicaDefinition, 'node'> {
  /** The index of its node. */
  readonly node: number;
  /** The state of the SQL Server process. `runs` means running. */
  process: ValueWithCause<'runs' | 'hung' | 'stopped'>;
  /** `stuck` blocks reads, writes and health reports (sp_server_diagnostics). */
  queries: ValueWithCause<'answered' | 'stuck'>;
  /** The time at which the process or its queries stopped responding. */
  unresponsiveSince: Instant;
  /** True if this instance believes that it is the primary. */
  isPrimary: ValueWithCause<boolean>;
  /** The start times of the lease renewal and health report schedules. */
  leaseSince: Instant;
  healthSince: Instant;
  /** The lease and health check deadlines. Null while renewals and reports arrive on time. */
  leaseEndsAt: Instant | null;
  healthEndsAt: Instant | null;
  /** The session between this replica and the primary. */
  session: ValueWithCause<'open' | 'lost'>;
  /** The time at which responses on the session stopped. Null while both sides respond. */
  silentSince: Instant | null;
  /** The time at which the session times out if responses do not resume. */
  sessionEndsAt: Instant;
  /** The state of data movement to this replica. */
  movement: ValueWithCause<'on' | 'suspended'>;
  /** True if the cluster records this replica as having every confirmed commit. */
  isSynchronized: ValueWithCause<boolean>;
  /** The number of commits that the replica has received, or null if it is up to date. */
  receivedCommits: number | null;
  /** The start of the current catch-up, which `receivedCommits` does not yet include, or null. */
  catchUpSince: Instant | null;
  /** The number of commits that this replica has but the primary lacks. Undone on reconnection. */
  divergedCommits: number;
  /** The index of the branch that the replica follows, and of the one that has its diverged commits. */
  branch: number;
  divergedBranch: number;
}

export interface SqlServerSubsystemState {
  /** The SQL Server instances, in scenario order. Empty if there is no availability group. */
  readonly sqlServers: readonly SqlServer[];
  /** The histories of commits, oldest first. */
  readonly branches: readonly Branch[];
  /** The branch that the last forced failover or reunion kept, and the commits that it lacked then. */
  kept: { readonly branch: number; readonly lostCommits: number };
}

declare module '../subsystem.ts' {
  interface World extends SqlServerSubsystemState {}
}

export interface Replica<Context extends ReadContext = RunContext> {
  readonly context: Context;
  readonly sql: SqlServer;
  readonly node: Node;
}

export function replicaOf<Context extends ReadContext>(
  context: Context,
  sql: SqlServer,
): Replica<Context> {
  return { context, sql, node: context.world.nodes[sql.node] as Node };
}

export const replicaTaskHandler = (handle: (replica: Replica) => void): TaskHandler =>
  taskHandlerFactory(({ world }) => world.sqlServers)((context, sql) =>
    handle(replicaOf(context, sql)),
  );

export function listReplicas<Context extends ReadContext>(
  context: Context,
): readonly Replica<Context>[] {
  return context.world.sqlServers.map((sql) => replicaOf(context, sql));
}

export function replicaOnNode<Context extends ReadContext>(
  context: Context,
  id: string,
): Replica<Context> | undefined {
  return listReplicas(context).find(({ node }) => node.id === id);
}

/** Returns the most recent primary replica that a replica knows of, which may be itself. */
export function getPrimaryReplica<Context extends ReadContext>({
  context,
  sql,
}: Replica<Context>): Replica<Context> {
  return primaryOfBranch(context, sql.branch);
}

export const isSecondary = ({ context, sql }: Replica<ReadContext>): boolean =>
  branchAt(context.world, sql.branch).primary.value !== sql.id;

/** Returns the secondary replicas on a replica's branch. */
export function getSecondaryReplicas<Context extends ReadContext>({
  context,
  sql,
}: Replica<Context>): readonly Replica<Context>[] {
  return listReplicas(context).filter(
    (other) => other.sql.branch === sql.branch && isSecondary(other),
  );
}

/** True if two replicas have the same cluster configuration, and know of the same forced failovers. */
export const areOnSameSide = (a: Replica<ReadContext>, b: Replica<ReadContext>): boolean =>
  a.sql.branch === b.sql.branch && a.node.partition === b.node.partition;

export function primaryOfBranch<Context extends ReadContext>(
  context: Context,
  branch: number,
): Replica<Context> {
  const { world } = context;
  return replicaOf(context, getById(world.sqlServers, branchAt(world, branch).primary.value));
}

/** Commits are synchronous only if both the replica and its primary are set so (Availability modes). */
export const isSynchronousPair = (replica: Replica<ReadContext>): boolean =>
  replica.sql.commits === 'synchronous' && getPrimaryReplica(replica).sql.commits === 'synchronous';

export function availabilityGroupResourceOf({ allResources }: Plan): ResolvedResource {
  return allResources.find(({ type }) => type === 'availability-group') as ResolvedResource;
}

/** Returns the availability group's state as seen from the replica's side of a split cluster. */
export function availabilityGroupInReplicaPartition<Context extends ReadContext>({
  context,
  node,
}: Replica<Context>): ResourceContext<Context> {
  return getResourceContext(context, availabilityGroupResourceOf(context.plan), node.partition);
}

/** True if SQL Server itself is working, regardless of the state of its node. */
export function isSqlServerHealthy({ process, queries }: SqlServer): boolean {
  return process.value === 'runs' && queries.value === 'answered';
}

/** Holds if the node and the SQL Server process are running and queries complete. */
export function isReplicaResponsive({ sql, node }: Replica<ReadContext>): ConditionResult {
  return every(
    checkStateHasValue(node.system, 'up', 'shutting-down'),
    checkStateHasValue(sql.process, 'runs'),
    checkStateHasValue(sql.queries, 'answered'),
  );
}
