import type { Cluster, DefaultParameters } from '#widgets/playground-link/index.ts';
import { failuresOf } from './failures.ts';
import { recommend, type Recommendation } from './recommend.ts';
import { FailureSimulator, type AnalysisRow } from './simulate.ts';

export interface Analysis {
  readonly rows: readonly AnalysisRow[];
  /** Null until all rows and changes have been simulated. */
  readonly recommendations: readonly Recommendation[] | null;
}

/** Yields the results so far, starting with the single failures, and returns the final results. */
export function* analyseInSteps(
  cluster: Cluster,
  defaults: DefaultParameters,
): Generator<Analysis, Analysis> {
  const simulator = new FailureSimulator(cluster, defaults);
  let analysis: Analysis = { rows: [], recommendations: null };
  for (const failure of failuresOf(cluster)) {
    analysis = { ...analysis, rows: [...analysis.rows, simulator.simulate(failure)] };
    yield analysis;
  }
  const search = recommend(cluster, analysis.rows, defaults);
  for (let step = search.next(); ; step = search.next()) {
    if (step.done) return { ...analysis, recommendations: step.value };
    yield analysis;
  }
}
