import type { Instant, Milliseconds } from '../core/kernel/instant.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { ReplicaDefinition } from '../core/scenario/types.ts';
import type { ReadContext, World } from '../subsystem.ts';
import {
  heartbeatPeriodFor,
  heartbeatThresholdFor,
  intervalsUntilHeartbeatMiss,
} from '../cluster/membership/heartbeats.ts';
import { isServiceResponsive, peerStateOf } from '../cluster/membership/members.ts';
import {
  availabilityGroupInReplicaPartition,
  availabilityGroupResourceOf,
  isReplicaResponsive,
  getPrimaryReplica,
  isSynchronousPair,
  replicaOnNode,
  primaryOfBranch,
  listReplicas,
  getSecondaryReplicas,
  type Replica,
  type SqlServer,
} from './replica.ts';
import {
  canConfirmCommits,
  isPrimaryOnline,
  missingCommitsOf,
  newestCommitOf,
} from './synchronization.ts';
import { commitsOutside, confirmedCommitCount } from './branches.ts';
import { commitsSharedWith } from './forced-failover.ts';
import { getGroupState, partitionOfNodes } from '../cluster/partition.ts';

/** The status of a replica as an administrator would see it. */
export interface ReplicaReport {
  readonly id: string;
  readonly node: string;
  readonly role: 'primary' | 'secondary' | 'resolving';
  /** `runs`: running normally. `off`: the node is not running. `frozen`: the whole node hangs. */
  readonly process: 'runs' | 'hung' | 'stopped' | 'stuck' | 'frozen' | 'off';
  /** The node of the most recent primary replica that this replica knows of. */
  readonly primary: string;
  /** True if a forced failover that the replica does not know of has superseded that primary. */
  readonly isSuperseded: boolean;
  /** True for a primary replica that can confirm commits. */
  readonly canCommit: boolean;
  /** A secondary is synchronous only if its primary is too. */
  readonly mode: ReplicaDefinition['commits'];
  readonly state: 'synchronized' | 'synchronizing' | 'not-synchronizing' | 'suspended';
  /** The number of commits that the replica is behind the side that wins a split. */
  readonly commitsBehind: number;
  /** The number of its commits that this side lacks. A resume discards them. */
  readonly ownCommits: number;
  readonly newestCommit: number;
  /** The time left until a silent session with the primary ends, or null if it is not silent. */
  readonly sessionEndsIn: Milliseconds | null;
}

function processOf({ sql, node: { system } }: Replica<ReadContext>): ReplicaReport['process'] {
  if (system.value === 'hung') return 'frozen';
  if (system.value !== 'up' && system.value !== 'shutting-down') return 'off';
  return sql.process.value === 'runs' && sql.queries.value === 'stuck'
    ? 'stuck'
    : sql.process.value;
}

function stateOf(sql: SqlServer, isPrimary: boolean): ReplicaReport['state'] {
  if (isPrimary) return 'synchronized';
  if (sql.movement.value === 'suspended') return 'suspended';
  if (sql.session.value === 'lost') return 'not-synchronizing';
  return sql.isSynchronized.value ? 'synchronized' : 'synchronizing';
}

/** True if a session timeout was started when the replica last stopped responding. */
const hasSessionDeadline = ({ silentSince, sessionEndsAt }: SqlServer): boolean =>
  silentSince !== null && sessionEndsAt >= silentSince;

/**
 * True if the primary's server has stopped, but a node has not declared it down yet. A replica leaves
 * the secondary role only when the group's state changes in the cluster. That is an assumption,
 * based on the reason that SQL Server logs for the change to RESOLVING_NORMAL.
 */
function isLossOfPrimaryUnnoticed(replica: Replica<ReadContext>): boolean {
  const primary = getPrimaryReplica(replica);
  const { state } = availabilityGroupInReplicaPartition(primary).resourceState;
  return (
    processOf(primary) === 'off' &&
    state.cause === primary.sql.isPrimary.cause &&
    peerStateOf(replica.node, primary.node).value === 'up'
  );
}

/** Returns the branch that a reunion would keep: that of the newest cluster that is running. */
function winningBranchIn({ plan, world }: ReadContext): number {
  const members = world.nodes.filter(({ service }) => service.value === 'running');
  const { group } = availabilityGroupResourceOf(plan);
  return members.length > 0
    ? getGroupState(partitionOfNodes(world, members), group).branch
    : world.kept.branch;
}

/** Reports on every replica at a given time, in scenario order. */
export function replicaReportsAt(plan: Plan, world: World, at: Instant): readonly ReplicaReport[] {
  if (world.sqlServers.length === 0) return [];
  const readContext = { plan, world, at };
  const branch = winningBranchIn(readContext);
  return listReplicas(readContext).map((replica) => {
    const { sql, node } = replica;
    const hasPrimary = isPrimaryOnline(replica).holds;
    const primary = getPrimaryReplica(replica);
    const isPrimary = hasPrimary && sql === primary.sql;
    const shared = commitsSharedWith(replica, branch);
    const isSecondary =
      isServiceResponsive(node) && (hasPrimary || isLossOfPrimaryUnnoticed(replica));
    const isSilent = sql.session.value === 'open' && hasSessionDeadline(sql);
    return {
      id: sql.id,
      node: node.id,
      role: isPrimary ? 'primary' : isSecondary ? 'secondary' : 'resolving',
      process: processOf(replica),
      primary: primary.node.id,
      isSuperseded: sql.branch !== branch,
      canCommit: isPrimary && canConfirmCommits(replica).holds,
      mode: isSynchronousPair(replica) ? 'synchronous' : 'asynchronous',
      state: stateOf(sql, isPrimary),
      commitsBehind:
        sql.branch === branch
          ? missingCommitsOf(replica)
          : confirmedCommitCount(readContext, branch) - shared,
      ownCommits: newestCommitOf(replica) - shared,
      newestCommit: newestCommitOf(replica),
      sessionEndsIn: isSilent ? Math.max(0, sql.sessionEndsAt - at) : null,
    };
  });
}

/**
 * Counts the commits that a reunion would give up, if an old primary has confirmed any since a forced
 * failover. Otherwise returns 0, because the failover's own loss is the whole loss.
 */
export function contestedCommitsAt(plan: Plan, world: World, at: Instant): number {
  const context = { plan, world, at };
  const { branch, lostCommits } = world.kept;
  const isContested = world.branches.length > 1 && commitsOutside(context, branch) > lostCommits;
  return isContested ? commitsOutside(context, winningBranchIn(context)) : 0;
}

/** The status of one SQL Server or cluster timeout, such as the lease or the health check. */
export interface TimeoutReport {
  readonly id: 'lease' | 'session' | 'heartbeat' | 'health';
  /** The length of the timeout. */
  readonly duration: Milliseconds;
  /** The time remaining: 0 once it has expired, and null while responses arrive. */
  readonly remaining: Milliseconds | null;
  readonly expiredAt: Instant | null;
  /** True if the component that enforces the timeout is responsive. */
  readonly isEnforced: boolean;
  /** For the session timeout, the node of the secondary replica whose session it describes. */
  readonly peer?: string | undefined;
}

/**
 * Returns the shortest heartbeat timeout for a node's links, and when it expires (null while
 * heartbeats arrive). If any links are silent, only those count.
 */
function heartbeatTimeoutOf(
  context: ReadContext,
  node: number,
): { readonly length: Milliseconds; readonly endsAt: Instant | null } {
  const { plan, world } = context;
  const lengthOf = (link: { readonly acrossSubnets: boolean }): Milliseconds =>
    heartbeatPeriodFor(context, link).value *
    intervalsUntilHeartbeatMiss(plan, heartbeatThresholdFor(context, link).value);
  const links = plan.heartbeatLinks
    .filter(({ sender }) => sender === node)
    .toSorted((a, b) => lengthOf(a) - lengthOf(b));
  const silentLink = links.find(
    ({ receiver, index }) =>
      isServiceResponsive(world.nodes[receiver] as World['nodes'][number]) &&
      world.heartbeatLinks[index]?.flowing.value === false,
  );
  const length = lengthOf(silentLink ?? links[0] ?? { acrossSubnets: false });
  const lastHeard = (silentLink && world.heartbeatLinks[silentLink.index]?.lastHeard) ?? null;
  return { length, endsAt: lastHeard === null ? null : lastHeard + length };
}

/** Reports on the four timeouts that monitor SQL Server on a node, by default the last primary. */
export function timeoutReportsAt(
  plan: Plan,
  world: World,
  at: Instant,
  node = '',
): readonly TimeoutReport[] {
  const readContext = { plan, world };
  const replica =
    replicaOnNode(readContext, node) ?? primaryOfBranch(readContext, world.kept.branch);
  const { sql } = replica;
  const { parameters } = plan.scenario;
  const isNodeResponsive = replica.node.system.value !== 'hung';
  const others = listReplicas(readContext).filter((other) => other.sql !== sql);
  const silent = others.filter((other) => hasSessionDeadline(other.sql));
  const peer =
    silent.find((other) => other.sql.session.value === 'open') ??
    silent[0] ??
    getSecondaryReplicas(replica)[0];
  const timeoutReport = (
    id: TimeoutReport['id'],
    timeoutMs: Milliseconds,
    endsAt: Instant | null,
    isEnforcerResponsive: boolean,
  ): TimeoutReport => ({
    id,
    duration: timeoutMs,
    remaining: endsAt === null ? null : Math.max(0, endsAt - at),
    expiredAt: endsAt !== null && endsAt <= at ? endsAt : null,
    isEnforced: isEnforcerResponsive,
  });
  const heartbeat = heartbeatTimeoutOf(readContext, sql.node);
  return [
    timeoutReport(
      'lease',
      Math.round(parameters.leaseTimeout / 2),
      sql.leaseEndsAt,
      isNodeResponsive,
    ),
    {
      ...timeoutReport(
        'session',
        parameters.sessionTimeout,
        peer && hasSessionDeadline(peer.sql) ? peer.sql.sessionEndsAt : null,
        others.some((other) => isReplicaResponsive(other).holds),
      ),
      peer: peer?.node.id,
    },
    timeoutReport('heartbeat', heartbeat.length, heartbeat.endsAt, true),
    timeoutReport('health', parameters.healthCheckTimeout, sql.healthEndsAt, isNodeResponsive),
  ];
}
