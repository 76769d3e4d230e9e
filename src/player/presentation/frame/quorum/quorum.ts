import {
  ALTERNATE_WITNESS,
  usesDynamicQuorum,
  type Execution,
  type Plan,
  type World,
} from '#model';
import { diagramNameOf } from '../diagram-names.ts';
import type { QuorumView, TallyView, VoteView } from './quorum-view.ts';
import {
  hasVoteCount,
  runningPartitionsOf,
  strandedPartitionsOf,
  votesOfMembers,
  type PartitionVotes,
} from './votes.ts';

function configuredVotesOf({ nodes, nodeOf, quorum }: Plan): number {
  return nodes.filter((id) => nodeOf[id]?.weight !== 0).length + (quorum?.witness ? 1 : 0);
}

function tallyOf(
  plan: Plan,
  { members, votes }: PartitionVotes,
  all: readonly PartitionVotes[],
): TallyView {
  const { tone, counted, total, needed, isForced, hasRemovedVote, isAfterSwitchover } = votes;
  const forced = plan.dagDatabases.length > 0 ? 'Datacentre switchover' : 'Forced quorum';
  const undecided = isForced ? forced : 'Needs witness';
  const running = all.flatMap((partition) => partition.members);
  return {
    verdict: tone === 'online' ? 'Quorum' : tone === 'failed' ? 'No quorum' : undecided,
    members: members.map((id) => diagramNameOf(plan, id)),
    site: plan.scenario.sites.findIndex(
      ({ parts }) =>
        members.length > 0 && running.every((id) => parts.includes(id) === members.includes(id)),
    ),
    tone,
    counted,
    total,
    needed,
    removed:
      usesDynamicQuorum(plan) && !isAfterSwitchover
        ? Math.max(0, configuredVotesOf(plan) - total)
        : 0,
    countText: isForced && hasRemovedVote ? 'Votes are not counted' : undefined,
  };
}

function voteStateOf(id: string, partitions: readonly PartitionVotes[]): VoteView['state'] {
  const states = partitions.map(({ votes: { voters, tone } }) => {
    const state = voters.find((voter) => voter.id === id)?.state;
    return state === 'counted' && tone === 'failed' ? 'uncounted' : state;
  });
  return (['counted', 'uncounted'] as const).find((state) => states.includes(state)) ?? 'missing';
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
      ? found.toSorted((a, b) => positionOf(a) - positionOf(b))
      : [{ members: [], votes: votesOfMembers(plan, world, []) }];
  const voters = partitions.flatMap(({ votes }) => votes.voters);
  const site = [world, ...world.partitions].find(({ voters: { value } }) =>
    value.includes(ALTERNATE_WITNESS),
  )?.alternateWitnessSite;
  return {
    alternateWitness:
      typeof site === 'number' ? { site, vote: voteStateOf(ALTERNATE_WITNESS, partitions) } : null,
    votes: Object.fromEntries(voters.map(({ id }) => [id, voteStateOf(id, partitions)])),
    tallies: partitions.map((partition) => tallyOf(plan, partition, partitions)),
  };
}
