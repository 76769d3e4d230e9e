import { sum } from '#helpers';
import type { ValueWithCause } from '../core/kernel/value-with-cause.ts';
import type { Instant, Milliseconds } from '../core/kernel/instant.ts';
import type { Parameters } from '../core/parameters/types.ts';
import type { ReadContext, RunContext, World } from '../subsystem.ts';

/**
 * One history of commits. A forced failover starts a new branch from the commits that its target has.
 * A replica that is cut off stays on the old branch, where it can go on confirming commits.
 */
export interface Branch {
  /** The index of the branch that this one continues, from the commit numbered `after`. */
  readonly parent: number | null;
  readonly after: number;
  /** The most recent primary replica, even if it has since failed. */
  primary: ValueWithCause<string>;
  /** The commit total as of `countedAt`, which is null while nothing is being committed. */
  commits: { readonly count: number; readonly countedAt: Instant | null };
}

export type ReadContextWithTime = ReadContext & Pick<RunContext, 'at'>;

export const branchAt = ({ branches }: World, index: number): Branch => branches[index] as Branch;

export function commitsIn(
  { commitsPerSecond }: Pick<Parameters, 'commitsPerSecond'>,
  time: Milliseconds,
): number {
  return Math.floor((time * commitsPerSecond) / 1_000);
}

/** Returns the number of commits confirmed so far on a branch, including those that it inherited. */
export function confirmedCommitCount(
  { plan, world, at }: ReadContextWithTime,
  branch: number,
): number {
  const { count, countedAt } = branchAt(world, branch).commits;
  return countedAt === null ? count : count + commitsIn(plan.scenario.parameters, at - countedAt);
}

/** Returns the number of the last commit that two branches share, or Infinity for the same branch. */
export function lastSharedCommit(world: World, first: number, second: number): number {
  if (first === second) return Infinity;
  const { parent, after } = branchAt(world, Math.max(first, second));
  return Math.min(after, lastSharedCommit(world, parent ?? 0, Math.min(first, second)));
}

/** Counts the commits that were confirmed on other branches, and that a branch lacks. */
export function commitsOutside(context: ReadContextWithTime, branch: number): number {
  const { world } = context;
  return sum(
    world.branches.map(({ after }, other) => {
      const shared = Math.max(after, lastSharedCommit(world, other, branch));
      return Math.max(0, confirmedCommitCount(context, other) - shared);
    }),
  );
}

/**
 * Returns how the loss changes if a branch is kept up to a commit, by default its newest. `regained`
 * counts the commits that were lost before, and `gone` those that are lost now.
 */
export function lossByKeeping(
  context: ReadContextWithTime,
  branch: number,
  newest = confirmedCommitCount(context, branch),
): { readonly gone: number; readonly regained: number } {
  const { kept } = context.world;
  const total = commitsOutside(context, branch) + confirmedCommitCount(context, branch) - newest;
  const unshared = newest - lastSharedCommit(context.world, branch, kept.branch);
  const regained = Math.min(Math.max(0, unshared), kept.lostCommits);
  return { gone: Math.max(0, total - kept.lostCommits + regained), regained };
}

export function keepBranch(context: RunContext, branch: number): void {
  context.world.kept = { branch, lostCommits: commitsOutside(context, branch) };
}
