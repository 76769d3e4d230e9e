import {
  SITE_LOCATIONS,
  MAIN_SITES,
  type QuorumCluster,
  type SiteLocation,
  type Server,
} from './cluster.ts';
import type { QuorumRules } from './products.ts';

/** A set of nodes that can all reach each other. */
interface SitePartition {
  readonly sites: readonly SiteLocation[];
  /** The nodes that are powered on. */
  readonly servers: readonly Server[];
}

/**
 * Groups the sites into network partitions, whose members must all reach each other. If the third
 * site reaches two disconnected main sites, it joins the one with more running nodes. On a tie, it
 * joins the one that runs the service.
 */
function groupConnectedSites(cluster: QuorumCluster): readonly (readonly SiteLocation[])[] {
  const { isCut, isThirdSiteCut, activeSite, servers } = cluster;
  const runningNodesIn = (site: SiteLocation): number =>
    servers.filter((server) => server.isOn && server.site === site).length;
  if (!isCut) return isThirdSiteCut ? [MAIN_SITES, ['third']] : [SITE_LOCATIONS];
  if (isThirdSiteCut || runningNodesIn('third') === 0) return SITE_LOCATIONS.map((site) => [site]);
  const firstSiteLead = runningNodesIn('first') - runningNodesIn('second');
  return firstSiteLead > 0 || (firstSiteLead === 0 && activeSite !== 'second')
    ? [['first', 'third'], ['second']]
    : [['first'], ['second', 'third']];
}

/** Returns the network partitions. The third site can be one by itself only if it has nodes. */
export function sitePartitionsOf(cluster: QuorumCluster): readonly SitePartition[] {
  const isUsed = ([site]: readonly SiteLocation[]): boolean =>
    site !== 'third' || cluster.servers.some((server) => server.site === 'third');
  return groupConnectedSites(cluster)
    .filter(isUsed)
    .map((sites) => ({
      sites,
      servers: cluster.servers.filter(({ isOn, site }) => isOn && sites.includes(site)),
    }));
}

/** Returns the network partitions that have running nodes and can reach the witness. */
export function partitionsReachingWitness(
  cluster: QuorumCluster,
  partitions: readonly SitePartition[],
): readonly SitePartition[] {
  const { witness, isWitnessOn, isThirdSiteCut } = cluster;
  if (witness === null || !isWitnessOn) return [];
  const running = partitions.filter(({ servers }) => servers.length > 0);
  const inWitnessSite = running.filter(
    ({ sites, servers }) =>
      sites.includes(witness) &&
      (witness !== 'third' || servers.some((server) => server.site === 'third')),
  );
  if (witness !== 'third' || inWitnessSite.length > 0) return inWitnessSite;
  return isThirdSiteCut ? [] : running;
}

/** The members that currently have a vote. */
export interface VoteAssignment {
  readonly servers: readonly string[];
  readonly witness: boolean;
  /**
   * True if it is unknown which nodes have votes, because an earlier tie could have gone either
   * way.
   */
  readonly isUncertain: boolean;
  /** The nodes that were powered off when the votes were assigned. */
  readonly absent: readonly string[];
  /** True if all nodes have been down at once since the cluster last had quorum. */
  readonly wasAllDown: boolean;
  /** The nodes that had quorum after the previous action, unless it was forced. */
  readonly quorate: readonly string[];
  /** The nodes whose cluster configuration is older than the version that the witness records. */
  readonly outdated: readonly string[];
}

/** Gives one vote to each node and to the witness, up to the product's limit. */
export function initialVoteAssignment(
  { servers, witness }: QuorumCluster,
  { maxVotes }: QuorumRules,
): VoteAssignment {
  const ids = servers.map(({ id }) => id).slice(0, maxVotes - (witness === null ? 0 : 1));
  return {
    servers: ids,
    witness: witness !== null,
    isUncertain: false,
    absent: [],
    wasAllDown: false,
    quorate: ids,
    outdated: [],
  };
}

interface VoteTotals {
  readonly total: number;
  readonly needed: number;
  /** Under dynamic quorum, the witness has no vote if the number of nodes is odd. */
  readonly witnessVotes: 0 | 1;
  /** True if dynamic quorum has removed the vote of an arbitrary node to make the total odd. */
  readonly isVoteRemoved: boolean;
  /** True for two nodes without a witness, where one node is enough for quorum. */
  readonly isTwoNodeMode: boolean;
}

export function voteTotalsOf({ servers, witness }: VoteAssignment, rules: QuorumRules): VoteTotals {
  const { hasDynamicQuorum, hasTwoNodeMode } = rules;
  const isEven = servers.length % 2 === 0;
  const witnessVotes = witness && (isEven || !hasDynamicQuorum) ? 1 : 0;
  const isVoteRemoved = hasDynamicQuorum && isEven && !witness;
  const total = servers.length + witnessVotes - Number(isVoteRemoved);
  const isTwoNodeMode = hasTwoNodeMode && servers.length === 2 && !witness;
  return {
    total,
    needed: isTwoNodeMode ? 1 : Math.floor(total / 2) + 1,
    witnessVotes,
    isVoteRemoved,
    isTwoNodeMode,
  };
}

/** Reassigns the votes to the survivors. With a witness, the total never falls below three. */
export function recalculateVotes(
  cluster: QuorumCluster,
  survivor: SitePartition,
  hasWitness: boolean,
  before: VoteAssignment,
): VoteAssignment {
  const servers = survivor.servers.map(({ id }) => id);
  if (hasWitness && servers.length < 2) return before;
  const absent = cluster.servers.filter(({ isOn }) => !isOn).map(({ id }) => id);
  return { ...before, servers, witness: hasWitness, isUncertain: false, absent };
}

/**
 * Whether a network partition keeps quorum. `tie` means that either side could win. `undocumented` means
 * that the documentation is contradictory or does not cover the case.
 */
export type QuorumVerdict = 'quorate' | 'no-quorum' | 'tie' | 'undocumented' | 'no-nodes';

/** A network partition with its vote count and whether it has quorum. */
export interface EvaluatedPartition extends SitePartition, VoteTotals {
  readonly hasWitness: boolean;
  /** The highest possible vote count, which applies if dynamic quorum removed no vote here. */
  readonly votes: number;
  readonly minVotes: number;
  readonly verdict: QuorumVerdict;
  readonly isForced: boolean;
}

function votersIn({ servers }: SitePartition, assignment: VoteAssignment): number {
  return servers.filter(({ id }) => assignment.servers.includes(id)).length;
}

/**
 * Returns the choice of a quorum device with the default settings in corosync-qdevice(8): the
 * largest partition, then one with a node that had quorum, then the one with the lowest node number.
 */
function chosenByQuorumDevice(
  partitions: readonly SitePartition[],
  { quorate }: VoteAssignment,
): SitePartition | undefined {
  const hadQuorum = ({ servers }: SitePartition): number =>
    Number(servers.some(({ id }) => quorate.includes(id)));
  return partitions.toSorted(
    (a, b) =>
      b.servers.length - a.servers.length ||
      hadQuorum(b) - hadQuorum(a) ||
      (a.servers[0]?.id ?? '').localeCompare(b.servers[0]?.id ?? ''),
  )[0];
}

/** True if no running node in a network partition has the latest cluster configuration. */
export function isOutdated({ servers }: SitePartition, { outdated }: VoteAssignment): boolean {
  return servers.length > 0 && servers.every(({ id }) => outdated.includes(id));
}

/**
 * Returns the outdated nodes once a partition has quorum. Its members share the latest configuration.
 * If it needs the witness's vote, it writes a new version there, which the others miss (KB 947713).
 */
export function outdatedNodesAfter(
  cluster: QuorumCluster,
  survivor: EvaluatedPartition,
  { outdated }: VoteAssignment,
): readonly string[] {
  const { servers, hasWitness, witnessVotes, votes, needed, isForced } = survivor;
  const locksWitness = hasWitness && !isForced && votes - witnessVotes < needed;
  return cluster.servers
    .filter((server) => !servers.includes(server) && (locksWitness || outdated.includes(server.id)))
    .map(({ id }) => id);
}

/** Returns the network partition that gets the witness's vote, preferring one that needs it. */
function partitionWithWitnessVote(
  cluster: QuorumCluster,
  partitions: readonly SitePartition[],
  assignment: VoteAssignment,
  rules: QuorumRules,
): SitePartition | undefined {
  const reaching = partitionsReachingWitness(cluster, partitions).filter(
    (partition) => !isOutdated(partition, assignment),
  );
  if (rules.witnessPrefersLargerPartition) return chosenByQuorumDevice(reaching, assignment);
  const { needed, witnessVotes } = voteTotalsOf(assignment, rules);
  const needingWitness = reaching.filter(
    (partition) => votersIn(partition, assignment) + witnessVotes === needed,
  );
  const candidates = needingWitness.length > 0 ? needingWitness : reaching;
  return candidates.find(({ sites }) => sites.includes(cluster.activeSite)) ?? candidates[0];
}

/** Decides whether a network partition with running nodes has quorum. */
function quorumVerdictOf(
  partition: SitePartition,
  votes: number,
  totals: VoteTotals,
  assignment: VoteAssignment,
  cluster: QuorumCluster,
): QuorumVerdict {
  const voterCount = votersIn(partition, assignment);
  const isHalf = voterCount * 2 === assignment.servers.length;
  if (totals.isTwoNodeMode) {
    if (assignment.wasAllDown && partition.servers.length === 1) return 'no-quorum';
    const hasOtherRunningNodes =
      cluster.servers.filter(({ isOn }) => isOn).length > partition.servers.length;
    return hasOtherRunningNodes ? 'tie' : 'quorate';
  }
  // With two nodes and a failed witness, the sources disagree on whether the witness keeps its
  // vote.
  if (totals.isVoteRemoved && isHalf)
    return cluster.witness !== null && voterCount === 1 ? 'undocumented' : 'tie';
  if (votes >= totals.needed) return 'quorate';
  if (assignment.isUncertain && voterCount > 0) return 'tie';
  const leftEarlier =
    voterCount === 0 && partition.servers.some(({ id }) => assignment.absent.includes(id));
  return leftEarlier ? 'undocumented' : 'no-quorum';
}

/** Decides which network partitions have quorum, which requires more than half of all votes. */
export function evaluatePartitions(
  cluster: QuorumCluster,
  rules: QuorumRules,
  assignment: VoteAssignment,
): readonly EvaluatedPartition[] {
  const totals = voteTotalsOf(assignment, rules);
  const partitions = sitePartitionsOf(cluster);
  const witnessOwner = partitionWithWitnessVote(cluster, partitions, assignment, rules);
  const evaluated = partitions.map((partition): EvaluatedPartition => {
    const voterCount = votersIn(partition, assignment);
    const hasWitness = partition === witnessOwner;
    const votes = Math.min(voterCount, totals.total) + (hasWitness ? totals.witnessVotes : 0);
    const mayHaveLostVote =
      totals.isVoteRemoved && voterCount > 0 && voterCount < assignment.servers.length;
    const isRunning = partition.servers.length > 0;
    const unforcedVerdict = isRunning
      ? quorumVerdictOf(partition, votes, totals, assignment, cluster)
      : 'no-nodes';
    const isForced =
      isRunning &&
      unforcedVerdict !== 'quorate' &&
      partition.servers.some(({ site }) => cluster.forcedSites.includes(site));
    return {
      ...partition,
      ...totals,
      hasWitness,
      votes,
      minVotes: votes - Number(mayHaveLostVote),
      verdict: isForced ? 'quorate' : unforcedVerdict,
      isForced,
    };
  });
  // Nodes without a vote cannot start the cluster while another partition has a majority.
  const hasMajority = evaluated.some(({ verdict, isForced }) => verdict === 'quorate' && !isForced);
  return evaluated.map((partition) =>
    hasMajority && partition.verdict === 'undocumented'
      ? { ...partition, verdict: 'no-quorum' }
      : partition,
  );
}
