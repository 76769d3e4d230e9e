import type { Cluster } from '../cluster.ts';
import type { DefaultParameters } from '../scenario.ts';
import { candidateChanges } from './changes.ts';
import type { Change } from './changes.ts';
import { failureKey, failuresOf } from './failures.ts';
import type { Failure, FaultKind } from './failures.ts';
import { FailureSimulator, severityOf } from './simulate.ts';
import type { AnalysisRow, Outcome } from './simulate.ts';

const MAX_RECOMMENDATIONS = 2;

/** A change that removes at least one lasting outage and makes no row of the analysis worse. */
export interface Recommendation extends Change {
  /** The rows that improve, with their new outcomes. */
  readonly improved: readonly Pick<AnalysisRow, 'title' | 'outcome'>[];
}

export interface Analysis {
  readonly rows: readonly AnalysisRow[];
  /** The number of rows in the finished analysis. */
  readonly rowCount: number;
  /** Null until all rows and changes have been simulated. */
  readonly recommendations: readonly Recommendation[] | null;
}

export const isLasting = ({ outcome }: { readonly outcome: Outcome }): boolean =>
  outcome === 'stays-down' || outcome === 'may-stay-down';

const SINGLE_FAULTS: readonly FaultKind[] = ['server', 'witness', 'link', 'site', 'array'];

/** Pauses after each simulated failure, so that the caller can report progress or stop. */
type Steps<Result> = Generator<void, Result>;

/** A change that is being checked against the rows of the current cluster. */
class ChangeCheck {
  readonly change: Change;
  readonly improved: AnalysisRow[] = [];
  readonly #simulator: FailureSimulator;
  readonly #failures: ReadonlyMap<string, Failure>;

  constructor(change: Change, defaults: DefaultParameters) {
    this.change = change;
    this.#simulator = new FailureSimulator(change.cluster, defaults);
    this.#failures = new Map(failuresOf(change.cluster).map((one) => [failureKey(one), one]));
  }

  /** Ranks the change. Surviving a single failure matters more than any number of double failures. */
  get benefit(): number {
    const weights = this.improved.map(({ fault }) => (SINGLE_FAULTS.includes(fault) ? 1_000 : 1));
    return weights.reduce((sum, weight) => sum + weight, 0);
  }

  /** Repeats the rows on the changed cluster. Returns false as soon as one has a worse outcome. */
  *repeat(rows: readonly AnalysisRow[]): Steps<boolean> {
    for (const row of rows) {
      const failure = this.#failures.get(failureKey(row));
      if (!failure) continue;
      const changed = this.#simulator.simulate(failure, false);
      if (severityOf(changed) > severityOf(row)) return false;
      if (isLasting(row) && !isLasting(changed)) this.improved.push(changed);
      yield;
    }
    return true;
  }
}

function* recommend(
  cluster: Cluster,
  rows: readonly AnalysisRow[],
  defaults: DefaultParameters,
): Steps<readonly Recommendation[]> {
  // Rank the changes on the few rows that stay down, and check the other rows only for the best.
  const lastingOutages = rows.filter(isLasting);
  const checks: ChangeCheck[] = [];
  for (const change of candidateChanges(cluster)) {
    const check = new ChangeCheck(change, defaults);
    if ((yield* check.repeat(lastingOutages)) && check.benefit > 0) checks.push(check);
  }
  const recommendations: Recommendation[] = [];
  for (const check of checks.toSorted((one, other) => other.benefit - one.benefit)) {
    if (recommendations.length === MAX_RECOMMENDATIONS) break;
    if (recommendations.some(({ subject }) => subject === check.change.subject)) continue;
    if (!(yield* check.repeat(rows.filter((row) => !isLasting(row))))) continue;
    const improved = check.improved.map(({ title, outcome }) => ({ title, outcome }));
    recommendations.push({ ...check.change, improved });
  }
  return recommendations;
}

/** Analyses a cluster one failure at a time. Yields the results so far, and returns the final ones. */
export function* analyseInSteps(
  cluster: Cluster,
  defaults: DefaultParameters,
): Generator<Analysis, Analysis> {
  const simulator = new FailureSimulator(cluster, defaults);
  const failures = failuresOf(cluster);
  let analysis: Analysis = { rows: [], rowCount: failures.length, recommendations: null };
  for (const failure of failures) {
    analysis = { ...analysis, rows: [...analysis.rows, simulator.simulate(failure)] };
    yield analysis;
  }
  const search = recommend(cluster, analysis.rows, defaults);
  for (let step = search.next(); ; step = search.next()) {
    if (step.done) return { ...analysis, recommendations: step.value };
    yield analysis;
  }
}

export function analyse(cluster: Cluster, defaults: DefaultParameters): Analysis {
  const steps = analyseInSteps(cluster, defaults);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}
