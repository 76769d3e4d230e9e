import type { DisplayStatus } from '../display-status.ts';

/** One quorum vote. An `uncounted` vote is available, but is not part of a majority. */
export interface VoteView {
  readonly id: string;
  readonly state: 'counted' | 'uncounted' | 'missing';
}

/** The votes of the partition that has quorum or can get it, or else of the owner's partition. */
export interface VotesView {
  readonly voters: readonly VoteView[];
  readonly counted: number;
  readonly total: number;
  readonly needed: number;
  /** True if these nodes lack a majority, and run only because quorum was forced. */
  readonly isForced: boolean;
  /** True if dynamic quorum has removed the vote of one of these nodes, although it is running. */
  readonly hasRemovedVote: boolean;
  /** True if a datacentre switchover has evicted the other voters. */
  readonly isAfterSwitchover: boolean;
  /** The status colour. `pending` means that quorum is forced, or depends on the witness vote. */
  readonly tone: DisplayStatus;
}

/** The vote count of one partition. */
export interface TallyView {
  readonly verdict: string;
  /** The names of the partition's nodes. */
  readonly members: readonly string[];
  /** The index of the site that holds all these nodes and no other partition, or -1. */
  readonly site: number;
  readonly tone: DisplayStatus;
  readonly counted: number;
  /** The highest possible count, if it is not known which node has lost its vote. */
  readonly atMost?: number;
  readonly total: number;
  readonly needed: number;
  /** The number of votes that dynamic quorum has removed from the total. */
  readonly removed: number;
  /** The text that replaces the count where the count would mislead, as in forced quorum. */
  readonly countText?: string | undefined;
}

/** The votes of the whole cluster, across all its partitions. */
export interface QuorumView {
  /** The state of each voter's vote, by ID. A node or witness without a vote has no entry. */
  readonly votes: Readonly<Partial<Record<string, VoteView['state']>>>;
  readonly tallies: readonly TallyView[];
  /** A DAG's alternate witness while it is a voter, with the index of its site. */
  readonly alternateWitness: { readonly site: number; readonly vote: VoteView['state'] } | null;
}
