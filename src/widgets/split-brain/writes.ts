// Derives the writes that only one node has from a run's events. Replication is asynchronous.
import { isLinkedAtTime, type SplitBrainEvent, type SplitBrainRun } from './simulate.ts';
import { messagesFrom } from './traffic.ts';
import type { NodePairState } from './types.ts';

/** The writes that a node accepted and did not replicate. */
export interface UnreplicatedWrites {
  /** How long the node accepted such writes. */
  readonly seconds: number;
  /** True once the node has discarded them to become a replica. */
  readonly isLost: boolean;
}

const NONE: UnreplicatedWrites = { seconds: 0, isLost: false };

export function unreplicatedWritesOf(
  node: keyof NodePairState,
  run: SplitBrainRun,
  past: readonly SplitBrainEvent[],
  now: number,
): UnreplicatedWrites {
  return past.reduce((writes, { at, nodes }, index) => {
    if (nodes[node] === 'passive') return { ...writes, isLost: writes.seconds > 0 };
    if (nodes[node] !== 'active') return writes;
    if (messagesFrom(node, nodes, 'replication', isLinkedAtTime(run, at))) return NONE;
    return { ...writes, seconds: writes.seconds + (past[index + 1]?.at ?? now) - at };
  }, NONE);
}

/** Describes an amount of writes by its duration, because the simulation has no write rate. */
export const describeWrites = ({ seconds }: UnreplicatedWrites): string =>
  `${Math.ceil(seconds)} s of writes`;
