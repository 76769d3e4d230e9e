import { canHeartbeatsPass, canReachOnNetwork, capitalised, describeCount } from '#model';
import type { Execution, Plan, World } from '#model';
import { diagramNameOf } from './diagram-names.ts';
import type { QuorumView, TallyView, VoteView } from './quorum-view.ts';
import { hasVoteCount, runningPartitionsOf, votesOfMembers } from './votes.ts';
import type { PartitionVotes } from './votes.ts';

type Node = World['nodes'][number];

/** A longer list of members is replaced by their number. */
const MAX_NAME_LENGTH = 12;

/** Returns the groups of running servers that reach no cluster member and are too few to form one. */
function strandedPartitionsOf(
  { run: { plan }, occurrences }: Execution,
  world: World,
  running: readonly PartitionVotes[],
): readonly PartitionVotes[] {
  const isIn = (partitions: readonly PartitionVotes[], { id }: Node): boolean =>
    partitions.some(({ members }) => members.includes(id));
  const candidates = world.nodes.filter(({ system, service }) => {
    const event = occurrences[service.since];
    const isWithdrawn =
      event?.kind === 'cluster-service-stopped' &&
      event.values.reason === 'stopped-by-administrator';
    // A server that is shutting down will not try to form a cluster.
    return system.value === 'up' && !isWithdrawn;
  });
  const canReach = (one: Node, other: Node): boolean =>
    one === other ||
    plan.internalNetworks.some(
      (network) =>
        canReachOnNetwork(plan, world, one, other, network).holds &&
        canHeartbeatsPass({ plan, world }, one, other, network).holds,
    );
  const stranded: PartitionVotes[] = [];
  for (const node of candidates.filter((one) => !isIn(running, one))) {
    const group = candidates.filter((other) => canReach(node, other));
    if (group.some((one) => isIn([...running, ...stranded], one))) continue;
    const members = group.map(({ id }) => id);
    const votes = votesOfMembers(plan, world, members);
    if (votes.counted < votes.needed)
      stranded.push({ members, votes: { ...votes, tone: 'failed', isForced: false } });
  }
  return stranded;
}

/** Names a partition after its site if it is the only one there, or else after its members. */
function nameOf(plan: Plan, { members }: PartitionVotes, all: readonly PartitionVotes[]): string {
  const voters = all.flatMap((partition) => partition.members);
  const site = plan.scenario.sites.find(({ parts }) =>
    voters.every((id) => parts.includes(id) === members.includes(id)),
  );
  const name = site?.name ?? members.map((id) => diagramNameOf(plan, id)).join(', ');
  return name.length > MAX_NAME_LENGTH ? describeCount(members.length, 'node') : name;
}

function tallyOf(plan: Plan, partition: PartitionVotes, all: readonly PartitionVotes[]): TallyView {
  const { tone, counted, of, needed, isForced, hasRemovedVote } = partition.votes;
  const undecided = isForced ? 'forced quorum' : 'needs witness';
  const verdict = tone === 'online' ? 'quorum' : tone === 'failed' ? 'no quorum' : undecided;
  const title =
    all.length > 1 ? `${nameOf(plan, partition, all)}: ${verdict}` : capitalised(verdict);
  return { title, tone, counted, of, needed, isSuspended: isForced && hasRemovedVote };
}

function voteStateOf(id: string, partitions: readonly PartitionVotes[]): VoteView['state'] {
  const states = partitions.map(({ votes: { voters, tone } }) => {
    const state = voters.find((voter) => voter.id === id)?.state;
    return state === 'counted' && tone === 'failed' ? 'open' : state;
  });
  return (['counted', 'open'] as const).find((state) => states.includes(state)) ?? 'missing';
}

/** Returns every vote and one tally for each partition, or null if the cluster counts no votes. */
export function quorumView(execution: Execution, world: World): QuorumView | null {
  const { plan } = execution.run;
  if (!hasVoteCount(plan)) return null;
  const running = runningPartitionsOf(execution, world);
  const positionOf = ({ members: [first = ''] }: PartitionVotes): number =>
    plan.nodes.indexOf(first);
  const found = [...running, ...strandedPartitionsOf(execution, world, running)];
  const partitions =
    found.length > 0
      ? found.toSorted((one, other) => positionOf(one) - positionOf(other))
      : [{ members: [], votes: votesOfMembers(plan, world, []) }];
  return {
    votes: Object.fromEntries(world.voters.value.map((id) => [id, voteStateOf(id, partitions)])),
    tallies: partitions.map((partition) => tallyOf(plan, partition, partitions)),
  };
}
