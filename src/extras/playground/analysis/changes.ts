import { capitalised, describeList } from '#helpers';
import {
  automaticFailoverNodes,
  hasTwoSites,
  ignoresWitness,
  MAX_SYNCHRONOUS_REPLICAS,
  MAX_NODES,
  namesOf,
  nodesIn,
  normalised,
  synchronousReplicaCount,
  withAddedNode,
  withNodeSettings,
  withWitness,
  WORKLOADS,
  type Cluster,
  type ClusterNode,
} from '#cluster-builder';

/** A change to a cluster that might be worth recommending. */
export interface Change {
  /** The subject of the change. At most one change is recommended for each subject. */
  readonly subject: 'witness' | 'votes' | 'replicas' | 'nodes';
  readonly title: string;
  /** The drawback or prerequisite of the change. */
  readonly cost: string;
  /** The vendor's reason for the change, if the vendor advises it for every cluster of this kind. */
  readonly guidance?: string;
  readonly cluster: Cluster;
}

/** True if the second site is only for disaster recovery, because it never takes over automatically. */
function hasRecoverySite(cluster: Cluster): boolean {
  return (
    hasTwoSites(cluster) && automaticFailoverNodes(cluster).every(({ site }) => site === 'first')
  );
}

const secondSiteVotersOf = (cluster: Cluster): readonly ClusterNode[] =>
  nodesIn(cluster, 'second').filter(({ hasVote }) => hasVote);

const describeVoteRemoval = (nodes: readonly ClusterNode[]): string =>
  `remove the ${nodes.length > 1 ? 'votes' : 'vote'} from ${describeList(namesOf(nodes))}`;

const THIRD_SITE_COST =
  'The first and second sites each need their own network connection to the third site.';
const FORCED_QUORUM_COST =
  'If the first site fails, you must confirm that its nodes are off and cannot restart, and then force quorum in the second site.';
const VOTE_REMOVAL_COST = `To remove a node’s vote, set its NodeWeight property to 0. ${FORCED_QUORUM_COST}`;

/** Keeps the votes in the production site ("WSFC quorum modes and voting configuration"). */
function recoverySiteChanges(cluster: Cluster): readonly Change[] {
  if (!hasRecoverySite(cluster)) return [];
  const { witness, witnessType } = cluster;
  const voters = secondSiteVotersOf(cluster);
  const movesWitness = witness !== 'first' && (witnessType ?? 'share') === 'share';
  const steps = [
    ...(voters.length > 0 ? [describeVoteRemoval(voters)] : []),
    ...(movesWitness
      ? [`${witness ? 'move the witness to' : 'add a witness in'} the first site`]
      : []),
  ];
  if (steps.length === 0) return [];
  const changed = withNodeSettings(cluster, voters, { hasVote: false });
  return [
    {
      subject: 'witness',
      title: capitalised(steps.join(', and ')),
      cost: voters.length > 0 ? VOTE_REMOVAL_COST : FORCED_QUORUM_COST,
      guidance:
        'When failover between sites is manual, Microsoft advises keeping the votes in the production site, so that a fault elsewhere cannot stop it.',
      cluster: movesWitness ? withWitness(changed, 'first') : changed,
    },
  ];
}

function witnessChanges(cluster: Cluster): readonly Change[] {
  if (ignoresWitness(cluster)) return [];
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
    third: THIRD_SITE_COST,
    first: 'If the first site fails, the witness fails with it.',
  };
  return (hasRecoverySite(cluster) ? (['first'] as const) : (['third', 'first'] as const))
    .filter((site) => site !== cluster.witness && (cluster.witnessType ?? 'share') === 'share')
    .map((site) => ({
      subject: 'witness',
      title: `${verb} ${preposition} ${site === 'third' ? 'a third' : 'the first'} site`,
      cost: costs[site],
      cluster: withWitness(cluster, site),
    }));
}

function voteChanges(cluster: Cluster): readonly Change[] {
  const nonVoters = cluster.servers.filter(
    ({ hasVote, site }) => !hasVote && (site === 'first' || !hasRecoverySite(cluster)),
  );
  const secondSiteVoters = secondSiteVotersOf(cluster);
  const restore: Change = {
    subject: 'votes',
    title: `Give ${describeList(namesOf(nonVoters))} a vote`,
    cost: 'To give a node its vote back, set its NodeWeight property to 1. First find out why an administrator removed the vote.',
    cluster: withNodeSettings(cluster, nonVoters, { hasVote: true }),
  };
  const remove: Change = {
    subject: 'votes',
    title: capitalised(describeVoteRemoval(secondSiteVoters)),
    cost: VOTE_REMOVAL_COST,
    cluster: withNodeSettings(cluster, secondSiteVoters, { hasVote: false }),
  };
  const canRemove = secondSiteVoters.length > 0 && !WORKLOADS[cluster.workload].failoverTargetsVote;
  return [
    ...(nonVoters.length > 0 ? [restore, ...withAddedWitness(restore)] : []),
    ...(canRemove ? [remove] : []),
  ];
}

/** Restored votes can be tied, and then help only together with a witness. */
function withAddedWitness({ title, cost, cluster }: Change): readonly Change[] {
  if (cluster.witness !== null) return [];
  return witnessChanges(cluster).map((addition) => ({
    ...addition,
    title: `${title}, and ${addition.title.toLowerCase()}`,
    cost: `${cost} ${addition.cost}`,
  }));
}

/** Makes replicas automatic failover partners, each of which needs a vote. */
function automaticFailoverChange(cluster: Cluster, nodes: readonly ClusterNode[]): Change {
  const wasAsync = nodes.some(({ replica }) => replica === 'async');
  const nonVoters = describeList(namesOf(nodes.filter(({ hasVote }) => !hasVote)));
  return {
    subject: 'replicas',
    title: `Use ${wasAsync ? 'synchronous commit and ' : ''}automatic failover on ${describeList(namesOf(nodes))}${nonVoters && `, and give ${nonVoters} a vote`}`,
    cost: wasAsync
      ? 'Every commit then waits for the secondary replica, which makes writes slower.'
      : 'Your applications must be able to reconnect after an automatic failover.',
    cluster: withNodeSettings(cluster, nodes, { replica: 'automatic', hasVote: true }),
  };
}

/** Suggests synchronous commit only within the first site, because the link's latency is unknown. */
function replicaChanges(cluster: Cluster): readonly Change[] {
  const automatic = cluster.servers.filter(({ replica }) => replica === 'automatic');
  const freeSlots = Math.max(0, MAX_SYNCHRONOUS_REPLICAS - automatic.length);
  const manual = cluster.servers.filter(({ replica }) => replica === 'manual').slice(0, freeSlots);
  const localPair = nodesIn(cluster, 'first')
    .slice(0, 2)
    .filter(({ replica }) => replica !== 'automatic');
  const limit = Math.max(MAX_SYNCHRONOUS_REPLICAS, synchronousReplicaCount(cluster));
  return [manual, localPair]
    .filter((nodes) => nodes.length > 0)
    .map((nodes) => automaticFailoverChange(cluster, nodes))
    .filter((change) => synchronousReplicaCount(change.cluster) <= limit);
}

function nodeAddition(cluster: Cluster, site: ClusterNode['site']): Change {
  const licence =
    cluster.servers.length === 2 ? WORKLOADS[cluster.workload].thirdNodeLicence : undefined;
  // A DAG starts to use a witness when its number of members becomes even.
  const needsWitness = ignoresWitness(cluster) && cluster.witness === null;
  const changed = withAddedNode(cluster, site);
  const witnessNote = needsWitness
    ? ` With an even number of members, the DAG also uses a witness server${hasTwoSites(cluster) ? ', here in the first site' : ''}.`
    : '';
  const replicaNote =
    changed.servers.at(-1)?.replica === 'async'
      ? 'The new replica is asynchronous, so it cannot take over automatically. '
      : '';
  return {
    subject: 'nodes',
    title: hasTwoSites(cluster) ? `Add a node to the ${site} site` : 'Add a node',
    cost: replicaNote + (licence ?? `This change requires one more licensed server.${witnessNote}`),
    cluster: needsWitness ? withWitness(changed, 'first') : changed,
  };
}

function nodeChanges(cluster: Cluster): readonly Change[] {
  const moves = (['first', 'second'] as const).flatMap((from): Change[] => {
    const nodes = nodesIn(cluster, from);
    const site = from === 'first' ? 'second' : 'first';
    // Leave a node in each site, so that the cluster still has a site for disaster recovery.
    if (!hasTwoSites(cluster) || nodes.length < 2) return [];
    return nodes.slice(-1).map((node) => ({
      subject: 'nodes',
      title: `Move ${node.id} to the ${site} site`,
      cost: `The ${from} site will have fewer nodes, and therefore less capacity.`,
      cluster: withNodeSettings(cluster, [node], { site }),
    }));
  });
  if (cluster.servers.length >= MAX_NODES) return moves;
  const sites = hasTwoSites(cluster) ? (['first', 'second'] as const) : (['first'] as const);
  return [...moves, ...sites.map((site) => nodeAddition(cluster, site))];
}

/** Surviving the loss of either site takes both equal sites and a witness outside them. */
function siteBalanceChanges(cluster: Cluster): readonly Change[] {
  const surplus = nodesIn(cluster, 'first').length - nodesIn(cluster, 'second').length;
  if (Math.abs(surplus) !== 1 || cluster.witness === 'third' || hasRecoverySite(cluster)) return [];
  const addition = nodeAddition(withWitness(cluster, 'third'), surplus > 0 ? 'second' : 'first');
  const title = `${addition.title}, and ${cluster.witness ? 'move the witness to' : 'add a witness in'} a third site`;
  return [{ ...addition, title, cost: `${addition.cost} ${THIRD_SITE_COST}` }];
}

/** False if a change leaves the first site without a vote, or gives a recovery site more votes. */
function keepsVotesInProduction(before: Cluster, after: Cluster): boolean {
  const addsVotes = secondSiteVotersOf(after).length > secondSiteVotersOf(before).length;
  return (
    nodesIn(after, 'first').some(({ hasVote }) => hasVote) && !(addsVotes && hasRecoverySite(after))
  );
}

/** Lists the changes to try, cheapest first. */
export function candidateChanges(cluster: Cluster): readonly Change[] {
  return [
    recoverySiteChanges,
    witnessChanges,
    voteChanges,
    replicaChanges,
    nodeChanges,
    siteBalanceChanges,
  ]
    .flatMap((changesOf) => changesOf(cluster))
    .map((change) => ({
      ...change,
      cluster: normalised({ ...change.cluster, withoutVote: null }),
    }))
    .filter((change) => keepsVotesInProduction(cluster, change.cluster));
}
