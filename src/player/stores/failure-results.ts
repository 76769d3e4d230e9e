import { currentBranch, type Plan } from '#model';
import { failureResultOf, soleFailureOf, type FailureResult } from '#presentation';
import { endingOf, isAtEnding } from './ending.ts';
import { repeatOfStartFrom } from './normal-operation.ts';
import type { ViewStore } from './view.ts';

export interface FailureResults {
  /** Returns the cost of a failure on its own, if the reader has seen it with the current parameters. */
  readonly resultOfFailure: (action: string) => FailureResult | undefined;
}

/** Remembers the ending of each failure that the reader plays from the scenario's starting state. */
export function createFailureResults({ $view }: ViewStore): FailureResults {
  const resultsByPlan = new WeakMap<Plan, Map<string, FailureResult>>();
  $view.listen((view) => {
    const { narratedRun: run, cursor, history } = view;
    if (!isAtEnding(view) || currentBranch(history).isLoadedByArticle) return;
    // At any other time, the current log holds other changes.
    const startedAt = (run.firstActionAt ?? 0) - 1;
    const action = repeatOfStartFrom(run, startedAt) === startedAt && soleFailureOf(run, cursor);
    const ending = action && endingOf(view);
    const result = ending && failureResultOf(run, cursor, ending);
    if (!action || !result) return;
    const results = resultsByPlan.get(run.plan) ?? new Map<string, FailureResult>();
    resultsByPlan.set(run.plan, results.set(action, result));
  });
  return {
    resultOfFailure: (action) => resultsByPlan.get($view.get().narratedRun.plan)?.get(action),
  };
}
