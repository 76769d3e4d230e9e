import { capitalised, describeCount, describeList } from '#helpers';
import {
  isOutdated,
  partitionsReachingWitness,
  voteTotalsOf,
  type EvaluatedPartition,
  type VoteAssignment,
} from './quorum.ts';
import { MAIN_SITES, type QuorumCluster, type SiteLocation } from './cluster.ts';
import { QUORUM_PRODUCTS, type QuorumProduct } from './products.ts';
import {
  isBeforeRecalculation,
  isSplitBrain,
  isWaitingForFencing,
  lostVotersOf,
  evaluatedPartitionsOf,
  type QuorumState,
} from './quorum-state.ts';
import {
  sitesWithRunningNodes,
  SITE_NAMES,
  partitionContainingSite,
  partitionToneOf,
  type PartitionTone,
} from './status-text.ts';

const witnessNameOf = ({ design }: QuorumState): string | undefined =>
  QUORUM_PRODUCTS[design.product].witness?.toLowerCase();

/** Returns a name such as "the witness in the third site", or null if the partition lacks its vote. */
function describeVotingWitness(
  quorumState: QuorumState,
  { hasWitness, witnessVotes }: EvaluatedPartition,
  seenFrom: SiteLocation,
): string | null {
  if (!hasWitness || witnessVotes === 0) return null;
  const site = quorumState.cluster.witness;
  return `the ${witnessNameOf(quorumState)}${site === seenFrom ? '' : ` in the ${site} site`}`;
}

function explainForcedQuorum(quorumState: QuorumState, forced: EvaluatedPartition): string {
  const [firstNode] = forced.servers;
  const others = evaluatedPartitionsOf(quorumState).filter(
    ({ servers }) => servers.length > 0 && !servers.some(({ id }) => id === firstNode?.id),
  );
  if (others.length === 0)
    return 'Forcing quorum did not cause split-brain, because no other node is running. Keep the other nodes powered off.';
  if (others.some(({ verdict }) => verdict === 'quorate'))
    return 'Forcing quorum caused split-brain. Two groups of nodes are now accepting writes independently.';
  if (QUORUM_PRODUCTS[quorumState.design.product].hasFencing)
    return 'Forced quorum is unsafe while an unreachable node is powered on, because that node might still use shared storage. Power off every unreachable node first.';
  return others.some(({ verdict }) => verdict !== 'no-quorum')
    ? 'Forcing quorum might cause split-brain, because the unreachable nodes may still be accepting writes.'
    : 'Forcing quorum did not cause split-brain, because the unreachable nodes had stopped accepting writes. In a real outage, confirm that the unreachable nodes are stopped and cannot restart before you force quorum. The cluster cannot check this for you.';
}

function explainUndocumentedCase(
  { cluster, assignment }: QuorumState,
  { servers }: EvaluatedPartition,
): string {
  const witnessNote = cluster.witness === null ? '' : ', even if they can reach the witness';
  return servers.some(({ id }) => assignment.servers.includes(id))
    ? 'This node might lose quorum. Sources disagree about whether a two-node cluster still counts the witness’s vote after the witness fails.'
    : `The nodes in this site lost their votes when they left the cluster. They might be unable to restart the cluster${witnessNote}. Microsoft does not fully document what happens in this situation.`;
}

const nonVotersIn = ({ servers }: EvaluatedPartition, assignment: VoteAssignment): string[] =>
  servers.map(({ id }) => id).filter((id) => !assignment.servers.includes(id));

function explainChanceResult(
  { cluster, assignment }: QuorumState,
  partition: EvaluatedPartition,
): string {
  if (partition.isTwoNodeMode)
    return 'With Corosync’s “two_node” option, both nodes keep quorum, and each tries to fence (power off) the other. The faster node stays online.';
  const voterCount = partition.servers.length - nonVotersIn(partition, assignment).length;
  if (voterCount * 2 !== assignment.servers.length)
    return 'An earlier failure split the voting nodes exactly in half, and only one half kept quorum. Whether this partition has enough votes now depends on which half that was.';
  if (voterCount < partition.servers.length)
    return `To prevent a tie, dynamic quorum removed the vote from one node (${describeList(assignment.servers, 'or')}). If the node that lost its vote is in this partition, the partition does not have quorum.`;
  const failed = cluster.servers.find(({ id, isOn }) => !isOn && assignment.servers.includes(id));
  const survivor = partition.servers[0]?.id;
  const tie =
    failed && assignment.servers.length === 2
      ? `Only one of the ${cluster.servers.length > 2 ? 'last ' : ''}two nodes had a vote. ${survivor} keeps quorum only if it was the voting node. A clean shutdown of ${failed.id} would have left the vote with ${survivor}.`
      : `This partition has ${describeCount(partition.servers.length, 'running node')}, exactly half of the cluster. To prevent a tie, dynamic quorum has removed the vote from one node. If that node is in this partition, the partition loses quorum.`;
  return `${tie} By default, the cluster chooses which node loses its vote. To identify that node, run Get-ClusterNode and look for a DynamicWeight of 0.`;
}

/** Explains why a site that can reach the witness, and needs its vote, does not get that vote. */
function explainContestedWitness(
  quorumState: QuorumState,
  { hasWitness, votes, witnessVotes, needed }: EvaluatedPartition,
  site: SiteLocation,
): string {
  const { cluster, design } = quorumState;
  const reaching = partitionsReachingWitness(cluster, evaluatedPartitionsOf(quorumState));
  const isContested =
    !hasWitness &&
    votes + witnessVotes >= needed &&
    reaching.some(({ sites }) => sites.includes(site));
  return isContested && !QUORUM_PRODUCTS[design.product].witnessPrefersLargerPartition
    ? ` Both sites can reach the ${witnessNameOf(quorumState)}, but only one site can get the ${witnessNameOf(quorumState)}’s vote. In this simulation, the vote goes to the site that was running the service.`
    : '';
}

/** Explains why outdated nodes cannot use a witness that is free. Returns null in any other case. */
function explainOutdatedConfiguration(
  quorumState: QuorumState,
  partition: EvaluatedPartition,
): string | null {
  const { cluster, assignment } = quorumState;
  const isWitnessFree =
    partitionsReachingWitness(cluster, [partition]).length > 0 &&
    evaluatedPartitionsOf(quorumState).every(({ verdict }) => verdict !== 'quorate');
  const wouldSuffice = partition.votes + partition.witnessVotes >= partition.needed;
  if (!isWitnessFree || !wouldSuffice || !isOutdated(partition, assignment)) return null;
  const current = cluster.servers
    .map(({ id }) => id)
    .filter((id) => !assignment.outdated.includes(id));
  return `The cluster configuration on ${describeList(partition.servers.map(({ id }) => id))} is outdated. A file share witness records the configuration’s latest version but holds no copy, so the cluster cannot form. Bring back ${describeList(current)}, or confirm that the missing nodes are off and cannot restart, and force quorum.`;
}

/** Explains why nodes in a site without power cannot be fenced. Returns null in any other case. */
export function explainBlockedFencing(quorumState: QuorumState): string | null {
  const { cluster, design } = quorumState;
  const { name, hasFencing } = QUORUM_PRODUCTS[design.product];
  const site = cluster.servers.find((server) => cluster.unpoweredSites.includes(server.site))?.site;
  if (!hasFencing || !site) return null;
  const result = isWaitingForFencing(quorumState)
    ? `${name} waits until they respond, or an administrator confirms that the nodes are off.`
    : `The service keeps running, but ${name} cannot fence that site’s nodes.`;
  return `The ${site} site’s fence devices have no power either. ${result}`;
}

/** Returns a phrase such as "all 5 votes" or "at least 2 of the 3 votes". */
function describeShareOfVotes({ minVotes, votes, total, verdict }: EvaluatedPartition): string {
  if (votes === 0) return 'no votes';
  if (minVotes === total) return total === 2 ? 'both votes' : `all ${total} votes`;
  const bound = verdict === 'no-quorum' ? `at most ${votes}` : `at least ${minVotes}`;
  return `${minVotes < votes ? bound : votes} of the ${total} votes`;
}

/** Explains why the network partition that contains a site does or does not have quorum. */
function explainPartition(
  quorumState: QuorumState,
  partition: EvaluatedPartition,
  site: SiteLocation,
): string {
  const { cluster, design } = quorumState;
  const product: QuorumProduct = QUORUM_PRODUCTS[design.product];
  const { verdict, votes, total } = partition;
  if (partition.isForced) return explainForcedQuorum(quorumState, partition);
  if (verdict === 'tie') return explainChanceResult(quorumState, partition);
  if (verdict === 'undocumented') return explainUndocumentedCase(quorumState, partition);
  const outdated = explainOutdatedConfiguration(quorumState, partition);
  if (outdated) return outdated;
  const blockedFencing = verdict === 'quorate' && explainBlockedFencing(quorumState);
  if (blockedFencing) return blockedFencing;
  const otherSites = sitesWithRunningNodes(partition).filter((other) => other !== site);
  const witness = describeVotingWitness(quorumState, partition, site);
  const membersText = `This site has ${describeCount(partition.servers.length, 'running node')}${witness ? ` and also has the vote of ${witness}` : ''}`;
  if (otherSites.length > 0) {
    const sites = describeList([
      'this site',
      ...otherSites.map((otherSite) => `the ${otherSite} site`),
    ]);
    return total === 1 && votes === 1
      ? `${capitalised(sites)} are connected, and one of their nodes has the cluster’s only vote.`
      : `${capitalised(sites)} are connected. Together, they have ${describeShareOfVotes(partition)}${witness ? `, including the vote of ${witness}` : ''}.`;
  }
  if (partition.isTwoNodeMode && partition.servers.length === 1)
    return verdict === 'no-quorum'
      ? 'Both nodes were down. After restarting, this node does not start any resources until it can contact the other node.'
      : 'With Corosync’s “two_node” option, one node is enough for quorum. This node fences (powers off) the other node to make sure that it has stopped.';
  if (verdict === 'no-quorum') {
    const nonVoters = nonVotersIn(partition, quorumState.assignment);
    const exception = nonVoters.length > 0 ? `, but ${describeList(nonVoters)} cannot vote` : '';
    return `${membersText}${exception}. The site does not have a majority of the votes, so ${product.withoutQuorum}.${explainContestedWitness(quorumState, partition, site)}`;
  }
  const splitBrain = isSplitBrain(quorumState)
    ? ' Forcing quorum in another site does not take this site offline, so the result is split-brain.'
    : '';
  const fencing =
    product.hasFencing && partition.servers.length < cluster.servers.length
      ? ' A real cluster would fence (power off or restart) any unreachable node, but the simulation does not show fencing.'
      : '';
  return `${membersText}. The site has a majority of the votes, so it stays online.${splitBrain}${fencing}`;
}

/** A number, such as a vote count, with its label and explanation. */
export interface NumberWithExplanation {
  /** Without a number, the text is a complete heading, shown beside a status icon. */
  readonly number?: string;
  readonly text: string;
  readonly why: string;
  readonly tone: PartitionTone;
}

/** Returns a sentence such as "Each of the 4 nodes has one vote, and so does the witness." */
function describeOneVoteEach({ servers }: QuorumCluster, count: number, witness?: string): string {
  const nodes =
    count === 1
      ? 'A single node has a vote'
      : `Each of the ${count} ${count < servers.length ? 'voting ' : ''}nodes has one vote`;
  return `${nodes}${witness ? `, and so does the ${witness}` : ''}.`;
}

/** True for two voting nodes whose witness is unavailable. */
const isTwoNodesWithLostWitness = (
  cluster: QuorumCluster,
  { servers, witness }: VoteAssignment,
): boolean => cluster.witness !== null && !witness && servers.length === 2;

const LOST_WITNESS_NOTE =
  'Sources disagree about what happens when a two-node cluster loses its witness. The simulation assumes that only one node keeps its vote. In a real cluster, the total might remain three votes.';

/** Describes which members have a vote under dynamic quorum. */
function describeDynamicVoters({ cluster, assignment }: QuorumState): string {
  const count = assignment.servers.length;
  if (isTwoNodesWithLostWitness(cluster, assignment)) return LOST_WITNESS_NOTE;
  const hasLeft = count < cluster.servers.length;
  const departedNodesNote = hasLeft ? ' The other nodes’ votes have been removed.' : '';
  if (count % 2 === 0)
    return assignment.witness
      ? describeOneVoteEach(cluster, count, 'witness') + departedNodesNote
      : `There are ${count} nodes, but dynamic quorum removes one vote to keep the total odd.${departedNodesNote}`;
  const witness = assignment.witness
    ? ` The number of voting nodes is odd, so the witness does not vote${hasLeft ? ' either' : ''}.`
    : '';
  return describeOneVoteEach(cluster, count) + departedNodesNote + witness;
}

/** Describes how dynamic quorum responds to the loss of a voter. Returns null if none was lost. */
function describeRecalculation(quorumState: QuorumState, isBrief: boolean): string | null {
  const { cluster, assignment, nextAssignment, design } = quorumState;
  const before = voteTotalsOf(assignment, QUORUM_PRODUCTS[design.product]);
  const after = voteTotalsOf(nextAssignment, QUORUM_PRODUCTS[design.product]);
  const lost = lostVotersOf(quorumState);
  if (lost.length === 0) return null;
  const nodes = `${before.isVoteRemoved ? `${before.total} of the ` : ''}${describeCount(assignment.servers.length, 'node')}`;
  const cause = isBrief
    ? `Dynamic quorum then removes the ${lost.length > 1 ? 'votes' : 'vote'} of ${describeList(lost)}.`
    : `Previously, ${nodes}${before.witnessVotes ? ' and the witness' : ''} had one vote each. Dynamic quorum recalculates the votes because ${describeList(lost)} can no longer vote.`;
  if (isTwoNodesWithLostWitness(cluster, nextAssignment)) return `${cause} ${LOST_WITNESS_NOTE}`;
  const witnessChange =
    nextAssignment.witness &&
    after.witnessVotes !== before.witnessVotes &&
    `the witness ${after.witnessVotes ? 'gets a' : 'loses its'} vote`;
  const change = after.isVoteRemoved ? 'one node loses its vote' : witnessChange;
  const rejoined = nextAssignment.servers.filter((id) => !assignment.servers.includes(id));
  const rejoinedNote = rejoined.length > 0 ? ` ${describeList(rejoined)} can vote again.` : '';
  const restoredVote = before.isVoteRemoved ? ' Every remaining node now has a vote.' : '';
  const total = describeCount(after.total, 'vote');
  const result =
    after.total === before.total
      ? `The total is still ${total}, and quorum still requires ${after.needed}.`
      : `After recalculation, quorum requires ${after.needed} of ${total}.`;
  return `${cause}${rejoinedNote}${change ? ` To keep the total odd, ${change}.` : restoredVote} ${result}`;
}

/** Says whose count applies in a split-brain. Returns null unless one side has dropped the other. */
function describeSplitBrainVotes(quorumState: QuorumState): string | null {
  const active = evaluatedPartitionsOf(quorumState).filter(({ verdict }) => verdict === 'quorate');
  const isDropped = (partition: EvaluatedPartition): boolean =>
    partition.isForced &&
    nonVotersIn(partition, quorumState.nextAssignment).length === partition.servers.length;
  const dropped = active.filter(isDropped);
  if (dropped.length === 0 || active.every(({ isForced }) => isForced)) return null;
  const nodes = dropped.flatMap(({ servers }) => servers.map(({ id }) => id));
  return `Because you forced quorum, ${describeList(nodes)} ${nodes.length > 1 ? 'run' : 'runs'} as ${dropped.length > 1 ? 'separate clusters' : 'a separate cluster'}. The original cluster kept quorum and no longer counts ${nodes.length > 1 ? 'their votes' : 'this node’s vote'}.`;
}

/** Describes which members have a vote. The brief form leaves out the background. */
export function describeVoters(quorumState: QuorumState, { isBrief = false } = {}): string {
  const { cluster, assignment, design } = quorumState;
  const product: QuorumProduct = QUORUM_PRODUCTS[design.product];
  if (product.hasDynamicQuorum)
    return (
      describeSplitBrainVotes(quorumState) ??
      describeRecalculation(quorumState, isBrief) ??
      describeDynamicVoters(quorumState)
    );
  const count = assignment.servers.length;
  const nonVoters = cluster.servers.slice(count).map(({ id }) => id);
  const voters = describeOneVoteEach(
    cluster,
    count,
    assignment.witness ? witnessNameOf(quorumState) : undefined,
  );
  const limit =
    nonVoters.length > 0
      ? `${product.name} allows at most ${product.maxVotes} voting members, so ${describeList(nonVoters)} cannot vote.`
      : '';
  const { whileForced, afterwards } = product.reconfiguration ?? {};
  if (whileForced && cluster.forcedSites.length > 0) return whileForced;
  const note =
    (cluster.wasForced && afterwards) ||
    (!isBrief && 'The total number of votes does not change when a node fails.');
  return [voters, product.voterNote, limit, note].filter(Boolean).join(' ');
}

/** Returns the number of votes to display for one site. */
function voteCountFor(
  { cluster, assignment }: QuorumState,
  partition: EvaluatedPartition,
  site: SiteLocation,
): string {
  const { votes, minVotes, witnessVotes, hasWitness } = partition;
  if (sitesWithRunningNodes(partition).length < 2)
    return minVotes < votes ? `${minVotes}–${votes}` : String(votes);
  const siteVoters = partition.servers.filter(
    (server) => server.site === site && assignment.servers.includes(server.id),
  );
  const count = siteVoters.length + (hasWitness && cluster.witness === site ? witnessVotes : 0);
  if (!partition.isVoteRemoved || count === 0) return String(count);
  // The removed vote is certain to be in this site only if all the voting nodes are.
  return count === assignment.servers.length ? String(count - 1) : `${count - 1}–${count}`;
}

function explainSite(quorumState: QuorumState, site: SiteLocation): NumberWithExplanation {
  const name = SITE_NAMES[site];
  const partition = partitionContainingSite(quorumState, site);
  const siteServers = quorumState.cluster.servers.filter((server) => server.site === site);
  if (!partition || !siteServers.some(({ isOn }) => isOn)) {
    const isWitnessVoting =
      quorumState.cluster.witness === site &&
      evaluatedPartitionsOf(quorumState).some(
        (other) => other.hasWitness && other.witnessVotes === 1,
      );
    const nodes =
      siteServers.length === 0
        ? 'This site has no nodes'
        : 'All nodes in this site are powered off';
    return {
      text: `${name} (0 votes)`,
      why: isWitnessVoting
        ? `${nodes}. The ${witnessNameOf(quorumState)} is still available, and its vote counts towards another site’s total.`
        : `${nodes}.`,
      tone: 'offline',
    };
  }
  const status = {
    quorate: partition.isForced ? 'forced quorum' : 'has quorum',
    'no-quorum': 'no quorum',
    tie: partition.isTwoNodeMode ? 'might be fenced' : 'might lose quorum',
    undocumented: 'might not have quorum',
    'no-nodes': '',
  }[partition.verdict];
  const count = voteCountFor(quorumState, partition, site);
  return {
    text: `${name} (${count} ${count === '1' ? 'vote' : 'votes'}): ${status}`,
    why: explainPartition(quorumState, partition, site),
    tone: partitionToneOf(partition),
  };
}

/** Explains the total number of votes and the number needed for quorum. */
export function explainVoteTotals(quorumState: QuorumState): readonly NumberWithExplanation[] {
  const product: QuorumProduct = QUORUM_PRODUCTS[quorumState.design.product];
  const { total, needed, isTwoNodeMode } = voteTotalsOf(quorumState.assignment, product);
  const isForced = quorumState.cluster.forcedSites.length > 0;
  const willRecalculate = isBeforeRecalculation(quorumState);
  const unforcedLabel = willRecalculate ? 'before recalculation' : 'in total';
  const totalLabel =
    isForced && product.reconfiguration ? 'before you forced quorum' : unforcedLabel;
  const evenSplitNote =
    total % 2 === 0
      ? 'A partition with exactly half of the votes does not have quorum.'
      : 'The cluster has an odd number of votes, so a tie is not possible.';
  const tieNote =
    product.witnessPrefersLargerPartition && quorumState.assignment.witness
      ? 'The simulated quorum device uses the ffsplit algorithm, so it votes for the largest partition that can reach it. In a tie, it prefers the partition that already had quorum, and then the partition that contains the node with the lowest ID.'
      : evenSplitNote;
  return [
    {
      number: String(total),
      text: `${total === 1 ? 'vote' : 'votes'} ${totalLabel}`,
      why: describeVoters(quorumState),
      tone: 'offline',
    },
    {
      number: String(needed),
      text: `${needed === 1 ? 'vote' : 'votes'} ${isForced ? 'normally ' : ''}needed ${willRecalculate ? 'before recalculation' : 'for quorum'}`,
      why: isTwoNodeMode
        ? 'With Corosync’s “two_node” option, one node is enough for quorum. The pcs setup tool enables this option for two-node clusters. Proxmox VE leaves it off, so both nodes are needed for quorum.'
        : needed === 1
          ? 'Quorum requires 1 vote, because only one node has a vote. If that node fails, the cluster loses quorum.'
          : `Quorum requires more than half of the votes. ${tieNote}`,
      tone: 'offline',
    },
  ];
}

/** Explains the result for each main site, and for the third site if it has nodes. */
export function explainQuorumPerSite(quorumState: QuorumState): readonly NumberWithExplanation[] {
  const isThirdUsed =
    evaluatedPartitionsOf(quorumState).some(({ sites }) => sites.includes('third')) &&
    quorumState.cluster.servers.some(({ site }) => site === 'third');
  const sites: readonly SiteLocation[] = isThirdUsed ? [...MAIN_SITES, 'third'] : MAIN_SITES;
  return sites.map((site) => explainSite(quorumState, site));
}
