// A datacentre switchover shrinks a DAG's cluster to the surviving members (Microsoft, Datacenter
// switchovers). The model keeps one list of voters, which is the evicted site's, and forces quorum.
import type { Plan, World } from '#model';
import type { QuorumView, TallyView } from './quorum-view.ts';
import type { PartitionVotes } from './votes.ts';

/** The tally has no count, because that would include an alternate witness, which is not modelled. */
export const SWITCHOVER_TALLY = {
  verdict: 'Quorum',
  tone: 'online',
  countText: 'after the switchover',
} as const satisfies Partial<TallyView>;

/** Returns the members that a partition has evicted, if it runs only because of a switchover. */
export function evictedBySwitchover(
  { nodes }: World,
  { members, votes }: PartitionVotes,
): readonly string[] {
  if (!votes.isForced) return [];
  return nodes.flatMap(({ id, evicted }) => (members.includes(id) ? evicted.value : []));
}

/**
 * Gives a vote to each member that a switchover has kept. The evicted members and an unusable
 * witness show their old votes only while another partition still counts them.
 */
export function votesAfterSwitchover(
  plan: Plan,
  world: World,
  partitions: readonly PartitionVotes[],
  votes: QuorumView['votes'],
): QuorumView['votes'] {
  const survivors = partitions.find(
    (partition) => evictedBySwitchover(world, partition).length > 0,
  );
  if (!survivors) return votes;
  const evicted = evictedBySwitchover(world, survivors);
  const kept = plan.nodes.filter((id) => !evicted.includes(id) && plan.nodeOf[id]?.weight !== 0);
  return Object.fromEntries([
    ...Object.entries(votes).filter(([, state]) => partitions.length > 1 || state !== 'missing'),
    ...kept.map(
      (id) => [id, survivors.members.includes(id) ? 'counted' : (votes[id] ?? 'missing')] as const,
    ),
  ]);
}
