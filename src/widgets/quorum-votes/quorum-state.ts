import {
  initialVoteAssignment,
  outdatedNodesAfter,
  voteTotalsOf,
  recalculateVotes,
  sitePartitionsOf,
  partitionsReachingWitness,
  evaluatePartitions,
  type VoteAssignment,
  type EvaluatedPartition,
} from './quorum.ts';
import {
  applyActionToCluster,
  buildCluster,
  type QuorumCluster,
  type QuorumAction,
  type QuorumDesign,
  type SiteLocation,
} from './cluster.ts';
import { QUORUM_PRODUCTS, type QuorumRules } from './products.ts';

/** A cluster's design, the actions applied to it and the resulting state. */
export interface QuorumState {
  readonly design: QuorumDesign;
  readonly actions: readonly QuorumAction[];
  readonly cluster: QuorumCluster;
  /** The vote assignment from which the current quorum result was calculated. */
  readonly assignment: VoteAssignment;
  /** The vote assignment after any dynamic quorum adjustment, which applies to the next action. */
  readonly nextAssignment: VoteAssignment;
}

export function initialQuorumState(design: QuorumDesign): QuorumState {
  const cluster = buildCluster(design);
  const assignment = initialVoteAssignment(cluster, QUORUM_PRODUCTS[design.product]);
  return { design, actions: [], cluster, assignment, nextAssignment: assignment };
}

/** Returns each network partition with its vote count and whether it has quorum. */
export function evaluatedPartitionsOf({
  design,
  cluster,
  assignment,
}: QuorumState): readonly EvaluatedPartition[] {
  return evaluatePartitions(cluster, QUORUM_PRODUCTS[design.product], assignment);
}

const hasQuorum = ({ verdict }: EvaluatedPartition): boolean => verdict === 'quorate';

/** Returns the site in a network partition that runs the service, preferring the previous site. */
function serviceSiteOf({ servers }: EvaluatedPartition, activeSite: SiteLocation): SiteLocation {
  const [first] = servers;
  return servers.some(({ site }) => site === activeSite) ? activeSite : (first?.site ?? activeSite);
}

/**
 * A product with fencing moves the service only after it has fenced the previous node, and a fence
 * device in a site without power cannot respond (Pacemaker Explained, "Fence Devices"). An
 * administrator who forces quorum vouches for the missing nodes instead.
 */
function servingSitesOf(
  { activeSite, unpoweredSites }: QuorumCluster,
  partitions: readonly EvaluatedPartition[],
  { hasFencing }: QuorumRules,
): readonly SiteLocation[] {
  const isFencingBlocked = hasFencing && unpoweredSites.includes(activeSite);
  return partitions
    .filter((partition) => hasQuorum(partition) && (partition.isForced || !isFencingBlocked))
    .map((partition) => serviceSiteOf(partition, activeSite));
}

/** Returns the sites where the service runs: none, one, or two in a split-brain. */
export function activeSitesOf(quorumState: QuorumState): readonly SiteLocation[] {
  const { cluster, design } = quorumState;
  const product = QUORUM_PRODUCTS[design.product];
  return servingSitesOf(cluster, evaluatedPartitionsOf(quorumState), product);
}

/** True if a partition has quorum, but cannot take over until the previous node has been fenced. */
export const isWaitingForFencing = (quorumState: QuorumState): boolean =>
  evaluatedPartitionsOf(quorumState).some(hasQuorum) && activeSitesOf(quorumState).length === 0;

/** True if the product can force quorum and the site has running nodes that may lack quorum. */
export function canForceQuorum(quorumState: QuorumState, site: SiteLocation): boolean {
  return (
    QUORUM_PRODUCTS[quorumState.design.product].forcedStatus !== null &&
    evaluatedPartitionsOf(quorumState).some(
      ({ servers, verdict, isTwoNodeMode }) =>
        servers.some((server) => server.site === site) &&
        (isTwoNodeMode ? verdict === 'no-quorum' : verdict !== 'quorate'),
    )
  );
}

export function isSplitBrain(quorumState: QuorumState): boolean {
  return evaluatedPartitionsOf(quorumState).filter(hasQuorum).length > 1;
}

function nextVoteAssignment(
  cluster: QuorumCluster,
  partitions: readonly EvaluatedPartition[],
  { nextAssignment: assignment, design }: QuorumState,
): VoteAssignment {
  const withQuorum = partitions.filter(hasQuorum);
  const [survivor] = withQuorum;
  const isAllDown = partitions.every(({ verdict }) => verdict === 'no-nodes');
  const wasAllDown = isAllDown || (assignment.wasAllDown && !survivor);
  const quorate = withQuorum.find(({ isForced }) => !isForced)?.servers.map(({ id }) => id) ?? [];
  const product = QUORUM_PRODUCTS[design.product];
  const outdated =
    survivor && product.witnessRefusesOutdatedNodes
      ? outdatedNodesAfter(cluster, survivor, assignment)
      : assignment.outdated;
  const next = { ...assignment, wasAllDown, quorate, outdated };
  if (!product.hasDynamicQuorum) return next;
  if (partitions.some(({ verdict }) => verdict === 'tie')) return { ...next, isUncertain: true };
  if (!survivor || survivor.isForced || withQuorum.length > 1) return next;
  const hasWitness = partitionsReachingWitness(cluster, partitions).includes(survivor);
  return recalculateVotes(cluster, survivor, hasWitness, next);
}

/**
 * Resolves a split-brain when the partitions reconnect. As in the full simulation, the partition
 * with forced quorum wins and the other's writes are lost (KB 947713, event 5396). Only
 * Windows does this automatically, so the other products explain what an administrator must do.
 */
function resolveSplitBrain(before: QuorumState, cluster: QuorumCluster): QuorumCluster {
  const { activeSite } = before.cluster;
  const forced = evaluatedPartitionsOf(before).find(({ isForced }) => isForced);
  const winner = forced && serviceSiteOf(forced, activeSite);
  const reachable = sitePartitionsOf(cluster).find(({ sites }) => winner && sites.includes(winner));
  const loser = activeSitesOf(before).find(
    (site) => site !== winner && reachable?.sites.includes(site),
  );
  return winner && loser
    ? { ...cluster, activeSite: winner, overruledSite: loser }
    : { ...cluster, overruledSite: null };
}

function hasLostVoter(next: VoteAssignment, before: VoteAssignment): boolean {
  return (
    (before.witness && !next.witness) || before.servers.some((id) => !next.servers.includes(id))
  );
}

/** Returns the voters that dynamic quorum removes after the displayed votes have been counted. */
export function lostVotersOf({ assignment, nextAssignment, design }: QuorumState): string[] {
  const lost = assignment.servers.filter((id) => !nextAssignment.servers.includes(id));
  const { witnessVotes } = voteTotalsOf(assignment, QUORUM_PRODUCTS[design.product]);
  return witnessVotes === 1 && !nextAssignment.witness ? [...lost, 'the witness'] : lost;
}

/** True if the displayed votes are those from before a dynamic quorum recalculation. */
export const isBeforeRecalculation = (quorumState: QuorumState): boolean =>
  lostVotersOf(quorumState).length > 0;

/** Applies an action and recalculates quorum. The service stays in its site if it can. */
export function applyQuorumAction(quorumState: QuorumState, action: QuorumAction): QuorumState {
  const { design, actions, nextAssignment: before } = quorumState;
  // An action that is replayed on another design may no longer be possible.
  if (action.kind === 'force' && !canForceQuorum(quorumState, action.site))
    return { ...quorumState, actions: [...actions, action] };
  const cluster = resolveSplitBrain(quorumState, applyActionToCluster(quorumState.cluster, action));
  const product = QUORUM_PRODUCTS[design.product];
  const partitions = evaluatePartitions(cluster, product, before);
  const servingSites = servingSitesOf(cluster, partitions, product);
  const activeSite = servingSites.includes(cluster.activeSite)
    ? cluster.activeSite
    : (servingSites[0] ?? cluster.activeSite);
  // Forced quorum ends when its nodes go down or have a majority again (TechNet dd197500).
  const isStillForced = (site: SiteLocation): boolean =>
    partitions.some(
      ({ servers, isForced }) => isForced && servers.some((server) => server.site === site),
    );
  const nextAssignment = nextVoteAssignment(cluster, partitions, quorumState);
  // After a voter fails, display the earlier votes, so that the lost vote is shown as missing.
  const assignment = hasLostVoter(nextAssignment, before) ? before : nextAssignment;
  // Forcing quorum changes no votes, so the votes of both partitions stay on display.
  const keepsDisplayedVotes = action.kind === 'force' && isBeforeRecalculation(quorumState);
  return {
    design,
    actions: [...actions, action],
    cluster: { ...cluster, activeSite, forcedSites: cluster.forcedSites.filter(isStillForced) },
    assignment: keepsDisplayedVotes ? quorumState.assignment : assignment,
    nextAssignment,
  };
}

/** Replays the same actions on a different design. */
export function replayActionsOnDesign(
  { actions }: Pick<QuorumState, 'actions'>,
  design: QuorumDesign,
): QuorumState {
  return actions.reduce(applyQuorumAction, initialQuorumState(design));
}
