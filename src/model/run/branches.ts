import type { Instant } from '../core/kernel/instant.ts';
import type { TimedAction } from './actions/types.ts';
import type { Plan } from '../core/scenario/plan.ts';
import type { Run } from './execute.ts';

/** One of the runs that the reader has tried. */
export interface Branch extends Run {
  /** The latest time that the reader has viewed. */
  readonly seenUntil: Instant;
  /** True if the article loaded this run and the reader has not acted on it yet. */
  readonly isLoadedByArticle?: true;
}

/** All the branches of a simulation. Viewed ones are kept. */
export interface RunHistory {
  readonly branches: readonly Branch[];
  readonly current: number;
}

function branchFromStart({ plan, actions }: Run): Branch {
  return { plan, actions, seenUntil: plan.scenario.start };
}

export function createRunHistory(plan: Plan): RunHistory {
  return { branches: [branchFromStart({ plan, actions: [] })], current: 0 };
}

export function currentBranch({ branches, current }: RunHistory): Branch {
  const branch = branches[current];
  if (!branch) throw new Error(`branch ${current} does not exist`);
  return branch;
}

function replaceCurrent(history: RunHistory, branch: Branch): RunHistory {
  return { ...history, branches: history.branches.with(history.current, branch) };
}

function addBranch({ branches }: RunHistory, branch: Branch): RunHistory {
  return { branches: [...branches, branch], current: branches.length };
}

export function markViewedUpToTime(history: RunHistory, instant: Instant): RunHistory {
  const branch = currentBranch(history);
  if (instant <= branch.seenUntil) return history;
  return replaceCurrent(history, { ...branch, seenUntil: instant });
}

/**
 * Adds actions after `cursor`. If the reader has viewed the run beyond `cursor`, the actions start
 * a new branch. Otherwise they replace the rest of the current branch.
 */
export function addActions(
  history: RunHistory,
  cursor: Instant,
  ...actions: readonly TimedAction[]
): RunHistory {
  const { isLoadedByArticle, ...branch } = currentBranch(history);
  const kept = branch.actions.filter(({ at }) => at <= cursor);
  const next: Branch = { ...branch, actions: [...kept, ...actions], seenUntil: cursor };
  if (isLoadedByArticle || branch.seenUntil <= cursor) return replaceCurrent(history, next);
  return addBranch(history, next);
}

/** Starts a new branch from the beginning, replacing the current branch if that is unused. */
export function startBranch(history: RunHistory, run: Run, isLoadedByArticle = false): RunHistory {
  const branch = {
    ...branchFromStart(run),
    ...(isLoadedByArticle && { isLoadedByArticle }),
  };
  const current = currentBranch(history);
  const isUntouched = current.isLoadedByArticle || current.actions.length === 0;
  return isUntouched ? replaceCurrent(history, branch) : addBranch(history, branch);
}

/** Replaces the current branch with a run from the beginning. */
export const replaceBranch = (history: RunHistory, run: Run): RunHistory =>
  replaceCurrent(history, branchFromStart(run));

/** Switches to another branch. Throws `RangeError` if it does not exist. */
export function selectBranch(history: RunHistory, branch: number): RunHistory {
  if (!history.branches[branch]) throw new RangeError(`branch ${branch} does not exist`);
  return { ...history, current: branch };
}
