import {
  ALTERNATE_WITNESS,
  canHeartbeatsPass,
  hasAlternateWitnessVote,
  partitionOfNodes,
  votersOf,
  canReachOnNetwork,
  usesDynamicQuorum,
  quorumThreshold,
  witnessTypeOf,
  type Execution,
  type Partition,
  type Plan,
  type World,
} from '#model';
import { hostNodeOf, isNodeRunning } from '../../state/service-state.ts';
import type { VotesView, VoteView } from './quorum-view.ts';

/** The fewest votes worth showing without dynamic quorum. With fewer, any failure loses quorum. */
const MIN_VOTES_SHOWN = 3;

/** True if the quorum model uses votes and the count is worth showing. */
export function hasVoteCount(plan: Plan): boolean {
  const { quorum, nodes } = plan;
  if (quorum === null || quorum.model === 'disk') return false;
  return (
    usesDynamicQuorum(plan) || nodes.length + Number(quorum.witness !== null) >= MIN_VOTES_SHOWN
  );
}

type Node = World['nodes'][number];

/**
 * Returns the nodes whose votes count together with a running node's vote: the members that it has
 * not dropped and that have not dropped it. A node forms the cluster with the votes of the nodes
 * that then start to join it, so these count too. Any other node counts only once it has joined.
 */
function partitionAround({ occurrences }: Execution, world: World, node: Node): readonly string[] {
  const startOf = ({ service }: Node) => occurrences[service.cause];
  const running = world.nodes.filter(({ id }) => isNodeRunning(world, id));
  const members = running.filter(
    ({ service, index, peers }) =>
      service.value === 'running' &&
      node.peers[index]?.value === 'up' &&
      peers[node.index]?.value === 'up',
  );
  const formedAt = members.map(startOf).find((event) => event?.kind === 'cluster-formed')?.at;
  const formingNodes = running.filter(
    (candidate) => candidate.service.value === 'joining' && startOf(candidate)?.at === formedAt,
  );
  return [...members, ...formingNodes].map(({ id }) => id);
}

/** Returns the failed nodes that a node has not yet declared down, whose votes it still counts. */
const unnoticedFailuresOf = (world: World, { peers }: Node): readonly string[] =>
  world.nodes
    .filter(({ id, index }) => !isNodeRunning(world, id) && peers[index]?.value === 'up')
    .map(({ id }) => id);

const nodesAmong = ({ nodes }: World, ids: readonly string[]): readonly Node[] =>
  nodes.filter(({ id }) => ids.includes(id));

/** Returns the vote of the witness, or null if only nodes vote. */
function witnessVote(
  plan: Plan,
  world: World,
  members: readonly string[],
  { alternateWitnessSite, witnessState, voters }: Partition,
): VoteView | null {
  const { quorum, scenario } = plan;
  if (alternateWitnessSite !== null) {
    const hasVote = hasAlternateWitnessVote({ plan, world }, nodesAmong(world, members));
    return { id: ALTERNATE_WITNESS, state: hasVote ? 'counted' : 'missing' };
  }
  const witnessType = witnessTypeOf(quorum?.model);
  if (!quorum || !witnessType) return null;
  const id = quorum.witness ?? '';
  const { isWorking, holder } = witnessType.stateIn(world, id);
  const works = isWorking && witnessState.value !== 'failed';
  // While every voting node is present, nothing contests the witness, so its vote needs no lock.
  const isUncontested =
    witnessState.value === 'there' &&
    nodesAmong(world, voters.value).every(
      (node) => members.includes(node.id) && node.service.value === 'running',
    );
  const isCounted = holder === null ? isUncontested : members.includes(holder);
  // Nodes whose configuration is out of date cannot claim a remote witness. If the cluster is
  // down, any node that has booted could try.
  const nodes = world.nodes.filter((node) =>
    members.length > 0 ? members.includes(node.id) : node.system.value === 'up',
  );
  const isRefused =
    scenario.witness !== null &&
    nodes.length > 0 &&
    nodes.every(({ configuration }) => configuration.value === 'old');
  return {
    id,
    state: works && isCounted ? 'counted' : works && !isRefused ? 'uncounted' : 'missing',
  };
}

const VOTE_STATE_ORDER: readonly VoteView['state'][] = ['counted', 'uncounted', 'missing'];

export interface PartitionVotes {
  readonly members: readonly string[];
  readonly votes: VotesView;
}

/**
 * Counts the votes of each partition. Those that have quorum or can still get it come first, and
 * then the owner's. While members disagree about the membership, only the first view of it counts.
 */
export function runningPartitionsOf(execution: Execution, world: World): readonly PartitionVotes[] {
  const { plan } = execution.run;
  const host = hostNodeOf(plan, world);
  const rankOf = (node: Node): number =>
    votersOf(world, [node]).includes(node.id) ? Number(node.id !== host) : 2;
  const counts = world.nodes
    .filter(({ id, service }) => service.value === 'running' && isNodeRunning(world, id))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((node) => {
      const members = partitionAround(execution, world, node);
      const voters = [...members, ...unnoticedFailuresOf(world, node)];
      return { members, votes: votesOfMembers(plan, world, voters) };
    })
    .toSorted((a, b) => Number(a.votes.tone === 'failed') - Number(b.votes.tone === 'failed'));
  const partitions: PartitionVotes[] = [];
  for (const count of counts)
    if (!partitions.some(({ members }) => members.some((id) => count.members.includes(id))))
      partitions.push(count);
  return partitions;
}

/** Returns the groups of running servers that reach no cluster member and are too few to form one. */
export function strandedPartitionsOf(
  { run: { plan }, occurrences }: Execution,
  world: World,
  running: readonly PartitionVotes[],
): readonly PartitionVotes[] {
  const isIn = (partitions: readonly PartitionVotes[], { id }: Node): boolean =>
    partitions.some(({ members }) => members.includes(id));
  const candidates = world.nodes.filter(({ system, service }) => {
    const event = occurrences[service.cause];
    const isWithdrawn =
      event?.kind === 'cluster-service-stopped' &&
      event.values.reason === 'stopped-by-administrator';
    // A server that is shutting down will not try to form a cluster.
    return system.value === 'up' && !isWithdrawn;
  });
  const canReach = (a: Node, b: Node): boolean =>
    a === b ||
    plan.internalNetworks.some(
      (network) =>
        canReachOnNetwork(plan, world, a, b, network).holds &&
        canHeartbeatsPass({ plan, world }, a, b, network).holds,
    );
  const stranded: PartitionVotes[] = [];
  for (const node of candidates.filter((candidate) => !isIn(running, candidate))) {
    const group = candidates.filter((other) => canReach(node, other));
    if (group.some((member) => isIn([...running, ...stranded], member))) continue;
    const members = group.map(({ id }) => id);
    const votes = votesOfMembers(plan, world, members);
    if (votes.counted < votes.needed)
      stranded.push({ members, votes: { ...votes, tone: 'failed', isForced: false } });
  }
  return stranded;
}

/** Returns the votes of the leading partition, counted ones first, or null if they are not shown. */
export function votesView(execution: Execution, world: World): VotesView | null {
  const { plan } = execution.run;
  if (!hasVoteCount(plan)) return null;
  const leading =
    runningPartitionsOf(execution, world)[0] ?? strandedPartitionsOf(execution, world, [])[0];
  return leading?.votes ?? votesOfMembers(plan, world, []);
}

/** Counts the members' votes in a configuration, by default their own. */
export function votesOfMembers(
  plan: Plan,
  world: World,
  members: readonly string[],
  partition = partitionOfNodes(world, nodesAmong(world, members)),
): VotesView {
  const witness = witnessVote(plan, world, members, partition);
  const nodes = plan.nodes.map((id): VoteView => {
    return { id, state: members.includes(id) ? 'counted' : 'missing' };
  });
  const voters = [...nodes, ...(witness ? [witness] : [])]
    .filter(({ id }) => partition.voters.value.includes(id))
    .toSorted((a, b) => VOTE_STATE_ORDER.indexOf(a.state) - VOTE_STATE_ORDER.indexOf(b.state));
  const { total, needed } = quorumThreshold(partition.voters.value);
  const counted = voters.filter(({ state }) => state === 'counted').length;
  const possibleVotes = voters.filter(({ state }) => state !== 'missing').length;
  const isForced =
    counted < needed && world.nodes.some(({ id, forced }) => forced && members.includes(id));
  return {
    voters,
    counted,
    total,
    needed,
    isForced,
    isAfterSwitchover: partition.alternateWitnessSite !== null,
    hasRemovedVote:
      usesDynamicQuorum(plan) &&
      world.nodes.some(
        ({ id, service }) =>
          service.value === 'running' &&
          members.includes(id) &&
          plan.nodeOf[id]?.weight !== 0 &&
          !partition.voters.value.includes(id),
      ),
    tone: counted >= needed ? 'online' : isForced || possibleVotes >= needed ? 'pending' : 'failed',
  };
}
