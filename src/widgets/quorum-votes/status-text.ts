import { describeCount } from '#helpers';
import type { SiteLocation } from './cluster.ts';
import { QUORUM_PRODUCTS, type QuorumProduct } from './products.ts';
import type { EvaluatedPartition, QuorumVerdict } from './quorum.ts';
import {
  activeSitesOf,
  isBeforeRecalculation,
  isSplitBrain,
  isWaitingForFencing,
  evaluatedPartitionsOf,
  type QuorumState,
} from './quorum-state.ts';

export const SITE_NAMES: Readonly<Record<SiteLocation, string>> = {
  first: 'First site',
  second: 'Second site',
  third: 'Third site',
};

export type PartitionTone = 'online' | 'failed' | 'pending' | 'offline';

const TONES: Readonly<Record<QuorumVerdict, PartitionTone>> = {
  quorate: 'online',
  'no-quorum': 'failed',
  tie: 'pending',
  undocumented: 'pending',
  'no-nodes': 'offline',
};

/** Returns a network partition's status colour. Forced quorum is shown as a warning. */
export function partitionToneOf(partition: EvaluatedPartition | undefined): PartitionTone {
  if (!partition) return 'offline';
  return partition.isForced ? 'pending' : TONES[partition.verdict];
}

/** Returns the network partition that contains a site, or undefined for an empty third site. */
export function partitionContainingSite(
  quorumState: QuorumState,
  site: SiteLocation,
): EvaluatedPartition | undefined {
  return evaluatedPartitionsOf(quorumState).find(({ sites }) => sites.includes(site));
}

/** Returns a site's status colour, which is that of its partition while it has a running node. */
export function siteToneOf(quorumState: QuorumState, site: SiteLocation): PartitionTone {
  const isRunning = quorumState.cluster.servers.some(
    (server) => server.isOn && server.site === site,
  );
  return isRunning ? partitionToneOf(partitionContainingSite(quorumState, site)) : 'offline';
}

/** Returns the sites in a network partition that have running nodes. */
export function sitesWithRunningNodes({
  sites,
  servers,
}: EvaluatedPartition): readonly SiteLocation[] {
  return sites.filter((site) => servers.some((server) => server.site === site));
}

const reconfigurationOf = ({ design }: QuorumState): QuorumProduct['reconfiguration'] =>
  (QUORUM_PRODUCTS[design.product] as QuorumProduct).reconfiguration;

/** Returns the status colour of the whole cluster. */
export function quorumToneOf(quorumState: QuorumState): Exclude<PartitionTone, 'offline'> {
  if (isSplitBrain(quorumState) || isWaitingForFencing(quorumState)) return 'failed';
  const tones = evaluatedPartitionsOf(quorumState).map(partitionToneOf);
  return (['online', 'pending'] as const).find((tone) => tones.includes(tone)) ?? 'failed';
}

export function quorumHeadline(quorumState: QuorumState): string {
  const partitions = evaluatedPartitionsOf(quorumState);
  if (isSplitBrain(quorumState)) return 'Split-brain: both partitions are active';
  if (isWaitingForFencing(quorumState)) return 'The failover is waiting for fencing';
  if (quorumState.cluster.overruledSite !== null)
    return reconfigurationOf(quorumState)
      ? 'The partitions have reconnected'
      : `The forced ${quorumState.cluster.activeSite} site keeps the service`;
  const withQuorum = partitions.find(({ verdict }) => verdict === 'quorate');
  const { cluster, design } = quorumState;
  if (withQuorum?.servers.length === cluster.servers.length && !withQuorum.isForced)
    return cluster.witness === null || withQuorum.hasWitness
      ? 'All nodes are online and connected'
      : `The cluster keeps quorum without the ${QUORUM_PRODUCTS[design.product].witness?.toLowerCase()}`;
  if (withQuorum) {
    const [site, another] = sitesWithRunningNodes(withQuorum);
    const isOneSite = site && !another;
    const name = isOneSite ? SITE_NAMES[site].toLowerCase() : 'cluster';
    return `The ${name} ${withQuorum.isForced ? 'is running with forced quorum' : 'keeps quorum'}`;
  }
  const hasVerdict = (wanted: QuorumVerdict): boolean =>
    partitions.some(({ verdict }) => verdict === wanted);
  if (hasVerdict('tie')) return 'The outcome is unpredictable';
  return hasVerdict('undocumented') ? 'The cluster may lose quorum' : 'The cluster loses quorum';
}

/** Returns a count such as "3", or "2 or 3" if the node without a vote may be in the partition. */
function describePossibleVotes({ minVotes, votes }: EvaluatedPartition): string {
  return minVotes < votes ? `${minVotes} or ${votes}` : String(votes);
}

/** Returns the line below the headline, which usually gives the vote count. */
export function quorumSubheading(quorumState: QuorumState): string {
  if (isSplitBrain(quorumState))
    return 'The two partitions accept writes independently, so one partition’s changes will be lost.';
  if (quorumState.cluster.overruledSite !== null)
    return (
      reconfigurationOf(quorumState)?.reconnected ??
      'The other nodes rejoin, but the data that they wrote is not merged. In this example, it is discarded.'
    );
  const partitions = evaluatedPartitionsOf(quorumState);
  const withQuorum = partitions.find(({ verdict }) => verdict === 'quorate');
  const { total = 0, needed = 0 } = partitions[0] ?? {};
  if (total === 1 && partitions.some(({ verdict }) => verdict === 'tie'))
    return 'Only one node has a vote';
  if (!withQuorum || withQuorum.isForced)
    return `Quorum ${withQuorum ? 'normally ' : ''}requires ${needed} of ${describeCount(total, 'vote')} in one partition`;
  const votes = `${describePossibleVotes(withQuorum)} of ${describeCount(total, 'vote')}`;
  return isBeforeRecalculation(quorumState)
    ? `Before recalculation: ${votes}, ${needed} needed`
    : `${votes} available, ${needed} needed`;
}

/** Returns a note for tallies that depart from the usual rule: one vote for each node, and a majority wins. */
export function tallyNoteOf(quorumState: QuorumState): string {
  const { isVoteRemoved, isTwoNodeMode } = evaluatedPartitionsOf(quorumState)[0] ?? {};
  if (isTwoNodeMode) return 'With the two_node option, one vote is enough';
  if (isBeforeRecalculation(quorumState))
    return isVoteRemoved ? 'Before recalculation; one node had no vote' : 'Before recalculation';
  return isVoteRemoved ? 'One node has no vote (dynamic quorum)' : '';
}

/** Returns the status of a site's nodes in the product's own terms. */
export function siteStatusOf(quorumState: QuorumState, site: SiteLocation): string {
  const { cluster, design } = quorumState;
  const product: QuorumProduct = QUORUM_PRODUCTS[design.product];
  const siteServers = cluster.servers.filter((server) => server.site === site);
  const partition = partitionContainingSite(quorumState, site);
  if (!partition || siteServers.length === 0) return 'No nodes';
  if (!siteServers.some(({ isOn }) => isOn))
    return siteServers.length === 1
      ? `${siteServers[0]?.id} is powered off`
      : 'Its nodes are powered off';
  if (partition.verdict === 'quorate' && isWaitingForFencing(quorumState))
    return 'Has quorum, but cannot take over';
  const isReplica = partition.verdict === 'quorate' && !activeSitesOf(quorumState).includes(site);
  if (isReplica && product.replicaStatus) return product.replicaStatus;
  if (partition.isForced) return product.forcedStatus ?? '';
  const hasAllNodes = partition.servers.length === cluster.servers.length;
  const statuses: Readonly<Record<QuorumVerdict, string>> = {
    quorate: hasAllNodes ? product.healthyStatus : product.quorumStatus,
    'no-quorum': product.noQuorumStatus,
    tie: product.uncertainStatus,
    undocumented: 'May or may not have quorum',
    'no-nodes': '',
  };
  return statuses[partition.verdict];
}
