import {
  copyReplayQueueLength,
  hasDatabaseFiles,
  newestLogAtTime,
  serverHostingCopy,
  stillHasPurgedMailbox,
  type Instant,
  type Plan,
  type World,
} from '#model';
import type { Fraction } from '../display-status.ts';

/** The replay queue of a lagged copy. Positions run from the newest log (0) to the full lag (1). */
export interface LaggedQueueView {
  readonly length: number;
  /** The position of the oldest log that is waiting. */
  readonly extent: Fraction;
  /** The position of a mailbox deletion that is waiting, if there is one. */
  readonly deletion: Fraction | null;
}

/** Returns the replay queue of a DAG's copy, or null unless it is a readable, passive lagged copy. */
export function laggedQueueView(
  context: { readonly plan: Plan; readonly world: World },
  id: string,
  at: Instant,
): LaggedQueueView | null {
  const { plan, world } = context;
  const copy = world.databaseCopies.find((candidate) => candidate.id === id);
  if (!copy?.lag || copy.state.value !== 'passive' || copy.movement.value === 'removed')
    return null;
  if (!hasDatabaseFiles(copy) || serverHostingCopy(world, copy).system.value !== 'up') return null;
  const length = copyReplayQueueLength(context, copy, at);
  const positionOf = (logs: number): Fraction =>
    (Math.min(logs, length) * plan.scenario.parameters.logGenerationPeriod) / copy.lag;
  const logsSinceDeletion =
    newestLogAtTime(context, copy, at) - (world.purges[copy.database]?.log ?? Infinity);
  const isDeletionWaiting = logsSinceDeletion >= 0 && stillHasPurgedMailbox(context, copy, at);
  return {
    length,
    extent: positionOf(length),
    deletion: isDeletionWaiting ? positionOf(logsSinceDeletion) : null,
  };
}
