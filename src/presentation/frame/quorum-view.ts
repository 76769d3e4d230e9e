import type { DisplayStatus } from './display-status.ts';

/** One quorum vote. An `open` vote is available, but is not part of a majority. */
export interface VoteView {
  readonly id: string;
  readonly state: 'counted' | 'open' | 'missing';
}

/** The vote count of one partition. */
export interface TallyView {
  /** The verdict, after the partition's name if there are several: `First site: quorum`. */
  readonly title: string;
  readonly tone: DisplayStatus;
  readonly counted: number;
  /** The highest possible count, if it is not known which node has lost its vote. */
  readonly atMost?: number;
  readonly of: number;
  readonly needed: number;
  /** True if the count would omit running members, because quorum is forced. */
  readonly isSuspended?: boolean;
}

/** The votes of the whole cluster, across all its partitions. */
export interface QuorumView {
  /** The state of each voter's vote, by ID. A node or witness without a vote has no entry. */
  readonly votes: Readonly<Partial<Record<string, VoteView['state']>>>;
  readonly tallies: readonly TallyView[];
}
