import { describeList } from '#model';
import {
  hasTwoSites,
  MAX_SYNCHRONOUS_REPLICAS,
  MAX_NODES,
  namesOf,
  nodesIn,
  normalised,
} from '../cluster.ts';
import type { Cluster } from '../cluster.ts';
import { withAddedNode, withNodeSettings, withWitness } from '../edit-cluster.ts';

/** A change to a cluster that might be worth recommending. */
export interface Change {
  /** The subject of the change. At most one change is recommended for each subject. */
  readonly subject: 'witness' | 'votes' | 'replicas' | 'nodes';
  readonly title: string;
  /** The drawback or prerequisite of the change. */
  readonly cost: string;
  readonly cluster: Cluster;
}

function witnessChanges(cluster: Cluster): readonly Change[] {
  const verb = cluster.witness === null ? 'Add a file share witness' : 'Move the witness';
  if (!hasTwoSites(cluster)) {
    const cost = 'The file share must be on a server that is not a node of this cluster.';
    const changed = withWitness(cluster, 'first');
    return cluster.witness === null
      ? [{ subject: 'witness', title: verb, cost, cluster: changed }]
      : [];
  }
  const preposition = cluster.witness === null ? 'in' : 'to';
  const costs = {
    third: 'The first and second sites each need their own network connection to the third site.',
    first: 'If the first site fails, the witness fails with it.',
  };
  return (['third', 'first'] as const)
    .filter((site) => site !== cluster.witness && (cluster.witnessType ?? 'share') === 'share')
    .map((site) => ({
      subject: 'witness',
      title: `${verb} ${preposition} ${site === 'third' ? 'a third' : 'the first'} site`,
      cost: costs[site],
      cluster: withWitness(cluster, site),
    }));
}

function voteChanges(cluster: Cluster): readonly Change[] {
  const nonVoters = cluster.servers.filter(({ hasVote }) => !hasVote);
  const secondSiteVoters = nodesIn(cluster, 'second').filter(({ hasVote }) => hasVote);
  const restore: Change = {
    subject: 'votes',
    title: `Give ${describeList(namesOf(nonVoters))} a vote`,
    cost: 'To give a node its vote back, set its NodeWeight property to 1. First find out why an administrator removed the vote.',
    cluster: withNodeSettings(cluster, nonVoters, { hasVote: true }),
  };
  const recovery = cluster.workload === 'dag' ? 'perform a datacentre switchover' : 'force quorum';
  const remove: Change = {
    subject: 'votes',
    title: `Remove the ${secondSiteVoters.length > 1 ? 'votes' : 'vote'} from ${describeList(namesOf(secondSiteVoters))}`,
    cost: `To remove a node’s vote, set its NodeWeight property to 0. Without votes, the second site cannot get quorum if the first site fails. You must then ${recovery}.`,
    cluster: withNodeSettings(cluster, secondSiteVoters, { hasVote: false }),
  };
  const canRemove =
    secondSiteVoters.length > 0 && nodesIn(cluster, 'first').some(({ hasVote }) => hasVote);
  return [...(nonVoters.length > 0 ? [restore] : []), ...(canRemove ? [remove] : [])];
}

/**
 * Suggests automatic failover for synchronous replicas. Synchronous commit is never suggested,
 * because it makes a row worse: commits pause when that replica fails.
 */
function replicaChanges(cluster: Cluster): readonly Change[] {
  const automatic = cluster.servers.filter(({ replica }) => replica === 'automatic');
  const freeSlots = Math.max(0, MAX_SYNCHRONOUS_REPLICAS - automatic.length);
  const nodes = cluster.servers.filter(({ replica }) => replica === 'manual').slice(0, freeSlots);
  if (nodes.length === 0) return [];
  return [
    {
      subject: 'replicas',
      title: `Use automatic failover on ${describeList(namesOf(nodes))}`,
      cost: 'Your applications must be able to reconnect after an automatic failover.',
      cluster: withNodeSettings(cluster, nodes, { replica: 'automatic' }),
    },
  ];
}

function nodeChanges(cluster: Cluster): readonly Change[] {
  const moves = (['first', 'second'] as const).flatMap((from): Change[] => {
    const nodes = nodesIn(cluster, from);
    const place = from === 'first' ? 'second' : 'first';
    // Leave a node in each site, so that the cluster still has a site for disaster recovery.
    if (!hasTwoSites(cluster) || nodes.length < 2) return [];
    return nodes.slice(-1).map((node) => ({
      subject: 'nodes',
      title: `Move ${node.id} to the ${place} site`,
      cost: `The ${from} site will have fewer nodes, and therefore less capacity.`,
      cluster: withNodeSettings(cluster, [node], { place }),
    }));
  });
  if (cluster.servers.length >= MAX_NODES) return moves;
  const additions = (
    hasTwoSites(cluster) ? (['first', 'second'] as const) : (['first'] as const)
  ).map((place): Change => ({
    subject: 'nodes',
    title: hasTwoSites(cluster) ? `Add a node to the ${place} site` : 'Add a node',
    cost: 'This change requires one more licensed server.',
    cluster: withAddedNode(cluster, place),
  }));
  return [...moves, ...additions];
}

/** Lists the changes to try, cheapest first. */
export function candidateChanges(cluster: Cluster): readonly Change[] {
  return [witnessChanges, voteChanges, replicaChanges, nodeChanges]
    .flatMap((changesOf) => changesOf(cluster))
    .map((change) => ({
      ...change,
      cluster: normalised({ ...change.cluster, withoutVote: null }),
    }));
}
